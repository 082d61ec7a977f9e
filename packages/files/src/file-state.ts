/**
 * A file's size and times as they are now. In an enclave, Gramine's `stat` has no times, and keeps the size that it saw
 * first, although reading reaches the whole file (libos/src/fs/libos_fs_util.c). There the file is measured by reading.
 * This module imports only from Node, so that a worker thread loads it fast.
 */
import { createHash } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync, type Stats, statSync } from "node:fs";

export interface FileState {
  readonly isFile: boolean;
  /** In bytes. */
  readonly size: number;
  /** Undefined if the system has none. */
  readonly times: Pick<Stats, "mtimeMs" | "ctimeMs"> | undefined;
  /**
   * Changes when the file is written or replaced, even by a copy that keeps its date. Without times, it changes only
   * with the file's size, its first bytes and its last.
   */
  readonly stamp: string;
}

/** How many bytes at each end of a file stand in for its times. Writers finish a file by changing its header or end. */
const sampleBytes = 4096;

/** @param file a path, or a descriptor that is open for reading @throws the system's error */
export function readFileState(file: string | number): FileState {
  const stats = typeof file === "string" ? statSync(file) : fstatSync(file);
  const { dev, ino, size, mtimeMs, ctimeMs } = stats;
  // A program can set a file's mtime to 0, but not its ctime.
  const times = mtimeMs === 0 && ctimeMs === 0 ? undefined : { mtimeMs, ctimeMs };
  const isFile = stats.isFile();
  if (times !== undefined || !isFile || (stats.mode & 0o400) === 0)
    return { isFile, size, times, stamp: `${dev} ${ino} ${size} ${mtimeMs} ${ctimeMs}` };
  if (typeof file === "number") return measureFile(file, size);
  const descriptor = openSync(file, "r");
  try {
    return measureFile(descriptor, size);
  } finally {
    closeSync(descriptor);
  }
}

/** Undefined if there is no such file. @throws the system's other errors */
export function findFileState(path: string): FileState | undefined {
  try {
    return readFileState(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

function measureFile(descriptor: number, likelySize: number): FileState {
  const size = measureSize(descriptor, likelySize);
  const sample = Buffer.allocUnsafe(Math.min(size, sampleBytes));
  const hash = createHash("sha256");
  for (const position of [0, size - sample.length])
    hash.update(sample.subarray(0, readSync(descriptor, sample, 0, sample.length, position)));
  return { isFile: true, size, times: undefined, stamp: `${size} ${hash.digest("hex")}` };
}

/** Finds the end by bisection, with single bytes: a few dozen reads, whatever the size. */
function measureSize(descriptor: number, likelySize: number): number {
  const byte = new Uint8Array(1);
  const hasAtLeast = (size: number): boolean => size === 0 || readSync(descriptor, byte, 0, 1, size - 1) > 0;
  let [reached, beyond] = [hasAtLeast(likelySize) ? likelySize : 0, likelySize + 1];
  while (hasAtLeast(beyond)) [reached, beyond] = [beyond, 2 * beyond];
  while (beyond - reached > 1) {
    const middle = Math.floor((reached + beyond) / 2);
    if (hasAtLeast(middle)) reached = middle;
    else beyond = middle;
  }
  return reached;
}
