/** Writes a recording's content, and tells a full disk from other faults. */
import { type FileHandle, mkdir, open, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { isAttestryError } from "@attestry/core";
import { readFileState } from "@attestry/files/internal/state";

/** Milliseconds until a write to a full disk is retried. */
export const diskFullRetryMs = 1000;

export interface DiskSpace {
  /** Whether the space for marks is reserved. Content must not use it up. */
  ensureReserve(): boolean;
  /** Frees space on a full disk; false when nothing can be deleted. */
  free(): Promise<boolean>;
}

/** Whether the error is the system's for a full disk, or says that the spool or a proof cannot be written. */
export function isDiskFull(error: unknown): boolean {
  if (isAttestryError(error)) return error.code === "UNAVAILABLE_STORAGE";
  const { code } = error as NodeJS.ErrnoException;
  return code === "ENOSPC" || code === "EDQUOT";
}

/** Writes all of the bytes, or none if the disk is full and no space can be freed. */
export function writeWhole(file: FileHandle, bytes: Uint8Array, position: number, space: DiskSpace): Promise<boolean> {
  return withSpace(space, () => writeFully(file, bytes, position));
}

/** Whether a new file of this length fits on the disk. It is tried out at `path`, since free space says nothing of quotas. */
export function hasRoomFor(length: number, path: string, space: DiskSpace): Promise<boolean> {
  return withSpace(space, async () => {
    let file: FileHandle | undefined;
    try {
      await mkdir(dirname(path), { recursive: true });
      file = await open(path, "w");
      return await writeFully(file, new Uint8Array(length), 0);
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      return false;
    } finally {
      await file?.close();
      if (file !== undefined) await rm(path);
    }
  });
}

async function withSpace(space: DiskSpace, write: () => Promise<boolean>): Promise<boolean> {
  do if (space.ensureReserve() && (await write())) return true;
  while (await space.free());
  return false;
}

/**
 * Returns false when the disk is full. A partial write is truncated at once, so that a power cut cannot leave unsigned
 * bytes at the end of the file.
 */
async function writeFully(file: FileHandle, bytes: Uint8Array, position: number): Promise<boolean> {
  try {
    for (let offset = 0; offset < bytes.length;)
      offset += (await file.write(bytes, offset, bytes.length - offset, position + offset)).bytesWritten;
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Gramine, whose files have no times, has no code for a full disk either (pal_linux_error.h).
    const isFullInEnclave = code === "EACCES" && readFileState(file.fd).times === undefined;
    if (!isDiskFull(error) && !isFullInEnclave) throw error;
    await file.truncate(position);
    return false;
  }
}
