/**
 * Signs a file in place: a video by its frames, other content by its bytes. Positions are in seconds only if the
 * content has its own timestamps.
 */

import { createReadStream } from "node:fs";
import { extname } from "node:path";
import {
  detectContentKind,
  headerLength,
  packetFormatOf,
  readGrowingFile,
  readVideoFile,
  type SegmentSize,
  type SourceChunk,
  splitPackets,
} from "@attestry/agent";
import { containerOf } from "@attestry/core/frames";
import { isPictureBrand } from "@attestry/core/internal/media";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { fileError } from "../file-errors.ts";
import { withContent } from "../files/file-content.ts";
import { sanitize } from "../terminal/output.ts";
import { type SourceContext, splitIntoFragments } from "./source-context.ts";

export interface FileToSign {
  /** The file's path relative to the watched folder, with forward slashes. */
  readonly name: string;
  /** 1 for the first content that the device signed under this name, 2 for the next. */
  readonly version: number;
  /** For a file that is still being written: whether it is finished, given the milliseconds since its last write. */
  readonly isFinished?: ((idleMs: number) => Promise<boolean>) | undefined;
}

const chunkBytes = 1024 * 1024;
const fallbackSegmentSize: SegmentSize = { unit: "bytes", size: 1024 * 1024 };

/** @throws USAGE_FILE when the file cannot be read; also any error that stops the device */
export async function signFile(
  path: string,
  { name, version, isFinished }: FileToSign,
  context: SourceContext,
): Promise<void> {
  const { device, segmentSize: segment, stop, note } = context;
  const head = await readHead(path);
  const contentType = (extname(path) && mediaTypeOf(path)) || detectContentKind(head).contentType;
  const file = { path, name, version, contentType };
  const container = segment.unit === "seconds" ? containerOf(head) : undefined;
  const isFragmented = (headerLength(head) ?? 0) > 0;
  const isVideo =
    (container === "mp4" && !isFragmented && !isPictureBrand(head.subarray(8))) || container === "transport";
  if (isVideo && isFinished === undefined) {
    const video = await readVideoFile(path, stop).catch((error: unknown) => {
      if (!stop.aborted) throw fileError(error, path, "read");
    });
    if (stop.aborted) return note(`${sanitize(name)} is not signed: the command was stopped while it read the file.`);
    if (video?.video.isDamaged === false) return device.record({ ...file, chunks: [], video, segment }, stop);
    note(
      `${sanitize(name)} is damaged, cut short, or has tracks that cannot be read exactly or times that run backwards. It is signed as bytes, not by frames.`,
    );
  }
  const chunks = withReadErrors(
    path,
    isFinished === undefined ? readChunks(path) : readGrowingFile(path, isFinished, stop),
  );
  const format = packetFormatOf(head, path);
  const isTimed = segment.unit === "seconds" && (format !== undefined || isFragmented);
  if (segment.unit === "seconds" && !isTimed && !isVideo)
    note(`${sanitize(name)} is not in a format whose times are read, so positions are given in bytes.`);
  const timedChunks =
    isTimed && format !== undefined ? splitPackets(chunks, format) : splitIntoFragments(chunks, isTimed, context);
  const segmentSize = segment.unit === "bytes" || isTimed ? segment : fallbackSegmentSize;
  const signsFrames = container !== undefined && (isFragmented || isFinished !== undefined);
  await device.record({ ...file, chunks: timedChunks, segment: segmentSize, signsFrames }, stop);
}

/** Reads enough of the file's first bytes to detect its format. @throws USAGE_FILE */
export function readHead(path: string): Promise<Uint8Array> {
  return withContent(path, ({ size, read }) => read(0, Math.min(size, chunkBytes)));
}

async function* readChunks(path: string): AsyncGenerator<SourceChunk> {
  for await (const bytes of createReadStream(path, { highWaterMark: chunkBytes })) yield { bytes };
}

/** Adds the file's name to read errors, which occur when a memory card is pulled out, for example. */
async function* withReadErrors(path: string, chunks: AsyncIterable<SourceChunk>): AsyncGenerator<SourceChunk> {
  try {
    yield* chunks;
  } catch (error) {
    throw fileError(error, path, "read");
  }
}
