/**
 * Reads a finished video file for signing: computes the file's hash and indexes its frames.
 *
 * The file is not divided into segments. It is already hashed whole and by frames, and hashing segments too would be
 * too slow on two cores.
 */

import { type FileHandle, open } from "node:fs/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AttestryError, fingerprintOf, type SegmentMark } from "@attestry/core";
import { type IndexedVideo, indexVideo, type ReadRange } from "@attestry/core/frames";
import { readFileState } from "@attestry/files/internal/state";
import { createThreadPool } from "@attestry/files/internal/threads";
import type { HashRequest } from "./hash-thread.ts";
import { type HashedPrefixes, hashPrefixes } from "./prefixes.ts";
import { createRingBuffer, readFromRing, releaseRing } from "./ring-buffer.ts";

export interface VideoFile {
  /** The whole file as one segment, with the video's playing time as its duration. */
  readonly segment: Pick<SegmentMark, "duration" | "length" | "fingerprint" | "digest">;
  readonly video: IndexedVideo;
}

/**
 * From this size in bytes on, a worker thread saves more time than it costs to start. A smaller file is read into
 * memory whole.
 */
const largeFileBytes = 16 * 1024 * 1024;

interface VideoReader extends AsyncDisposable {
  readonly read: ReadRange;
  /** Returns the hashes of the file and of its prefixes. Call it only after the frames have been read. */
  hashPrefixes(): Promise<HashedPrefixes>;
}

/**
 * Returns undefined if the file is not a video, or its frames cannot be read.
 * @throws the system's error, CONFLICT_FILE_CHANGED, or the reason of `stop`
 */
export async function readVideoFile(path: string, stop?: AbortSignal): Promise<VideoFile | undefined> {
  await using file = await open(path, "r");
  const { size, stamp } = readFileState(file.fd);
  const checkUnchanged = (): void => {
    if (readFileState(file.fd).stamp === stamp) return;
    throw new AttestryError(
      "CONFLICT_FILE_CHANGED",
      `${path} changed while it was read. Try again when it is finished.`,
    );
  };
  try {
    await using reader =
      size < largeFileBytes ? createMemoryReader(await readRange(file, 0, size)) : createThreadReader(file, size, stop);
    const index = await indexVideo(reader.read);
    if (index === undefined) return undefined;
    const prefixes = await reader.hashPrefixes();
    const fingerprint = fingerprintOf(await reader.read(0, 1024), size);
    return {
      segment: { duration: index.duration, length: size, fingerprint, digest: prefixes.digest },
      video: { ...index, marks: (maxBytes) => index.marks(maxBytes, prefixes) },
    };
  } finally {
    checkUnchanged(); // if reading failed because the file changed, report the change instead
  }
}

function createMemoryReader(bytes: Uint8Array): VideoReader {
  return {
    read: async (from, to) => bytes.subarray(from, to),
    hashPrefixes: async () => hashPrefixes([bytes], bytes.length),
    async [Symbol.asyncDispose]() {},
  };
}

function createThreadReader(file: FileHandle, size: number, stop: AbortSignal | undefined): VideoReader {
  const ring = createRingBuffer();
  const module = new URL("./hash-thread.ts", import.meta.url);
  const thread = createThreadPool<HashRequest, HashedPrefixes>(module, {
    resourceLimits: { maxYoungGenerationSizeMb: 2 },
  });
  const hashResult = thread.run({ ring, descriptor: file.fd, size });
  hashResult.catch(() => {}); // harmless: awaited elsewhere; unless the file is not a video
  const scratchBuffer = new Uint8Array(1024 * 1024);
  return {
    async read(from, requestedEnd, isTransient) {
      stop?.throwIfAborted();
      const to = Math.min(requestedEnd, size);
      if (from >= to) return new Uint8Array();
      if (!isTransient) return readRange(file, from, to);
      await nextTurn(); // other sources of the same recorder must not wait for this file
      return (
        (await readFromRing(ring, from, to, hashResult)) ??
        readRange(file, from, to, to - from <= scratchBuffer.length ? scratchBuffer : undefined)
      );
    },
    async hashPrefixes() {
      releaseRing(ring);
      return await hashResult;
    },
    [Symbol.asyncDispose]: thread.stop,
  };
}

async function readRange(
  file: FileHandle,
  from: number,
  to: number,
  target: Uint8Array = new Uint8Array(to - from),
): Promise<Uint8Array> {
  let offset = 0;
  while (offset < to - from) {
    const { bytesRead } = await file.read(target, offset, to - from - offset, from + offset);
    if (bytesRead === 0) break;
    offset += bytesRead;
  }
  return target.subarray(0, offset);
}
