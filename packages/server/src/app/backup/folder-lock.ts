/** Lets only one process at a time use a folder. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { lockFolder } from "@attestry/platform/internal/db";

/**
 * Locks the folder, and returns the function that releases the lock.
 * @param lockedMessage The error message for when another process has the lock
 */
export function acquireFolderLock(folder: string, lockedMessage: string): () => void {
  try {
    return lockFolder(folder);
  } catch (cause) {
    if (!isAttestryError(cause) || cause.code !== "CONFLICT_LOCKED") throw cause;
    throw new AttestryError("CONFLICT_LOCKED", lockedMessage, { cause });
  }
}

/** As `acquireFolderLock`, but for the folder of a temporary copy. Its error names the setting for that folder. */
export function acquireScratchLock(scratch: string, lockedMessage: string): () => void {
  try {
    return acquireFolderLock(scratch, lockedMessage);
  } catch (cause) {
    if (!isAttestryError(cause) || cause.code !== "UNAVAILABLE_STORAGE") throw cause;
    const message = `The temporary folder ${scratch} cannot be used (no permission, or the disk is full or read-only). Correct that, or name a folder on another disk: backupScratch in settings.yaml.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
  }
}
