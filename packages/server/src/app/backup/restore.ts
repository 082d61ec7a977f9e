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
  readUnconfirmedRestores,
  restoredRetirementPrefix,
  restoringFolderName,
  retiredFileName,
  retireFolder,
  saveWriterState,
} from "@attestry/platform/internal/folder";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { readNewObjectStore } from "./choose-object-store.ts";
import { type Comparison, type ComparisonOptions, compareCopy } from "./compare-copy.ts";
import { importTables, prepareDatabase } from "./database/copy-tables.ts";
import { databaseInUseError, isDatabaseInUse } from "./database/surviving-database.ts";
import { createDiskErrorHandler } from "./disk-error.ts";
import type { MissingEntries } from "./find-missing-entries.ts";
import { acquireFolderLock } from "./folder-lock.ts";
import { chooseSnapshot } from "./increments/read-backup.ts";
import { rememberSnapshot } from "./known-snapshots.ts";
import { nameSuccessor } from "./pending-successor.ts";
import { readLastIncrement } from "./repository/increment.ts";
import { type BackupLocation, type BackupRepository, noBackupError, openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot, termOf } from "./repository/snapshot.ts";
import { requireConfirmation } from "./require-confirmation.ts";
import { type ContentOptions, keepContent, type RestoredContent, restoreContent } from "./restore-content.ts";
import { restoreState } from "./restore-state.ts";
import { beginSuccessor, type Successor } from "./successor.ts";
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

export interface RestoreResult extends RestoredContent, Partial<Comparison> {
  readonly snapshot: Snapshot;
  /** The time up to which erasures are known, which is that of the newest snapshot. */
  readonly erasuresUntil: string;
  /** False if the backup has no passphrase, so that anybody could have made it. */
  readonly isProtected: boolean;
  /** This member and the following ones are undefined after a run with `prepare`, as are those of `Comparison`. */
  readonly successor?: Successor | undefined;
  /** Whether a notary that starts on this copy will accept new statements, once it is confirmed. */
  readonly registers?: boolean;
  /** Whether the copy is closed until an administrator confirms it. Only a planned move is not. */
  readonly needsConfirmation?: boolean;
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
      : await keepContent({ ...options, database: keptDatabase }, snapshot);
  const { treeSize, time: backupTime } = content.survivingDatabase ?? snapshot;
  await markAsRestored(data, treeSize);
  const problems = [
    ...content.problems,
    ...snapshot.problems,
    ...choice.unreadableSnapshots,
    ...choice.damagedSideFiles,
  ];
  const erasuresUntil = content.survivingDatabase?.time ?? choice.newestSnapshot.time;
  const result = { ...content, snapshot, erasuresUntil, problems, isProtected: repository.isProtected };
  if (options.prepare === true) return result;

  const comparison = await compareCopy(options, {
    wholeBackup,
    newest: facts.newest,
    choice,
    keptDatabase,
    oldDatabase,
  });
  const { missing } = comparison;
  const isRehearsal = options.isRehearsal === true || snapshot.writer?.isRehearsal === true;
  const origin =
    options.successor && isRehearsal ? nameSuccessor(options.successor, new Date(), true) : options.successor;
  const successor =
    origin === undefined
      ? undefined
      : await beginSuccessor({ ...options, database: keptDatabase }, origin, missing.missingHead);
  const isUncertain = keptDatabase === undefined && choice.unreadableSnapshots.length > 0;
  const reasonToRetire = successor
    ? undefined
    : (findReasonToRetire(missing, treeSize, isUncertain) ?? retirementReason);
  if (reasonToRetire !== undefined) await retireFolder(data, reasonToRetire);

  const isPlannedMove = snapshot.isFinal && !options.isRehearsal && !successor && !reasonToRetire && !keptDatabase;
  const oldNotary = isRehearsal ? ("running" as const) : undefined;
  const isolated = {
    origin: snapshot.origin,
    source: facts.source,
    oldNotary,
    hasOwnStore: newObjectStore !== undefined,
  };
  // A second restore of a final snapshot gets the same term, and so cannot displace the office that has moved.
  const movedState = { ...facts.state, term: termOf(snapshot) + 1 };
  await saveWriterState(data, isPlannedMove && !isRehearsal ? movedState : { ...facts.state, isolated });
  await rememberSnapshot(options, facts.newest.number);
  if (!isPlannedMove) {
    const lostSubjects = [...new Set(missing.lostProofs.map(({ subject }) => subject))];
    // A database at another address than in the settings may have been recovered from a backup of its own.
    const isOwnDatabase = keptDatabase !== undefined && (oldDatabase ?? keptDatabase) === keptDatabase;
    await requireConfirmation(options, {
      backupTime,
      erased: content.erased,
      lostSubjects,
      ...(successor && { decision: "successor" }),
      ...(isOwnDatabase && { hasKeptDatabase: true }),
    });
    await saveWriterState(data, { ...facts.state, isolated, isUnstarted: true });
  }

  if (database !== undefined && keptDatabase === undefined) await importTables(data, database);
  cleanup.dispose();
  rmSync(join(data, restoringFolderName), { recursive: true });
  syncFolderSync(data);
  const needsConfirmation = !isPlannedMove || readUnconfirmedRestores(data).length > 0;
  return { ...result, ...comparison, successor, registers: reasonToRetire === undefined, needsConfirmation };
}

/** The given database if it has a log, with which the copy then goes on. An empty one is prepared instead. */
async function findKeptDatabase(options: RestoreOptions): Promise<string | undefined> {
  const { data, database, isRehearsal, snapshot, writer, prepare, objectStore } = options;
  if (database === undefined || (await prepareDatabase(data, database))) return undefined;
  if (isRehearsal || prepare || (snapshot ?? objectStore) !== undefined || writer === 1)
    throw databaseInUseError("A rehearsal, a move and an earlier state each need a database of their own.");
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

/**
 * Why the restored copy must not register; undefined if it may. A source that did not answer also counts as a reason,
 * since it may have seen more entries.
 */
function findReasonToRetire(
  { missingHead, sourceResponses }: MissingEntries,
  treeSize: number,
  hasUnreadableSnapshots: boolean,
): string | undefined {
  const prefix = `${restoredRetirementPrefix} ${treeSize} entries`;
  if (missingHead !== undefined) return `${prefix}, and lacks the log's checkpoint of size ${missingHead.size}.`;
  const isUncertain = hasUnreadableSnapshots || sourceResponses.some((answer) => "problem" in answer);
  return isUncertain ? `${prefix}, and it is unknown whether the log had more.` : undefined;
}
