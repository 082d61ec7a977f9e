/** Makes a new data folder, and perhaps a database, from a backup (docs/operate/restore.md). */

import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { makeFolder, syncFolderSync } from "@attestry/files";
import { checkOrigin } from "@attestry/notary/internal/log";
import { createDataFolder } from "@attestry/platform/internal/data-folder";
import {
  markAsRestored,
  readRetirementReason,
  restoringFolderName,
  retiredFileName,
} from "@attestry/platform/internal/folder";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { readNewObjectStore } from "./choose-object-store.ts";
import { type Comparison, type ComparisonOptions, compareCopy } from "./compare-copy.ts";
import { importTables, prepareDatabase } from "./database/copy-tables.ts";
import { databaseInUseError, isDatabaseInUse } from "./database/surviving-database.ts";
import { createDiskErrorHandler } from "./disk-error.ts";
import { acquireFolderLock } from "./folder-lock.ts";
import { chooseSnapshot } from "./increments/read-backup.ts";
import { rememberSnapshot } from "./known-snapshots.ts";
import { readLastIncrement } from "./repository/increment.ts";
import { type BackupLocation, type BackupRepository, noBackupError, openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot } from "./repository/snapshot.ts";
import { type ContentOptions, keepContent, type RestoredContent, restoreContent } from "./restore-content.ts";
import { restoreState } from "./restore-state.ts";
import { type Settlement, settleCopy } from "./settle-copy.ts";
import { countCompleteObjects } from "./vault-objects.ts";
import { readSource } from "./writer/read-source.ts";
import type { WriterChoice } from "./writer/rivals.ts";

export interface RestoreOptions extends ContentOptions, ComparisonOptions, WriterChoice {
  /** A new or empty folder, or that of an unfinished restore. */
  readonly data: string;
  /** An empty database, or the one that has outlived the server. Default: files in the data folder. */
  readonly database?: string | undefined;
  /** The origin (name) of the successor log, if the restored copy is to become one. */
  readonly successor?: string | undefined;
  /**
   * Leaves the restore unfinished once files and vault objects are copied. The next restore into this folder reuses the
   * objects, and so has less to do.
   */
  readonly prepare?: boolean | undefined;
  /** Accepts a backup that the given passphrase does not protect, and that anybody could therefore have made. */
  readonly allowUnprotected?: boolean | undefined;
}

/** A run with `prepare` makes no comparison and no settlement. */
export interface RestoreResult extends RestoredContent, Partial<Comparison>, Partial<Settlement> {
  readonly snapshot: Snapshot;
  /** The time up to which erasures are known, which is that of the newest snapshot. */
  readonly erasuresUntil: string;
  /** False if the backup has no passphrase, so that anybody could have made it. */
  readonly isProtected: boolean;
}

export interface ListedSnapshot extends Snapshot {
  /** The state after its last increment, if it has any. */
  readonly changesUntil?: Pick<Snapshot, "time" | "treeSize">;
}

/** Yields a backup's snapshots, oldest first. For a damaged snapshot it yields only the number. @throws as `restore` */
export async function* readSnapshots(options: BackupLocation): AsyncGenerator<ListedSnapshot | number> {
  const repository = await openRepository(options, "read");
  const numbers = await listSnapshotNumbers(repository);
  if (numbers.length === 0) throw noBackupError(options.location);
  for (const number of numbers.reverse()) {
    const snapshot = await readSnapshot(repository, number);
    const last = snapshot?.isFollowed ? await readLastIncrement(repository, number) : undefined;
    yield snapshot === undefined
      ? number
      : { ...snapshot, ...(last && { changesUntil: { time: last.time, treeSize: last.treeSize } }) };
  }
}

/**
 * No notary starts on the folder before this has resolved. After an interruption it can be called again.
 * @throws CONFLICT_EXISTS when folder or database are in use; FATAL_CORRUPT when the backup is damaged; USAGE_*,
 * UNAVAILABLE_STORAGE, FATAL_VERSION
 */
export function restore(options: RestoreOptions): Promise<RestoreResult> {
  return restoreFolder(options).catch(createDiskErrorHandler(options.data));
}

async function restoreFolder(options: RestoreOptions): Promise<RestoreResult> {
  const { data, database } = options;
  if (options.successor !== undefined) checkOrigin(options.successor);
  const newObjectStore = readNewObjectStore(options);
  const wholeBackup = await openRepository(options, "read");
  checkProtected(wholeBackup, options);
  const facts = await readSource(wholeBackup, options);
  const { repository } = facts;
  const firstChoice = await chooseSnapshot(repository, { ...options, snapshot: facts.snapshot });

  using cleanup = new DisposableStack();
  acquireRestoreFolder(data, cleanup);
  const keptDatabase = await findKeptDatabase(options);
  const choice = await restoreState(repository, firstChoice, { data, snapshot: facts.snapshot });
  const records = choice.increments.length === 0 ? choice.snapshot.records : countCompleteObjects(data);
  const snapshot = { ...choice.snapshot, records };
  const retirementReason = readRetirementReason(data);
  rmSync(join(data, retiredFileName), { force: true });
  const oldDatabase = await takeDatabaseSetting(data, database);

  const content =
    keptDatabase === undefined
      ? await restoreContent(repository, choice, options, newObjectStore)
      : await keepContent({ ...options, database: keptDatabase }, snapshot, facts.lastHeartbeat);
  await markAsRestored(data, (content.survivingDatabase ?? snapshot).treeSize);
  const problems = [content.problems, snapshot.problems, choice.unreadableSnapshots, choice.damagedSideFiles].flat();
  const erasuresUntil = (content.survivingDatabase ?? choice.newestSnapshot).time;
  const result = { ...content, snapshot, erasuresUntil, problems, isProtected: repository.isProtected };
  if (options.prepare === true) return result;

  const copy = { ...facts, ...content, wholeBackup, choice, keptDatabase, oldDatabase, retirementReason };
  const comparison = await compareCopy(options, copy);
  const settlement = await settleCopy(
    options,
    { ...copy, hasOwnStore: newObjectStore !== undefined },
    comparison.missing,
  );
  await rememberSnapshot(options, facts.newest.number);

  if (database !== undefined && keptDatabase === undefined) await importTables(data, database);
  cleanup.dispose();
  rmSync(join(data, restoringFolderName), { recursive: true });
  syncFolderSync(data);
  return { ...result, ...comparison, ...settlement };
}

/** The given database if it has a log, with which the copy then goes on. An empty one is prepared instead. */
async function findKeptDatabase(options: RestoreOptions): Promise<string | undefined> {
  const { data, database, isRehearsal, snapshot, writer, successor, prepare, objectStore } = options;
  if (database === undefined || (await prepareDatabase(data, database))) return undefined;
  if (isRehearsal || prepare || (snapshot ?? successor ?? objectStore) !== undefined || writer === 1)
    throw databaseInUseError(
      "A rehearsal, a move, a successor and an earlier state each need a database of their own.",
    );
  if (await isDatabaseInUse(database)) {
    const message =
      "A server is running on this database, so nothing was changed. To practice, name an empty database.";
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  return database;
}

/** Returns the database that the settings name, and removes it from them unless the copy is to use it. */
async function takeDatabaseSetting(data: string, database: string | undefined): Promise<string | undefined> {
  const settings = loadSettings(data);
  if (!settings?.listNames().includes("database")) return undefined;
  const named = ifValid(() => String(settings.readValue("database"))); // its file may have been on the lost machine
  if (named === undefined || named !== database) await settings.applyChanges([["database"], undefined]);
  return named;
}

function checkProtected({ isProtected }: BackupRepository, options: RestoreOptions): void {
  if (isProtected || options.passphrase === undefined || options.allowUnprotected === true) return;
  const message = `Your passphrase does not protect the backup in ${options.location}, so anybody could have made it. If it had a passphrase, somebody has replaced it: use another copy. If it never had one, add --allow-unprotected.`;
  throw new AttestryError("USAGE_PASSPHRASE", message);
}

/** Marks the folder as unfinished. Of an earlier attempt, only the vault objects are kept. */
function acquireRestoreFolder(data: string, cleanup: DisposableStack): void {
  createDataFolder(data);
  const names = readdirSync(data).filter((name) => name !== "lost+found");
  if (names.length > 0 && !names.includes(restoringFolderName))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `${data} is not empty, and a restore never overwrites files. Choose a new folder.`,
    );
  makeFolder(join(data, restoringFolderName), 0o700);
  syncFolderSync(data);
  cleanup.defer(acquireFolderLock(join(data, restoringFolderName), `Another restore is writing to ${data}.`));
  for (const name of names)
    if (name !== restoringFolderName && name !== "objects") rmSync(join(data, name), { recursive: true });
}
