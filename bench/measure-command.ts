/** Measures what one run of the command costs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { measureSeconds } from "./figure.ts";

const attestry = join(import.meta.dirname, "../node_modules/.bin/attestry");

/** Elapsed seconds, processor seconds, and peak resident memory in MB. */
export interface CommandCost {
  readonly time: number;
  readonly processor: number;
  readonly peakMegabytes: number;
}

/** Runs a command to its end. */
export async function measureCommand(args: readonly string[]): Promise<CommandCost> {
  const child = spawn(attestry, args, { stdio: ["ignore", "ignore", "inherit"] });
  let peakMegabytes = 0;
  let processor = 0;
  const timer = setInterval(() => {
    const peak = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1];
    peakMegabytes = Math.max(peakMegabytes, (Number(peak ?? 0) * 1024) / 1e6);
    const [user, system] = readFileSync(`/proc/${child.pid}/stat`, "utf8").split(") ")[1]?.split(" ").slice(11) ?? [];
    processor = (Number(user) + Number(system)) / 100;
  }, 50);
  const time = await measureSeconds(() => once(child, "exit"));
  clearInterval(timer);
  if (child.exitCode !== 0) throw new Error(`attestry ${args.join(" ")} ended with code ${child.exitCode}`);
  return { time, processor, peakMegabytes };
}
