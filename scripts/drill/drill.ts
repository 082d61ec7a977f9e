/** The parts that all drills share: a folder, the cleanup of the processes that they start, and the report. */
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Scope } from "../../packages/cli/test-kit/program.ts";
import { pause } from "../../packages/core/src/async/retry.ts";
import type { Program } from "./programs.ts";

export interface Stage extends Scope {
  readonly folder: string;
}

export interface Drill {
  readonly title: string;
  readonly needs: readonly Program[];
  play(stage: Stage): Promise<void>;
}

let broken = 0;

export const step = (what: string): void => console.log(`  · ${what}`);

export function promise(what: string, holds: boolean, instead = ""): void {
  if (!holds) broken += 1;
  console.log(`  ${holds ? "✓" : "✗"} ${what}${holds || instead === "" ? "" : `: ${instead}`}`);
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Polls until the result is neither false, undefined nor an error. @throws after two minutes */
export async function waitFor<T>(what: string, ask: () => Promise<T | false | undefined> | T | false): Promise<T> {
  let problem = "";
  for (const deadline = Date.now() + 120_000; Date.now() < deadline; await pause(250)) {
    try {
      const answer = await ask();
      if (answer !== false && answer !== undefined) return answer;
    } catch (error) {
      problem = ` (${messageOf(error)})`;
    }
  }
  throw new Error(`it waited two minutes in vain for ${what}${problem}`);
}

/** Returns the number of guarantees that failed. If any did, the folder with the programs' logs is kept. */
export async function runDrill({ play }: Drill): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "attestry-drill-"));
  chmodSync(folder, 0o711); // if the drill runs as root, PostgreSQL runs as another user
  const ends: (() => void | Promise<void>)[] = [];
  async function end(): Promise<void> {
    for (let next = ends.pop(); next !== undefined; next = ends.pop()) await Promise.try(next).catch(() => {});
  }
  const interrupt = (): void =>
    void end().then(() => {
      rmSync(folder, { recursive: true, force: true });
      process.exit(130);
    });
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  for (const signal of signals) process.on(signal, interrupt);
  broken = 0;
  await play({ folder, after: (done) => void ends.push(done) }).catch((error: unknown) =>
    promise("the drill came to its end", false, messageOf(error)),
  );
  await end();
  for (const signal of signals) process.off(signal, interrupt);
  if (broken === 0) rmSync(folder, { recursive: true, force: true });
  else step(`its files and logs are kept in ${folder}`);
  return broken;
}
