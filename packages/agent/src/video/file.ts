/** Reads a finished video file for signing: its hash and its frames, side by side. */
import { once } from "node:events";
import { type FileHandle, open } from "node:fs/promises";
import { Worker } from "node:worker_threads";
import { AttestryError, fingerprintOf, type SegmentMark } from "@attestry/core";
import { type IndexedVideo, indexVideo, type Read } from "@attestry/core/frames";
import { type HashedPrefixes, type HashRequest, hashPrefixes } from "./prefixes.ts";

export interface VideoFile {
  /** The whole file as one segment, with its true duration. */
  readonly segment: Pick<SegmentMark, "duration" | "length" | "fingerprint" | "digest">;
  readonly video: IndexedVideo;
}

/** Bytes from which a thread saves more time than its start takes. */
const large = 32 * 1024 * 1024;

/**
 * Undefined if the file is no video whose frames can be read.
 * @throws the system's error, CONFLICT_FILE_CHANGED, or the reason of `stop`
 */
export async function readVideoFile(path: string, stop?: AbortSignal): Promise<VideoFile | undefined> {
  await using file = await open(path, "r");
  const before = await file.stat();
  const { size } = before;
  const request: HashRequest = { descriptor: file.fd, size };
  await using thread =
    size < large
      ? undefined
      : new Worker(new URL("./prefix-thread.ts", import.meta.url), { execArgv: [], workerData: request });
  const hashing = thread && (once(thread, "message") as Promise<[HashedPrefixes]>);
  hashing?.catch(() => {}); // awaited below, unless the file is no video
  const read = readerOf(file, size, stop);
  const indexed = await indexVideo(read);
  if (indexed === undefined) return undefined;
  const [prefixes] = (await hashing) ?? [hashPrefixes(request)];
  const fingerprint = fingerprintOf(await read(0, 1024), size);
  const after = await file.stat();
  if (after.size !== size || after.ctimeMs !== before.ctimeMs)
    throw new AttestryError(
      "CONFLICT_FILE_CHANGED",
      `${path} changed while it was read. Try again when it is finished.`,
    );
  return {
    segment: { duration: indexed.duration, length: size, fingerprint, digest: prefixes.digest },
    video: { ...indexed, marks: (room) => indexed.marks(room, prefixes) },
  };
}

/** Frames are read into one buffer again and again, which keeps memory flat. */
function readerOf(file: FileHandle, size: number, stop: AbortSignal | undefined): Read {
  const reused = new Uint8Array(1024 * 1024);
  return async (from, to, isBrief) => {
    stop?.throwIfAborted();
    const length = Math.max(0, Math.min(to, size) - from);
    const bytes = isBrief && length <= reused.length ? reused : new Uint8Array(length);
    let at = 0;
    while (at < length) {
      const { bytesRead } = await file.read(bytes, at, length - at, from + at);
      if (bytesRead === 0) break;
      at += bytesRead;
    }
    return bytes.subarray(0, at);
  };
}
