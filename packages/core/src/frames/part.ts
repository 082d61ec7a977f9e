/** Checks a clip or a redacted file: which of its frames are the recording's, and play as they were recorded. */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import type { Flaws, Interval } from "../media/media.ts";
import type { SegmentsReport, Span } from "../recording/differences.ts";
import { lastFrameBounds } from "./ending.ts";
import type { HashedTrack } from "./hashes.ts";
import { endOf, type SignedFrames } from "./marks.ts";
import { hidesFrames, type PlacedRun, placeRuns, rounding, shiftAt } from "./place.ts";
import { durationAt } from "./sign.ts";

/** A file's frames. */
export interface Examined {
  readonly tracks: readonly HashedTrack[];
  readonly flaws: Flaws;
}

interface Judged {
  readonly channel: number;
  /** The intervals in which the track shows original frames, in milliseconds of the recording. */
  readonly original: readonly Interval[];
  readonly changed: readonly Interval[];
  /** Number of runs that are original. */
  readonly count: number;
}

/**
 * The report on an intact clip. Undefined unless the file has all of the proof's runs and no other frames. The caller
 * checks its other bytes.
 */
export function checkClip(signed: SignedFrames, file: Examined): SegmentsReport | undefined {
  const judged = judge(signed, file, true);
  const { total } = reportOf(signed);
  const isExact = judged.every(({ changed, channel }) => changed.length === 0 && channel <= signed.tracks.length);
  if (total === 0 || !isExact || judged.reduce((sum, { count }) => sum + count, 0) !== total) return undefined;
  return { ...reportOf(signed), isIntact: true, parts: partsOf(signed, judged) };
}

/**
 * Reports which channels and seconds of a redacted file are original. Unlike `compareRedacted`, it compares frames.
 * @param isAsWritten whether the file is what our writer makes of its frames; otherwise none of them is original
 */
export function checkRedacted(signed: SignedFrames, file: Examined, isAsWritten: boolean): SegmentsReport {
  const judged = judge(signed, file, isAsWritten);
  const spans = (which: "original" | "changed", isAdded: boolean): Span[] =>
    judged.flatMap((one) => (one.channel > signed.tracks.length === isAdded ? toSpans(one[which], one.channel) : []));
  const added = file.tracks.slice(signed.layout.channels.length).map(({ track }) => track.kind);
  const channels = signed.tracks.map(
    ({ kind }, at) => file.tracks[signed.layout.channels.indexOf(at + 1)]?.track.kind ?? kind,
  );
  return {
    ...reportOf(signed),
    ...{ parts: spans("original", false), altered: spans("changed", false), added: spans("changed", true) },
    channels: [...channels, ...added],
  };
}

/** An empty report for callers to fill in: it has no differences, and `isIntact` is false. */
export function reportOf({ runs, tracks }: SignedFrames): SegmentsReport {
  const nothing = { missing: [], altered: [], moved: [], repeated: [], added: [], gaps: [] };
  const total = runs.reduce((sum, { length }) => sum + length, 0);
  return { unit: "seconds", total, isIntact: false, ...nothing, channels: tracks.map(({ kind }) => kind) };
}

function judge(signed: SignedFrames, { tracks }: Examined, isAsWritten: boolean): Judged[] {
  const { layout } = signed;
  return tracks.map((track, at) => {
    const channel = layout.channels[at] ?? signed.tracks.length + 1 + at - layout.channels.length;
    const view = signed.tracks[channel - 1]?.view;
    const isPlain = isAsWritten && view && equalBytes(view, sha256(track.track.view));
    const placed = isPlain ? placeRuns(track, signed.runs[channel - 1] ?? [], layout) : [];
    const playing = playable(track, placed, signed.duration);
    const changed = changedOf(track, playing, signed);
    const original = without(joined(playing.map(({ shown }) => shown)), changed);
    return { channel, original, changed, count: playing.length };
  });
}

interface Playing extends PlacedRun {
  readonly shown: Interval;
}

/**
 * Selects the runs that play as recorded. A run does so only if it is preceded by the frames that it refers to, back to
 * a key frame.
 */
function playable(track: HashedTrack, placed: readonly PlacedRun[], duration: number): Playing[] {
  const playing: Playing[] = [];
  for (const one of placed) {
    const { run, position } = one;
    const last = playing.at(-1);
    const follows = last?.run.number === run.number - 1 && last.position + last.run.times.length === position;
    const isCut = run.entry === "open" && (position === 0 || track.entryAt(position) === "clean");
    if (!(follows || isCut || run.entry === "clean") || hidesFrames(track, one, duration)) continue;
    // For most codecs only the container says which pictures are key frames, and players seek by that.
    if ((track.entryAt(position) === "none") !== (run.entry === "none")) continue;
    if (position + run.times.length === track.times.length && !endsAsRecorded(track, placed, duration)) continue;
    playing.push({ ...one, shown: { from: isCut ? (run.times[0] as number) : run.from, to: endOf(run) } });
  }
  return playing;
}

/** Whether the track's last frame lasts as long as the last of the runs allows. A length of 0 is not stated. */
function endsAsRecorded({ track, durations }: HashedTrack, placed: readonly PlacedRun[], duration: number): boolean {
  const { least, most } = lastFrameBounds(
    placed.map(({ run }) => run),
    track.kind,
    duration,
  );
  const length = durations.at(-1) as number;
  return length === 0 || (length >= least - rounding && length <= most + rounding);
}

/**
 * The intervals in which frames other than the original ones are shown. A changed picture also stays on screen while
 * the pictures after it are skipped.
 */
function changedOf(track: HashedTrack, playing: readonly Playing[], { layout }: SignedFrames): Interval[] {
  const isOriginal = new Uint8Array(track.times.length);
  const shiftOf = (position: number): number => shiftAt(layout, (track.times[position] as number) + 1);
  for (const { run, position, shown } of playing) {
    const followsChange = isOriginal[position - 1] === 0 && shiftOf(position - 1) === shiftOf(position);
    const from = followsChange && run.entry === "open" ? shown.from : Number.NEGATIVE_INFINITY;
    for (const [at, time] of run.times.entries()) isOriginal[position + at] = time < from ? 0 : 1;
  }
  if (!isOriginal.includes(0)) return [];
  const order = [...track.times.keys()].sort((a, b) => (track.times[a] as number) - (track.times[b] as number));
  return joined(
    order.flatMap((position, at) => {
      if (isOriginal[position]) return [];
      const time = track.times[position] as number;
      const to = track.times[order[at + 1] ?? -1] ?? time + durationAt(track, position);
      const shift = shiftOf(position);
      return [{ from: time + shift, to: Math.max(to, time + 1) + shift }];
    }),
  );
}

/**
 * Merges intervals that overlap or adjoin.
 * @param intervals ascending
 */
export function joined(intervals: readonly Interval[]): Interval[] {
  const merged: Interval[] = [];
  for (const { from, to } of intervals) {
    const last = merged.at(-1);
    if (last === undefined || from > last.to + 3) merged.push({ from, to });
    else merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return merged;
}

/** Subtracts `removed` from `intervals`. Both lists must be in ascending order. */
function without(intervals: readonly Interval[], removed: readonly Interval[]): Interval[] {
  const kept: Interval[] = [];
  let next = 0;
  for (const { from, to } of intervals) {
    let start = from;
    for (let cut = removed[next]; cut !== undefined && cut.from < to; cut = removed[++next]) {
      if (cut.from > start + 3) kept.push({ from: start, to: cut.from });
      start = Math.max(start, cut.to);
      if (cut.to > to) break;
    }
    if (start === from || to > start + 3) kept.push({ from: start, to });
  }
  return kept;
}

/**
 * Converts intervals in milliseconds to spans in seconds. Negative times become 0, since frames before time 0 are not
 * shown.
 */
export function toSpans(intervals: readonly Interval[], channel?: number): Span[] {
  const seconds = (time: number): number => Math.max(0, Math.round(time)) / 1000;
  return intervals.map(({ from, to }) => ({ from: seconds(from), to: seconds(to), ...(channel && { channel }) }));
}

/**
 * The original spans to report. If all picture and sound tracks cover about the same times, only the first track's
 * spans are listed, without a channel; otherwise each channel's are.
 */
export function partsOf({ tracks }: SignedFrames, judged: readonly Pick<Judged, "channel" | "original">[]): Span[] {
  const ofKind = (kind: string): (readonly Interval[])[] =>
    tracks.flatMap((track, at) =>
      track.kind === kind ? [judged.find(({ channel }) => channel === at + 1)?.original ?? []] : [],
    );
  const [main = [], ...others] = [...ofKind("picture"), ...ofKind("sound")];
  const isNear = (a: Interval, b: Interval | undefined): boolean =>
    b !== undefined && Math.abs(a.from - b.from) < 600 && Math.abs(a.to - b.to) < 600;
  const agree = others.every((own) => own.length === main.length && own.every((one, at) => isNear(one, main[at])));
  return agree && main.length > 0
    ? toSpans(main)
    : judged.flatMap(({ channel, original }) => toSpans(original, channel));
}
