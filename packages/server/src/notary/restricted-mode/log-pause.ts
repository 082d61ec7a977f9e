/**
 * Keeps a restored log from giving out an index that a lost entry may have. The log pauses until somebody has decided how
 * it goes on. If a script has kept the old log, it pauses again only while a lost proof shows the next index to be taken.
 * It also pauses during a hold from outside.
 */
import { AttestryError } from "@attestry/core";
import { readUnconfirmedRestores } from "../../platform/folder/unconfirmed-restores.ts";
import { isUndecided, type PendingRestore } from "./pending-restores.ts";

export interface LogPause {
  /** Whether the log pauses because a restore awaits its decision. */
  isUndecided(): boolean;
  /** Whether the notary's own work must wait, for that decision or for the end of a hold. */
  isWaiting(): boolean;
  /** @throws UNAVAILABLE_LOG while the log takes no entry */
  check(): void;
  /** Lets the old log go on until the notary stops. Resolves when the work of `onDecided` is done. */
  keepOldLog(): Promise<void>;
  /** Sets the work that waits until `isWaiting` is false. It must never reject. */
  onDecided(work: () => Promise<void>): void;
  /** Starts that work if another notary of the database has decided, or the hold has ended. */
  update(): void;
  /**
   * Suspends the pause while `work` runs. The upgrade of an earlier version's registers needs this, because those
   * registers cannot be read until they are upgraded.
   */
  suspendDuring<T>(work: () => Promise<T>): Promise<T>;
}

export interface LogPauseDeps {
  readonly folder: string;
  /** Undefined until they are loaded. */
  listRestores(): readonly PendingRestore[] | undefined;
  isNextIndexTaken(): boolean;
  /** As `NotaryOptions.findHold`. */
  readonly findHold?: (() => Error | undefined) | undefined;
}

const remedy = "An administrator ends that in the portal, at /admin/restore, or with attestry reopen --decide.";

export function createLogPause({ folder, listRestores, isNextIndexTaken, findHold }: LogPauseDeps): LogPause {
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

  const isWaiting = (): boolean => awaitsDecision() || findHold?.() !== undefined;

  function update(): void {
    if (!isWaiting()) startedWork ??= waitingWork?.();
  }

  return {
    isUndecided: awaitsDecision,
    isWaiting,
    check() {
      const hold = findHold?.();
      if (hold !== undefined) throw hold;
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
