// Runs every test, or the files named on the command line, with Node's own runner; its closing lines count them.
import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { availableParallelism, homedir } from "node:os";
import { join } from "node:path";

process.chdir(join(import.meta.dirname, ".."));
const named = process.argv.slice(2);
const files = named.length > 0 ? named : globSync("packages/*/src/**/*.test.ts").sort();
const imports = join(import.meta.dirname, "../packages/cli/bin/imports.cjs");
const options = [
  "--require",
  imports,
  "--test",
  "--test-timeout=1200000", // ends what hangs; the longest files take eight minutes on a very busy machine
  // More files at once than cores: most tests spend half of their time waiting for a disk, a block or a timer.
  `--test-concurrency=${availableParallelism() + 2}`,
];
// Without the program's compile cache, each test file and each of its threads would strip the types of all it imports again.
const cache = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "attestry");
const env = { NODE_COMPILE_CACHE: cache, ...process.env };
const result = spawnSync(process.execPath, [...options, ...files], { env, stdio: "inherit" });
process.exit(result.status ?? 1);
