/**
 * The marker files that backups and restores leave in a data folder, so that no notary continues from the wrong copy.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { replacePrivateFile } from "../system/private-file.ts";

/** A folder that exists until a restore has ended. */
export const restoringName = "restore.tmp";
/** A file that says why this copy must not register. */
export const retiredName = "retired.txt";

/** @throws USAGE_FILE */
export function checkRestored(folder: string): void {
  if (!existsSync(join(folder, restoringName))) return;
  throw new AttestryError("USAGE_FILE", `The restore into ${folder} is not finished. Run attestry restore again.`);
}

/** @param why The reason. Every client may see it, so it must not contain a path. */
export function retire(folder: string, why: string): Promise<void> {
  return replacePrivateFile(join(folder, retiredName), `${why}\n`);
}

/** Why the folder must not register; undefined if it may. */
export function whyRetired(folder: string): string | undefined {
  const path = join(folder, retiredName);
  return existsSync(path) ? readFileSync(path, "utf8").trim() : undefined;
}
