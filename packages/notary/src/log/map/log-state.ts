/**
 * The map of current state of one log (docs/format/map.md), kept up with the newest head. Everything that is read here
 * is proved against that head, even if the storage was edited.
 */
import { AttestryError, emptyRoot, leafHash, parseStatement, type Signer, type Statement } from "@attestry/core";
import { createMapWriter } from "@attestry/core/internal/map-writer";
import { createLock } from "@attestry/core/lock";
import { bucketCount, createStateMap, type MapReader, type MapSnapshot } from "@attestry/core/map";
import { alwaysAwaited, inChunks, yieldToRequests } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { type CoveredTree, DamagedMapError, openMapFile, resetMapFile } from "./map-file.ts";
import type { MismatchTracker } from "./mismatches.ts";
import { type EntryRun, isTreePrefix, type ProofSource, readProvedEntry, readProvedRuns } from "./read-proved.ts";

/** An entry that is proved to be in the log. */
export interface ProvedEntry {
  readonly index: number;
  readonly leafHash: Uint8Array;
  readonly statement: Statement;
}

/** All methods throw FATAL_CORRUPT when an entry that they need is damaged, and UNAVAILABLE_STORAGE. */
export interface LogState {
  readonly mismatches: MismatchTracker;
  /**
   * Reads the entries that other notaries of the database have written. Otherwise they are picked up within a second.
   */
  refresh(): Promise<void>;
  /** Calls `use` when the map covers every entry that this process knows. `use` may be called twice. */
  read<T>(use: (map: MapReader) => T): Promise<T>;
  /** How many entries the map covers by now. */
  coveredSize(): number;
  readEntry(index: number): Promise<ProvedEntry>;
  /** All entries from an index on, a run at a time. */
  scan(from: number): AsyncIterable<EntryRun>;
  /** Hashes the changed buckets without blocking, so that the next snapshot has little left to do. */
  hashAhead(): Promise<void>;
  /** The map as of the newest head, with its root and paths. Release it when it is no longer needed. */
  snapshot(): Promise<MapSnapshot & { readonly covered: CoveredTree }>;
}

/** What it takes to read the notary's own events. */
export type EventLog = Omit<LogState, "coveredSize" | "hashAhead" | "snapshot">;

export interface WritableLogState extends LogState {
  /** Adds entries that this process has just appended, so that they need not be read again. */
  onAppended(run: EntryRun): void;
  close(): Promise<void>;
}

export interface LogStateOptions extends ProofSource {
  /** The newest head that the log's keys signed. */
  readonly head: () => CoveredTree;
  readonly refresh?: () => Promise<void>;
  /** The map's file, and the key that signs it. Default: a temporary file. */
  readonly file?: { readonly path: string; readonly signer: Signer };
  readonly maxHeldBytes?: number;
  readonly mismatches: MismatchTracker;
  readonly logger: Pick<Logger, "error">;
}

const emptyTree: CoveredTree = { size: 0, rootHash: emptyRoot };
/** The delay between a change and its saving, in milliseconds. */
const saveDelayMs = 5000;
/**
 * While the log keeps growing, the map is saved only after this many times `saveDelayMs`, since saving rewrites most of
 * its file.
 */
const maxBusyDelays = 6;
/** How many buckets are hashed together, and how many entries are added together, while requests wait. */
const hashBatchSize = 32;
const addBatchSize = 256;
/**
 * The bytes of lists that one entry may cause to be copied. A longer list stays in memory, and the save waits until
 * enough entries share its cost. After a crash, those entries are read from the log again.
 */
const maxCopiedBytes = 4096;
/**
 * The most bytes of long lists in memory. Their hash tables take as much again. Five million cases must fit (160 MB),
 * or each new case would be saved with both lists of all cases.
 */
const defaultMaxHeldBytes = 256 * 2 ** 20;
/** The most appended runs that wait in memory. Further ones are read again from the store. */
const maxPendingRuns = 16;

/** Opens at once; a map that is behind catches up in the background. */
export async function loadLogState(options: LogStateOptions): Promise<WritableLogState> {
  const { head, mismatches, logger, maxHeldBytes = defaultMaxHeldBytes } = options;
  const { path = "", signer } = options.file ?? {};
  let file = await openMapFile(path, signer);
  // harmless: cache
  if (!(await isTreePrefix(options, file.covered ?? emptyTree, head()).catch(() => false))) {
    file.close(); // the log was restored from an older copy
    file = resetMapFile(path, signer);
  }
  let map = createStateMap(file);
  let writer = createMapWriter(map);
  let coveredTree = file.covered ?? emptyTree;
  let unsavedCount = 0;
  const pendingRuns: EntryRun[] = [];
  const lock = createLock();
  let timer: NodeJS.Timeout | undefined;
  let isSaved = true;
  /** The newest save. It runs without the lock, which readers need whenever the log has grown. It never rejects. */
  let saving: Promise<void> = Promise.resolve();
  let isSaveAwaited = false;
  let busyDelays = 0;
  let isClosed = false;

  /** Runs changes to the map or its file one at a time. A change is repeated if the file turns out to be damaged. */
  function runChange<T>(action: () => Promise<T>): Promise<T> {
    return lock.run(() =>
      action().catch(async (error: unknown) => {
        if (!(error instanceof DamagedMapError)) throw error;
        await discard();
        return action();
      }),
    );
  }

  async function discard(): Promise<void> {
    await finishSave();
    mismatches.report({ part: "log", kind: "map" });
    file.close();
    file = resetMapFile(path, signer);
    map = createStateMap(file);
    writer = createMapWriter(map);
    coveredTree = emptyTree;
    mismatches.clear({ part: "log", kind: "map" });
  }

  async function add({ from, entries, covered: coveredAfter }: EntryRun): Promise<void> {
    if (isClosed) throw new AttestryError("UNAVAILABLE_STOPPING");
    let index = from;
    for await (const batch of inChunks(entries, addBatchSize, alwaysAwaited)) {
      writer.add(index, batch);
      writer.flush(maxCopiedBytes);
      index += batch.length;
    }
    coveredTree = coveredAfter;
    unsavedCount += entries.length;
    isSaved = false;
    scheduleSave();
    if (file.isFull || writer.countHeldBytes() > maxHeldBytes) await startSave();
  }

  async function catchUp(): Promise<void> {
    for (const run of pendingRuns.splice(0)) if (run.from === coveredTree.size) await add(run);
    for await (const run of readProvedRuns(options, coveredTree.size, head())) await add(run);
  }

  /** Call it under the lock. A map that cannot be saved, as on a full disk, still serves from memory. */
  async function startSave(): Promise<void> {
    await finishSave();
    busyDelays = 0;
    if (isSaved) return;
    writer.flush();
    unsavedCount = 0;
    isSaved = true;
    saving = file
      .save(coveredTree, () => isSaveAwaited)
      .catch((error: unknown) => {
        isSaved = false;
        report(error);
      });
  }

  /** Call it under the lock. */
  async function finishSave(): Promise<void> {
    isSaveAwaited = true;
    await saving;
    isSaveAwaited = false;
  }

  function scheduleSave(): void {
    const { size } = head();
    if (!isClosed) timer ??= setTimeout(() => void hashAndSave(size).catch(report), saveDelayMs).unref();
  }

  /** Saves, and hashes what changed while the log is quiet, so that the next snapshot is quick. */
  async function hashAndSave(size: number): Promise<void> {
    timer = undefined;
    const hashNextBatch = async (): Promise<boolean> => {
      isSaved = false;
      return isClosed || map.hashAhead(hashBatchSize);
    };
    while (head().size === size && !(await runChange(hashNextBatch))) await yieldToRequests();
    if (head().size !== size) {
      scheduleSave();
      if (++busyDelays < maxBusyDelays) return;
    }
    if (writer.countHeldBytes() > unsavedCount * maxCopiedBytes) return;
    await saving; // not under the lock
    await runChange(async () => (isClosed ? undefined : startSave()));
  }

  function report(err: unknown): void {
    if (!isClosed) logger.error({ err }, "the map of current state could not be updated");
  }

  async function afterCatchUp<T>(use: () => T): Promise<T> {
    await catchUp();
    return use();
  }

  /** Gives the lock back after each batch, for readers. It ends after one pass, since the log may keep growing. */
  async function hashAhead(): Promise<void> {
    const hashNextBatch = (): Promise<boolean> => afterCatchUp(() => isClosed || map.hashAhead(hashBatchSize));
    for (let count = 0; count < bucketCount && !(await runChange(hashNextBatch)); count += hashBatchSize)
      await yieldToRequests(alwaysAwaited);
  }

  async function snapshot(): ReturnType<LogState["snapshot"]> {
    await catchUp();
    writer.flush();
    while (!map.hashAhead(hashBatchSize)) await yieldToRequests(alwaysAwaited);
    const mapSnapshot = map.snapshot();
    const snapshotFile = file;
    const withDamageCheck =
      <T>(use: (key: Uint8Array) => T) =>
      (key: Uint8Array): T => {
        try {
          return use(key);
        } catch (cause) {
          runChange(async () => (file === snapshotFile ? discard() : undefined)).catch(report);
          throw new AttestryError("UNAVAILABLE_STORAGE", "The map of current state is being built again.", { cause });
        }
      };
    return {
      ...mapSnapshot,
      covered: coveredTree,
      get: withDamageCheck(mapSnapshot.get),
      prove: withDamageCheck(mapSnapshot.prove),
    };
  }

  runChange(catchUp).catch(report);
  return {
    mismatches,
    refresh: options.refresh ?? (async () => {}),
    async read(use) {
      try {
        if (coveredTree.size >= head().size) return use(writer);
      } catch (error) {
        if (!(error instanceof DamagedMapError)) throw error;
      }
      return runChange(() => afterCatchUp(() => use(writer)));
    },
    coveredSize: () => coveredTree.size,
    async readEntry(index) {
      const entry = await readProvedEntry(options, index, head());
      return { index, leafHash: leafHash(entry), statement: parseStatement(entry) };
    },
    scan: (from) => readProvedRuns(options, from, head()),
    hashAhead,
    snapshot: () => hashAhead().then(() => runChange(snapshot)),
    onAppended(run) {
      if (pendingRuns.length >= maxPendingRuns) return;
      if (pendingRuns.push(run) === 1) runChange(catchUp).catch(report);
    },
    async close() {
      if (isClosed) return;
      const closing = runChange(async () => {
        clearTimeout(timer);
        if (signer !== undefined) await startSave();
        await finishSave();
        file.close();
      });
      isClosed = true;
      await closing;
    },
  };
}
