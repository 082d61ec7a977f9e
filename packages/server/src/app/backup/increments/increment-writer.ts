/**
 * Adds increments to the newest snapshot of a folder with embedded storage. It keeps nothing on the disk: whenever it
 * is unsure of what the backup has, its next increment builds on the snapshot itself.
 */

import { randomBytes } from "node:crypto";
import { basename, join, posix } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { readWriterState } from "@attestry/platform/internal/folder";
import { version } from "@attestry/platform/internal/system";
import type { BackupOptions } from "../backup-options.ts";
import { checkLogExtendsBackup } from "../check-log.ts";
import { filesAtOnce } from "../concurrency.ts";
import { acquireFolderLock } from "../folder-lock.ts";
import { checkKnownSnapshots } from "../known-snapshots.ts";
import { checkSharesMounted } from "../missing-share.ts";
import { type SkippedFile, saveOmissions } from "../omissions.ts";
import { checkNotOverwritten, checkNotRemoved } from "../overwritten-files.ts";
import {
  type Increment,
  incrementIdOf,
  incrementName,
  listIncrementNumbers,
  partName,
} from "../repository/increment.ts";
import { type BackupRepository, openRepository } from "../repository/repository.ts";
import { readSnapshot, stateIdOf, termOf } from "../repository/snapshot.ts";
import { openStoredLog } from "../stored-log.ts";
import { type StoredFiles, watchFolder } from "./folder-watch.ts";
import { createObjectQueue, type ObjectQueue } from "./object-queue.ts";
import { createObjectTransfer } from "./object-transfer.ts";
import { createPatchSpool, type PatchSpool } from "./patch-spool.ts";
import { findLongestState } from "./read-backup.ts";
import { type KnownState, readNews, readObjectRow } from "./read-news.ts";

export interface IncrementResult {
  /** Whether there is no snapshot that increments can follow. Nothing was written then. */
  readonly needsSnapshot: boolean;
  /** Without the content of stored files. */
  readonly bytesWritten: number;
  /** The number of stored files that are still on their way. */
  readonly pendingCount?: number;
  /** Names a stored file that could not be backed up since the snapshot. Everything else was. */
  readonly problem?: string | undefined;
}

/** One call at a time. After an error, the next call goes on. @throws as `backUp` */
export interface IncrementWriter extends Disposable {
  /**
   * Backs up all that was committed before the call. Writes nothing if nothing has changed. Stored files that take long go
   * on afterwards, until a call fails or the writer is disposed of.
   */
  write(): Promise<IncrementResult>;
}

/** The end of a snapshot's increments, which the next one builds on. */
interface Chain extends KnownState {
  readonly repository: BackupRepository;
  readonly snapshotNumber: number;
  /** 0 if the snapshot has no increment. */
  readonly lastNumber: number;
  readonly stateId: string;
  /** When that state was read, in ISO 8601. */
  readonly time: string;
  readonly files: StoredFiles;
  /** Whether `stateId` is that of the snapshot. */
  readonly isAtSnapshot: boolean;
  /** The increments and parts that lead from the snapshot to this state. */
  readonly names: readonly string[];
  /** The vault objects that this state lists as on their way. */
  readonly pendingIds: ReadonlySet<string>;
  readonly skippedFiles: readonly SkippedFile[];
}

/**
 * Needs a process without a notary (see `page-tracker.ts`).
 * @param objectWaitMs how long entries wait for their stored files. The last two increments must fit into a stop.
 * @throws CONFLICT_LOCKED
 */
export function openIncrementWriter(options: BackupOptions, objectWaitMs = 4000): IncrementWriter {
  const { data, location, keysLocation = location } = options;
  const scratch = join(options.scratch ?? data, "increment.tmp");
  using cleanup = new DisposableStack();
  const lockFolder = join(data, "increment.tmp");
  makeFolder(lockFolder, 0o700);
  cleanup.defer(acquireFolderLock(lockFolder, `Another process is backing up the changes in ${data}.`));
  const watch = cleanup.use(watchFolder(data));
  const readObject = (id: string) => readObjectRow(watch.databaseOf("vault.db"), id);
  let objects: { readonly backupId: string; readonly queue: ObjectQueue } | undefined;
  cleanup.defer(() => objects?.queue.pause());
  let chain: Chain | undefined;

  /** The queue outlasts snapshots, but not a change of disks. */
  function queueOf({ repository }: Chain): ObjectQueue {
    const backupId = repository.contentIdOf(new Uint8Array());
    if (objects?.backupId === backupId) return objects.queue;
    objects?.queue.pause();
    objects = {
      backupId,
      queue: createObjectQueue(createObjectTransfer({ options, repository, readObject }), objectWaitMs),
    };
    return objects.queue;
  }

  async function write(): Promise<IncrementResult> {
    let result: IncrementResult | undefined;
    try {
      result = await writeIncrement();
      return result;
    } finally {
      // Stored files go only to a location that has just taken an increment.
      if (result?.pendingCount === undefined) objects?.queue.pause();
    }
  }

  async function writeIncrement(): Promise<IncrementResult> {
    await checkSharesMounted(data, [location, keysLocation, options.scratch ?? data]);
    const snapshotNumber = await checkKnownSnapshots(options);
    if (chain?.snapshotNumber !== snapshotNumber || chain === undefined || !(await isAtEnd(chain))) {
      chain = undefined;
      objects?.queue.forgetDamage();
      if (snapshotNumber !== undefined) chain = await beginChain(options, snapshotNumber);
    }
    if (chain === undefined) return { needsSnapshot: true, bytesWritten: 0 };
    const stats = { bytesWritten: 0 };
    chain = await extendChain(chain, stats);
    const pendingCount = chain.pendingIds.size;
    const problem = queueOf(chain).findProblem();
    const completeUntil = problem === undefined ? chain.time : undefined;
    await saveOmissions(data, { skippedFiles: chain.skippedFiles, pendingCount, completeUntil });
    return { needsSnapshot: false, ...stats, pendingCount, problem };
  }

  async function extendChain(base: Chain, stats: { bytesWritten: number }): Promise<Chain> {
    const { repository, snapshotNumber } = base;
    using spool = createPatchSpool(join(scratch, "parts"));
    const {
      files,
      skippedFiles,
      facts: news,
    } = await watch.capture({
      stored: base.files,
      contentIdOf: repository.contentIdOf,
      sink: spool,
      readFacts: (databaseOf) => readNews(databaseOf, base),
    });
    checkNotOverwritten(data, files.keys());
    checkNotRemoved(base.files.keys(), files);
    const hasSameSizes =
      files.size === base.files.size && [...files].every(([path, { size }]) => base.files.get(path)?.size === size);
    const hasChanged = spool.listParts().length > 0 || !hasSameSizes;
    const queue = queueOf(base);
    const inheritedRows = base.isAtSnapshot ? [...base.pendingIds].flatMap((id) => readObject(id) ?? []) : [];
    await queue.copy(hasChanged ? [...inheritedRows, ...news.newObjects] : []);
    const erasedObjectIds = addAll(
      base.erasedObjectIds,
      news.erasedObjects.map(({ id }) => id),
    );
    const pendingIds = queue.listPending().difference(erasedObjectIds);
    const pendingObjects = [...pendingIds.difference(base.pendingIds)];
    const settledObjects = [...base.pendingIds.difference(pendingIds)];
    if (!hasChanged && pendingObjects.length + settledObjects.length === 0) {
      watch.accept();
      return { ...base, files, skippedFiles };
    }
    const { time, treeSize, rootHash, lastCheckpoint, erasedObjects, erasedValues } = news;
    const increment: Increment = {
      format: 1,
      baseId: base.stateId,
      time,
      treeSize,
      rootHash,
      lastCheckpoint,
      erased: { objects: erasedObjects.map(({ id }) => id), values: erasedValues },
      files: [...files].map(([path, { size = 0 }]) => ({ path, size })),
      parts: await writeParts(base, spool, stats),
      ...(pendingObjects.length > 0 && { pendingObjects }),
      ...(settledObjects.length > 0 && { settledObjects }),
    };
    const lastNumber = base.lastNumber + 1;
    await repository.write(incrementName(snapshotNumber, lastNumber), encodeUtf8(JSON.stringify(increment)));
    await queue.remove(erasedObjects);
    watch.accept();
    return {
      ...base,
      lastNumber,
      time,
      files,
      treeSize,
      stateId: incrementIdOf(repository, increment),
      isAtSnapshot: false,
      names: [...base.names, ...increment.parts, incrementName(snapshotNumber, lastNumber)],
      erasedObjectIds,
      erasureEntries: addAll(
        base.erasureEntries,
        erasedValues.map(({ entry }) => entry),
      ),
      pendingIds,
      skippedFiles,
    };
  }

  const resources = cleanup.move();
  return { write, [Symbol.dispose]: () => resources.dispose() };
}

const addAll = <T>(set: ReadonlySet<T>, items: readonly T[]): ReadonlySet<T> =>
  items.length === 0 ? set : new Set([...set, ...items]);

/**
 * Whether the backup's increments still end where this chain does. False if a file of the chain was lost, or if there is
 * a later increment, as after a write whose answer was lost.
 */
async function isAtEnd({ repository, snapshotNumber, lastNumber, isAtSnapshot, names }: Chain): Promise<boolean> {
  const folders = new Set(names.map((name) => posix.dirname(name)));
  const storedNames = new Set((await Promise.all([...folders].map(repository.list))).flat());
  if (!names.every((name) => storedNames.has(name))) return false;

  const has = async (number: number): Promise<boolean> =>
    (await repository.read(incrementName(snapshotNumber, number))) !== undefined;
  return (isAtSnapshot || (await has(lastNumber))) && !(await has(lastNumber + 1));
}

/** Undefined if increments cannot follow this snapshot. */
async function beginChain(options: BackupOptions, snapshotNumber: number): Promise<Chain | undefined> {
  const repository = await openRepository(options, "write");
  const snapshot = await readSnapshot(repository, snapshotNumber);
  await using log = await openStoredLog(options.data);
  // A new version gets a new snapshot, so that the last one of the old version stays as it was.
  if (snapshot?.isFollowed !== true || snapshot.version !== version || snapshot.origin !== log.store.origin)
    return undefined;
  if (termOf(snapshot) !== readWriterState(options.data).term) return undefined;
  await checkLogExtendsBackup(log, await findLongestState(repository, snapshot), options);
  return {
    repository,
    snapshotNumber,
    lastNumber: (await listIncrementNumbers(repository, snapshotNumber)).at(-1) ?? 0,
    stateId: stateIdOf(repository, snapshot),
    time: snapshot.time,
    isAtSnapshot: true,
    names: [],
    pendingIds: new Set(snapshot.pendingObjects),
    skippedFiles: [],
    files: new Map(
      snapshot.files.map(({ path, chunks }) => [path, { chunkIds: chunks.map((name) => basename(name)) }]),
    ),
    treeSize: snapshot.treeSize,
    erasedObjectIds: new Set(snapshot.erased.objects),
    erasureEntries: new Set(snapshot.erased.values.map(({ entry }) => entry)),
  };
}

/** Returns the parts' names. After a failure it removes them, since repeated attempts would fill the storage. */
async function writeParts(
  { repository, snapshotNumber }: Chain,
  spool: PatchSpool,
  stats: { bytesWritten: number },
): Promise<string[]> {
  const names: string[] = [];
  try {
    await mapConcurrently(spool.listParts(), filesAtOnce, async ({ isKey, read }) => {
      const content = read();
      const name = partName(snapshotNumber, randomBytes(16).toString("hex"), isKey);
      names.push(name);
      await repository.write(name, content);
      stats.bytesWritten += content.length;
    });
    return names;
  } catch (error) {
    // harmless: clean-up
    await Promise.allSettled(names.map(repository.remove));
    throw error;
  }
}
