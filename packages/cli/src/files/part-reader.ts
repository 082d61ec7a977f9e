/**
 * Reads a file once, in parts from any offset, and hashes it meanwhile. The next part is read while one is being sent.
 */
import { createHash } from "node:crypto";
import { closeSync, constants, fstatSync, openSync, read, readSync } from "node:fs";
import { promisify } from "node:util";
import { readFileState } from "@attestry/files/internal/state";
import { createErrnoError, fileChangedCode, notAFileCode } from "../file-error-codes.ts";
import { checkUnchanged } from "./read-and-hash.ts";

/** The length of a part, in bytes. */
const partLength: number = 8 * 1024 * 1024;

/** Reading this much takes less time than handing the read to another thread. */
const maxSyncReadBytes = 256 * 1024;
const readAsync = promisify(read);

export interface PartReader {
  readonly size: number;
  /** The file's modification time, in nanoseconds of Unix time; where the system has no times, the file's stamp. */
  readonly mtime: string;
  readonly modifiedAt: Date | undefined;
  /**
   * The part at that offset; the last one is shorter. It is valid until the part after the next is requested, or
   * `resetBuffers` is called.
   */
  readPart(offset: number): Promise<Uint8Array>;
  /** Allocates new buffers, since a caller may still be reading the old ones. */
  resetBuffers(): void;
  /** SHA-256 of the whole file, including parts that were not read yet. @throws an error of code FILE_CHANGED */
  finish(): Promise<Uint8Array>;
  close(): Promise<void>;
}

/**
 * @param onBytes called with the number of newly hashed bytes
 * @throws the system's error, or one of code NOT_A_FILE
 */
export function openPartReader(path: string, onBytes: (count: number) => void): PartReader {
  const file = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  const initialState = readFileState(file);
  if (!initialState.isFile) {
    closeSync(file);
    throw createErrnoError(notAFileCode);
  }
  const { size, times, stamp } = initialState;
  const { mtimeNs } = fstatSync(file, { bigint: true });
  const hash = createHash("sha256");
  const runningReads = new Set<Promise<unknown>>();
  let hashedBytes = 0;
  let digest: Uint8Array | undefined;
  let buffers = [Buffer.alloc(0), Buffer.alloc(0)];
  let prefetch: { readonly offset: number; readonly bytes: Promise<Uint8Array> } | undefined;

  function startRead(offset: number): Promise<Uint8Array> {
    const [older = Buffer.alloc(0), newer = older] = buffers;
    const length = Math.min(partLength, size - offset);
    const buffer = older.length >= length ? older : Buffer.allocUnsafeSlow(length);
    buffers = [newer, buffer];
    const bytes = readFully(file, buffer.subarray(0, length), offset);
    runningReads.add(bytes);
    bytes.finally(() => runningReads.delete(bytes)).catch(() => {}); // harmless: awaited elsewhere; this part may never be requested
    return bytes;
  }

  async function readAndHash(offset: number): Promise<Uint8Array> {
    const bytes = await (prefetch?.offset === offset ? prefetch.bytes : startRead(offset));
    const end = offset + bytes.length;
    prefetch = end < size ? { offset: end, bytes: startRead(end) } : undefined;
    if (hashedBytes >= offset && end > hashedBytes) {
      hash.update(bytes.subarray(hashedBytes - offset));
      onBytes(end - hashedBytes);
      hashedBytes = end;
    }
    return bytes;
  }

  async function hashUpTo(offset: number): Promise<void> {
    while (hashedBytes < offset) await readAndHash(hashedBytes);
  }

  return {
    size,
    mtime: times ? String(mtimeNs) : stamp,
    modifiedAt: times && new Date(Number(mtimeNs) / 1e6),
    async readPart(offset): Promise<Uint8Array> {
      await hashUpTo(offset);
      return readAndHash(offset);
    },
    resetBuffers(): void {
      buffers = [Buffer.alloc(0), Buffer.alloc(0)];
      prefetch = undefined;
    },
    async finish(): Promise<Uint8Array> {
      await hashUpTo(size);
      checkUnchanged(path, hashedBytes, initialState);
      digest ??= new Uint8Array(hash.digest());
      return digest;
    },
    async close(): Promise<void> {
      await Promise.allSettled(runningReads); // harmless: awaited elsewhere; the descriptor's number may be used again
      closeSync(file);
    },
  };
}

async function readFully(file: number, buffer: Uint8Array, offset: number): Promise<Uint8Array> {
  for (let filledBytes = 0; filledBytes < buffer.length;) {
    const range = { offset: filledBytes, length: buffer.length - filledBytes, position: offset + filledBytes };
    const bytesRead =
      range.length <= maxSyncReadBytes
        ? readSync(file, buffer, range)
        : (await readAsync(file, { buffer, ...range })).bytesRead;
    if (bytesRead === 0) throw createErrnoError(fileChangedCode); // the file was truncated
    filledBytes += bytesRead;
  }
  return buffer;
}
