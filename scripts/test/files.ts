/** The tiers: which test files they have, and how they run them. A file's name determines its tier. */
import { globSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { nodeOptions } from "./node-options.ts";

export type Tier = "quick" | "full";

/** Node's options for a process that runs tests. */
export const testOptions: readonly string[] = [
  ...nodeOptions,
  ...["--require", join(import.meta.dirname, "untracked.cjs")],
  "--test-timeout=780000", // ends a case that hangs; the longest take eight minutes on a very busy machine
];

/** Files that take much longer than their size suggests. */
const longest =
  /\b(pack.install|verify.weight|repair.insider|azure.src.audit|cli.src.demo|log.kill|store-memory|registers.day|guard.postgres)\.full/;

/** The full tier includes the quick one. Files that will probably take long come first, so that all jobs end together. */
export function testFiles(tier: Tier): string[] {
  const all = globSync(["packages/*/src/**/*.test.ts", "scripts/**/*.test.ts"]);
  const weight = (file: string): number => (longest.test(file) ? 1e6 : 0) + statSync(file).size;
  const bySize = all.sort((a, b) => weight(b) - weight(a));
  const isFull = (file: string): boolean => file.endsWith(".full.test.ts");
  return [...(tier === "full" ? bySize.filter(isFull) : []), ...bySize.filter((file) => !isFull(file))];
}

export function testEnvironment(tier: Tier): NodeJS.ProcessEnv {
  return {
    // Without the program's compile cache, each file and each of its threads would strip the types of all imports again.
    NODE_COMPILE_CACHE: join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "attestry"),
    ATTESTRY_TEST_RUNS: tier === "full" ? "1" : "0.05",
    ...process.env,
  };
}
