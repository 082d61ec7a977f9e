/** The tiers: which test files they have, and how they run them. A file's name determines its tier. */
import { globSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { nodeOptions } from "./node-options.ts";

export type Tier = "quick" | "full" | "release";

/** Each tier includes the files of those before it. */
export const tiers: readonly Tier[] = ["quick", "full", "release"];

/** The share of their cases that random tests try (`packages/core/test-kit/runs.ts`). */
const depthByTier: Readonly<Record<Tier, string>> = { quick: "0.05", full: "0.1", release: "1" };

/** Node's options for a process that runs tests. */
export const testNodeOptions: readonly string[] = [
  ...nodeOptions,
  ...["--require", join(import.meta.dirname, "untracked.cjs")],
  "--test-timeout=780000", // ends a case that hangs; the longest take eight minutes on a very busy machine
];

/** The first tier that runs the file. */
export function tierOf(file: string): Tier {
  return tiers.find((tier) => file.endsWith(`.${tier}.test.ts`)) ?? "quick";
}

export function isInTier(file: string, tier: Tier): boolean {
  return tiers.indexOf(tierOf(file)) <= tiers.indexOf(tier);
}

export function listTestFiles(tier: Tier): string[] {
  const allTests = globSync(["{packages,extensions}/*/src/**/*.test.ts", "scripts/**/*.test.ts"]).sort();
  return allTests.filter((file) => isInTier(file, tier));
}

export function buildTestEnvironment(tier: Tier): NodeJS.ProcessEnv {
  return {
    // Tests share the program's compile cache. Without it, each file and each of its threads would strip the types of
    // all imports again.
    NODE_COMPILE_CACHE: join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "attestry"),
    ATTESTRY_TEST_RUNS: depthByTier[tier],
    ...process.env,
    AWS_EC2_METADATA_DISABLED: "true", // no test may reach this machine's metadata service
    ATTESTRY_STAND_IN_AUTHORITIES: "none", // nor a public time stamp authority
  };
}
