/** For tests: builds the stand-in for Gramine. */
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { lacksCompiler } from "../../packages/agent/test-kit/windows.ts";

/** @returns the variables that put a program under the stand-in, and why that is not possible here, if so */
export function buildStandIn(folder: string): { readonly env: NodeJS.ProcessEnv; readonly skip: string | false } {
  const env = { LD_PRELOAD: join(folder, "stand-in.so") };
  if (lacksCompiler) return { env, skip: lacksCompiler };
  if (process.platform !== "linux" || process.arch !== "x64") return { env, skip: "Gramine runs on x64 Linux only" };
  execFileSync("cc", ["-shared", "-fPIC", "-o", env.LD_PRELOAD, join(import.meta.dirname, "stand-in.c"), "-ldl"]);
  return { env, skip: spawnSync("/bin/true", { env }).status === 99 && "this system cannot filter system calls" };
}
