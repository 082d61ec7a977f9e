/** Names what a file's container makes players do differently, although the frames may be the signed ones. */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { isSameRatio } from "../media/shape.ts";
import type { PlaybackChange } from "../recording/differences.ts";
import { lastFrameBounds } from "./ending.ts";
import type { HashedTrack } from "./hashes.ts";
import type { SignedFrames, SignedRun } from "./marks.ts";

type Change = PlaybackChange["change"];

/** Milliseconds by which remuxers round or pad the length of a track. */
const padding = 1000;

/** The changes to how a channel of picture or sound is presented. */
export function presentationChanges(signed: SignedFrames, channel: number, hashed: HashedTrack): Change[] {
  const { view, playback: recorded } = signed.tracks[channel - 1] as SignedFrames["tracks"][number];
  const { playback } = hashed.track;
  if (playback.isOff && !recorded.isOff) return ["off"];
  // Earlier versions signed a shape only as a part of the view.
  const shape = equalBytes(view, sha256(hashed.track.view)) ? recorded.shape : playback.shape;
  const changes = {
    turned: playback.rotation !== recorded.rotation,
    stretched: !isSameRatio(shape.stretch, recorded.shape.stretch),
    cropped: !isSameRatio(shape.area, recorded.shape.area),
    length: hasOtherLength(hashed, signed.runs[channel - 1] ?? [], signed.duration),
  };
  return (["turned", "stretched", "cropped", "length"] as const).filter((change) => changes[change]);
}

/** Whether the container holds the track's last frame for longer than was recorded, or declares an earlier end. */
function hasOtherLength(hashed: HashedTrack, runs: readonly SignedRun[], duration: number): boolean {
  const { track, times, durations, isHiddenAt } = hashed;
  const shown = times.filter((_, at) => !isHiddenAt(at));
  const [first, last] = [shown.reduce((a, b) => Math.min(a, b), Infinity), shown.reduce((a, b) => Math.max(a, b), 0)];
  const isHeld = (durations.at(-1) ?? 0) > lastFrameBounds(runs, track.kind, duration).most + padding;
  return isHeld || (track.declaredLength ?? last) < last - first - padding;
}

/** A run that was found in a file, whatever the times of its frames are there. */
export interface Sighting {
  readonly run: SignedRun;
  /** The recording's time of its last frame, less the file's. */
  readonly shift: number;
}

/**
 * Whether the runs follow one another as signed, but evenly faster or slower.
 * @param tolerance the milliseconds by which containers round times
 */
export function hasOtherSpeed(sightings: readonly Sighting[], tolerance: number): boolean {
  const [first, last] = [sightings[0], sightings.at(-1)];
  if (first === undefined || last === undefined || sightings.length < 3) return false;
  const timeOf = ({ run }: Sighting): number => run.times.at(-1) as number;
  const gained = last.shift - first.shift;
  const rate = gained / (timeOf(last) - timeOf(first));
  const isEven = (one: Sighting, at: number): boolean =>
    one.run.number === first.run.number + at &&
    Math.abs(first.shift + rate * (timeOf(one) - timeOf(first)) - one.shift) <= Math.abs(gained) / 10;
  return Math.abs(gained) > 4 * tolerance && sightings.every(isEven);
}
