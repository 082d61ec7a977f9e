/** Reads the frames of a clip from its source, and puts replacements in place of the changed ones. */
import type { Frame, Interval, MediaTrack } from "../media/media.ts";
import type { Mp4 } from "../media/mp4.ts";
import { markAsAfterCut } from "../media/nal.ts";
import type { TransportVideo } from "../media/transport-reader.ts";
import type { ClipLayout } from "../recording/frame-tree.ts";
import { intervalOf } from "./choose-runs.ts";
import type { SignedFrames, SignedRun } from "./frame-marks.ts";
import { lastFrameBounds } from "./last-frame-bounds.ts";
import { type PlacedRun, roundingMs, sourceShiftAt } from "./place-runs.ts";
import { type ReplacementContent, replacementFrames } from "./replace-runs.ts";

export type ClipSource = Mp4 | TransportVideo;

export function extentOfAll(runs: readonly SignedRun[], { duration }: SignedFrames): Interval {
  const to = runs.reduce((max, run) => Math.max(max, intervalOf(run).to), 0);
  return { from: runs.reduce((min, { from }) => Math.min(min, from), to), to: Math.min(to, duration) };
}

export interface LocatedRuns {
  readonly range: Interval | undefined;
  /** The chosen runs with their positions, for each of the file's tracks. */
  readonly placedRuns: readonly (readonly PlacedRun[])[];
}

export interface Replacement {
  readonly content: ReplacementContent;
  /** When the replacement is shown, in milliseconds of the clip. */
  readonly shownInterval: Interval;
  /** Default: those of the first frame that it replaces. */
  readonly settings?: Frame["settings"];
}

interface ClipPlan extends LocatedRuns {
  readonly signedFrames: SignedFrames;
  readonly layout: ClipLayout;
  readonly replacements: ReadonlyMap<SignedRun, Replacement>;
}

/** The clip's frames at their new times, in the order of the source. A frame is valid until the next is read. */
export async function* readClipFrames(
  video: ClipSource,
  { range, placedRuns, signedFrames, layout, replacements }: ClipPlan,
): AsyncGenerator<Frame> {
  const states = placedRuns.map(() => ({
    framePosition: 0,
    nextRunIndex: 0,
    pendingReplacement: undefined as ReplacementCursor | undefined,
  }));
  const { to: end } = extentOfAll(
    placedRuns.flat().map(({ run }) => run),
    signedFrames,
  );
  const maxLastDurations = placedRuns.map((trackRuns, trackIndex) => {
    const runs = trackRuns.map(({ run }) => run);
    return runs.length === 0
      ? 0
      : lastFrameBounds(runs, (video.tracks[trackIndex] as MediaTrack).kind, signedFrames.duration).maxMs;
  });
  for await (const batch of video.frames(range)) {
    for (const frame of batch) {
      const state = states[frame.track];
      const runs = placedRuns[frame.track] ?? [];
      const track = video.tracks[frame.track] as MediaTrack;
      if (state === undefined) continue;
      const { run, position = Number.POSITIVE_INFINITY } = runs[state.nextRunIndex] ?? {};
      const frameIndex = state.framePosition++ - position;
      const previousRun = runs[state.nextRunIndex - 1]?.run;
      if (run === undefined || frameIndex < 0) continue;
      if (frameIndex === run.times.length - 1) state.nextRunIndex += 1;
      const ticksPerMs = track.timescale / 1000;
      const shiftedTime =
        frame.time + (sourceShiftAt(signedFrames.layout, run.from) - sourceShiftAt(layout, run.from)) * ticksPerMs;
      // Signed times are rounded. A frame that fell just before time 0 for that reason would be hidden.
      const time = (run.times[frameIndex] as number) >= 0 ? Math.max(0, shiftedTime) : shiftedTime;
      const replacement = replacements.get(run);
      if (state.pendingReplacement?.replacement !== replacement) {
        if (state.pendingReplacement !== undefined)
          yield* state.pendingReplacement.framesUntil(Number.POSITIVE_INFINITY);
        state.pendingReplacement = replacement && createReplacementCursor(replacement, frame, track);
      }
      if (state.pendingReplacement !== undefined) {
        yield* state.pendingReplacement.framesUntil(time);
        continue;
      }
      const isCut =
        frameIndex === 0 &&
        frame.entryPoint === "open" &&
        previousRun &&
        (previousRun.number !== run.number - 1 || replacements.has(previousRun));
      // A data frame, such as a time code, can last as long as the whole recording, so it is shortened to end with the
      // clip.
      const frameDuration =
        track.kind === "data"
          ? Math.min(frame.duration, (end - (run.times[frameIndex] as number)) * ticksPerMs)
          : frame.duration;
      const maxDuration = maxLastDurations[frame.track] as number;
      const duration =
        state.nextRunIndex === runs.length && frameDuration > (maxDuration + roundingMs - 1) * ticksPerMs
          ? maxDuration * ticksPerMs
          : frameDuration;
      yield { ...frame, time, duration, ...(isCut && { units: markAsAfterCut(frame.units), entryPoint: "clean" }) };
    }
  }
  for (const { pendingReplacement } of states)
    if (pendingReplacement !== undefined) yield* pendingReplacement.framesUntil(Number.POSITIVE_INFINITY);
}

interface ReplacementCursor {
  readonly replacement: Replacement;
  /** Yields the replacement's next frames up to `time`, which is in ticks. */
  framesUntil(time: number): AsyncGenerator<Frame>;
}

function createReplacementCursor(replacement: Replacement, replacedFrame: Frame, track: MediaTrack): ReplacementCursor {
  const frames = replacementFrames(
    replacement.content,
    { trackIndex: replacedFrame.track, track, settings: replacement.settings ?? replacedFrame.settings },
    replacement.shownInterval,
  );
  let next = frames.next();
  return {
    replacement,
    async *framesUntil(time) {
      for (let { value } = await next; value !== undefined && value.time <= time; { value } = await next) {
        yield value;
        next = frames.next();
      }
    },
  };
}
