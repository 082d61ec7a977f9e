/**
 * Writes batches of entries to the log, one at a time: gives each entry its index, extends the tree, signs the head and
 * makes all of it durable. If other processes write to the same log, it shares a lock with them, and follows their
 * heads while it has nothing to write.
 *
 * Each head is written before the next is signed. Otherwise a failed write would force a rollback.
 */

import { AttestryError, encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import { retry } from "@attestry/core/retry";
import { findMisplaced } from "./find-misplaced.ts";
import { createLogReader } from "./log-reader.ts";
import { createNewestHead } from "./newest-head.ts";
import type { AdmittedEntry, Batch, CurrentHead, Head, LogStore } from "./store/log-store.ts";
import { growTree, type LoadedTree, loadTree, type TreeEdge } from "./tree-edge.ts";

export interface SequencedEntry {
  readonly index: number;
  readonly leafHash: Uint8Array;
  /** False when the log already had the entry: `index` is then that of the earlier entry. */
  readonly isNew: boolean;
  /** A durable head that covers the entry; the same object for all entries of a batch. */
  readonly head: CurrentHead;
}

export interface LogWriterOptions {
  readonly store: LogStore;
  /** Signs a head that is not stored yet. */
  signHead(head: Head): Promise<Omit<CurrentHead, keyof Head>>;
  /** Checks that the log's keys signed a stored head. @throws when not */
  checkHead?(head: CurrentHead): Promise<void>;
  /** Why registration has stopped, if it has; called before each head is signed. */
  findRefusal?(): AttestryError | undefined;
  /** Called before each head is signed. @throws FATAL_CLOCK when the clock cannot be right */
  checkClock?(): Promise<void>;
  /**
   * Called at start-up if the last head's time is in the future. Creates the clock correction, an entry that allows the
   * log's time to go back. `time` is the correct one, in whole seconds. Without this option such a log is refused.
   * @throws FATAL_CLOCK
   */
  createClockCorrection?(lastHead: Head, time: number): Promise<AdmittedEntry>;
  /**
   * Finds the new entries of a batch that were admitted on grounds that no longer hold. They are not written. The batch
   * is written only if the log still has that size, so the answer also holds with several processes.
   */
  findOutdated?(entries: readonly AdmittedEntry[], size: number): Promise<ReadonlySet<AdmittedEntry>>;
  /** Called with each new durable head, including those of other processes. Must not throw. */
  onHead?(head: CurrentHead): void;
  /** Called with each batch of this process once it is durable, before `onHead`. Must not throw. */
  onAppend?(batch: Batch): void;
  /** Milliseconds of Unix time. */
  readonly clock?: () => number;
}

export interface LogWriter {
  readonly head: CurrentHead;
  /**
   * Writes a batch. A duplicate whose stored index is wrong gets FATAL_CORRUPT, and an outdated entry gets undefined; the
   * other entries are written.
   */
  write(entries: readonly AdmittedEntry[]): Promise<(SequencedEntry | AttestryError | undefined)[]>;
  /** Writes a new entry that depends on all before it. `createEntry` is called again if another process writes first. */
  writeNext(createEntry: () => Promise<AdmittedEntry>): Promise<SequencedEntry>;
  /** Resolves when a batch could be written now. */
  checkWritable(): Promise<void>;
  /** Reads the head that other processes have written by now. */
  refresh(): Promise<void>;
  /** Stops following other processes. */
  stop(): void;
}

/**
 * Writes one batch at a time. Start-up and recovery use the same code: whenever the stored state is uncertain, the tree
 * is loaded from the store.
 */
export async function createLogWriter({
  store,
  signHead,
  clock = Date.now,
  ...options
}: LogWriterOptions): Promise<LogWriter> {
  const newestHead = createNewestHead({ store, ...options });
  let loadedTree: LoadedTree | undefined; // undefined while the stored state is uncertain
  const reader = createLogReader(store, 16);
  let isStopped = false;

  async function getLoadedTree(): Promise<LoadedTree> {
    loadedTree ??= await newestHead.syncWithStore(() => loadTree(store));
    return loadedTree;
  }

  /** @param time the head's time; default: the clock's */
  async function publish(entries: readonly AdmittedEntry[], time?: number): Promise<CurrentHead> {
    await options.checkClock?.();
    const previous = await getLoadedTree();
    const leafHashes = entries.map(({ leafHash }) => leafHash);
    const refusal = options.findRefusal?.();
    if (refusal !== undefined) throw refusal;
    const { tree, tiles } = growTree(previous.tree, leafHashes);
    const unsignedHead = {
      size: tree.size,
      rootHash: tree.rootHash,
      time: time ?? nextHeadTime(previous.head, clock()),
    };
    const head = { ...unsignedHead, ...(await signHead(unsignedHead)) };
    const batch = { expectedSize: previous.tree.size, entries, tiles, head };
    await append(batch, tree);
    const storedHead = (await getLoadedTree()).head ?? head;
    options.onAppend?.(batch);
    newestHead.advanceTo(storedHead);
    return storedHead;
  }

  async function append(batch: Batch, tree: TreeEdge): Promise<void> {
    loadedTree = undefined;
    try {
      await store.append(batch);
      loadedTree = { tree, head: batch.head };
    } catch (cause) {
      // The write may have reached the disk; only reading the store gives a definite answer.
      const { head } = await getLoadedTree();
      if (head?.size === batch.head.size && equalBytes(head.rootHash, batch.head.rootHash)) return;
      throw cause;
    }
  }

  async function write(entries: readonly AdmittedEntry[]): ReturnType<LogWriter["write"]> {
    const seenIndexes = await store.findDuplicates(entries);
    const coveredSize = newestHead.value?.size ?? 0;
    if (seenIndexes.some((index) => index !== undefined && index >= coveredSize)) loadedTree = undefined; // another process wrote first
    const { tree } = await getLoadedTree();
    const misplaced = await findMisplaced(reader, entries, seenIndexes, tree);
    const unseenEntries = entries.filter((_, position) => seenIndexes[position] === undefined);
    const outdated = await options.findOutdated?.(unseenEntries, tree.size);
    const { newEntries, assignedIndexes } = assignIndexes(entries, seenIndexes, tree.size, outdated);
    const head = newEntries.length > 0 ? await publish(newEntries) : (newestHead.value as CurrentHead);
    return entries.map(({ leafHash }, position) => {
      const assigned = assignedIndexes[position];
      return misplaced.get(position) ?? (assigned && { leafHash, index: assigned.index, isNew: assigned.isNew, head });
    });
  }

  async function writeNext(createEntry: () => Promise<AdmittedEntry>): Promise<SequencedEntry> {
    const { tree } = await getLoadedTree();
    const entry = await createEntry();
    return { leafHash: entry.leafHash, index: tree.size, isNew: true, head: await publish([entry]) };
  }

  async function checkOrCorrectClock(): Promise<void> {
    const { head } = await getLoadedTree();
    const now = Math.floor(clock() / 1000);
    if (options.createClockCorrection === undefined || head === undefined || head.time - now <= clockToleranceSeconds)
      nextHeadTime(head, clock());
    else await publish([await options.createClockCorrection(head, now)], now);
  }

  await retryOnConflict(checkOrCorrectClock);
  await options.checkClock?.();
  await retryOnConflict(async () => void (newestHead.value ?? (await publish([]))));
  const refresh = async (): Promise<void> => {
    if (store.shared !== undefined) await newestHead.syncWithStore(async () => ({ head: await store.readHead() }));
  };
  store.shared?.watch(async (size) => {
    if (!isStopped && size !== newestHead.value?.size) await refresh();
  });
  const withWriteLock = store.shared?.withWriteLock ?? (<T>(action: (size?: number) => Promise<T>) => action());
  const runLocked = <T>(action: () => Promise<T>): Promise<T> =>
    withWriteLock((size) => {
      // The size is also compared with the newest head read from other processes. Otherwise a batch could extend a
      // store that was restored to the size of the loaded tree.
      const isCurrent = size === loadedTree?.tree.size && size === newestHead.value?.size;
      if (size !== undefined && !isCurrent) loadedTree = undefined;
      return retryOnConflict(action);
    });
  return {
    get head(): CurrentHead {
      return newestHead.value as CurrentHead; // there is a head from the start
    },
    write: (entries) => runLocked(() => write(entries)),
    writeNext: (createEntry) => runLocked(() => writeNext(createEntry)),
    async checkWritable(): Promise<void> {
      nextHeadTime(newestHead.value, clock());
      await options.checkClock?.();
      await store.probeWrite();
    },
    refresh,
    stop(): void {
      isStopped = true;
    },
  };
}

/**
 * Maximum attempts to write a batch when another process keeps writing first. Writers share a lock, but it is only
 * advisory.
 */
const maxAttempts = 10;

function retryOnConflict<T>(attempt: () => Promise<T>): Promise<T> {
  return retry(attempt, (error, failures) =>
    failures < maxAttempts && isAttestryError(error) && error.code === "CONFLICT_SIZE" ? 0 : undefined,
  );
}

type AssignedIndex = Pick<SequencedEntry, "index" | "isNew">;

/** Gives each entry its index; a duplicate, in the log or in the batch, gets the index of its first occurrence. */
function assignIndexes(
  entries: readonly AdmittedEntry[],
  seenIndexes: readonly (number | undefined)[],
  size: number,
  outdated?: ReadonlySet<AdmittedEntry>,
) {
  const newEntries: AdmittedEntry[] = [];
  const indexes = new Map<string, number>();
  const assignedIndexes = entries.map((entry, position): AssignedIndex | undefined => {
    const key = encodeHex(entry.leafHash);
    const existingIndex = seenIndexes[position] ?? indexes.get(key);
    if (existingIndex !== undefined) return { index: existingIndex, isNew: false };
    if (outdated?.has(entry)) return undefined;
    const index = size + newEntries.push(entry) - 1;
    indexes.set(key, index);
    return { index, isNew: true };
  });
  return { newEntries, assignedIndexes };
}

/**
 * The time for the next head, in whole seconds. It is never earlier than the last head's.
 * @throws FATAL_CLOCK when the clock is too far behind
 */
export function nextHeadTime(lastHead: Head | undefined, nowMs: number): number {
  const now = Math.floor(nowMs / 1000);
  if (lastHead === undefined || now >= lastHead.time) return now;
  if (lastHead.time - now <= clockToleranceSeconds) return lastHead.time;
  const message =
    `The clock is ${lastHead.time - now} seconds before the last checkpoint. Correct it. If it is right, that checkpoint was signed on a ` +
    "clock that was ahead: start the notary once with --clock-is-right (docs/reference/operations.md#clock).";
  throw new AttestryError("FATAL_CLOCK", message, { data: { now, last: lastHead.time } });
}

/**
 * The most seconds that the clock may be behind the last head; new heads repeat that head's time until the clock
 * catches up.
 */
const clockToleranceSeconds = 60;
