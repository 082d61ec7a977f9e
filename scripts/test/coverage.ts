// `npm run coverage [-- FILE…]`: the lines of each source file that the quick tier, or the named files, never reach.
// Commands and notaries that the tests start count too. `.tmp/coverage.lcov` has the same for editors.
import { spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { buildTestEnvironment, listTestFiles, testNodeOptions } from "./tiers.ts";

process.chdir(join(import.meta.dirname, "../.."));
mkdirSync(".tmp", { recursive: true });
const fileArgs = process.argv.slice(2);
const options = [
  "--test",
  "--experimental-test-coverage",
  "--test-coverage-include=packages/*/src/**",
  "--test-coverage-include=extensions/*/src/**",
  "--test-coverage-exclude=**/*.test.ts",
  ...["--test-reporter=spec", "--test-reporter-destination=stdout"],
  ...["--test-reporter=lcov", "--test-reporter-destination=.tmp/coverage.lcov"],
];
const files = fileArgs.length > 0 ? fileArgs : listTestFiles("quick");
const env = { ...buildTestEnvironment("quick"), NODE_DISABLE_COMPILE_CACHE: "1" }; // V8 does not count blocks in cached code
const { status } = spawnSync(process.execPath, [...testNodeOptions, ...options, ...files], { env, stdio: "inherit" });
process.exit(status ?? 1);
