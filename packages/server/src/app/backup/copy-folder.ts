/**
 * Takes a point-in-time copy of a running notary's data without stopping any writer. It opens a read transaction on
 * every database, then checks that no database, key or setting changed meanwhile, and retries otherwise. The copy is
 * crash-consistent: a notary recovers from it as after a power failure.
 */
import { chmodSync, copyFileSync, existsSync, rmSync, statfsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { backup, type DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { openReadOnly } from "@attestry/platform/internal/sqlite";
import { isDatabase, preparePath } from "./backup-files.ts";
import { type CopySession, openCopySession } from "./database/copy-session.ts";
import { exportTables } from "./database/copy-tables.ts";
import { replacedFiles } from "./database/table-mappings.ts";
import type { SkippedFile } from "./omissions.ts";
import { createSkipList } from "./skip-list.ts";

/** Files that must agree with the databases. Others, such as log files, may be a moment older. */
export const isSetting = (path: string): boolean => /^(keys\/.*|notary\.mark|(vault|audit)\.json)$/.test(path);

/** How long the copy is retried, in milliseconds. */
const timeoutMs = 60_000;

/**
 * @param copyPath a folder, which is replaced. The copy uses embedded databases, wherever the notary keeps its tables.
 * @returns the files that were left out
 * @throws UNAVAILABLE_STORAGE, UNAVAILABLE_TIMEOUT, FATAL_CORRUPT
 */
export async function copyFolder(
  dataPath: string,
  database: string | undefined,
  copyPath: string,
): Promise<SkippedFile[]> {
  await using session = database === undefined ? undefined : await openCopySession(database);
  const skipList = createSkipList(dataPath);
  const listPaths = (): string[] =>
    skipList.listPaths().filter((path) => session === undefined || !replacedFiles.includes(path));
  const folderFingerprint = (): string =>
    String(listPaths().map((path) => (isSetting(path) ? fileFingerprintOf(join(dataPath, path)) : path)));
  const deadline = performance.now() + timeoutMs;
  do {
    rmSync(copyPath, { recursive: true, force: true });
    const before = folderFingerprint();
    const { databases = [], others = [] } = Object.groupBy(listPaths(), (path) =>
      isDatabase(dataPath, path) ? "databases" : "others",
    );
    checkSpace(dataPath, [...databases, ...others], dirname(copyPath));
    for (const path of others)
      skipList.tryRead(path, () => copyFile(join(dataPath, path), preparePath(copyPath, path)));
    using resources = new DisposableStack();
    const readers = databases.flatMap(
      (path) =>
        skipList.tryRead(path, () => ({
          path,
          ...openReader(join(dataPath, path), preparePath(copyPath, path), resources),
        })) ?? [],
    );
    await beginConsistentSnapshots(readers, session, deadline);
    if (folderFingerprint() === before) {
      for (const { path, copy } of readers) await copy().catch((error: unknown) => skipList.skip(path, error));
      if (session !== undefined) await exportTables(session, copyPath);
      const skippedFiles = skipList.listSkipped();
      for (const { path } of skippedFiles) rmSync(join(copyPath, path), { force: true, recursive: true });
      return skippedFiles;
    }
    await session?.commit();
  } while (performance.now() < deadline);
  throw keptChangingError();
}

async function beginConsistentSnapshots(
  readers: readonly SnapshotReader[],
  session: CopySession | undefined,
  deadline: number,
): Promise<void> {
  const versions = (): string => String(readers.map((reader) => reader.dataVersion()));
  do {
    const before = versions();
    for (const reader of readers) reader.begin();
    if (session !== undefined) await session.beginSnapshot();
    if (versions() === before) return;
    for (const reader of readers) reader.end();
    await session?.commit();
    await sleep(1);
  } while (performance.now() < deadline);
  throw keptChangingError();
}

interface SnapshotReader {
  /** A value that changes with each commit (https://sqlite.org/pragma.html#pragma_data_version). */
  dataVersion(): unknown;
  begin(): void;
  end(): void;
  /** Copies the open snapshot page by page, and closes it. */
  copy(): Promise<void>;
}

function openReader(path: string, target: string, resources: DisposableStack): SnapshotReader {
  function throwCopyError(cause: unknown): never {
    const isDamaged = [11, 26].includes(Number((cause as { errcode?: number }).errcode) & 0xff);
    const message = `${path} cannot be copied: ${(cause as Error).message}.`;
    throw new AttestryError(isDamaged ? "FATAL_CORRUPT" : "UNAVAILABLE_STORAGE", message, { cause });
  }
  try {
    const connect = (): DatabaseSync => resources.use(openReadOnly(path));
    const connection = connect();
    const firstRead = connection.prepare("SELECT count(*) FROM sqlite_schema");
    const versionQuery = connect().prepare("PRAGMA data_version");
    const end = (): void => connection.exec("COMMIT");
    return {
      dataVersion: () => versionQuery.get()?.["data_version"],
      begin() {
        connection.exec("BEGIN");
        firstRead.get();
      },
      end,
      copy: () => backup(connection, target, { rate: 2 ** 31 - 1 }).then(end, throwCopyError),
    };
  } catch (error) {
    return throwCopyError(error);
  }
}

export function fileFingerprintOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false, bigint: true });
  return `${path} ${stats?.ino} ${stats?.mtimeNs} ${stats?.size}`;
}

function copyFile(from: string, to: string): void {
  try {
    copyFileSync(from, to);
    chmodSync(to, 0o600);
  } catch (error) {
    if (existsSync(from)) throw error; // a file that was removed meanwhile counts as a change of the folder
  }
}

/** Bytes of disk space that must stay free beside the copy, since the notary may be writing to the same disk. */
const reserveBytes = 100e6;

function checkSpace(data: string, paths: readonly string[], scratch: string): void {
  const sizeOf = (path: string): number => statSync(join(data, path), { throwIfNoEntry: false })?.size ?? 0;
  const neededBytes = paths.reduce((sum, path) => sum + sizeOf(path) + sizeOf(`${path}-wal`), reserveBytes);
  const { bavail, bsize } = statfsSync(scratch);
  if (bavail * bsize >= neededBytes) return;
  const message = `The backup needs ${Math.ceil(neededBytes / 1e6)} MB of free space in ${scratch}. Free some, or choose a folder on another disk: --scratch DIR, or backupScratch in settings.yaml.`;
  throw new AttestryError("UNAVAILABLE_STORAGE", message);
}

export function keptChangingError(): AttestryError {
  return new AttestryError("UNAVAILABLE_TIMEOUT", "The data folder kept changing for a minute. Try again.");
}
