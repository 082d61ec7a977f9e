/** Tells of a problem once a day, and when it is over. What was told is in a file, so it outlasts a restart. */
import { rmSync, statSync, writeFileSync } from "node:fs";
import { msPerDay } from "@attestry/core/internal/units";
import type { NoticeMessage } from "@attestry/server/internal/notice-copy";

export type Notice = Omit<NoticeMessage, "more">;

export interface ProblemReporter {
  /** @param describe is called only if a notice is due */
  reportProblem(describe: () => Notice): Promise<void>;
  /** Sends the notice if the problem was told. @returns false if that is still to be done */
  reportEnd(notice: Notice): Promise<boolean>;
}

const reminderIntervalMs = msPerDay;
const retryDelayMs = 60_000;

/** Neither method rejects because of `send`: its error goes to the journal, and a later call tries again. */
export function createProblemReporter(toldPath: string, send: (notice: Notice) => Promise<void>): ProblemReporter {
  const readToldAt = (): number | undefined => statSync(toldPath, { throwIfNoEntry: false })?.mtimeMs;
  let notBefore = 0;

  async function trySend(describe: () => Notice): Promise<boolean> {
    if (Date.now() < notBefore) return false;
    try {
      await send(describe());
      return true;
    } catch (error) {
      process.stderr.write(`No one could be notified yet. ${(error as Error).message}\n`);
      notBefore = Date.now() + retryDelayMs;
      return false;
    }
  }

  return {
    async reportProblem(describe) {
      if (Math.abs(Date.now() - (readToldAt() ?? 0)) < reminderIntervalMs || !(await trySend(describe))) return;
      notBefore = Date.now() + reminderIntervalMs; // a full disk must not cause a flood
      try {
        writeFileSync(toldPath, `${new Date().toISOString()}\n`);
        notBefore = 0;
      } catch (error) {
        process.stderr.write(`${(error as Error).message}\n`);
      }
    },
    async reportEnd(notice) {
      if (readToldAt() === undefined) return true;
      if (!(await trySend(() => notice))) return false;
      rmSync(toldPath);
      return true;
    },
  };
}
