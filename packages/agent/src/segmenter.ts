/** Splits incoming content into segments and hashes each one. */
import { createHash, type Hash } from "node:crypto";
import { fingerprintOf, type Mark, type SegmentMark } from "@attestry/core";
import type { StreamUnit } from "./timeline/stream-unit.ts";

/** The segment length, in milliseconds or bytes. */
export interface SegmentSize {
  readonly unit: "seconds" | "bytes";
  /** Milliseconds or bytes. */
  readonly size: number;
  /** Ends a segment after at most this many chunks. Used for messages: each is one chunk. */
  readonly maxChunks?: number | undefined;
}

/** A chunk of content from a source. */
export interface SourceChunk {
  readonly bytes: Uint8Array;
  /** Start in milliseconds since the recording's start, if the content has timing. Default: the arrival time. */
  readonly at?: number | undefined;
  /**
   * For a chunk without `at`: the playing time that the content's timestamps have reached, in milliseconds since the
   * start. The arrival time alone would be too early if the content arrives faster than it plays.
   */
  readonly notBefore?: number | undefined;
  /** Whether the source knows that it missed input just before. That is signed as a gap, however short. */
  readonly followsOutage?: boolean | undefined;
  /** Whether a segment must not end here, since a player could not start at the next chunk. */
  readonly isPartial?: boolean | undefined;
  /** Whether this is a header that a player needs first. It becomes a segment of its own, with no duration. */
  readonly isHeader?: boolean | undefined;
  /**
   * The track's number, from 1, if tracks are signed separately. Each segment then holds one track, and the segments of
   * all tracks cover the same time spans.
   */
  readonly channel?: number | undefined;
  /** A unit of a live video. Its bytes depend on the file that it goes into, so `bytes` is empty. */
  readonly unit?: StreamUnit | undefined;
  /** Set if the sender keeps the chunk until it is acknowledged. */
  readonly delivery?: Delivery | undefined;
}

export interface Delivery {
  /** Called once the chunk is in the file, and synced unless chunks come faster than the disk can sync. */
  acknowledge(): void;
  /** Whether the sender will send the chunk again, so that this copy must not be written. */
  isWithdrawn(): boolean;
}

export interface Segmenter {
  /** The total length in bytes of the segments that have ended. */
  readonly offset: number;
  /** The time at which the next segment begins, in milliseconds. */
  readonly nextStartMs: number;
  add(chunk: SourceChunk, timeMs: number): void;
  /** Adds a whole file as one segment. It was hashed elsewhere, so `runningHash` does not cover it. */
  addHashed(file: Pick<SegmentMark, "duration" | "length" | "fingerprint" | "digest">): void;
  /** Ends the segment if its duration has elapsed. */
  tick(timeMs: number): void;
  /** Ends the segment unless it is empty. */
  end(timeMs: number): void;
  /** Continues at a later time, after a period without input. */
  skipTo(timeMs: number): void;
}

/**
 * The most bytes in a timed segment: about one second of the fastest cameras. With this limit, one altered segment
 * casts doubt on only a short time span.
 */
export const maxTimedSegmentBytes: number = 4 * 1024 * 1024;
const fingerprintBytes = 1024;

/**
 * @param onSegment called for each segment once `runningHash` has hashed the content up to its end
 * @param scale factor for the length of the next segment
 */
export function createSegmenter(
  { unit, size, maxChunks = Number.POSITIVE_INFINITY }: SegmentSize,
  runningHash: Hash,
  start: { readonly offset: number; readonly from: number },
  onSegment: (segment: SegmentMark) => void,
  scale: () => number,
): Segmenter {
  let { offset, from } = start;
  let hash = createHash("sha256");
  let firstBytes = new Uint8Array();
  let length = 0;
  let chunkCount = 0;
  let isMidUnit = false;
  /** How much shorter than its nominal duration a segment may be, since playable units seldom add up to it exactly. */
  let slackMs = 0;
  let channel: number | undefined;
  /** The start time of the current time span, and the channels that have begun a segment for that span. */
  const span = { from, channels: new Set<number>() };
  const maxBytes = (): number => scale() * (unit === "bytes" ? size : maxTimedSegmentBytes);

  function beginSegment(nextChannel: number | undefined): void {
    channel = nextChannel;
    if (nextChannel === undefined) return;
    if (span.channels.has(nextChannel)) span.channels.clear();
    if (span.channels.size === 0) span.from = from;
    span.channels.add(nextChannel);
  }

  function append(bytes: Uint8Array): void {
    if (firstBytes.length < fingerprintBytes)
      firstBytes = Buffer.concat([firstBytes, bytes.subarray(0, fingerprintBytes - firstBytes.length)]);
    hash.update(bytes);
    runningHash.update(bytes);
    length += bytes.length;
  }

  function end(timeMs: number): void {
    if (length === 0) return;
    const start = channel === undefined ? from : span.from;
    const duration = Math.max(0, Math.round(timeMs) - start);
    const digest = new Uint8Array(hash.digest());
    const segment: SegmentMark = {
      kind: "segment",
      from: start,
      duration,
      offset,
      length,
      digest,
      channel,
      fingerprint: fingerprintOf(firstBytes, length),
    };
    offset += length;
    from = Math.max(from, start + duration);
    hash = createHash("sha256");
    [firstBytes, length, chunkCount] = [new Uint8Array(), 0, 0];
    onSegment(segment);
  }

  function tick(timeMs: number): void {
    if (!isMidUnit && unit === "seconds" && timeMs - from >= scale() * size - slackMs) end(timeMs);
  }

  return {
    get offset() {
      return offset;
    },
    get nextStartMs() {
      return from;
    },
    add({ bytes, at: start, notBefore, isPartial = false, isHeader = false, channel: nextChannel }, timeMs) {
      if (start !== undefined) tick(timeMs);
      if (bytes.length > 0 && nextChannel !== channel) end(timeMs);
      for (let rest = bytes; rest.length > 0;) {
        if (length === 0) beginSegment(nextChannel);
        const limit = maxBytes();
        const slice = rest.subarray(0, Math.max(0, limit - length));
        append(slice);
        rest = rest.subarray(slice.length);
        if (length >= limit) end(timeMs);
      }
      if (isPartial || notBefore !== undefined) slackMs = size / 4;
      if (bytes.length > 0) isMidUnit = isPartial;
      chunkCount += 1;
      if (isHeader) end(from);
      else if (nextChannel !== undefined && !isPartial) end(timeMs);
      else if (chunkCount >= maxChunks) end(timeMs);
      else if (start === undefined) tick(timeMs);
    },
    addHashed(file) {
      const segment: SegmentMark = { kind: "segment", from, offset, ...file };
      [offset, from] = [offset + file.length, from + file.duration];
      onSegment(segment);
    },
    tick,
    end,
    skipTo(timeMs) {
      from = Math.max(from, Math.round(timeMs));
      span.channels.clear();
    },
  };
}

/** The byte offset and the time at which the next mark begins. A gap without duration may be dated back. */
export function positionAfter(marks: readonly Mark[]): { readonly offset: number; readonly from: number } {
  const mark = marks.findLast((candidate) => candidate.kind !== "gap" || candidate.duration > 0);
  if (mark === undefined || mark.kind === "start") return { offset: 0, from: 0 };
  const length = mark.kind === "segment" ? mark.length : 0;
  const duration = mark.kind === "end" ? 0 : mark.duration;
  return { offset: mark.offset + length, from: mark.from + duration };
}
