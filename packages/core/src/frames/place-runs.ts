/** Finds a proof's runs in a file at exactly the times that its layout gives. */
import { equalBytes } from "../bytes.ts";
import type { ClipLayout } from "../recording/frame-tree.ts";
import type { HashedTrack } from "./frame-hashes.ts";
import type { FrameRun, SignedRun } from "./frame-marks.ts";

export interface PlacedRun {
  readonly run: SignedRun;
  /** The position of the run's first frame in the file's track. */
  readonly position: number;
}

/** Milliseconds by which the tracks of a clip may overlap at a cut, since audio and video frames differ in length. */
const maxOverlapMs = 25;

/** Milliseconds by which the marks and a container together may round a time. */
export const roundingMs = 3;

/** The most audio frames that can lie within the overlap; the shortest frames (Opus) last 2.5 milliseconds. */
const maxFramesInOverlap = 20;

/** The offset to add to a time in the file to get the time in the recording. @param clock the one that `time` is on */
export function shiftAt({ pieces }: ClipLayout, time: number, clock: "file" | "source" = "file"): number {
  const pieceIndex = findLastIndexAtMost(pieces, (piece) => piece[clock], time);
  const { file, source } = pieces[Math.max(0, pieceIndex)] as ClipLayout["pieces"][0];
  return source - file;
}

/** The offset to subtract from a time in the recording to get the time in the file. */
export const sourceShiftAt = (layout: ClipLayout, time: number): number => shiftAt(layout, time, "source");

/** The position of the last item whose key is at most `max`; -1 if there is none. @param items ascending by key */
export function findLastIndexAtMost<T>(items: readonly T[], keyOf: (item: T) => number, max: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keyOf(items[middle] as T) <= max) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/**
 * Whether the track has the run's frames from that position on, each at its time.
 * @param shift is added to the file's times
 * @param toleranceMs how much each frame's time may differ
 */
export function hasRunAt(
  track: HashedTrack,
  position: number,
  run: FrameRun,
  shift: number,
  toleranceMs: number,
): boolean {
  const { times, fingerprint, digest } = run;
  if (position + times.length > track.times.length || track.fingerprintAt(position) !== fingerprint) return false;
  const isOnTime = (time: number, frameIndex: number): boolean =>
    Math.abs((track.times[position + frameIndex] as number) + shift - time) <= toleranceMs;
  return times.every(isOnTime) && equalBytes(track.digestOf(position, times.length), digest);
}

/**
 * Whether the file hides a frame of the run that the recording shows.
 * @param duration of the recording
 * @param from frames before this time do not count
 */
export function hidesFrames(track: HashedTrack, { run, position }: PlacedRun, duration: number, from = 0): boolean {
  return (
    !run.isTrimmed &&
    run.times.some((time, frameIndex) => time >= from && time < duration && track.isHiddenAt(position + frameIndex))
  );
}

/** Whether the run is also there a few frames later, closer to its time. That happens where frames repeat, as in silence. */
function fitsLater(track: HashedTrack, { run, position }: PlacedRun, shift: number, toleranceMs: number): boolean {
  const errorAt = (framePosition: number): number =>
    Math.abs((track.times[framePosition] ?? Number.NaN) + shift - (run.times[0] as number));
  for (
    let laterPosition = position + 1;
    laterPosition <= position + maxFramesInOverlap && errorAt(laterPosition) < errorAt(position);
    laterPosition++
  )
    if (hasRunAt(track, laterPosition, run, shift, toleranceMs)) return true;
  return false;
}

/** The runs that the track has, in order. */
export function placeRuns(track: HashedTrack, runs: readonly SignedRun[], layout: ClipLayout): PlacedRun[] {
  const placedRuns: PlacedRun[] = [];
  // Uncompressed sound has no times of its own, and cannot pause at a cut.
  const toleranceMs = track.track.pcm === undefined ? roundingMs : maxOverlapMs;
  const findRun = (position: number, time: number, shift: number): SignedRun | undefined => {
    const nextIndex = findLastIndexAtMost(runs, ({ number }) => number, placedRuns.at(-1)?.run.number ?? -1) + 1;
    const nearestIndex = findLastIndexAtMost(runs, ({ from }) => from, time + shift + toleranceMs);
    return [nextIndex, nearestIndex - 1, nearestIndex]
      .map((index) => (index < nextIndex ? undefined : runs[index]))
      .find((run) => {
        if (run === undefined || !hasRunAt(track, position, run, shift, toleranceMs)) return false;
        const last = placedRuns.at(-1);
        const isConsecutive = last !== undefined && last.position + last.run.times.length === position;
        if (!isConsecutive && fitsLater(track, { run, position }, shift, toleranceMs)) return false;
        // A run must lie within one piece of the layout, or the tracks could show different times together.
        return run.times.every((signedTime) => shiftAt(layout, signedTime - shift - maxOverlapMs) <= shift);
      });
  };
  for (let position = 0; position < track.times.length;) {
    const time = track.times[position] as number;
    const earlyShift = shiftAt(layout, time - maxOverlapMs);
    const lateShift = shiftAt(layout, time + maxOverlapMs);
    const run =
      findRun(position, time, lateShift) ??
      (earlyShift === lateShift ? undefined : findRun(position, time, earlyShift));
    if (run !== undefined) placedRuns.push({ run, position });
    position += run?.times.length ?? 1;
  }
  return placedRuns;
}
