/**
 * The marker files that backups and restores leave in a data folder, so that no notary continues from the wrong copy.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { replacePrivateFile } from "../system/private-file.ts";

/** A folder that exists until a restore has ended. */
export const restoringFolderName = "restore.tmp";
/** A file that says why this copy must not register. */
export const retiredFileName = "retired.txt";
/** How that file begins if a restore has written it. Only then can the copy become a successor where it is. */
export const restoredRetirementPrefix = "This copy was restored with";
/** A file that exists from the decision for a successor until that has begun. */
export const pendingSuccessorFileName = "successor.pending";
/** A file with the number of entries that the last restore brought back. */
const restoredFileName = "restored.txt";

export function markAsRestored(folder: string, treeSize: number): Promise<void> {
  return replacePrivateFile(join(folder, restoredFileName), `${treeSize}\n`);
}

/** How many of the log's entries came from a backup; 0 if the folder was never restored. @throws USAGE_FILE */
export function readRestoredEntryCount(folder: string): number {
  const path = join(folder, restoredFileName);
  const text = existsSync(path) ? readFileSync(path, "utf8").trim() : "0";
  if (/^\d+$/.test(text)) return Number(text);
  throw new AttestryError("USAGE_FILE", `${path} is damaged. Write the log's number of entries into it.`);
}

/** @throws USAGE_FILE */
export function checkRestoreFinished(folder: string): void {
  if (existsSync(join(folder, pendingSuccessorFileName)))
    throw new AttestryError(
      "USAGE_FILE",
      `A successor log is being begun in ${folder}. Starting the notary finishes that.`,
    );
  if (!existsSync(join(folder, restoringFolderName))) return;
  throw new AttestryError("USAGE_FILE", `The restore into ${folder} is not finished. Run attestry restore again.`);
}

/** @param reason Every client may see it, so it must not contain a path. */
export function retireFolder(folder: string, reason: string): Promise<void> {
  return replacePrivateFile(join(folder, retiredFileName), `${reason}\n`);
}

/** Why the folder must not register; undefined if it may. */
export function readRetirementReason(folder: string): string | undefined {
  const path = join(folder, retiredFileName);
  return existsSync(path) ? readFileSync(path, "utf8").trim() : undefined;
}
