/**
 * Keeps a restored log from giving out an index that a lost entry may have. The log pauses until somebody has decided how
 * it goes on. If a script has kept the old log, it pauses again only while a lost proof shows the next index to be taken.
 * A rehearsal takes entries only under a name that marks it as one, and a real office never does.
 */
import { AttestryError } from "@attestry/core";
import { readUnconfirmedRestores } from "@attestry/platform/internal/folder";
import { isUndecided, type PendingRestore } from "./pending-restores.ts";

export interface LogPause {
  /** Whether the log pauses because a restore awaits its decision. */
  isUndecided(): boolean;
  /** Whether this is a rehearsal without a rehearsal's name, or has such a name although it is to take over. */
  needsNewName(): boolean;
  /** @throws UNAVAILABLE_LOG while the log takes no entry */
  check(): void;
  /** Lets the old log go on until the notary stops. Resolves when the work of `onDecided` is done. */
  keepOldLog(): Promise<void>;
  /** Sets the work that waits until `isUndecided` is false. It must never reject. */
  onDecided(work: () => Promise<void>): void;
  /** Starts that work if another notary of the database has decided. */
  update(): void;
  /**
   * Suspends the pause while `work` runs. A successor's first entry needs this, and so does the upgrade of the
   * registers' data, which cannot be read before it.
   */
  suspendDuring<T>(work: () => Promise<T>): Promise<T>;
}

export interface LogPauseDeps extends Pick<LogPause, "needsNewName"> {
  readonly folder: string;
  /** Undefined until they are loaded. */
  listRestores(): readonly PendingRestore[] | undefined;
  isNextIndexTaken(): boolean;
}

const remedy = "An administrator ends that in the portal, at /admin/restore, or with attestry reopen --decide.";

export function createLogPause({ folder, listRestores, isNextIndexTaken, needsNewName }: LogPauseDeps): LogPause {
  let keepsOldLog = false;
  let isSuspended = false;
  let waitingWork: (() => Promise<void>) | undefined;
  let startedWork: Promise<void> | undefined;

  function awaitsDecision(): boolean {
    if (keepsOldLog) return false;
    const restores =
      listRestores() ?? readUnconfirmedRestores(folder).map((restore) => ({ ...restore, isAccessConfirmed: false }));
    return restores.some(isUndecided);
  }

  function update(): void {
    if (!awaitsDecision()) startedWork ??= waitingWork?.();
  }

  return {
    isUndecided: awaitsDecision,
    needsNewName,
    check() {
      if (needsNewName() && !isSuspended)
        throw new AttestryError(
          "UNAVAILABLE_LOG",
          `Registration is paused, since this copy is or was a rehearsal, and needs a name of its own. ${remedy}`,
        );
      if (awaitsDecision() && !isSuspended)
        throw new AttestryError(
          "UNAVAILABLE_LOG",
          `Registration is paused, since this notary was restored from a backup that may lack entries. ${remedy}`,
        );
      if (isNextIndexTaken())
        throw new AttestryError(
          "UNAVAILABLE_LOG",
          `Registration is paused, since the next entry's number was given out before a restore. ${remedy}`,
        );
    },
    async keepOldLog() {
      keepsOldLog = true;
      update();
      await startedWork;
    },
    onDecided(work) {
      waitingWork = work;
      update();
    },
    update,
    async suspendDuring(work) {
      isSuspended = true;
      try {
        return await work();
      } finally {
        isSuspended = false;
      }
    },
  };
}
