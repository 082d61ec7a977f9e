/**
 * An object of the filesystem store while it is being written: its segments at fixed offsets in one file, and beside it
 * a map of 4 bytes for each segment (its length, little-endian; 0 for none). A map entry is written after its segment
 * is durable, so after a crash every segment in the map exists.
 */

import { constants } from "node:fs";
import { type FileHandle, mkdir, open } from "node:fs/promises";
import { createLock } from "@attestry/core/lock";
import { syncFolder } from "@attestry/files";
import { readUpTo, writeAll } from "./fs-file.ts";
import { openMap, readSegmentLength } from "./fs-map.ts";
import { coalesceWrites, groupCommit, type SegmentWrite } from "./fs-queue.ts";
import { segmentLength } from "./object-store.ts";

export interface DraftPaths {
  readonly root: string;
  /** The subfolder with the object's files. */
  readonly shardFolder: string;
  readonly dataFile: string;
  readonly mapFile: string;
}

export interface ObjectDraft {
  /** Durable when it resolves. */
  write(index: number, segment: Uint8Array): Promise<void>;
}

/**
 * Allocates page-aligned memory: JavaScript engines align resizable buffers. Direct I/O, which bypasses the page cache,
 * needs such memory; other buffers are written through the cache.
 */
export function allocateAlignedBuffer(): Uint8Array {
  return new Uint8Array(new ArrayBuffer(segmentLength, { maxByteLength: segmentLength }), 0, segmentLength);
}

/**
 * Opens drafts of objects for writers. Concurrent writers of one object share its open files and their syncs. Files are
 * closed when nobody writes.
 */
export function createDrafts(): {
  /** @param checkWritable is called before the files are opened, and throws if the object may not be written */
  withDraft<T>(
    paths: DraftPaths,
    checkWritable: () => Promise<void>,
    operation: (draft: ObjectDraft) => Promise<T>,
  ): Promise<T>;
  /** To be called when the object's files are renamed or removed. */
  evict(paths: DraftPaths): void;
} {
  const openDrafts = new Map<
    string,
    { userCount: number; readonly draft: Promise<ObjectDraft & { close(): Promise<void> }> }
  >();
  const syncName = createNameSyncer();
  return {
    async withDraft(paths, checkWritable, operation) {
      const entry = openDrafts.get(paths.dataFile) ?? {
        userCount: 0,
        draft: checkWritable().then(() => openDraft(paths, syncName)),
      };
      openDrafts.set(paths.dataFile, entry);
      entry.userCount += 1;
      try {
        return await operation(await entry.draft);
      } finally {
        entry.userCount -= 1;
        if (entry.userCount === 0) {
          openDrafts.delete(paths.dataFile);
          // A failure to open the files was reported already.
          await entry.draft.then((draft) => draft.close()).catch(() => {}); // harmless: clean-up
        }
      }
    },
    evict: (paths) => syncName.evict(paths.dataFile),
  };
}

async function openDraft(paths: DraftPaths, syncName: NameSyncer): Promise<ObjectDraft & { close(): Promise<void> }> {
  await mkdir(paths.shardFolder, { recursive: true, mode: 0o700 });
  const [dataFile, isNew] = await openOrCreate(paths.dataFile);
  // A map without its file belongs to an object that was removed.
  const mapFlags = constants.O_RDWR | constants.O_CREAT | (isNew ? constants.O_TRUNC : 0);
  const map = await openMap(paths.mapFile, mapFlags).catch(async (error) => {
    await dataFile.close();
    throw error;
  });
  const namesSynced = Promise.all([
    syncName(paths.shardFolder, paths.root, false),
    syncName(paths.dataFile, paths.shardFolder, isNew),
  ]);
  namesSynced.catch(() => {}); // harmless: awaited elsewhere; reported to the writers
  const syncData = groupCommit(() => dataFile.datasync());
  const writeMapEntry = groupCommit(map.write);
  const lock = createLock();
  const directFile = await openDirect(paths.dataFile);
  // A file accepts one write at a time; others would block threads that the syncs need.
  const putCached = ({ index, segment }: SegmentWrite) =>
    lock.run(() => writeAll(dataFile, segment, index * segmentLength));
  const putDirect = directFile && coalesceWrites((run) => writeDirect(directFile, run, putCached));

  /**
   * Bypasses the page cache if possible: that saves a copy, and a long recording does not evict other cached data. The
   * price is that the first read comes from the disk.
   */
  const put = (segmentWrite: SegmentWrite) =>
    putDirect !== undefined && segmentWrite.segment.length === segmentLength
      ? putDirect(segmentWrite)
      : putCached(segmentWrite);

  return {
    async write(index, segment) {
      if (map.lengthOf(index) !== 0) await writeMapEntry({ index, length: 0 });
      await put({ index, segment });
      await Promise.all([syncData(), namesSynced]);
      await writeMapEntry({ index, length: segment.length });
    },
    close: async () => {
      await Promise.allSettled([namesSynced, dataFile.close(), map.close(), directFile?.close()]); // harmless: clean-up
    },
  };
}

async function openOrCreate(path: string): Promise<[file: FileHandle, isNew: boolean]> {
  try {
    return [await open(path, "wx+", 0o600), true];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    return [await open(path, "r+"), false];
  }
}

/** The file for direct I/O; undefined if the system or file system does not support it. */
async function openDirect(path: string): Promise<FileHandle | undefined> {
  const { O_RDWR, O_DIRECT } = constants as { O_RDWR: number; O_DIRECT?: number };
  if (O_DIRECT === undefined) return undefined;
  return open(path, O_RDWR | O_DIRECT).catch(() => undefined); // harmless: probe
}

/** Writes consecutive full segments; falls back to the cache for what direct I/O refuses. */
async function writeDirect(
  file: FileHandle,
  run: readonly SegmentWrite[],
  fallback: (segmentWrite: SegmentWrite) => Promise<void>,
): Promise<void> {
  const position = (run[0]?.index ?? 0) * segmentLength;
  try {
    const segments = run.map(({ segment }) => segment);
    const { bytesWritten } = await file.writev(segments, position);
    if (bytesWritten < run.length * segmentLength) await Promise.all(run.map(fallback)); // the disk may be full
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EINVAL") throw error;
    if (run.length === 1) await Promise.all(run.map(fallback));
    else for (const segmentWrite of run) await writeDirect(file, [segmentWrite], fallback);
  }
}

/** One segment of a draft; undefined if there is none. @throws ENOENT */
export async function readDraft(paths: DraftPaths, index: number): Promise<Uint8Array | undefined> {
  await using map = await open(paths.mapFile, "r");
  const length = await readSegmentLength(map, index);
  if (length === 0 || length > segmentLength) return undefined;
  await using dataFile = await open(paths.dataFile, "r");
  const segment = await readUpTo(dataFile, length, index * segmentLength);
  return segment.length === length ? segment : undefined;
}

interface NameSyncer {
  /** Syncs the folder so that the name in it is durable. Skipped if this process did so before, unless `isNew`. */
  (name: string, folder: string, isNew: boolean): Promise<void>;
  evict(name: string): void;
}

function createNameSyncer(): NameSyncer {
  const syncsByName = new Map<string, Promise<void>>();
  const syncName = (name: string, folder: string, isNew: boolean) => {
    const previousSync = isNew ? undefined : syncsByName.get(name);
    if (previousSync !== undefined) return previousSync;
    const syncing = syncFolder(folder);
    syncsByName.set(name, syncing);
    syncing.catch(() => syncsByName.delete(name)); // harmless: awaited elsewhere
    return syncing;
  };
  return Object.assign(syncName, { evict: (name: string) => void syncsByName.delete(name) });
}
