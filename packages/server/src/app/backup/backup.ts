/** Adds a snapshot of a notary, running or not, to its backup (docs/operate/backup.md). */

import { rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError, encodeHex } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import {
  checkRestoreFinished,
  type LockState,
  readRetirementReason,
  retiredFileName,
  retireFolder,
  saveBackupTime,
} from "@attestry/platform/internal/folder";
import { createFileSigner, listKeyFiles } from "@attestry/platform/internal/keys";
import { version } from "@attestry/platform/internal/system";
import {
  createMissingKeyCheck,
  loadKeysToRead,
  readKeyringStatus,
  readVaultConfig,
  registersKeyMissingMessage,
  vaultKeyMissingMessage,
} from "@attestry/vault/internal/vault";
import { readAlarms } from "../alarms/saved-alarms.ts";
import { pullSharedKeys } from "../keys/shared/shared-keys.ts";
import { isDatabase, listBackupFiles, storeFiles } from "./backup-files.ts";
import type { BackupOptions } from "./backup-options.ts";
import { checkOutsideDataFolder, checkOutsideObjectStore, isOnOwnDisk } from "./check-location.ts";
import { filesAtOnce } from "./concurrency.ts";
import { copyFolder } from "./copy-folder.ts";
import { createDiskErrorHandler } from "./disk-error.ts";
import { listErasures } from "./erasures.ts";
import { acquireFolderLock, acquireScratchLock } from "./folder-lock.ts";
import { checkKnownSnapshots, type LocationHealth, rememberSnapshot } from "./known-snapshots.ts";
import { lockSnapshot } from "./lock-snapshot.ts";
import { findLostFiles } from "./lost-files.ts";
import { checkSharesMounted, rememberShares } from "./missing-share.ts";
import { type SkippedFile, saveOmissions } from "./omissions.ts";
import { checkNotOverwritten } from "./overwritten-files.ts";
import { canFollowLater } from "./pending-objects.ts";
import { readRows } from "./read-rows.ts";
import { type BackupWriter, createBackupWriter, pruneIncrements } from "./repository/backup-writer.ts";
import { type BackupRepository, openRepository } from "./repository/repository.ts";
import { chooseRereadFiles } from "./repository/reread-part.ts";
import {
  listSnapshotNumbers,
  readNewestSnapshot,
  type Snapshot,
  type SnapshotWriter,
  writeSnapshot,
} from "./repository/snapshot.ts";
import { entriesMatchRoot, openStoredLog, type StoredLog } from "./stored-log.ts";
import {
  backUpObject,
  listCompleteObjects,
  listErasedObjects,
  type ObjectSource,
  openVaultObjectStore,
  storageIdOf,
} from "./vault-objects.ts";
import { checkNumberIsFree, checkWriter } from "./writer/check-writer.ts";

export interface BackupResult {
  readonly snapshot: Snapshot;
  readonly bytesWritten: number;
  readonly skippedFiles: readonly SkippedFile[];
  /** Sentences about a location that has lost snapshots. */
  readonly warnings: readonly string[];
  /** The number of damaged files that were found in the backup. */
  readonly repaired: number;
  /** False when the passphrase is stored next to the keys. */
  readonly isProtected: boolean;
  /**
   * The numbers of erased vault objects and of old snapshots that the storage's policy did not allow to be deleted. A
   * later backup removes them.
   */
  readonly keptByStorage: { readonly erased: number; readonly snapshots: number };
  /** Undefined if the storage has no locks. */
  readonly locks: LockState | undefined;
}

const needsRepairMessage = "An audit failed, or stored data differed from the log, and that was not repaired yet.";
const movedMessage = "This notary was moved";

/**
 * Damaged entries, damaged vault objects and alarms do not prevent the backup: the snapshot lists them, and no earlier
 * snapshot is removed.
 * @param awaitTurn is called before the snapshot is written and before anything is removed
 * @throws CONFLICT_EXISTS when the location has another log's backup, or another writer; VERIFY_CONSISTENCY when it has entries that this
 * log lacks; UNAVAILABLE_STORAGE when it has lost snapshots; CONFLICT_LOCKED, USAGE_*, UNAVAILABLE_*, FATAL_*
 */
export async function backUp(options: BackupOptions, awaitTurn?: () => Promise<void>): Promise<BackupResult> {
  const { data, database, isFinal = false } = options;
  await checkOptions(options);
  await using liveLog = await openStoredLog(data, database);
  using cleanup = new DisposableStack();
  if (isFinal) cleanup.defer(acquireFolderLock(data, "The notary is running. Stop it before the final backup."));
  const scratch = join(options.scratch ?? data, "backup.tmp");
  makeFolder(scratch, 0o700);
  cleanup.defer(acquireScratchLock(scratch, `Another backup is using ${scratch}. Wait until it finishes.`));
  const copyPath = join(scratch, "copy");
  cleanup.defer(() => rmSync(copyPath, { recursive: true, force: true }));

  const warnings: string[] = [];
  await checkKnownSnapshots(options, options.allowsLostSnapshots ? (warning) => warnings.push(warning) : undefined);
  const repository = await openRepository(options, "write");
  // harmless: optional; the backup of a full or read-only disk is complete without this note
  await rememberShares(data, [options.location, options.keysLocation ?? options.location]).catch(() => {});
  const snapshotNumbers = await listSnapshotNumbers(repository);
  const previous = await readNewestSnapshot(repository, snapshotNumbers);
  const author = await checkWriter(repository, liveLog, previous, options);
  const repairedKeyCount = await repository.repairKey();
  const shouldReread = chooseRereadFiles(repository, options, snapshotNumbers[0] ?? 0);
  const writer = await createBackupWriter(repository, shouldReread, previous);
  const {
    time,
    records,
    pendingObjects,
    skippedFiles,
    problems: damaged,
  } = await copyWithObjects(options, copyPath, writer);
  // A retired folder's marker file is normally backed up too. If an earlier final backup wrote the marker and that
  // backup is now repeated, the marker is left out, so that the restored folder can register.
  if (isFinal && readRetirementReason(copyPath)?.startsWith(movedMessage)) rmSync(join(copyPath, retiredFileName));
  checkNotOverwritten(copyPath, listBackupFiles(copyPath));
  const files = await storeFiles(copyPath, writer);
  await using log = await openStoredLog(copyPath);
  const lostFiles = await findLostFiles(repository, files, author.term);
  const problems = [...(await checkCopy(copyPath, log)), ...lostFiles, ...damaged];
  if (readAlarms(dataFolder(data)).length > 0) problems.push(needsRepairMessage);
  const lastHead = (await liveLog.store.readHead()) ?? log.head;
  if (isFinal && lastHead.size > liveLog.head.size)
    throw new AttestryError("CONFLICT_LOCKED", "Another notary of the database is registering. Stop all of them.");

  const snapshot: Snapshot = {
    format: 1,
    number: (snapshotNumbers[0] ?? 0) + 1,
    time,
    version,
    origin: log.store.origin,
    writer: author,
    treeSize: log.head.size,
    rootHash: encodeHex(log.head.rootHash),
    lastCheckpoint: new TextDecoder().decode(lastHead.note),
    isFinal,
    isFollowed: !isFinal && database === undefined && (options.isFollowed ?? previous?.isFollowed) === true,
    records,
    ...(pendingObjects.length > 0 && { pendingObjects }),
    files,
    erased: listErasures(copyPath),
    problems,
  };
  // The folder is retired before the snapshot is written, since a final snapshot states that it is retired.
  if (isFinal && readRetirementReason(data) === undefined)
    await retireFolder(data, `${movedMessage} on ${time.slice(0, 10)}.`);
  await awaitTurn?.();
  await checkNumberIsFree(repository, snapshot);
  await writeSnapshot(repository, snapshot);
  const repairedCount = repairedKeyCount + writer.stats.repairedCount;
  const isRemembered = await rememberSnapshot(options, snapshot.number, assessLocation(options, repairedCount)).then(
    () => true,
    () => false, // harmless: reported; the snapshot is complete, but the checks do not count it without its warnings
  );
  const locks = await lockSnapshot(options, repository, snapshot, copyPath);
  await awaitTurn?.();
  const keptErasedCount = await writer.removeObjects(
    new Set(listErasedObjects(copyPath).map(storageIdOf)),
    locks.isLocked,
  );
  const keptSnapshotCount = problems.length === 0 ? await pruneBackup(repository, writer, author, options.keep) : 0;
  await saveNotes(options, snapshot, skippedFiles, isRemembered && !locks.isStateUnsaved);
  return {
    snapshot,
    bytesWritten: writer.stats.bytesWritten,
    skippedFiles,
    warnings,
    repaired: repairedCount,
    isProtected: repository.isProtected,
    keptByStorage: { erased: keptErasedCount, snapshots: keptSnapshotCount },
    locks: locks.state,
  };
}

/** Returns the number of old snapshots that the storage's policy retains. */
async function pruneBackup(
  repository: BackupRepository,
  writer: BackupWriter,
  { abandoned = [], replaced }: SnapshotWriter,
  keep: number | undefined,
): Promise<number> {
  const retainedCount = keep === undefined ? 0 : await writer.prune(keep, abandoned);
  await pruneIncrements(repository, replaced === undefined ? abandoned : [...abandoned, replaced]);
  return retainedCount;
}

function assessLocation(options: BackupOptions, repairedCount: number): LocationHealth | undefined {
  const { data, location, keysLocation = location, isExtra } = options;
  if (isExtra) return undefined;
  return { isOnOwnDisk: isOnOwnDisk(location, data) || isOnOwnDisk(keysLocation, data), repairedCount };
}

async function saveNotes(
  { data, isExtra }: BackupOptions,
  { time, problems, pendingObjects = [] }: Snapshot,
  skippedFiles: readonly SkippedFile[],
  areWarningsSaved: boolean,
): Promise<void> {
  if (isExtra) return; // the checks and the schedule are about the server's own backup
  await saveOmissions(data, { skippedFiles, pendingCount: pendingObjects.length });
  if (problems.length === 0 && areWarningsSaved) await saveBackupTime(data, time);
}

async function checkOptions({
  data,
  location,
  keysLocation = location,
  scratch = data,
  passphrase,
  bucket,
  env,
}: BackupOptions): Promise<void> {
  checkRestoreFinished(data);
  for (const target of [location, keysLocation]) checkOutsideDataFolder(target, data);
  await checkSharesMounted(data, [location, keysLocation, scratch]);
  const { objects } = readVaultConfig(dataFolder(data).vaultConfig);
  for (const target of [location, keysLocation])
    checkOutsideObjectStore(target, objects, env ?? process.env, bucket?.endpoint);
  // Tests the passphrase on a log key, since a backup encrypted with a mistyped passphrase could never be read.
  const keys = await listKeyFiles(dataFolder(data).keys);
  const key = keys.find(({ path, encrypted }) => encrypted && basename(path).startsWith("log-"));
  if (key !== undefined) await createFileSigner(key.path, { passphrase });
}

interface CopyResult extends Pick<Snapshot, "time" | "records"> {
  readonly pendingObjects: readonly string[];
  readonly skippedFiles: readonly SkippedFile[];
  /** Problems, as sentences. */
  readonly problems: readonly string[];
}

/**
 * Copies the data folder, and stores the vault's objects in the backup. An object may be erased after the catalogue was
 * copied but before its own content is. So if one is missing, the folder is copied again, and the object counts as lost
 * only if the new copy of the catalogue still lists it.
 */
async function copyWithObjects(options: BackupOptions, copyPath: string, writer: BackupWriter): Promise<CopyResult> {
  const { data, database, passphrase } = options;
  await using resources = new AsyncDisposableStack();
  const objects = resources.adopt(await openVaultObjectStore(data, database, true), (store) => store.close());
  const missing = new Set<string>();
  for (;;) {
    const time = `${new Date().toISOString().slice(0, 19)}Z`;
    const skippedFiles = await copyFolder(data, database, copyPath).catch(createDiskErrorHandler(dirname(copyPath)));
    // The folder may lack another notary's newest key, above all if its own notary is stopped.
    if (database !== undefined) await pullSharedKeys({ folder: dataFolder(copyPath), database, passphrase });
    let keysPromise: ReturnType<ObjectSource["loadKeys"]> | undefined;
    const loadKeys: ObjectSource["loadKeys"] = () => {
      const neededWrapperIds = (): string[] => [...new Set(listCompleteObjects(copyPath).map((row) => row.wrapper_id))];
      // The copied keyring is used, since it matches the copied catalogue. Paths in vault.json are relative to the real
      // folder.
      keysPromise ??= loadKeysToRead(
        { folder: { ...dataFolder(copyPath), folder: data }, passphrase },
        neededWrapperIds(),
      );
      return keysPromise;
    };
    const missingBefore = missing.size;
    const problems: string[] = [];
    const pendingObjects: string[] = [];
    let storedCount = 0;
    await mapConcurrently(listCompleteObjects(copyPath), filesAtOnce, async (row) => {
      if (options.defersLargeObjects && (await canFollowLater(row, objects, writer)))
        return void pendingObjects.push(row.id);
      const result = await backUpObject(row, { objects, loadKeys }, writer);
      if (result === "missing") missing.add(row.id);
      if (result === "stored") storedCount += 1;
      else problems.push(`The stored record ${row.id} is ${result} at the notary, and is not in the backup.`);
      options.onObject?.();
    });
    if (missing.size === missingBefore) return { time, records: storedCount, pendingObjects, skippedFiles, problems };
  }
}

/** The problems in the copy's databases, as sentences. */
async function checkCopy(copyPath: string, log: StoredLog): Promise<string[]> {
  const problems: string[] = [];
  for (const path of listBackupFiles(copyPath).filter((filePath) => isDatabase(copyPath, filePath)))
    if (!passesQuickCheck(join(copyPath, path))) problems.push(`${path} has damaged pages.`);
  if (problems.length === 0) problems.push(...checkKeyrings(copyPath));
  if (!(await entriesMatchRoot(log))) problems.push("The log's entries do not match its signed root hash.");
  return problems;
}

/**
 * Yields a problem if the copied keyring lacks a key that the registers or the vault need.
 */
function* checkKeyrings(copyPath: string): Generator<string> {
  const folder = dataFolder(copyPath);
  for (const { wrapped } of readRows<{ wrapped: Uint8Array }>(copyPath, "registers.db", "secrets_key"))
    if (["missing", "other"].includes(readKeyringStatus(folder, wrapped))) yield registersKeyMissingMessage;
  const isKeyMissing = createMissingKeyCheck(folder);
  if (listCompleteObjects(copyPath).some((row) => isKeyMissing(row.wrapper_id))) yield vaultKeyMissingMessage;
}

function passesQuickCheck(path: string): boolean {
  using db = new DatabaseSync(path, { readOnly: true });
  try {
    return db.prepare("PRAGMA quick_check(1)").get()?.["quick_check"] === "ok";
  } catch {
    return false; // harmless: reported
  }
}
