/** A trial of a restore: the newest snapshot is restored into a scratch folder, audited and removed. */
import { rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { listEarlierOrigins } from "@attestry/notary/internal/log";
import { type BackupState, saveRestoreTrialResult } from "@attestry/platform/internal/folder";
import { runDataAudit } from "../audit/audit-data.ts";
import { chunkBytes } from "./backup-files.ts";
import type { BackupOptions } from "./backup-options.ts";
import { acquireScratchLock } from "./folder-lock.ts";
import { checkSharesMounted } from "./missing-share.ts";
import { describePendingObject } from "./pending-objects.ts";
import { noBackupError, openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot } from "./repository/snapshot.ts";
import { type RestoreOptions, restore } from "./restore.ts";
import { openStoredLog } from "./stored-log.ts";

type TrialOptions = BackupOptions & Pick<RestoreOptions, "allowUnprotected">;
export type TrialResult = NonNullable<BackupState["trial"]>;

/** The bytes that a trial leaves free, since the notary may be writing to the same disk. */
const reserveBytes = 200e6;
const maxNamedProblems = 3;

/**
 * Only reads the backup, and may run beside the notary. The result is noted in the data folder.
 * @throws CONFLICT_LOCKED while another trial runs; as `saveRestoreTrialResult`
 */
export async function tryRestore(options: TrialOptions): Promise<TrialResult> {
  await checkSharesMounted(options.data, [options.scratch ?? options.data]);
  const scratch = join(options.scratch ?? options.data, "trial.tmp");
  const copyPath = join(scratch, "copy");
  makeFolder(scratch, 0o700);
  using cleanup = new DisposableStack();
  cleanup.defer(acquireScratchLock(scratch, "Another trial of a restore is running. Wait until it finishes."));
  const clear = (): void => rmSync(copyPath, { recursive: true, force: true });
  clear();
  cleanup.defer(clear);
  const outcome = await restoreAndAudit(options, scratch, copyPath).catch((error: unknown) => {
    if (!isAttestryError(error)) throw error;
    return { problem: error.message };
  });
  const trial = { time: `${new Date().toISOString().slice(0, 19)}Z`, ...outcome };
  await saveRestoreTrialResult(options.data, trial);
  return trial;
}

async function restoreAndAudit(
  options: TrialOptions,
  scratch: string,
  copyPath: string,
): Promise<Omit<TrialResult, "time">> {
  const { location, keysLocation, connectionString, bucket, env, passphrase } = options;
  const backupLocation = { location, keysLocation, connectionString, bucket, passphrase, ...(env && { env }) };
  await checkSharesMounted(options.data, [location, keysLocation ?? location]);
  const repository = await openRepository(backupLocation, "read");
  const newest = await readNewestSnapshot(repository, await listSnapshotNumbers(repository));
  if (newest === undefined) throw noBackupError(location);
  await using liveLog = await openStoredLog(options.data, options.database);
  if (![liveLog.store.origin, ...listEarlierOrigins(options.data)].includes(newest.origin))
    return { problem: `${location} has the backup of another log: ${newest.origin}.` };
  checkFreeSpace(scratch, newest.files.flatMap(({ chunks }) => chunks).length * chunkBytes);
  const { snapshot, problems, notArrived } = await restore({
    ...backupLocation,
    data: copyPath,
    writer: 2, // the newest snapshot is on trial, whoever else has written
    isRehearsal: true,
    allowUnprotected: options.allowUnprotected,
    onObject: () => checkFreeSpace(scratch, 0),
  });
  // A file that is still on its way is no damage, and the check `backup` shows it.
  const messages = [...new Set(problems).difference(new Set(notArrived.map(describePendingObject)))];
  const pendingIds = new Set<unknown>(notArrived.map(({ object }) => object));
  const { gaps } = await runDataAudit({ data: copyPath, passphrase }, ({ message, at }) => {
    if (!pendingIds.has(at.object) && messages.length < maxNamedProblems) messages.push(message);
  });
  const problem = [...messages, ...gaps].slice(0, maxNamedProblems).join(" ");
  return { snapshot: snapshot.number, ...(problem !== "" && { problem }) };
}

function checkFreeSpace(scratch: string, neededBytes: number): void {
  const { bavail, bsize } = statfsSync(scratch);
  if (bavail * bsize >= neededBytes + reserveBytes) return;
  const message = `${scratch} has no room for a copy of the notary. Name a larger folder: "backupScratch" in the settings.`;
  throw new AttestryError("UNAVAILABLE_STORAGE", message);
}
