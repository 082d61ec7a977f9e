/** Finds a recording's segments at any position in the content. */
import { equalBytes } from "../bytes.ts";
import { createSha256 } from "../crypto/index.ts";
import { createFingerprintFinder, fingerprintOf, windowOf } from "./fingerprint.ts";
import { findPictureOutages } from "./picture-outages.ts";
import type { Content } from "./random-access-content.ts";
import { isWhole, type Recording, segmentsOf, startOf } from "./recording.ts";
import type { SegmentMark } from "./recording-mark.ts";
import { type ContentPiece, findDifferences, type RecordingSpan, type SegmentsReport } from "./segment-differences.ts";

/** Bytes that are read at once. */
const blockBytes = 1024 * 1024;

/** Reports which segments are missing, altered, moved, repeated or added. `compareRecording` loads it on demand. */
export async function compareSegments(recording: Recording, content: Content | undefined): Promise<SegmentsReport> {
  const segments = segmentsOf(recording);
  const allSegments = (): ContentPiece[] => segments.map(({ length }, segmentIndex) => ({ segmentIndex, length }));
  const pieces = content === undefined ? allSegments() : await findSegments(segments, content);
  const { unit } = startOf(recording);
  const toReportUnit = (mark: { readonly from: number; readonly offset: number }): number =>
    unit === "bytes" ? mark.offset : mark.from / 1000;
  const spanOf = (first: number, last: number): RecordingSpan => {
    const firstSegment = segments[first] as SegmentMark;
    const lastSegment = segments[last] as SegmentMark;
    return {
      from: toReportUnit(firstSegment),
      to: toReportUnit({
        from: lastSegment.from + lastSegment.duration,
        offset: lastSegment.offset + lastSegment.length,
      }),
    };
  };
  const isIntact =
    pieces.length === segments.length && pieces.every(({ segmentIndex }, index) => segmentIndex === index);
  const outages = findPictureOutages(recording);
  const outageMarks = new Set(outages.flatMap(({ start, end }) => [start, end]));
  const gaps = recording.marks.flatMap(({ mark, index }, position) => {
    if (mark.kind !== "gap" || (mark.duration === 0 && mark.reason === "silence" && outageMarks.has(mark))) return [];
    const next = recording.marks[position + 1]?.mark;
    const isBeforeStart = index === 1 && mark.duration > 0 && next?.kind !== "start" && next?.from === 0;
    const gap = { at: toReportUnit(mark), lasted: mark.duration / 1000, reason: mark.reason };
    return [isBeforeStart ? { ...gap, isBeforeStart } : gap];
  });
  const lengths = segments.map(({ length }) => length);
  const channels = segments.map(({ channel }) => channel);
  const parts = isWhole(recording) ? undefined : excerptSpansOf(segments, spanOf);
  const differences = findDifferences(pieces, lengths, spanOf, channels);
  const pictureOutages = outages.flatMap(({ start, toMs }) =>
    toMs > start.from ? [{ at: toReportUnit(start), lasted: (toMs - start.from) / 1000 }] : [],
  );
  const report = { unit, total: segments.length, isIntact, ...differences, gaps, parts };
  return pictureOutages.length === 0 ? report : { ...report, pictureOutages };
}

/**
 * For a video whose tracks are signed separately, each channel's parts are given by time, since the channels' segments
 * are interleaved.
 */
function excerptSpansOf(
  segments: readonly SegmentMark[],
  spanOf: (first: number, last: number) => RecordingSpan,
): RecordingSpan[] {
  if (segments.every(({ channel }) => channel === undefined))
    return runsOf(segments).map(([first, last]) => spanOf(first, last));
  // The initialization segment has no channel.
  return joinSpans(
    segments.flatMap(({ channel }, index) => (channel === undefined ? [] : [{ ...spanOf(index, index), channel }])),
  );
}

/** Merges consecutive spans of each channel. @param spans in seconds, in ascending order for each channel */
export function joinSpans(spans: readonly (RecordingSpan & { readonly channel: number })[]): RecordingSpan[] {
  const parts = new Map<number, { from: number; to: number; channel: number }[]>();
  for (const span of spans) {
    const channelParts = parts.get(span.channel) ?? [];
    const last = channelParts.at(-1);
    if (last !== undefined && span.from - last.to <= maxMergeGapSeconds) last.to = span.to;
    else channelParts.push({ ...span });
    parts.set(span.channel, channelParts);
  }
  return [...parts.values()].flat();
}

/**
 * Spans of a channel are merged if the gap between them is at most this many seconds. Small gaps occur because a
 * fragment ends only when its longest track does.
 */
const maxMergeGapSeconds = 0.25;

/**
 * The first and last index of each run of consecutive segments. A first run that is only the file's header is left out,
 * unless it is the only run.
 */
function runsOf(segments: readonly SegmentMark[]): [number, number][] {
  const runs: [number, number][] = [];
  for (const [index, { offset }] of segments.entries()) {
    const previous = segments[index - 1];
    const last = runs.at(-1);
    if (last !== undefined && previous !== undefined && previous.offset + previous.length === offset) last[1] = index;
    else runs.push([index, index]);
  }
  const [first] = segments;
  const hasHeader = runs.length > 1 && runs[0]?.[1] === 0 && first?.offset === 0 && first.duration === 0;
  return hasHeader ? runs.slice(1) : runs;
}

/** Splits the whole content into pieces: known segments, and other data. */
async function findSegments(segments: readonly SegmentMark[], content: Content): Promise<ContentPiece[]> {
  const pieces: ContentPiece[] = [];
  // The bytes hashed in failed comparisons are limited, so that a crafted proof cannot take forever. Beyond the limit,
  // the remaining segments are reported as missing or altered.
  const budget = { remainingBytes: 4 * content.size + 64 * blockBytes };
  const findNextSegment = createSegmentSearch(segments, content);
  const addPiece = (segmentIndex: number | undefined, length: number): void =>
    void pieces.push({ segmentIndex, length });
  let offset = 0;
  let nextSegment = 0;
  const acceptSegment = (index: number): void => {
    const { length } = segments[index] as SegmentMark;
    addPiece(index, length);
    offset += length;
    nextSegment = index + 1;
  };
  while (offset < content.size) {
    const expected = segments[nextSegment];
    if (expected !== undefined && (await isSegmentAt(expected, offset, content, budget))) {
      acceptSegment(nextSegment);
      continue;
    }
    const followingSegment = segments[nextSegment + 1];
    const followingOffset = offset + (expected?.length ?? 0);
    if (
      followingSegment !== undefined &&
      followingOffset < content.size &&
      (await isSegmentAt(followingSegment, followingOffset, content, budget))
    ) {
      addPiece(undefined, followingOffset - offset);
      offset = followingOffset;
      acceptSegment(nextSegment + 1);
      continue;
    }
    const match = await findNextSegment(offset, nextSegment, budget);
    const end = match?.offset ?? content.size;
    if (end > offset) addPiece(undefined, end - offset);
    offset = end;
    if (match !== undefined) acceptSegment(match.segment);
  }
  return pieces;
}

export interface WorkBudget {
  /** The remaining budget, in bytes. */
  remainingBytes: number;
}

/**
 * The bytes that a failed comparison costs the budget besides the segment's length. Without this charge, trying many
 * small segments would take long.
 */
const failedComparisonCostBytes = 4096;

/** Whether the segment is at that position, by its hash. */
export async function isSegmentAt(
  segment: SegmentMark,
  offset: number,
  content: Content,
  budget: WorkBudget,
): Promise<boolean> {
  const { length, digest, fingerprint } = segment;
  if (offset + length > content.size || budget.remainingBytes <= 0) return false;
  const windowLength = windowOf(length);
  if (windowLength > 0 && fingerprintOf(await content.read(offset, offset + windowLength), length) !== fingerprint)
    return false;
  const hash = createSha256();
  for (let from = offset; from < offset + length; from += blockBytes)
    hash.update(await content.read(from, Math.min(from + blockBytes, offset + length)));
  if (equalBytes(hash.digest(), digest)) return true;
  budget.remainingBytes -= length + failedComparisonCostBytes;
  return false;
}

type SegmentSearch = (
  from: number,
  next: number,
  budget: WorkBudget,
) => Promise<{ offset: number; segment: number } | undefined>;

/**
 * Finds the first position from `from` on at which any segment begins. If several segments match there, prefers the
 * first whose number is at least `next`.
 */
function createSegmentSearch(segments: readonly SegmentMark[], content: Content): SegmentSearch {
  const scanners = ([64, 1024] as const).flatMap((window) => {
    const segmentsByFingerprint = new Map<number, number[]>();
    for (const [index, { length, fingerprint }] of segments.entries()) {
      if (windowOf(length) !== window) continue;
      const matchingSegments = segmentsByFingerprint.get(fingerprint);
      if (matchingSegments === undefined) segmentsByFingerprint.set(fingerprint, [index]);
      else matchingSegments.push(index);
    }
    return segmentsByFingerprint.size === 0 ? [] : [createFingerprintScanner(content, window, segmentsByFingerprint)];
  });
  return async (from, next, budget) => {
    for (let start = from; budget.remainingBytes > 0;) {
      const candidates = (await Promise.all(scanners.map((scan) => scan(start)))).flatMap(
        (candidate) => candidate ?? [],
      );
      const [first] = candidates.sort((a, b) => a.offset - b.offset);
      if (first === undefined) return undefined;
      const laterSegments = first.segments.filter((index) => index >= next);
      for (const segment of [...laterSegments, ...first.segments.filter((index) => index < next)]) {
        if (await isSegmentAt(segments[segment] as SegmentMark, first.offset, content, budget))
          return { offset: first.offset, segment };
        if (budget.remainingBytes <= 0) return undefined;
      }
      start = first.offset + 1;
    }
    return undefined;
  };
}

interface FingerprintMatch {
  readonly offset: number;
  readonly segments: readonly number[];
}

/**
 * Returns a function that finds the first position from `start` on that has a known fingerprint. `start` must not
 * decrease between calls.
 */
function createFingerprintScanner(
  content: Content,
  window: number,
  segmentsByFingerprint: ReadonlyMap<number, readonly number[]>,
): (start: number) => Promise<FingerprintMatch | undefined> {
  const find = createFingerprintFinder(window, new Set(segmentsByFingerprint.keys()));
  let buffer: { readonly from: number; readonly bytes: Uint8Array } = { from: 0, bytes: new Uint8Array() };
  let lastMatch: FingerprintMatch | undefined | "none yet" = "none yet";
  return async (start) => {
    if (lastMatch === undefined || (lastMatch !== "none yet" && lastMatch.offset >= start)) return lastMatch;
    for (let from = start; from + window <= content.size; from = buffer.from + buffer.bytes.length - window + 1) {
      const isBuffered = from >= buffer.from && from + window <= buffer.from + buffer.bytes.length;
      if (!isBuffered)
        buffer = { from, bytes: await content.read(from, Math.min(from + blockBytes + window, content.size)) };
      const found = find(buffer.bytes, from - buffer.from);
      if (found === undefined) continue;
      lastMatch = { offset: buffer.from + found.offset, segments: segmentsByFingerprint.get(found.fingerprint) ?? [] };
      return lastMatch;
    }
    lastMatch = undefined;
    return lastMatch;
  };
}
