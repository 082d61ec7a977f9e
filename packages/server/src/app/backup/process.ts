/**
 * The process that makes one of the notary's own backups, or one trial of a restore. It cannot be a thread: closing a
 * database's file would release the notary's locks on it.
 */

import { once } from "node:events";
import { routeRequests } from "@attestry/platform/internal/process-proxy";
import { backUp } from "./backup.ts";
import type { BackupOptions } from "./backup-options.ts";
import { describeFailure } from "./describe-failure.ts";
import { tryRestore } from "./trial-restore.ts";

export interface BackupTask {
  readonly job: "backup" | "trial";
  readonly options: BackupOptions;
}

/** Sent once, at the end. A trial that ends notes its own result. */
export interface BackupTaskResult {
  readonly problem?: string | undefined;
  /** Whether the location had no snapshot before this one. */
  readonly isFirstSnapshot?: boolean;
}

/** The process sends `turnQuestion`, and waits for any answer. A notary whose duty has moved on ends it instead. */
export type BackupMessage = BackupTaskResult | "turnQuestion";

async function awaitTurn(): Promise<void> {
  const answer = once(process, "message");
  process.send?.("turnQuestion" satisfies BackupMessage);
  await answer;
}

async function runTask({ job, options }: BackupTask): Promise<BackupTaskResult> {
  if (job === "trial") return tryRestore(options).then(() => ({}));
  const { snapshot } = await backUp(options, awaitTurn);
  const [problem] = snapshot.problems;
  return {
    problem: problem && `The snapshot was written, but the notary's data is damaged. ${problem}`,
    isFirstSnapshot: snapshot.number === 1,
  };
}

process.once("disconnect", () => process.exit(1)); // the notary has ended
routeRequests();
process.once("message", (task: BackupTask) => {
  void runTask(task)
    .catch((error: Error): BackupTaskResult => ({ problem: describeFailure(error, task.options) }))
    .then((result) => process.send?.(result, () => process.exit(0)));
});
