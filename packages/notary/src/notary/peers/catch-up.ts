/**
 * Brings a notary up to date before it answers, since the client's last request may have gone to another notary of the
 * database. Without this, a notary would learn of the others' entries only with its next poll.
 */

import { batchCalls, withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { HeadRange } from "../../log/head-range.ts";

export interface CatchUp {
  /**
   * Resolves when this notary knows every entry that any notary has acknowledged before the call, and its tasks have
   * run. It never rejects, and waits two seconds at most, so that a notary without its database serves what it has.
   */
  run(): Promise<void>;
  /** Adds a task that reloads something that is held in memory. It runs only if another notary has written. */
  addTask(task: () => Promise<unknown>): void;
}

export interface CatchUpDeps {
  readonly readStoredSize: () => Promise<number>;
  readonly getKnownSize: () => number;
  /** Reads and checks the newest stored head. That may wait for a standby database, and so costs more than the size. */
  readonly refreshHead: () => Promise<void>;
  /** As `Notary.signedHeads`. */
  readonly getSignedHeads: () => HeadRange | undefined;
  readonly logger: Pick<Logger, "debug">;
}

const maxWaitMs = 2000;

export function createCatchUp(deps: CatchUpDeps): CatchUp {
  const tasks: (() => Promise<unknown>)[] = [];
  /** The size of the log when the tasks were last up to date. */
  let coveredSize = 0;
  let runningSince: number | undefined;

  async function update(): Promise<void> {
    if ((await deps.readStoredSize()) > deps.getKnownSize()) await deps.refreshHead();
    const size = deps.getKnownSize();
    const ownHeads = deps.getSignedHeads();
    const isAllOwn = ownHeads !== undefined && ownHeads.from <= coveredSize && ownHeads.size === size;
    if (size > coveredSize && !isAllOwn) await Promise.all(tasks.map((task) => task()));
    coveredSize = size;
  }

  // All callers that arrive during one update share the next, so anonymous clients cannot flood the database.
  const updateTogether = batchCalls<void, void>(async (calls) => {
    runningSince = Date.now();
    // The heartbeat reports a database that does not answer, and the next call tries again.
    await update().catch((err: unknown) => deps.logger.debug({ err }, "the other notaries' entries cannot be read"));
    runningSince = undefined;
    return calls;
  });

  return {
    async run() {
      const isHanging = runningSince !== undefined && Date.now() - runningSince >= maxWaitMs;
      if (!isHanging) await withTimeout(maxWaitMs, updateTogether());
    },
    addTask: (task) => void tasks.push(task),
  };
}
