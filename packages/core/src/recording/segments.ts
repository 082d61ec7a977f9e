/** Finds a recording's segments at any position in the content. */
import { equalBytes } from "../bytes.ts";
import { createSha256 } from "../crypto/index.ts";
import type { Content } from "./content.ts";
import { type Found, nameDifferences, type SegmentsReport, type Span } from "./differences.ts";
import { fingerprintFinder, fingerprintOf, windowOf } from "./fingerprint.ts";
import type { SegmentMark } from "./mark.ts";
import { isWhole, type Recording, segmentsOf, startOf } from "./recording.ts";

/** Bytes that are read at once. */
const block = 1024 * 1024;

/** Reports which segments are missing, altered, moved, repeated or added. `compareRecording` loads it on demand. */
export async function compareSegments(recording: Recording, content: Content | undefined): Promise<SegmentsReport> {
  const segments = segmentsOf(recording);
  const all = (): Found[] => segments.map(({ length }, segment) => ({ segment, length }));
  const found = content === undefined ? all() : await findSegments(segments, content);
  const { unit } = startOf(recording);
  const scale = (mark: { readonly from: number; readonly offset: number }): number =>
    unit === "bytes" ? mark.offset : mark.from / 1000;
  const spanOf = (first: number, last: number): Span => {
    const [a, b] = [segments[first] as SegmentMark, segments[last] as SegmentMark];
    return { from: scale(a), to: scale({ from: b.from + b.duration, offset: b.offset + b.length }) };
  };
  const isIntact = found.length === segments.length && found.every(({ segment }, at) => segment === at);
  const gaps = recording.marks.flatMap(({ mark }) =>
    mark.kind === "gap" ? [{ at: scale(mark), lasted: mark.duration / 1000, reason: mark.reason }] : [],
  );
  const lengths = segments.map(({ length }) => length);
  const channels = segments.map(({ channel }) => channel);
  const parts = isWhole(recording) ? undefined : partsOf(segments, spanOf);
  const differences = nameDifferences(found, lengths, spanOf, channels);
  return { unit, total: segments.length, isIntact, ...differences, gaps, parts };
}

/**
 * For a video whose tracks are signed separately, each channel's parts are given by time, since the channels' segments
 * are interleaved.
 */
function partsOf(segments: readonly SegmentMark[], spanOf: (first: number, last: number) => Span): Span[] {
  if (segments.every(({ channel }) => channel === undefined))
    return runsOf(segments).map(([first, last]) => spanOf(first, last));
  // The initialization segment has no channel.
  return joinSpans(
    segments.flatMap(({ channel }, at) => (channel === undefined ? [] : [{ ...spanOf(at, at), channel }])),
  );
}

/** Merges consecutive spans of each channel. @param spans in seconds, in ascending order for each channel */
export function joinSpans(spans: readonly (Span & { readonly channel: number })[]): Span[] {
  const parts = new Map<number, { from: number; to: number; channel: number }[]>();
  for (const span of spans) {
    const own = parts.get(span.channel) ?? [];
    const last = own.at(-1);
    if (last !== undefined && span.from - last.to <= apart) last.to = span.to;
    else own.push({ ...span });
    parts.set(span.channel, own);
  }
  return [...parts.values()].flat();
}

/**
 * Spans of a channel are merged if the gap between them is at most this many seconds. Small gaps occur because a
 * fragment ends only when its longest track does.
 */
const apart = 0.25;

/**
 * The first and last index of each run of consecutive segments. A first run that is only the file's header is left out,
 * unless it is the only run.
 */
function runsOf(segments: readonly SegmentMark[]): [number, number][] {
  const runs: [number, number][] = [];
  for (const [at, { offset }] of segments.entries()) {
    const before = segments[at - 1];
    const last = runs.at(-1);
    if (last !== undefined && before !== undefined && before.offset + before.length === offset) last[1] = at;
    else runs.push([at, at]);
  }
  const [first] = segments;
  const hasHeader = runs.length > 1 && runs[0]?.[1] === 0 && first?.offset === 0 && first.duration === 0;
  return hasHeader ? runs.slice(1) : runs;
}

/** Splits the whole content into pieces: known segments, and other data. */
async function findSegments(segments: readonly SegmentMark[], content: Content): Promise<Found[]> {
  const pieces: Found[] = [];
  // The bytes hashed in failed comparisons are limited, so that a crafted proof cannot take forever. Beyond the limit,
  // the remaining segments are reported as missing or altered.
  const effort = { left: 4 * content.size + 64 * block };
  const search = createSearch(segments, content);
  const add = (segment: number | undefined, length: number): void => void pieces.push({ segment, length });
  let [at, next] = [0, 0];
  const take = (index: number): void => {
    const { length } = segments[index] as SegmentMark;
    add(index, length);
    at += length;
    next = index + 1;
  };
  while (at < content.size) {
    const expected = segments[next];
    if (expected !== undefined && (await isAt(expected, at, content, effort))) {
      take(next);
      continue;
    }
    const following = segments[next + 1];
    const after = at + (expected?.length ?? 0);
    if (following !== undefined && after < content.size && (await isAt(following, after, content, effort))) {
      add(undefined, after - at);
      at = after;
      take(next + 1);
      continue;
    }
    const match = await search(at, next, effort);
    const end = match?.at ?? content.size;
    if (end > at) add(undefined, end - at);
    at = end;
    if (match !== undefined) take(match.segment);
  }
  return pieces;
}

export interface WorkBudget {
  /** The remaining budget, in bytes. */
  left: number;
}

/**
 * The bytes that a failed comparison costs the budget besides the segment's length. Without this charge, trying many
 * small segments would take long.
 */
const perTry = 4096;

/** Whether the segment is at that position, by its hash. */
export async function isAt(segment: SegmentMark, at: number, content: Content, effort: WorkBudget): Promise<boolean> {
  const { length, digest, fingerprint } = segment;
  if (at + length > content.size || effort.left <= 0) return false;
  const window = windowOf(length);
  if (window > 0 && fingerprintOf(await content.read(at, at + window), length) !== fingerprint) return false;
  const hash = createSha256();
  for (let from = at; from < at + length; from += block)
    hash.update(await content.read(from, Math.min(from + block, at + length)));
  if (equalBytes(hash.digest(), digest)) return true;
  effort.left -= length + perTry;
  return false;
}

type Search = (from: number, next: number, effort: WorkBudget) => Promise<{ at: number; segment: number } | undefined>;

/**
 * Finds the first position from `from` on at which any segment begins. If several segments match there, prefers the
 * first whose number is at least `next`.
 */
function createSearch(segments: readonly SegmentMark[], content: Content): Search {
  const trackers = ([64, 1024] as const).flatMap((window) => {
    const known = new Map<number, number[]>();
    for (const [index, { length, fingerprint }] of segments.entries()) {
      if (windowOf(length) !== window) continue;
      const same = known.get(fingerprint);
      if (same === undefined) known.set(fingerprint, [index]);
      else same.push(index);
    }
    return known.size === 0 ? [] : [createTracker(content, window, known)];
  });
  return async (from, next, effort) => {
    for (let start = from; effort.left > 0; ) {
      const candidates = (await Promise.all(trackers.map((track) => track(start)))).flatMap((one) => one ?? []);
      const [first] = candidates.sort((a, b) => a.at - b.at);
      if (first === undefined) return undefined;
      const later = first.segments.filter((index) => index >= next);
      for (const segment of [...later, ...first.segments.filter((index) => index < next)]) {
        if (await isAt(segments[segment] as SegmentMark, first.at, content, effort)) return { at: first.at, segment };
        if (effort.left <= 0) return undefined;
      }
      start = first.at + 1;
    }
    return undefined;
  };
}

interface Candidate {
  readonly at: number;
  readonly segments: readonly number[];
}

/**
 * Returns a function that finds the first position from `start` on that has a known fingerprint. `start` must not
 * decrease between calls.
 */
function createTracker(
  content: Content,
  window: number,
  known: ReadonlyMap<number, readonly number[]>,
): (start: number) => Promise<Candidate | undefined> {
  const find = fingerprintFinder(window, new Set(known.keys()));
  let held: { readonly from: number; readonly bytes: Uint8Array } = { from: 0, bytes: new Uint8Array() };
  let last: Candidate | undefined | "none yet" = "none yet";
  return async (start) => {
    if (last === undefined || (last !== "none yet" && last.at >= start)) return last;
    for (let from = start; from + window <= content.size; from = held.from + held.bytes.length - window + 1) {
      const isHeld = from >= held.from && from + window <= held.from + held.bytes.length;
      if (!isHeld) held = { from, bytes: await content.read(from, Math.min(from + block + window, content.size)) };
      const found = find(held.bytes, from - held.from);
      if (found === undefined) continue;
      last = { at: held.from + found.at, segments: known.get(found.fingerprint) ?? [] };
      return last;
    }
    last = undefined;
    return last;
  };
}
