/** Names what a file's container makes players do differently, although the frames may be the signed ones. */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { isSameRatio } from "../media/picture-shape.ts";
import type { PlaybackChange } from "../recording/segment-differences.ts";
import type { HashedTrack } from "./frame-hashes.ts";
import type { SignedFrames, SignedRun } from "./frame-marks.ts";
import { lastFrameBounds } from "./last-frame-bounds.ts";

type PlaybackChangeKind = PlaybackChange["change"];

/** Milliseconds by which remuxers round or pad the length of a track. */
const paddingMs = 1000;

/** The changes to how a channel of picture or sound is presented. */
export function findPresentationChanges(
  signedFrames: SignedFrames,
  channel: number,
  hashedTrack: HashedTrack,
): PlaybackChangeKind[] {
  const { view, playback: recordedPlayback } = signedFrames.tracks[channel - 1] as SignedFrames["tracks"][number];
  const { playback } = hashedTrack.track;
  if (playback.isOff && !recordedPlayback.isOff) return ["off"];
  // A shape may be signed only as a part of the view.
  const shape = equalBytes(view, sha256(hashedTrack.track.view)) ? recordedPlayback.shape : playback.shape;
  const changes = {
    turned: playback.rotation !== recordedPlayback.rotation,
    stretched: !isSameRatio(shape.stretch, recordedPlayback.shape.stretch),
    cropped: !isSameRatio(shape.area, recordedPlayback.shape.area),
    length: hasOtherLength(hashedTrack, signedFrames.runs[channel - 1] ?? [], signedFrames.duration),
  };
  return (["turned", "stretched", "cropped", "length"] as const).filter((change) => changes[change]);
}

/** Whether the container holds the track's last frame for longer than was recorded, or declares an earlier end. */
function hasOtherLength(hashedTrack: HashedTrack, runs: readonly SignedRun[], duration: number): boolean {
  const { track, times, durations, isHiddenAt } = hashedTrack;
  const shownTimes = times.filter((_, position) => !isHiddenAt(position));
  const first = shownTimes.reduce((a, b) => Math.min(a, b), Infinity);
  const last = shownTimes.reduce((a, b) => Math.max(a, b), 0);
  const holdsLastFrame = (durations.at(-1) ?? 0) > lastFrameBounds(runs, track.kind, duration).maxMs + paddingMs;
  return holdsLastFrame || (track.declaredDurationMs ?? last) < last - first - paddingMs;
}

/** A run that was found in a file, whatever the times of its frames are there. */
export interface ShiftedRun {
  readonly run: SignedRun;
  /** The recording's time of its last frame, less the file's. */
  readonly shift: number;
}

/**
 * Whether the runs follow one another as signed, but evenly faster or slower.
 * @param toleranceMs the milliseconds by which containers round times
 */
export function hasOtherSpeed(shiftedRuns: readonly ShiftedRun[], toleranceMs: number): boolean {
  const first = shiftedRuns[0];
  const last = shiftedRuns.at(-1);
  if (first === undefined || last === undefined || shiftedRuns.length < 3) return false;
  const timeOf = ({ run }: ShiftedRun): number => run.times.at(-1) as number;
  const totalDrift = last.shift - first.shift;
  const rate = totalDrift / (timeOf(last) - timeOf(first));
  const isEven = (shiftedRun: ShiftedRun, index: number): boolean =>
    shiftedRun.run.number === first.run.number + index &&
    Math.abs(first.shift + rate * (timeOf(shiftedRun) - timeOf(first)) - shiftedRun.shift) <= Math.abs(totalDrift) / 10;
  return Math.abs(totalDrift) > 4 * toleranceMs && shiftedRuns.every(isEven);
}
