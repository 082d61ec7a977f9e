/** Whether a folder's backups fail, and how the last trial of a restore went: for the status and `attestry doctor`. */
import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fileErrorFactory, looseObject, parseJson, type Schema, v } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "../system/private-file.ts";

export const backupFailureFileName = "backup.failed";
export const restoreTrialFileName = "restore.trial";

/** Times are RFC 3339. */
export interface BackupState {
  /** Why the notary's last own backup failed; absent after any backup without a problem. */
  readonly failure?: { readonly time: string; readonly message: string };
  /** The last trial of a restore. Without `problem`, the snapshot was restored and passed an audit. */
  readonly trial?: { readonly time: string; readonly snapshot?: number; readonly problem?: string };
}

const failureSchema = looseObject({ time: v.string(), message: v.string() });
const trialSchema = looseObject({
  time: v.string(),
  snapshot: v.exactOptional(v.number()),
  problem: v.exactOptional(v.string()),
});

/** A note that cannot be read counts as a failure. */
export function readBackupState(folder: string): BackupState {
  const failure = readStateFile(join(folder, backupFailureFileName), failureSchema, (time, message) => ({
    time,
    message,
  }));
  const trial = readStateFile(join(folder, restoreTrialFileName), trialSchema, (time, problem) => ({ time, problem }));
  return { ...(failure && { failure }), ...(trial && { trial }) };
}

/** Undefined if the file does not exist. */
export function readStateFile<T>(
  path: string,
  schema: Schema<T>,
  onDamaged: (time: string, reason: string) => T,
): T | undefined {
  try {
    return parseJson(readFileSync(path, "utf8"), schema, fileErrorFactory("USAGE_FILE", path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    return onDamaged(new Date().toISOString(), (error as Error).message);
  }
}

/** @param state undefined removes the file */
export function saveStateFile(path: string, state: object | undefined): Promise<void> {
  return state === undefined ? rm(path, { force: true }) : replacePrivateFile(path, JSON.stringify(state));
}

/** @param failure undefined ends the failure @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export function saveBackupFailure(folder: string, failure: BackupState["failure"]): Promise<void> {
  return saveStateFile(join(folder, backupFailureFileName), failure);
}

/** @param trial undefined forgets the last trial @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export function saveRestoreTrialResult(folder: string, trial: BackupState["trial"]): Promise<void> {
  return saveStateFile(join(folder, restoreTrialFileName), trial);
}
