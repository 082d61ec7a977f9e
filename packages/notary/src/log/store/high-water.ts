/**
 * The high-water mark: the newest head's size and root hash in a small separate file. It detects a truncated
 * write-ahead log, or a database restored from an older copy. SQLite itself notices neither. Unlike the marker files
 * (`platform/keys/marker-file.ts`) it changes with every head, so it has no seal and is overwritten in place.
 */

import { closeSync, constants, fsyncSync, ftruncateSync, openSync, readFileSync, writeSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, encodeHex } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { syncFolderSync } from "@attestry/files";
import type { Head } from "./log-store.ts";

export interface HighWaterMark {
  readonly size: number;
  readonly rootHash: string;
}

/**
 * Written with each durable head that the process creates or reads, and not synced: it survives a killed process; after
 * a power cut it may be behind the log, never ahead of it. `syncHighWaterMark` syncs it where that matters.
 */
export interface HighWaterWriter {
  /** Ignores heads older than the last one. */
  write(head: Head): void;
  close(): void;
}

/** The path of a folder's mark. */
export function highWaterPath(folder: string): string {
  return join(folder, "log.mark");
}

/** The mark, or undefined when it is missing or malformed. @throws if the file cannot be read */
export function readHighWaterMark(folder: string): HighWaterMark | undefined {
  try {
    const match = /^(\d{1,16}) +([0-9a-f]{64})\n$/.exec(readFileSync(highWaterPath(folder), "latin1"));
    return match === null ? undefined : { size: Number(match[1]), rootHash: String(match[2]) };
  } catch (error) {
    if (hasCode("ENOENT", "ENOTDIR", "EISDIR")(error)) return undefined;
    throw error;
  }
}

/**
 * Returns an error message if the log ends before its mark or has another root hash there; otherwise undefined.
 * @param size the size of the stored log
 * @param headAtMark the stored head of the mark's size; it is used only if the log is that long
 */
export function findRegression(
  highWaterMark: HighWaterMark | undefined,
  size: number,
  headAtMark: Head | undefined,
): string | undefined {
  if (highWaterMark === undefined) return undefined;
  const advice =
    "It was cut short or replaced by an older copy. Restore the newest copy; if that is lost for good, go on with a successor log (docs/reference/recovery.md#a-successor).";
  if (size < highWaterMark.size) return `The log had ${highWaterMark.size} entries and now has ${size}. ${advice}`;
  if (headAtMark?.size === highWaterMark.size && encodeHex(headAtMark.rootHash) === highWaterMark.rootHash)
    return undefined;
  return `The log had another root hash at size ${highWaterMark.size}. ${advice}`;
}

export function openHighWaterMark(folder: string): HighWaterWriter {
  const descriptor = openSync(highWaterPath(folder), constants.O_RDWR | constants.O_CREAT);
  // An unreadable file is emptied. Writes only overwrite its start, so it could otherwise stay unreadable.
  if (readHighWaterMark(folder) === undefined) ftruncateSync(descriptor);
  fsyncSync(descriptor);
  syncFolderSync(folder);
  let writtenSize = -1;
  return {
    write({ size, rootHash }: Head): void {
      if (size <= writtenSize) return;
      try {
        writeSync(descriptor, `${String(size).padEnd(16)} ${encodeHex(rootHash)}\n`, 0);
        writtenSize = size;
      } catch {
        // harmless: optional; the append is already durable, and an outdated mark only detects fewer losses.
      }
    },
    close: () => closeSync(descriptor),
  };
}

/**
 * Makes the mark durable, before other evidence of the log's length is removed from the folder.
 * @param size The size that the mark must have reached. It is checked because a failed write of the mark is not
 * reported
 * @throws UNAVAILABLE_STORAGE
 */
export async function syncHighWaterMark(folder: string, size = 0): Promise<void> {
  const path = highWaterPath(folder);
  try {
    if ((readHighWaterMark(folder)?.size ?? 0) < size) throw new RangeError("it is behind the log");
    await using file = await open(path, "r+");
    await file.sync();
  } catch (cause) {
    const message = `${path} cannot be brought up to date. Check the disk, and restart the notary.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
  }
}
