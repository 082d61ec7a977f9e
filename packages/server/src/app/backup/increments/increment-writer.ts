/**
 * Adds increments to the newest snapshot of a folder with embedded storage. It keeps nothing on the disk: whenever it
 * is unsure of what the backup has, its next increment builds on the snapshot itself.
 */
import { randomBytes } from "node:crypto";
import { basename, join } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { loadKeysToRead } from "../../../features/vault/load-vault-keys.ts";
import { discardCiphertext } from "../../../features/vault/objects/object-store.ts";
import { dataFolder } from "../../../platform/folder/data-folder.ts";
import { version } from "../../../platform/system/version.ts";
import type { BackupOptions } from "../backup-options.ts";
import { checkLogExtendsBackup } from "../check-log.ts";
import { acquireFolderLock } from "../folder-lock.ts";
import { forEachConcurrently } from "../for-each-concurrently.ts";
import { checkKnownSnapshots } from "../known-snapshots.ts";
import { checkSharesMounted } from "../missing-share.ts";
import { checkNotOverwritten, checkNotRemoved } from "../overwritten-files.ts";
import { segmentName } from "../repository/backup-writer.ts";
import {
  type Increment,
  incrementIdOf,
  incrementName,
  listIncrementNumbers,
  partName,
} from "../repository/increment.ts";
import { type BackupRepository, openRepository } from "../repository/repository.ts";
import { readSnapshot, stateIdOf } from "../repository/snapshot.ts";
import { openStoredLog } from "../stored-log.ts";
import { backUpObject, type ObjectSource, openVaultObjectStore, storageIdOf } from "../vault-objects.ts";
import { type StoredFiles, watchFolder } from "./folder-watch.ts";
import { createPatchSpool, type PatchSpool } from "./patch-spool.ts";
import { findLongestState } from "./read-backup.ts";
import { type KnownState, type News, readNews } from "./read-news.ts";

export interface IncrementResult {
  /** Whether there is no snapshot that increments can follow. Nothing was written then. */
  readonly needsSnapshot: boolean;
  readonly bytesWritten: number;
  /** Names a stored file that could not be backed up since the snapshot. Everything else was. */
  readonly problem?: string | undefined;
}

/** One call at a time. After an error, the next call goes on. @throws as `backUp` */
export interface IncrementWriter extends Disposable {
  /** Backs up all that was committed before the call. Writes nothing if nothing has changed. */
  write(): Promise<IncrementResult>;
}

/** The end of a snapshot's increments, which the next one builds on. */
interface Chain extends KnownState {
  readonly repository: BackupRepository;
  readonly snapshotNumber: number;
  /** 0 if the snapshot has no increment. */
  readonly lastNumber: number;
  readonly stateId: string;
  readonly files: StoredFiles;
  /** Whether `stateId` is that of the snapshot. */
  readonly isAtSnapshot: boolean;
  readonly problem?: string | undefined;
}

/** Needs a process without a notary (see `page-tracker.ts`). @throws CONFLICT_LOCKED */
export function openIncrementWriter(options: BackupOptions): IncrementWriter {
  const { data, location, keysLocation = location, passphrase } = options;
  const scratch = join(options.scratch ?? data, "increment.tmp");
  using cleanup = new DisposableStack();
  const lockFolder = join(data, "increment.tmp");
  makeFolder(lockFolder, 0o700);
  cleanup.defer(acquireFolderLock(lockFolder, `Another process is backing up the changes in ${data}.`));
  const watch = cleanup.use(watchFolder(data));
  const keysByWrapper = new Map<string, Awaited<ReturnType<ObjectSource["loadKeys"]>>>();
  let chain: Chain | undefined;

  async function write(): Promise<IncrementResult> {
    await checkSharesMounted(data, [location, keysLocation, options.scratch ?? data]);
    const snapshotNumber = await checkKnownSnapshots(options);
    if (chain?.snapshotNumber !== snapshotNumber || chain === undefined || !(await isAtEnd(chain))) {
      chain = undefined;
      keysByWrapper.clear();
      if (snapshotNumber !== undefined) chain = await beginChain(options, snapshotNumber);
    }
    if (chain === undefined) return { needsSnapshot: true, bytesWritten: 0 };
    const stats = { bytesWritten: 0 };
    chain = await extendChain(chain, stats, true);
    return { needsSnapshot: false, ...stats, problem: chain.problem };
  }

  async function extendChain(base: Chain, stats: { bytesWritten: number }, mayRepeat: boolean): Promise<Chain> {
    const { repository, snapshotNumber } = base;
    using spool = createPatchSpool(join(scratch, "parts"));
    const { files, facts: news } = await watch.capture({
      stored: base.files,
      contentIdOf: repository.contentIdOf,
      sink: spool,
      readFacts: (databaseOf) => readNews(databaseOf, base),
    });
    checkNotOverwritten(data, files.keys());
    checkNotRemoved(base.files.keys(), files);
    const hasSameSizes =
      files.size === base.files.size && [...files].every(([path, { size }]) => base.files.get(path)?.size === size);
    if (spool.listParts().length === 0 && hasSameSizes) {
      watch.accept();
      return { ...base, files };
    }
    const problem = await copyObjects(repository, news, stats);
    // A file may have been erased since the capture. The next capture shows that.
    if (problem !== undefined && mayRepeat) return extendChain(base, stats, false);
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
    };
    const lastNumber = base.lastNumber + 1;
    await repository.write(incrementName(snapshotNumber, lastNumber), encodeUtf8(JSON.stringify(increment)));
    // What a storage's lock retains is removed by a later snapshot, which also reports it.
    await forEachConcurrently(erasedObjects, async (row) => {
      for (let index = 0; index < row.segments; index++)
        await discardCiphertext(repository, segmentName(storageIdOf(row), index));
    });
    watch.accept();
    return {
      ...base,
      lastNumber,
      files,
      treeSize,
      stateId: incrementIdOf(repository, increment),
      isAtSnapshot: false,
      erasedObjectIds: addAll(base.erasedObjectIds, increment.erased.objects),
      erasureEntries: addAll(
        base.erasureEntries,
        erasedValues.map(({ entry }) => entry),
      ),
      problem: base.problem ?? problem,
    };
  }

  /** Returns a sentence if an object could not be copied. */
  async function copyObjects(
    repository: BackupRepository,
    { newObjects }: News,
    stats: { bytesWritten: number },
  ): Promise<string | undefined> {
    if (newObjects.length === 0) return undefined;
    await using resources = new AsyncDisposableStack();
    const objects = resources.adopt(await openVaultObjectStore(data, undefined, true), (store) => store.close());
    const writer = {
      has: async (name: string) => (await repository.read(name)) !== undefined,
      async add(name: string, content: Uint8Array) {
        await repository.write(name, content);
        stats.bytesWritten += content.length;
      },
    };
    let problem: string | undefined;
    for (const [wrapperId, rows] of Map.groupBy(newObjects, (row) => row.wrapper_id)) {
      const keys =
        keysByWrapper.get(wrapperId) ?? (await loadKeysToRead({ folder: dataFolder(data), passphrase }, [wrapperId]));
      keysByWrapper.set(wrapperId, keys);
      await forEachConcurrently(rows, async (row) => {
        const result = await backUpObject(row, { objects, loadKeys: async () => keys }, writer);
        if (result !== "stored")
          problem = `The stored record ${row.id} is ${result} at the notary, and is not in the backup.`;
      });
    }
    return problem;
  }

  const resources = cleanup.move();
  return { write, [Symbol.dispose]: () => resources.dispose() };
}

const addAll = <T>(set: ReadonlySet<T>, items: readonly T[]): ReadonlySet<T> =>
  items.length === 0 ? set : new Set([...set, ...items]);

/**
 * Whether the backup's increments still end where this chain does. False if the last increment was lost, or if there is
 * a later increment, as after a write whose answer was lost.
 */
async function isAtEnd({ repository, snapshotNumber, lastNumber, isAtSnapshot }: Chain): Promise<boolean> {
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
  await checkLogExtendsBackup(log, await findLongestState(repository, snapshot), options);
  return {
    repository,
    snapshotNumber,
    lastNumber: (await listIncrementNumbers(repository, snapshotNumber)).at(-1) ?? 0,
    stateId: stateIdOf(repository, snapshot),
    isAtSnapshot: true,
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
    await forEachConcurrently(spool.listParts(), async ({ isKey, read }) => {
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
