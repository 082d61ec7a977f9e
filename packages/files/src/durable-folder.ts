/** Creates folders, and makes the names in them durable. */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { dirname } from "node:path";
import { secureNewPath } from "./private-files.ts";

/**
 * Creates a folder and its missing parents. Node's own option (`recursive`) loops forever on a file system that refuses
 * a new folder with ENOENT (missing parent), as /proc does.
 * @param mode the folder's permissions. On Windows, a mode that admits only the owner sets an access list, which
 *   everything that is put into the folder inherits.
 * @throws the system's error
 */
export function makeFolder(path: string, mode = 0o777): void {
  try {
    mkdirSync(path, { mode });
  } catch (error) {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
    if ((error as NodeJS.ErrnoException).code !== "ENOENT" || existsSync(dirname(path))) throw error;
    makeFolder(dirname(path), mode);
    makeFolder(path, mode);
    return;
  }
  secureNewPath(path, mode);
}

/** Windows has no operation that syncs a folder, and refuses to open one. */
const canSyncFolders = process.platform !== "win32";

/** Makes the names in a folder durable: a new or renamed file survives a power cut only after this. */
export async function syncFolder(path: string): Promise<void> {
  if (!canSyncFolders) return;
  await using folder = await open(path, "r");
  await folder.sync();
}

/** The synchronous form of `syncFolder`. */
export function syncFolderSync(path: string): void {
  if (!canSyncFolders) return;
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
