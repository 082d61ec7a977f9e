/**
 * Writes the registers' entries through the journal, in batches: while one is registered, the next one gathers. An entry
 * that fails stays in the queue, so that none overtakes it.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { pause } from "@attestry/core/retry";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import { openJournal } from "../../log/state/journal.ts";
import { listPending, listPendingIds, settlePending, withdrawPending } from "../store/pending.ts";
import type { Pending, RegisterStore, Secret } from "../store.ts";
import type { Blinding } from "./blinding.ts";
import type { NewEntry } from "./entries.ts";
import { createStaging } from "./staging.ts";

export interface RegisterLogWriter {
  /**
   * Resolves to the last entry's index, once all entries are in the log and have their rows. Concurrent calls share a
   * batch, so wait for this before changing the same item again.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*, after which the next `settle` resumes what is pending;
   *   POLICY_ISSUER_REVOKED; CONFLICT_EXISTS when something else changed one of the items first
   */
  write(entries: readonly NewEntry[], secrets?: readonly Secret[]): Promise<number | undefined>;
  /** Finishes the entries that were left pending, so that the next decision sees them. @throws as `write` */
  settle(): Promise<void>;
  /**
   * Makes the next `settle` reread the pending entries. Call it when another notary may have added or finished some.
   */
  lookAgain(): void;
  /** Resolves when everything that is in the log by now has its rows. @throws UNAVAILABLE_STORAGE when that takes long */
  settled(): Promise<void>;
}

export interface RegisterLogWriterParts {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly blinding: Blinding;
  /** Called when there are new rule files, before anything depends on them. */
  readonly onRules: () => Promise<void>;
  /** Called when pending entries in a shared store need a transaction that finishes them. */
  readonly onLeftOver: () => void;
}

/** The most statements that are submitted to the log at once. */
const batchLength = 2048;
/** Milliseconds that a reader waits for another notary to write its rows, and between two polls. */
const [longestWait, lookInterval] = [3000, 10];

/** A pending entry with its waiting caller. */
interface Waiting {
  readonly pending: Pending;
  readonly done: PromiseWithResolvers<number>;
}

export function createRegisterLogWriter(parts: RegisterLogWriterParts): RegisterLogWriter {
  const { store, issuer } = parts;
  /** The store's pending entries, oldest first. */
  const queue: Waiting[] = [];
  const staging = createStaging(parts);
  const journal = openJournal<Pending>({
    issuer,
    apply,
    withdraw(refused) {
      staging.forgetTallies();
      return withdrawPending(store, refused);
    },
  });
  let working: Promise<void> | undefined;
  let settling: Promise<void> | undefined;
  /** Whether the log failed to accept a batch, or the previous run's pending entries have not been checked yet. */
  let isStuck = true;
  let isRead = false;

  function enqueue(pending: Pending): Promise<number> {
    const done = Promise.withResolvers<number>();
    done.promise.catch(() => {}); // harmless: awaited elsewhere; an entry from an earlier run has no waiting caller
    queue.push({ pending, done });
    return done.promise;
  }

  /** Writes the whole queue to the log. @throws when the log is not accepting entries */
  function work(): Promise<void> {
    working ??= (async () => {
      try {
        await undefined; // ensures that `working` is set before it is cleared
        while (queue.length > 0) await settleBatch(queue.slice(0, batchLength));
        isStuck = false;
      } catch (error) {
        isStuck = true;
        for (const { done } of queue) done.reject(error);
        throw error;
      } finally {
        working = undefined;
      }
    })();
    return working;
  }

  async function settleBatch(batch: readonly Waiting[]): Promise<void> {
    const results = await journal.settle(batch.map(({ pending }) => pending));
    if (batch.some(({ pending }) => pending.kind === "rules")) await parts.onRules();
    queue.splice(0, batch.length);
    for (const [at, { done }] of batch.entries()) {
      const result = results[at];
      typeof result === "number" ? done.resolve(result) : done.reject(result);
    }
  }

  /**
   * Writes the rows of the logged entries. An entry whose rows cannot be written at all is abandoned, so that it does
   * not block the others; it then shows as a mismatch.
   */
  async function apply(taken: readonly Pending[], indexes: readonly number[]): Promise<void> {
    try {
      // The entries stay queued until their rows are durable: a full disk may refuse the rows only at the commit.
      await store.durably(() => settlePending(store, taken, indexes));
    } catch (error) {
      if (isAttestryError(error) && (error.code.startsWith("UNAVAILABLE_") || error.code === "FATAL_CORRUPT"))
        throw error;
      if (taken.length > 1) for (const [at, one] of taken.entries()) await apply([one], indexes.slice(at, at + 1));
      else {
        issuer.state.log.mismatches.report({ part: "registers", kind: "rows", id: String(indexes[0]) });
        await withdrawPending(store, taken);
      }
    }
  }

  async function hasLoggedPending(): Promise<boolean> {
    // An embedded store does not list entries whose rows await a commit, although that commit may fail.
    const queued = store.isShared ? [] : queue.map(({ pending }) => pending);
    for (const pending of [...queued, ...(await listPending(store))])
      if ((await journal.find(pending)) !== undefined) return true;
    return false;
  }

  async function settle(): Promise<void> {
    if (!isStuck) return;
    settling ??= (async () => {
      if (!isRead) for (const pending of await journal.leftOver(await listPending(store))) void enqueue(pending);
      isRead = true;
      await work();
    })().finally(() => {
      settling = undefined;
    });
    await settling;
  }

  /** Waits for what is pending, and returns whether it was finished. A shared store needs the write lock for that. */
  async function finishPending(): Promise<boolean> {
    // harmless: tried again
    if (!store.isShared) return settle().then(() => true, () => false); // biome-ignore format: one line
    if (await othersSettle(store)) return true;
    parts.onLeftOver();
    return false;
  }

  return {
    async write(entries, secrets = []) {
      if (entries.length === 0) return undefined;
      const stored = await store
        .durably(() => staging.stage(entries, secrets))
        .catch((error: unknown) => {
          staging.forgetTallies();
          throw error;
        });
      const indexes = stored.map(enqueue);
      work().catch(() => {}); // harmless: awaited elsewhere; each waiting caller gets the error
      const failure = (await Promise.allSettled(indexes)).find(({ status }) => status === "rejected");
      if (failure !== undefined) throw (failure as PromiseRejectedResult).reason;
      return indexes.at(-1);
    },
    settle,
    lookAgain() {
      queue.length = 0; // the waiting callers already have the error
      staging.forgetTallies();
      isStuck = true;
      isRead = false;
    },
    async settled() {
      await queue.at(-1)?.done.promise.catch(() => {}); // harmless: awaited elsewhere
      if (await finishPending()) return;
      if (!(await hasLoggedPending())) return; // the log accepts no entries, as in a retired copy
      throw new AttestryError("UNAVAILABLE_STORAGE", "A change of the registers is still being stored. Try again.");
    },
  };
}

/** Waits a few seconds for the currently pending entries to be settled, and returns whether they were. */
export async function othersSettle(store: RegisterStore): Promise<boolean> {
  let awaited = await listPendingIds(store);
  for (const end = performance.now() + longestWait; awaited.size > 0; ) {
    if (performance.now() > end) return false;
    await pause(lookInterval);
    awaited = awaited.intersection(await listPendingIds(store));
  }
  return true;
}
