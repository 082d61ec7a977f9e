/**
 * A journal for events that build on each other, many at a time. Writes are signed and stored as pending in batches, and
 * registered in batches, so that concurrent ones share a sync and a signed head. An event that the log does not take
 * stays in the queue, so that none overtakes it.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { pause } from "@attestry/core/retry";
import { type BatchAttempt, batchCalls } from "@attestry/platform/internal/system";
import { createJournal, type JournalDeps, type JournalEntry } from "./journal.ts";

export interface WriteQueue<Write> {
  /**
   * Resolves to the last entry's index, once all of the write's events are in the log and have their rows. Wait for
   * this before changing the same item again.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*, after which the next `flushPending` resumes what is pending;
   *   POLICY_ISSUER_REVOKED; CONFLICT_EXISTS when something else changed one of the items first
   */
  write(write: Write): Promise<number | undefined>;
  /** Finishes the events that were left pending, so that the next decision sees them. @throws as `write` */
  flushPending(): Promise<void>;
  /** Makes the next `flushPending` read the pending events again, as after another notary's write. No write may be running. */
  invalidatePending(): void;
  /** Resolves when everything that is in the log by now has its rows. @throws UNAVAILABLE_STORAGE when that takes long */
  waitForWrites(): Promise<void>;
}

export interface WriteQueueDeps<Write, P extends JournalEntry> extends JournalDeps<P> {
  /** The feature's name in alarms and errors. */
  readonly feature: string;
  /** Signs the writes' events, and stores them as pending in this order. */
  stage(writes: readonly Write[], attempt: BatchAttempt): Promise<readonly (readonly P[])[]>;
  /** As `Tables.durably`. */
  durably<T>(action: () => Promise<T>): Promise<T>;
  /** The stored pending events, oldest first. */
  listPending(): Promise<readonly P[]>;
  /** Called when a staged event may never reach the log. */
  onUncertainWrite(): void;
  /** Called before any caller gets the batch's results. It is repeated if it fails. */
  onCommitted(batch: readonly P[]): Promise<void>;
  /** Set if other notaries write too. */
  readonly sharedQueue?: SharedQueue | undefined;
}

export interface SharedQueue {
  /** An id for each pending event. None is ever reused. */
  listIds(): Promise<Set<string>>;
  /** Called when events stay pending, so that a notary must take the write lock and finish them. */
  onStillPending(): void;
}

/** The most statements that are submitted to the log at once. */
const batchSize = 2048;
/** How long a reader waits for another notary to write its rows. */
const maxWaitMs = 3000;
const pollIntervalMs = 10;

export function createWriteQueue<Write, P extends JournalEntry>(deps: WriteQueueDeps<Write, P>): WriteQueue<Write> {
  const { feature, durably, onUncertainWrite, sharedQueue } = deps;
  const withdraw = (refused: readonly P[]): Promise<void> => {
    onUncertainWrite();
    return deps.withdraw(refused);
  };
  const journal = createJournal<P>({ ...deps, apply, withdraw });
  const stage = batchCalls(deps.stage);
  const queue: P[] = [];
  const results = new WeakMap<P, number | AttestryError | undefined>();
  let runningBatch: Promise<void> | undefined;
  let loadingPending: Promise<void> | undefined;
  /** Whether the log failed to accept a batch, or the previous run's pending events have not been finished yet. */
  let isStuck = true;

  /** An event whose rows cannot be written at all is given up, so that it blocks no other. It shows as a mismatch. */
  async function apply(accepted: readonly P[], indexes: readonly number[]): Promise<void> {
    try {
      // The events stay queued until their rows are durable: a full disk may refuse the rows only at the commit.
      await durably(() => deps.apply(accepted, indexes));
    } catch (error) {
      if (isAttestryError(error) && /^(UNAVAILABLE_|FATAL_CORRUPT)/.test(error.code)) throw error;
      if (accepted.length > 1)
        for (const [position, event] of accepted.entries()) await apply([event], indexes.slice(position, position + 1));
      else {
        deps.issuer.notaryState.log.mismatches.report({ part: feature, kind: "rows", id: String(indexes[0]) });
        await deps.withdraw(accepted);
      }
    }
  }

  async function commitBatch(): Promise<void> {
    await undefined; // the other writes that were staged together join first
    const batch = queue.slice(0, batchSize);
    try {
      const outcomes = await journal.commit(batch);
      await deps.onCommitted(batch);
      for (const [position, pending] of batch.entries()) results.set(pending, outcomes[position]);
      queue.splice(0, batch.length);
    } catch (error) {
      isStuck = true;
      throw error;
    } finally {
      runningBatch = undefined;
    }
  }

  /** Works until that event has left the queue, or else all have. @throws when the log is not accepting entries */
  async function drain(lastEvent?: P): Promise<void> {
    while (queue.length > 0 && !(lastEvent && results.has(lastEvent))) {
      runningBatch ??= commitBatch();
      await runningBatch;
    }
  }

  async function loadPending(): Promise<void> {
    for (const pending of await journal.filterResumable(await deps.listPending())) queue.push(pending);
  }

  async function flushPending(): Promise<void> {
    if (!isStuck) return;
    loadingPending ??= loadPending().catch((error: unknown) => {
      loadingPending = undefined;
      throw error;
    });
    await loadingPending;
    await drain();
    isStuck = false;
  }

  /** Waits for what is pending, and returns whether it was finished. */
  async function finishPending(): Promise<boolean> {
    if (sharedQueue === undefined)
      return flushPending().then(
        () => true,
        () => false, // harmless: tried again
      );
    if (await waitForOtherWriters(sharedQueue.listIds)) return true;
    sharedQueue.onStillPending();
    return false;
  }

  return {
    async write(write) {
      const stagedEvents = await durably(() => stage(write)).catch((error: unknown) => {
        onUncertainWrite();
        throw error;
      });
      for (const pending of stagedEvents) queue.push(pending);
      await drain(stagedEvents.at(-1));
      const indexes = stagedEvents.map((pending) => results.get(pending) ?? new AttestryError("UNAVAILABLE_STORAGE"));
      for (const index of indexes) if (typeof index !== "number") throw index;
      return indexes.at(-1) as number | undefined;
    },
    flushPending,
    invalidatePending() {
      queue.length = 0; // their callers already have the error
      onUncertainWrite();
      isStuck = true;
      loadingPending = undefined;
    },
    async waitForWrites() {
      if (runningBatch !== undefined) await drain(queue.at(-1)).catch(() => {}); // harmless: awaited elsewhere
      if (await finishPending()) return;
      // An embedded store does not list events whose rows await a commit, although that commit may fail.
      for (const pending of [...(sharedQueue ? [] : queue), ...(await deps.listPending())])
        if ((await journal.findEntryIndex(pending)) !== undefined)
          throw new AttestryError(
            "UNAVAILABLE_STORAGE",
            `A change of the ${feature} is still being stored. Try again.`,
          );
    },
  };
}

/** Waits a few seconds for the events that are pending now to be committed, and returns whether they were. */
export async function waitForOtherWriters(listIds: SharedQueue["listIds"]): Promise<boolean> {
  let pendingIds = await listIds();
  for (const deadline = performance.now() + maxWaitMs; pendingIds.size > 0;) {
    if (performance.now() > deadline) return false;
    await pause(pollIntervalMs);
    pendingIds = pendingIds.intersection(await listIds());
  }
  return true;
}
