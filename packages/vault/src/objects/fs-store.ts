/**
 * The `ObjectStore` in a folder of the local disk, the default. A whole object is one file, `objects/ab/abcd…`, with
 * exactly the ciphertext, readable by implementations of Tink's streaming AEAD. While it is being written, its name has
 * `.part` and `.map` appended (see `fs-draft.ts`); a rename completes it. Only the owner can access the files.
 */

import { type FileHandle, mkdir, open, readdir, stat, statfs, unlink } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { renameFile, syncFolder } from "@attestry/files";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { allocateAlignedBuffer, createDrafts, type DraftPaths, readDraft } from "./fs-draft.ts";
import { readUpTo, writeAll } from "./fs-file.ts";
import { readMap } from "./fs-map.ts";
import {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  isObjectId,
  type NewObject,
  type ObjectState,
  type ObjectStore,
  segmentLength,
  wholeObject,
} from "./object-store.ts";

interface ObjectPaths extends DraftPaths {
  readonly completeFile: string;
}

/** More would only make other work wait for the threads of Node's file operations. */
const filesAtOnce = 8;

/** The room that an object must leave, so that it can still be registered. */
const spareBytes = 1024 * 1024;

const fileNamePattern = /^([a-z2-7]{26})(\.part|\.map)?$/;

/**
 * Opens the objects in a folder, which is created if it does not exist. Several processes may have it open; an object
 * still has one writer at a time. Every segment but an object's last must be full, as offsets follow from the index:
 * `finishObject` treats a shorter one as missing.
 * @throws UNAVAILABLE_STORAGE
 */
export async function openFsStore({ folder }: { folder: string }): Promise<ObjectStore> {
  const root = resolve(folder);
  await mapErrors(async () => {
    const createdFolder = await mkdir(root, { recursive: true, mode: 0o700 });
    if (createdFolder !== undefined) await syncFolder(dirname(createdFolder));
  });
  const drafts = createDrafts();
  const { guard, close } = createCloseGuard();

  function pathsOf(id: string): ObjectPaths {
    checkObjectId(id);
    const shardFolder = join(root, id.slice(0, 2));
    const completeFile = join(shardFolder, id);
    return { root, shardFolder, completeFile, dataFile: `${completeFile}.part`, mapFile: `${completeFile}.map` };
  }

  async function finishObject(id: string, segments: number): Promise<void> {
    const paths = pathsOf(id);
    if ((await sizeOf(paths.completeFile)) === undefined) await promoteDraft(id, paths, segments);
    const size = await sizeOf(paths.completeFile);
    if (size === undefined) throw incompleteObject(id, segments, 0); // removed meanwhile
    if (countSegments(size) !== segments) throw wholeObject(id);
    await syncFolder(paths.shardFolder);
    await removeFile(paths.mapFile); // only now: until the rename is durable, a crash may bring back the draft
    await removeFile(paths.dataFile);
    drafts.evict(paths);
  }

  /** A draft without a map has no segments, so a crash leaves nothing that could be read. */
  async function writeWhole({ id, segments }: NewObject): Promise<void> {
    const { shardFolder, dataFile } = pathsOf(id);
    const create = () => open(dataFile, "wx", 0o600);
    await using file: FileHandle =
      (await ignoreMissing(create)) ?? (await mkdir(shardFolder, { recursive: true, mode: 0o700 }).then(create));
    let index = 0;
    for (const segment of segments) {
      checkSegment(id, index, segment);
      await writeAll(file, segment, index++ * segmentLength);
    }
    await file.datasync();
  }

  /** The folders are synced after the last rename, so that the file system commits all the names at once. */
  async function writeNew(objects: readonly NewObject[]): Promise<void> {
    const paths = objects.map(({ id }) => pathsOf(id));
    await mapConcurrently(objects, filesAtOnce, writeWhole);
    await mapConcurrently(paths, filesAtOnce, ({ dataFile, completeFile }) => renameFile(dataFile, completeFile));
    await mapConcurrently(new Set([root, ...paths.map(({ shardFolder }) => shardFolder)]), filesAtOnce, syncFolder);
  }

  async function checkRoomFor(size: number): Promise<void> {
    const { blocks, bavail, bsize } = await statfs(root);
    if (blocks === 0 || size + spareBytes <= bavail * bsize) return; // some network file systems report no sizes
    const message = `The vault's disk has no room for ${size} bytes.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { data: { storage: "full" } });
  }

  return {
    writesAtOnce: 48,
    newMemory: allocateAlignedBuffer,
    writeSegment: guard(async (id: string, index: number, segment: Uint8Array) => {
      checkSegment(id, index, segment);
      const paths = pathsOf(id);
      const checkWritable = async (): Promise<void> => {
        if ((await sizeOf(paths.completeFile)) !== undefined) throw wholeObject(id);
      };
      await drafts.withDraft(paths, checkWritable, (draft) => draft.write(index, segment));
    }),
    seal: guard(finishObject),
    writeNew: guard(writeNew),
    checkRoomFor: guard(checkRoomFor),
    readSegment: guard(async (id: string, index: number) => {
      checkIndex(index);
      const paths = pathsOf(id);
      // The whole object is tried twice, since the draft may be completed between the first two reads.
      const readers = [
        () => readCompleteFile(paths, index),
        () => readDraft(paths, index),
        () => readCompleteFile(paths, index),
      ];
      for (const read of readers) {
        const segment = await ignoreMissing(read);
        if (segment !== undefined) return segment;
      }
      return undefined;
    }),
    stat: guard(async (id: string) => {
      const paths = pathsOf(id);
      return (await statCompleteFile(paths)) ?? (await statDraft(paths)) ?? (await statCompleteFile(paths));
    }),
    remove: guard(async (id: string) => {
      const paths = pathsOf(id);
      // The map is removed first, durably: a map that reappeared after a crash would list segments that do not exist.
      if (await removeFile(paths.mapFile)) await syncFolder(paths.shardFolder);
      const removed = [await removeFile(paths.dataFile), await removeFile(paths.completeFile)];
      if (removed.includes(true)) await syncFolder(paths.shardFolder);
      drafts.evict(paths);
    }),
    list: guard((after: string | undefined, limit: number) => listIds(root, after, limit)),
    check: guard(() => checkFiles(root)),
    close,
  };
}

/** Renames a complete draft. Does nothing if another caller has just done so. @throws CONFLICT_INCOMPLETE */
async function promoteDraft(id: string, paths: ObjectPaths, segments: number): Promise<void> {
  const lengths = (await ignoreMissing(() => readMap(paths.mapFile))) ?? new Uint32Array();
  const presentCount = lengths.filter((length) => length > 0).length;
  const fullCount = lengths.subarray(0, segments - 1).filter((length) => length === segmentLength).length;
  const lastLength = lengths[segments - 1] ?? 0;
  const size = fullCount * segmentLength + lastLength;
  const isComplete = presentCount === segments && fullCount === segments - 1 && lastLength > 0;
  if (!isComplete || ((await sizeOf(paths.dataFile)) ?? 0) < size) {
    if ((await sizeOf(paths.completeFile)) !== undefined) return;
    throw incompleteObject(id, segments, isComplete ? 0 : Math.min(presentCount, fullCount + 1));
  }
  await ignoreMissing(async () => {
    await truncateTo(paths.dataFile, size);
    await renameFile(paths.dataFile, paths.completeFile);
  });
}

/** Truncates the file. If the last segment replaced a longer one, surplus bytes were left after it. */
async function truncateTo(path: string, size: number): Promise<void> {
  await using file = await open(path, "r+");
  if ((await file.stat()).size === size) return;
  await file.truncate(size);
  await file.sync();
}

const countSegments = (size: number): number => Math.ceil(size / segmentLength);

async function readCompleteFile(paths: ObjectPaths, index: number): Promise<Uint8Array | undefined> {
  await using file = await open(paths.completeFile, "r");
  const segment = await readUpTo(file, segmentLength, index * segmentLength);
  return segment.length > 0 ? segment : undefined;
}

async function statCompleteFile(paths: ObjectPaths): Promise<ObjectState | undefined> {
  const size = await sizeOf(paths.completeFile);
  return size === undefined ? undefined : { sealed: countSegments(size), written: countSegments(size) };
}

async function statDraft(paths: ObjectPaths): Promise<ObjectState | undefined> {
  if ((await sizeOf(paths.dataFile)) === undefined) return undefined;
  const lengths = (await ignoreMissing(() => readMap(paths.mapFile))) ?? new Uint32Array();
  return { sealed: undefined, written: lengths.filter((length) => length > 0).length };
}

async function listIds(root: string, after: string | undefined, limit: number): Promise<string[]> {
  const ids: string[] = [];
  for (const shard of (await readdir(root)).sort()) {
    if (ids.length >= limit) break;
    if (after !== undefined && shard < after.slice(0, 2)) continue;
    const names = (await ignoreMissing(() => readdir(join(root, shard)))) ?? [];
    const shardIds = new Set(names.map((name) => fileNamePattern.exec(name)?.[1] ?? "").filter(isObjectId));
    ids.push(...[...shardIds].filter((id) => after === undefined || id > after).sort());
  }
  return ids.slice(0, limit);
}

async function checkFiles(root: string): Promise<string[]> {
  const findings: string[] = [];
  for (const shard of (await readdir(root)).sort()) {
    for (const name of ((await ignoreMissing(() => readdir(join(root, shard)))) ?? []).sort()) {
      const stats = await ignoreMissing(() => stat(join(root, shard, name)));
      if (stats === undefined) continue; // gone meanwhile
      const [, id = "", suffix] = fileNamePattern.exec(name) ?? [];
      const relativePath = `${shard}/${name}`;
      if (!isObjectId(id) || id.slice(0, 2) !== shard || !stats.isFile())
        findings.push(`${relativePath} is not an object's file`);
      else if (suffix === undefined && stats.size === 0) findings.push(`${relativePath} is empty`);
      if (process.platform !== "win32" && (stats.mode & 0o077) !== 0)
        findings.push(`others can read or change ${relativePath}`);
    }
  }
  return findings;
}

async function sizeOf(path: string): Promise<number | undefined> {
  return (await ignoreMissing(() => stat(path)))?.size;
}

/** Returns whether the file existed. */
async function removeFile(path: string): Promise<boolean> {
  return (await ignoreMissing(() => unlink(path).then(() => true))) ?? false;
}

async function ignoreMissing<T>(operation: () => Promise<T>): Promise<T | undefined> {
  try {
    return await operation();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return undefined;
    throw error;
  }
}

/** Maps errors of the system to UNAVAILABLE_STORAGE; others are thrown unchanged. */
async function mapErrors<T>(operation: () => Promise<T>): Promise<T> {
  try {
    return await operation();
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const isFull = code === "ENOSPC" || code === "EDQUOT" || code === "EFBIG";
    const message = `The vault's folder cannot be used: ${isFull ? "the disk is full" : (code ?? "unknown reason")}.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause: error, data: isFull ? { storage: "full" } : {} });
  }
}

/** Allows calls until it is closed; closing waits for running ones. */
function createCloseGuard(): {
  guard<A extends readonly unknown[], T>(operation: (...args: A) => Promise<T>): (...args: A) => Promise<T>;
  close(): Promise<void>;
} {
  const runningCalls = new Set<Promise<unknown>>();
  let isClosed = false;
  return {
    guard:
      (operation) =>
      async (...args) => {
        if (isClosed) throw new AttestryError("UNAVAILABLE_STORAGE", "The object store is closed.");
        const call = mapErrors(() => operation(...args));
        runningCalls.add(call);
        try {
          return await call;
        } finally {
          runningCalls.delete(call);
        }
      },
    close: async () => {
      isClosed = true;
      await Promise.allSettled(runningCalls); // harmless: awaited elsewhere
    },
  };
}
