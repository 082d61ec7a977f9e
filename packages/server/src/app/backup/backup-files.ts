/** Selects the files of a data folder that belong in a backup, and stores and restores them in chunks. */

import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { AttestryError } from "@attestry/core";
import { isMissing } from "@attestry/core/internal/fallback";
import { makeFolder, syncFolderSync } from "@attestry/files";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import {
  addressLockFileName,
  addressNoteFileName,
  backupFailureFileName,
  backupLocksFileName,
  lastBackupFileName,
  pendingSuccessorFileName,
  restoreTrialFileName,
  writerStateFileName,
} from "@attestry/platform/internal/folder";
import { proxyFileName } from "@attestry/platform/internal/proxy-variables";
import { readUpTo } from "@attestry/vault/internal/objects";
import { filesAtOnce } from "./concurrency.ts";
import { knownSnapshotsFileName } from "./known-snapshots.ts";
import { backupSharesFileName } from "./missing-share.ts";
import { omissionsFileName } from "./omissions.ts";
import { type BackupWriter, chunkName } from "./repository/backup-writer.ts";
import type { BackupRepository } from "./repository/repository.ts";
import type { Snapshot } from "./repository/snapshot.ts";

/**
 * Files and folders that are not backed up as files. `objects` is copied object by object, as the vault's catalogue
 * lists them; the caches can be made again; the others are specific to this machine or this run.
 */
const excludedPaths = new Set([
  "objects",
  "objects.volume",
  "lock",
  addressNoteFileName,
  addressLockFileName, // reading it would also end this process's lock
  "reserve",
  "audit.progress",
  "clock.json",
  proxyFileName,
  "lost+found",
  "map.db",
  "digests.cache",
  "search.cache",
  "feeds.cache",
  "working.cache",
  "told.json",
  "deliveries.json",
  "audit.failed",
  pendingSuccessorFileName, // a restored copy must choose a name of its own
  writerStateFileName,
  lastBackupFileName,
  backupFailureFileName,
  backupLocksFileName,
  restoreTrialFileName,
  backupSharesFileName,
  "backup.stopped", // a folder may have it, but nothing reads it
  knownSnapshotsFileName,
  omissionsFileName,
]);
const temporaryPattern = /(\.(tmp|keeper)|^lock-journal|\.(db|sqlite)-(wal|shm|journal))$/;

/**
 * Lists all files, even ones that Attestry did not create, except temporary ones and those in `excludedPaths`. The paths are
 * sorted and use "/". Symbolic links are followed.
 * @param onUnreadable is told of a folder that cannot be listed, and of a link that cannot be followed. Without it, they throw.
 */
export function listBackupFiles(folder: string, onUnreadable?: (path: string, error: unknown) => void): string[] {
  function listFolder(subfolder: string, parents: readonly string[]): string[] {
    const realPath = join(realpathSync(join(folder, subfolder)), sep);
    if (parents.some((parent) => parent.startsWith(realPath)))
      throw Object.assign(new Error(`The link ${join(folder, subfolder)} leads in a circle.`), { code: "ELOOP" });
    const paths = readdirSync(join(folder, subfolder)).map((name) => subfolder + name);
    return paths.sort().flatMap((path) => listPath(path, [...parents, realPath]));
  }

  const errors = new Map<string, unknown>();
  function listPath(path: string, parents: readonly string[]): string[] {
    if (excludedPaths.has(path) || temporaryPattern.test(path)) return [];
    try {
      const stats = statSync(join(folder, path), { throwIfNoEntry: false });
      if (stats?.isDirectory()) return listFolder(`${path}/`, parents);
      return stats?.isFile() ? [path] : [];
    } catch (error) {
      if (onUnreadable === undefined) throw error;
      if (!isMissing(error)) errors.set(path, error);
      return [];
    }
  }

  const paths = listFolder("", []);
  for (const [path, error] of errors) onUnreadable?.(path, error);
  return paths;
}

/**
 * Whether the file is a SQLite database. Decides by file names alone, because opening and closing the file would
 * release this process's SQLite locks on it.
 */
export function isDatabase(folder: string, path: string): boolean {
  return /^[a-z-]+\.db$/.test(path) || existsSync(join(folder, `${path}-wal`));
}

/** Creates the folders above a file, and returns its path. */
export function preparePath(folder: string, path: string): string {
  makeFolder(dirname(join(folder, path)), 0o700);
  return join(folder, path);
}

/** SQLite changes pages in place, so chunks at fixed offsets mostly stay the same. */
export const chunkBytes: number = 256 * 1024;

/** All snapshots share the chunks of keys and settings, which rarely change. So each snapshot rereads small files. */
const maxSmallFileChunks = 4;

export const isKeyFile = (path: string): boolean => /(^|\/)keys\/|\.(key|pem|token|secret)$/.test(path);

/** @param folder a copy that does not change */
export async function storeFiles(folder: string, writer: BackupWriter): Promise<Snapshot["files"]> {
  const files: Snapshot["files"][number][] = [];
  for (const path of listBackupFiles(folder)) {
    await using file = await open(join(folder, path));
    const chunks = new Array<string>(Math.ceil((await file.stat()).size / chunkBytes));
    const isSmall = chunks.length <= maxSmallFileChunks;
    await mapConcurrently(chunks.keys(), filesAtOnce, async (index) => {
      const content = await readUpTo(file, chunkBytes, index * chunkBytes);
      const name = chunkName(writer.contentIdOf(content), isKeyFile(path));
      if (!(await writer.has(name, isSmall || undefined))) await writer.add(name, content);
      chunks[index] = name;
    });
    files.push({ path, chunks });
  }
  return files;
}

/** A chunk that is missing or damaged in the backup. */
export interface DamagedChunk {
  readonly name: string;
  readonly path: string;
  readonly offset: number;
}

export function createDamagedChunkError({ name, path }: DamagedChunk): AttestryError {
  const message = `The backup's file ${name}, a part of ${path}, is missing or damaged. Get it from another copy of the backup, or name another snapshot: --list, --snapshot N.`;
  return new AttestryError("FATAL_CORRUPT", message);
}

/** Durable when it resolves. Returns the chunks that it could not write, which the caller must deal with. */
export async function restoreFiles(
  repository: BackupRepository,
  { files }: Snapshot,
  folder: string,
): Promise<DamagedChunk[]> {
  const damage: DamagedChunk[] = [];
  for (const { path, chunks } of files) {
    await using file = await open(preparePath(folder, path), "wx", 0o600);
    await mapConcurrently(chunks.entries(), filesAtOnce, async ([index, name]) => {
      const content = await repository.read(name);
      if (content === undefined) return void damage.push({ name, path, offset: index * chunkBytes });
      for (let offset = 0; offset < content.length;)
        offset += (await file.write(content, offset, content.length - offset, index * chunkBytes + offset))
          .bytesWritten;
    });
    await file.sync();
    syncFolderSync(dirname(join(folder, path)));
  }
  return damage;
}
