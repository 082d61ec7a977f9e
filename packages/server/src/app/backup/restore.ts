/** Makes a new data folder, and perhaps a database, from a backup (docs/operate/restore.md). */

import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder, syncFolderSync } from "@attestry/files";
import { checkOrigin, openHighWaterMark } from "@attestry/notary/internal/log";
import { createDataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import {
  type LaterErasure,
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
import { replacePrivateFile } from "@attestry/platform/internal/system";
import {
  chooseObjectStore,
  type ObjectStoreChoice,
  type RecordsPlace,
  readNewObjectStore,
} from "./choose-object-store.ts";
import { importTables, prepareDatabase } from "./database/copy-tables.ts";
import { createDiskErrorHandler } from "./disk-error.ts";
import { reapplyKeyErasures, reapplyValueErasures } from "./erasures.ts";
import { findMissingEntries, type HeadSources, type MissingEntries } from "./find-missing-entries.ts";
import { acquireFolderLock } from "./folder-lock.ts";
import { forEachConcurrently } from "./for-each-concurrently.ts";
import { chooseSnapshot, type SnapshotChoice } from "./increments/read-backup.ts";
import { rememberSnapshot } from "./known-snapshots.ts";
import { describePendingObject, leaveUnfinished, listPendingIds, type PendingObject } from "./pending-objects.ts";
import { readLastIncrement } from "./repository/increment.ts";
import { type BackupLocation, type BackupRepository, noBackupError, openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot, termOf } from "./repository/snapshot.ts";
import { requireConfirmation } from "./require-confirmation.ts";
import { restoreState } from "./restore-state.ts";
import { openStoredLog } from "./stored-log.ts";
import { beginSuccessor, type Successor } from "./successor.ts";
import {
  countCompleteObjects,
  dropUploads,
  listCompleteObjects,
  listErasedObjects,
  openVaultObjectStore,
  restoreObject,
  storageIdOf,
} from "./vault-objects.ts";
import { readSource, type WriterChoice } from "./writer/read-source.ts";

export interface RestoreOptions extends BackupLocation, HeadSources, ObjectStoreChoice, WriterChoice {
  /** A new or empty folder, or that of an unfinished restore. */
  readonly data: string;
  /** An empty database. Default: files in the data folder. */
  readonly database?: string | undefined;
  /** The number of a snapshot to restore as it was made. Default: the newest, with its increments. */
  readonly snapshot?: number | undefined;
  /** The origin (name) of the successor log, if the restored copy is to become one. */
  readonly successor?: string | undefined;
  /**
   * Leaves the restore unfinished once files and vault objects are copied. The next restore into this folder reuses the
   * objects, and so has less to do.
   */
  readonly prepare?: boolean | undefined;
  /** Accepts a backup that the given passphrase does not protect, and that anybody could therefore have made. */
  readonly allowUnprotected?: boolean | undefined;
  /** Makes the copy a rehearsal, even if the old notary shows no sign of life. */
  readonly isRehearsal?: boolean | undefined;
  /** Called after each vault object. */
  readonly onObject?: (() => void) | undefined;
}

export interface RestoreResult {
  readonly snapshot: Snapshot;
  /** The time up to which erasures are known, which is that of the newest snapshot. */
  readonly erasuresUntil: string;
  /** The data that was left out, because it was erased after the snapshot. */
  readonly erased: readonly LaterErasure[];
  /** The data that could not be restored, as sentences. */
  readonly problems: readonly string[];
  /** The stored files that had not reached the backup. `problems` names them too. */
  readonly notArrived: readonly PendingObject[];
  /** Whether `vault.json` named an object store, and no longer does. */
  readonly hasLeftObjectStore: boolean;
  readonly recordsPlace: RecordsPlace;
  /** False if the backup has no passphrase, so that anybody could have made it. */
  readonly isProtected: boolean;
  /** This member and the following ones are undefined after a run with `prepare`. */
  readonly missing?: MissingEntries;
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
  const { data, database, successor: origin, passphrase } = options;
  if (origin !== undefined) checkOrigin(origin);
  const newObjectStore = readNewObjectStore(options);
  const wholeBackup = await openRepository(options, "read");
  checkProtected(wholeBackup, options);
  const { repository, newestNumber, source, state } = await readSource(wholeBackup, options);
  const firstChoice = await chooseSnapshot(repository, options);
  using cleanup = new DisposableStack();
  acquireRestoreFolder(data, cleanup);
  if (database !== undefined) await prepareDatabase(data, database);
  const choice = await restoreState(repository, firstChoice, options);
  const { newestSnapshot, unreadableSnapshots } = choice;
  const records = choice.increments.length === 0 ? choice.snapshot.records : countCompleteObjects(data);
  const snapshot = { ...choice.snapshot, records };
  const retirementReason = readRetirementReason(data);
  rmSync(join(data, retiredFileName), { force: true });
  await markAsRestored(data, snapshot.treeSize);
  dropUploads(data);
  const objectStore = await chooseObjectStore(options, newObjectStore);
  // The copy must not start on the database of the notary that was backed up.
  const settings = loadSettings(data);
  if (settings?.listNames().includes("database")) await settings.applyChanges([["database"], undefined]);
  const { erased, notArrived, problems } = await restoreObjects(repository, choice, options);
  erased.push(...reapplyValueErasures(data, newestSnapshot.erased, snapshot.treeSize));
  problems.push(
    ...snapshot.problems,
    ...unreadableSnapshots,
    ...choice.damagedSideFiles,
    ...notArrived.map(describePendingObject),
  );
  const { isProtected } = repository;
  const result = {
    snapshot,
    erasuresUntil: newestSnapshot.time,
    erased,
    notArrived,
    problems,
    ...objectStore,
    isProtected,
  };
  if (options.prepare === true) return result;

  const missing = await compareWithSources(newestSnapshot, options);
  const successor =
    origin === undefined ? undefined : await beginSuccessor({ data, passphrase }, origin, missing.missingHead);
  const reasonToRetire =
    successor === undefined
      ? (findReasonToRetire(missing, snapshot, unreadableSnapshots.length > 0) ?? retirementReason)
      : undefined;
  if (reasonToRetire !== undefined) await retireFolder(data, reasonToRetire);
  const isPlannedMove =
    snapshot.isFinal && !options.isRehearsal && successor === undefined && reasonToRetire === undefined;
  const lostSubjects = [...new Set(missing?.lostProofs.map(({ subject }) => subject))];
  const oldNotary = options.isRehearsal || snapshot.writer?.isRehearsal ? ("running" as const) : undefined;
  const isolated = { origin: snapshot.origin, source, oldNotary, hasOwnStore: newObjectStore !== undefined };
  // A second restore of a final snapshot gets the same term, and so cannot displace the office that has moved.
  const movedState = { ...state, term: termOf(snapshot) + 1 };
  await saveWriterState(data, isPlannedMove && oldNotary === undefined ? movedState : { ...state, isolated });
  await rememberSnapshot(options, newestNumber);
  if (!isPlannedMove) {
    await requireConfirmation(options, {
      backupTime: snapshot.time,
      erased,
      lostSubjects,
      ...(successor && { decision: "successor" }),
    });
    await saveWriterState(data, { ...state, isolated, isUnstarted: true });
  }
  if (database !== undefined) await importTables(data, database);
  cleanup.dispose();
  rmSync(join(data, restoringFolderName), { recursive: true });
  syncFolderSync(data);
  const needsConfirmation = !isPlannedMove || readUnconfirmedRestores(data).length > 0;
  return { ...result, missing, successor, registers: reasonToRetire === undefined, needsConfirmation };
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

async function restoreObjects(
  repository: BackupRepository,
  choice: SnapshotChoice,
  { data, database, keepObjectStore = false, onObject }: RestoreOptions,
): Promise<{ erased: LaterErasure[]; notArrived: PendingObject[]; problems: string[] }> {
  await using resources = new AsyncDisposableStack();
  const objects = resources.adopt(await openVaultObjectStore(data, database, false), (store) => store.close());
  const erasedIds = new Set(choice.newestSnapshot.erased.objects);
  const pendingIds = listPendingIds(choice);
  const notArrived: PendingObject[] = [];
  const erasedRows = listErasedObjects(data);
  const erased: LaterErasure[] = [];
  const problems: string[] = [];
  await forEachConcurrently(listCompleteObjects(data), async (row) => {
    if (erasedIds.has(row.id)) {
      erased.push({ object: row.id, subject: row.subject });
      erasedRows.push(row);
    } else if (keepObjectStore) {
      if ((await objects.stat(storageIdOf(row))) === undefined)
        problems.push(`The stored record ${row.id} is not in the object store. It may have been erased since.`);
    } else if (!(await restoreObject(row, repository, objects))) {
      if (pendingIds.has(row.id)) notArrived.push(await leaveUnfinished(row, objects));
      else problems.push(`The stored record ${row.id} is missing or damaged in the backup.`);
    }
    onObject?.();
  });
  if (!keepObjectStore) await forEachConcurrently(erasedRows.map(storageIdOf), objects.remove); // an earlier attempt may have copied them
  reapplyKeyErasures(
    data,
    erased.flatMap((erasure) => ("object" in erasure ? erasure.object : [])),
  );
  return { erased, notArrived, problems };
}

/** Asks ledgers, witnesses and proofs what the copy lacks, and marks the folder accordingly. */
async function compareWithSources(newestSnapshot: Snapshot, options: RestoreOptions): Promise<MissingEntries> {
  const { data } = options;
  await using log = await openStoredLog(data);
  const missing = await findMissingEntries(log, data, newestSnapshot, options);
  const watermark = openHighWaterMark(data);
  watermark.write(log.head);
  watermark.close();
  const note = missing.missingHead?.note;
  if (note !== undefined) await replacePrivateFile(dataFolder(data).missingCheckpoint, note);
  return missing;
}

/**
 * Why the restored copy must not register; undefined if it may. A source that did not answer also counts as a reason,
 * since it may have seen more entries.
 */
function findReasonToRetire(
  { missingHead, sourceResponses }: MissingEntries,
  { treeSize }: Snapshot,
  hasUnreadableSnapshots: boolean,
): string | undefined {
  const prefix = `${restoredRetirementPrefix} ${treeSize} entries`;
  if (missingHead !== undefined) return `${prefix}, and lacks the log's checkpoint of size ${missingHead.size}.`;
  const isUncertain = hasUnreadableSnapshots || sourceResponses.some((answer) => "problem" in answer);
  return isUncertain ? `${prefix}, and it is unknown whether the log had more.` : undefined;
}
