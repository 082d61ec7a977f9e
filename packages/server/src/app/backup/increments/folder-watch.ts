/**
 * Finds what has changed in a data folder, as of one moment. Databases are compared by the pages that were written, so
 * the work follows the size of the change. Where those pages are unknown, the file is compared chunk by chunk.
 */
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { isMissing } from "@attestry/core/internal/fallback";
import { openPageTracker, type PageTracker } from "@attestry/platform/internal/db";
import { fileSizeOf } from "@attestry/platform/internal/sqlite";
import { chunkBytes, isDatabase } from "../backup-files.ts";
import { fileFingerprintOf, isSetting, keptChangingError } from "../copy-folder.ts";
import type { SkippedFile } from "../omissions.ts";
import type { Patch } from "../repository/increment.ts";
import { createSkipList, type SkipList } from "../skip-list.ts";

/** What the backup has of a file. */
export interface StoredFile {
  /** In bytes. Undefined for a snapshot's file. */
  readonly size?: number;
  /** The content id of each chunk; undefined for one that was patched. */
  readonly chunkIds: readonly (string | undefined)[];
  /** For a file that is no database: the same fingerprint means the same content. */
  readonly fingerprint?: string | undefined;
  readonly inode?: number;
}

export type StoredFiles = ReadonlyMap<string, StoredFile>;

export interface CaptureRequest<Facts> {
  /** As the capture that was last accepted returned them, or as a snapshot has them. */
  readonly stored: StoredFiles;
  contentIdOf(content: Uint8Array): string;
  /** Takes the differences. If it is cleared, the capture begins again. */
  readonly sink: { add(patch: Patch): void; clear(): void };
  /** Runs queries on the captured state. */
  readFacts(databaseOf: (path: string) => DatabaseSync | undefined): Facts;
}

interface Capture<Facts> {
  readonly files: StoredFiles;
  readonly skippedFiles: readonly SkippedFile[];
  readonly facts: Facts;
}

export interface FolderWatch extends Disposable {
  /** The result is crash-consistent, like a snapshot. It holds no transaction when it resolves. */
  capture<Facts>(request: CaptureRequest<Facts>): Promise<Capture<Facts>>;
  /** For queries on the present state, between captures. */
  databaseOf(path: string): DatabaseSync | undefined;
  /** Says that the backup has the last capture. Until then, later captures repeat its changes. */
  accept(): void;
}

interface WatchedDatabase {
  readonly tracker: PageTracker;
  readonly inode: number;
  /** The pages that captures have taken, and that the backup does not have yet. */
  pendingPages: Set<number> | "unknown";
}

/** Commits are missed only if a whole write-ahead file, at least 4 MB, is filled or emptied within this time. */
const pollIntervalMs = 100;
const timeoutMs = 30_000;
/** A file that was changed this recently may be changed again without getting a new time. */
const settleMs = 2000;

export function watchFolder(data: string): FolderWatch {
  const databases = new Map<string, WatchedDatabase>();
  const pollAll = (): string => String([...databases.values()].map(({ tracker }) => tracker.poll()));
  const timer = setInterval(() => {
    try {
      pollAll();
    } catch {
      // harmless: tried again; the next capture polls too, and reports the error
    }
  }, pollIntervalMs).unref();

  const databaseOf = (path: string): DatabaseSync | undefined => databases.get(path)?.tracker.connection;

  function openDatabases(paths: readonly string[], skipList: SkipList): void {
    const inodeOf = (path: string): number => statSync(join(data, path), { throwIfNoEntry: false })?.ino ?? 0;
    for (const [path, { tracker, inode }] of databases)
      if (!paths.includes(path) || inodeOf(path) !== inode) {
        databases.delete(path);
        tracker[Symbol.dispose]();
      }
    for (const path of paths) {
      // Archives in subfolders have an empty write-ahead file while somebody reads them.
      const isArchive = (): boolean => path.includes("/") && fileSizeOf(join(data, `${path}-wal`)) === 0;
      if (databases.has(path) || !isDatabase(data, path) || isArchive()) continue;
      const tracker = skipList.tryRead(path, () => openPageTracker(join(data, path)));
      if (tracker !== undefined) databases.set(path, { tracker, inode: inodeOf(path), pendingPages: "unknown" });
    }
  }

  const fingerprintOf = (paths: readonly string[]): string =>
    String(paths.map((path) => (isSetting(path) ? fileFingerprintOf(join(data, path)) : path)));

  /**
   * Returns undefined if the folder changed at the wrong moment, or if a file had to be skipped. The function is
   * synchronous, so no poll can run in between.
   */
  function tryCapture<Facts>(request: CaptureRequest<Facts>, skipList: SkipList): Capture<Facts> | undefined {
    const paths = skipList.listPaths();
    const fingerprint = fingerprintOf(paths);
    openDatabases(paths, skipList);
    const files = new Map<string, StoredFile>();
    request.sink.clear();
    try {
      // Other files come first, since marks must not be ahead of the databases.
      for (const path of paths)
        if (!databases.has(path)) skipList.tryRead(path, () => files.set(path, captureFile(data, path, request)));
      if (!beginTogether() || fingerprintOf(skipList.listPaths()) !== fingerprint) return undefined;
      for (const [path, database] of databases) files.set(path, captureDatabase(path, database, request));
      return { files, skippedFiles: skipList.listSkipped(), facts: request.readFacts(databaseOf) };
    } catch (error) {
      if (isMissing(error)) return undefined;
      throw error;
    } finally {
      for (const { tracker } of databases.values()) tracker.end();
    }
  }

  function beginTogether(): boolean {
    for (let attempt = 0; attempt < 20; attempt++) {
      const before = pollAll();
      for (const { tracker } of databases.values()) tracker.begin();
      if (pollAll() === before) return true;
      for (const { tracker } of databases.values()) tracker.end();
    }
    return false;
  }

  return {
    databaseOf,
    async capture(request) {
      const skipList = createSkipList(data);
      for (const deadline = performance.now() + timeoutMs; performance.now() < deadline; await sleep(5)) {
        const result = tryCapture(request, skipList);
        if (result !== undefined) return result;
      }
      throw keptChangingError();
    },
    accept() {
      for (const database of databases.values()) database.pendingPages = new Set();
    },
    [Symbol.dispose]() {
      clearInterval(timer);
      for (const { tracker } of databases.values()) tracker[Symbol.dispose]();
      databases.clear();
    },
  };
}

function captureDatabase(path: string, database: WatchedDatabase, request: CaptureRequest<unknown>): StoredFile {
  const { tracker } = database;
  const { pageBytes } = tracker;
  const newPages = tracker.takeChangedPages();
  const pages =
    newPages === "unknown" || database.pendingPages === "unknown" ? "unknown" : database.pendingPages.union(newPages);
  database.pendingPages = pages;
  const size = tracker.countPages() * pageBytes;
  const stored = request.stored.get(path);
  if (pages === "unknown" || stored?.size === undefined) {
    const read = (offset: number, length: number): Uint8Array =>
      tracker.readPages(offset / pageBytes + 1, length / pageBytes);
    return { size, chunkIds: compareChunks(path, size, read, request) };
  }
  const chunkIds = stored.chunkIds.slice(0, size === stored.size ? undefined : chunkOf(Math.min(size, stored.size)));
  for (const page of pages) {
    const offset = (page - 1) * pageBytes;
    if (offset >= size) continue;
    request.sink.add({ path, offset, bytes: tracker.readPages(page, 1) });
    if (chunkOf(offset) < chunkIds.length) chunkIds[chunkOf(offset)] = undefined;
  }
  return { size, chunkIds };
}

function captureFile(data: string, path: string, request: CaptureRequest<unknown>): StoredFile {
  const stored = request.stored.get(path);
  const currentFingerprint = fileFingerprintOf(join(data, path));
  if (stored?.fingerprint === currentFingerprint) return stored;
  using cleanup = new DisposableStack();
  const file = cleanup.adopt(openSync(join(data, path), "r"), closeSync);
  const { size, ino: inode, mtimeMs } = statSync(join(data, path));
  const isReplaced = fileFingerprintOf(join(data, path)) !== currentFingerprint && !path.endsWith(".log");
  if (isReplaced) return captureFile(data, path, request);
  const read = (offset: number, length: number): Uint8Array => {
    const bytes = Buffer.alloc(length);
    readSync(file, bytes, 0, length, offset);
    return bytes;
  };
  // An enclave's files have no times.
  const fingerprint = mtimeMs > 0 && Math.abs(Date.now() - mtimeMs) > settleMs ? currentFingerprint : undefined;
  const isAppended =
    path.endsWith(".log") && stored?.inode === inode && stored.size !== undefined && stored.size <= size;
  if (!isAppended) return { size, inode, fingerprint, chunkIds: compareChunks(path, size, read, request) };
  for (let offset = stored.size; offset < size; offset += chunkBytes)
    request.sink.add({ path, offset, bytes: read(offset, Math.min(chunkBytes, size - offset)) });
  return { size, inode, fingerprint, chunkIds: stored.chunkIds.slice(0, chunkOf(stored.size)) };
}

const chunkOf = (offset: number): number => Math.floor(offset / chunkBytes);

/** Adds a patch for each chunk that the backup lacks, and returns the ids of all chunks. */
function compareChunks(
  path: string,
  size: number,
  read: (offset: number, length: number) => Uint8Array,
  { stored, contentIdOf, sink }: CaptureRequest<unknown>,
): string[] {
  return Array.from({ length: Math.ceil(size / chunkBytes) }, (_, index) => {
    const offset = index * chunkBytes;
    const bytes = read(offset, Math.min(chunkBytes, size - offset));
    const id = contentIdOf(bytes);
    if (id !== stored.get(path)?.chunkIds[index]) sink.add({ path, offset, bytes });
    return id;
  });
}
