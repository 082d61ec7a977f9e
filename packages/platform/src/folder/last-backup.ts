/** When a data folder was last backed up without a problem: for metrics and `attestry doctor`. */
import { globSync, readFileSync, statSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { replacePrivateFile } from "../system/private-file.ts";
import { saveBackupFailure } from "./backup-state.ts";

export const lastBackupFileName = "backup.time";

/**
 * Records the time of a backup, and ends the alarm of a failed one. Never rejects: the backup of a full or read-only
 * disk is complete without this note.
 * @param time RFC 3339
 */
export async function saveBackupTime(folder: string, time: string): Promise<void> {
  await saveBackupFailure(folder, undefined).catch(() => {}); // harmless: optional
  await writeLastBackupTime(folder, time).catch(() => {}); // harmless: optional
}

/** @param time RFC 3339; undefined forgets the last backup @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export function writeLastBackupTime(folder: string, time: string | undefined): Promise<void> {
  const path = join(folder, lastBackupFileName);
  return time === undefined ? rm(path, { force: true }) : replacePrivateFile(path, `${time}\n`);
}

/** When each file that cannot be made again was last changed, in seconds of Unix time. A change calls for a new backup. */
export function readChangeTimes(folder: string): Record<string, number> {
  const paths = globSync(["keys/log.changes", "keys/log-es256.pem", "keys/*.keyring", "renewals/*.db"], {
    cwd: folder,
  });
  const timeOf = (path: string): number => statSync(join(folder, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  // A change after the backup may have the same whole second as the backup.
  const toSeconds = (time: number): number => (time > timeOf(lastBackupFileName) ? Math.ceil : Math.floor)(time / 1000);
  return Object.fromEntries(paths.map((path) => [path, toSeconds(timeOf(path))]));
}

/** The time of the last backup, in seconds of Unix time; undefined if none is known. */
export function readLastBackupTime(folder: string): number | undefined {
  try {
    return Date.parse(readFileSync(join(folder, lastBackupFileName), "utf8").trim()) / 1000 || undefined;
  } catch {
    return undefined; // harmless: optional
  }
}
