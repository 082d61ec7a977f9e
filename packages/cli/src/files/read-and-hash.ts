/**
 * Computes a file's SHA-256 (FIPS 180-4) in one pass, with constant memory. This module imports little, so that
 * a worker thread loads it fast. `hash-file.ts` converts its errors to AttestryErrors.
 */

import { createHash, hash } from "node:crypto";
import { closeSync, constants, openSync, read, readSync } from "node:fs";
import { type FileState, findFileState, readFileState } from "@attestry/files/internal/state";
import { createErrnoError, fileChangedCode, notAFileCode } from "../file-error-codes.ts";

export interface HashedFile {
  /** 32 bytes. */
  readonly digest: Uint8Array;
  /** In bytes. */
  readonly size: number;
  /** Set if the file was read in one piece: its first eight bytes in hexadecimal, which identify its format. */
  readonly firstBytesHex?: string | undefined;
}

// A file below `largeFileBytes` is read synchronously into one buffer that fits the processor's second-level cache.
// That is fastest: opening, reading and hashing 4 KB takes less time than one asynchronous read. For a larger file,
// another thread of the runtime reads the next chunk while this one hashes. With chunks smaller than `chunkBytes`, that
// would cost more than it saves.
const buffer = Buffer.allocUnsafeSlow(512 * 1024);
const largeFileBytes = 16 * 1024 * 1024;
const chunkBytes = 4 * 1024 * 1024;

/**
 * Hashes a file; `onBytes` is called with the length of each chunk of a large one.
 * @throws the system's error, or one of code NOT_A_FILE, or FILE_CHANGED when it was changed or replaced meanwhile
 */
export async function readAndHash(path: string, onBytes: (count: number) => void): Promise<HashedFile> {
  // without O_NONBLOCK, opening a pipe without a writer would block forever
  const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const initialState = readFileState(descriptor);
    if (!initialState.isFile) throw createErrnoError(notAFileCode);
    const result =
      initialState.size < largeFileBytes
        ? hashSmall(descriptor, initialState)
        : await hashLarge(descriptor, initialState, onBytes);
    checkUnchanged(path, result.size, initialState);
    return result;
  } finally {
    closeSync(descriptor);
  }
}

function hashSmall(descriptor: number, { size: expectedSize }: FileState): HashedFile {
  let count = readSync(descriptor, buffer, 0, buffer.length, null);
  if (count === expectedSize && count < buffer.length) {
    const firstBytesHex = buffer.toString("hex", 0, Math.min(count, 8));
    return { digest: hash("sha256", buffer.subarray(0, count), "buffer"), size: count, firstBytesHex };
  }
  const hasher = createHash("sha256");
  let size = 0;
  for (; count > 0 && size <= expectedSize; count = readSync(descriptor, buffer, 0, buffer.length, null)) {
    hasher.update(buffer.subarray(0, count));
    size += count;
  }
  return { digest: hasher.digest(), size };
}

async function hashLarge(
  descriptor: number,
  { size: expectedSize }: FileState,
  onBytes: (count: number) => void,
): Promise<HashedFile> {
  const hasher = createHash("sha256");
  let current = Buffer.allocUnsafeSlow(chunkBytes);
  let spare = Buffer.allocUnsafeSlow(chunkBytes);
  let size = 0;
  for (let count = await readChunk(descriptor, current); count > 0 && size <= expectedSize;) {
    const next = readChunk(descriptor, spare);
    hasher.update(current.subarray(0, count));
    size += count;
    onBytes(count);
    count = await next;
    [current, spare] = [spare, current];
  }
  return { digest: hasher.digest(), size };
}

function readChunk(descriptor: number, target: Buffer): Promise<number> {
  return new Promise((resolve, reject) => {
    read(descriptor, target, 0, target.length, null, (error, count) => (error ? reject(error) : resolve(count)));
  });
}

/** @throws an error of code FILE_CHANGED unless the file is unchanged, with as many bytes as were read */
export function checkUnchanged(path: string, size: number, initialState: FileState): void {
  const currentState = findFileState(path); // by name: the file may have been replaced by another
  if (currentState?.stamp !== initialState.stamp || size !== initialState.size) throw createErrnoError(fileChangedCode);
}
