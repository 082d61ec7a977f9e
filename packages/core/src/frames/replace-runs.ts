/**
 * The parts of a redacted file that replace runs of the recording.
 *
 * The redactor names the seconds to replace. Finding them by comparison would be unsafe: if it missed a small blur, the
 * original frames would be released with the face visible.
 */
import { AttestryError } from "../errors.ts";
import type { Frame, Interval, Media, MediaTrack } from "../media/media.ts";
import type { Mp4Track } from "../media/mp4-track.ts";
import { hasUserData, isSameSettings } from "../media/nal.ts";
import { boundedReaderOf, parseVideo } from "../media/open-video.ts";
import type { Content } from "../recording/random-access-content.ts";
import type { RecordingSpan } from "../recording/segment-differences.ts";
import { canResumeAfterCut, intervalOf, overlaps } from "./choose-runs.ts";
import { type FramesHead, runEndOf, type SignedRun } from "./frame-marks.ts";
import type { PlacedRun } from "./place-runs.ts";

export interface RedactionOptions {
  /** The seconds of the recording to replace, each with its channel. More may be replaced, never less. */
  readonly spans: readonly RecordingSpan[];
  /** Further seconds that the user has named, such as those at which a box is placed. */
  readonly moments?: readonly number[] | undefined;
  /**
   * Returns a video whose first track replaces the span that `change` names, in the codec and container of the
   * recording. Its pictures begin with a key frame, and are not reordered.
   */
  replacement(change: ReplacementRequest): Promise<ReplacementContent>;
  /** Whether pictures are replaced too that the recording hides, or that may have captions or other data in their stream. */
  readonly withoutEmbedded?: boolean | undefined;
  /** Channels of an MP4 that are replaced as a whole, and so may get another codec. */
  readonly reencodedChannels?: readonly number[] | undefined;
}

export interface ReplacementContent extends Content {
  /** Overrides the video's own times: when each frame begins, and last when the last one ends, in seconds of the change. */
  readonly times?: readonly number[] | undefined;
}

export interface ReplacementRequest {
  readonly channel: number;
  /** Seconds of the recording. */
  readonly from: number;
  readonly to: number;
  /** The second at which the change begins in the input file. It differs from `from` if the input is itself a clip. */
  readonly at: number;
  /** The second of the recording at which each replaced frame begins. */
  readonly times: readonly number[];
  /** Whether `withoutEmbedded` has found something in it. */
  readonly hasEmbedded?: boolean | undefined;
}

/** The placed runs of pictures that `RedactionOptions.withoutEmbedded` replaces. Only H.264 and H.265 are inspected. */
export async function findRunsWithEmbeddedData(
  video: Media,
  range: Interval | undefined,
  placedRuns: readonly (readonly PlacedRun[])[],
): Promise<Set<SignedRun>> {
  const embeddedRuns = new Set<SignedRun>();
  const states = placedRuns.map(() => ({ framePosition: 0, nextRunIndex: 0 }));
  for await (const batch of video.frames(range)) {
    for (const { track, units, isHidden } of batch) {
      const state = states[track];
      const { kind, codec } = video.tracks[track] as MediaTrack;
      if (state === undefined || kind !== "picture") continue;
      const { run, position = Number.POSITIVE_INFINITY } = placedRuns[track]?.[state.nextRunIndex] ?? {};
      const frameIndex = state.framePosition++ - position;
      if (run === undefined || frameIndex < 0) continue;
      if (frameIndex === run.times.length - 1) state.nextRunIndex += 1;
      if (isHidden || (codec !== "h264" && codec !== "h265") || units.some((unit) => hasUserData(codec, unit)))
        embeddedRuns.add(run);
    }
  }
  return embeddedRuns;
}

/** The runs to replace, in groups of neighbours. After a changed picture, the original resumes at a key frame. */
export function chooseRunsToReplace(
  chosenRuns: readonly (readonly SignedRun[])[],
  spans: readonly RecordingSpan[],
  head: FramesHead,
): SignedRun[][] {
  const groups: SignedRun[][] = [];
  for (const run of chosenRuns.flat()) {
    const last = groups.at(-1)?.at(-1);
    const isConsecutive = last?.channel === run.channel && last.number === run.number - 1;
    const isRequested = spans.some(
      ({ from, to, channel }) =>
        channel === run.channel &&
        overlaps(intervalOf(run), { from: from ? 1000 * from : Number.NEGATIVE_INFINITY, to: 1000 * to }),
    );
    if (isConsecutive && (isRequested || !canResumeAfterCut(run, head))) groups.at(-1)?.push(run);
    else if (isRequested) groups.push([run]);
  }
  return groups;
}

export function extentOf(group: readonly SignedRun[]): Interval {
  return { from: Math.max(0, (group[0] as SignedRun).from), to: runEndOf(group.at(-1) as SignedRun) };
}

/**
 * Yields the replacement's frames, retimed for the clip's `target` track. Each is valid until the next is asked for.
 * @param shownInterval when the replacement is shown, in milliseconds of the clip
 * @throws USAGE_FILE
 */
export async function* replacementFrames(
  content: ReplacementContent,
  target: { readonly trackIndex: number; readonly track: MediaTrack; readonly settings: Frame["settings"] },
  shownInterval: Interval,
): AsyncGenerator<Frame, undefined> {
  const { trackIndex, track } = target;
  const video = await parseVideo(boundedReaderOf(content));
  let firstTime: number | undefined;
  let count = 0;
  for await (const batch of video?.frames() ?? []) {
    for (const frame of batch) {
      const sourceTrack = video?.tracks[0];
      if (sourceTrack === undefined || frame.track !== 0 || frame.isHidden) continue;
      // Only H.264 and H.265 can change their settings within a track.
      const hasCompatibleSettings =
        sourceTrack.codec === "h264" || sourceTrack.codec === "h265" || isSameSettings(frame.settings, target.settings);
      if (
        sourceTrack.codec !== track.codec ||
        !hasCompatibleSettings ||
        (firstTime === undefined && frame.entryPoint !== "clean")
      )
        throw incompatibleReplacementError();
      firstTime ??= frame.time;
      const startSeconds = (frame.time - firstTime) / sourceTrack.timescale;
      const [start = startSeconds, end = startSeconds + frame.duration / sourceTrack.timescale] =
        content.times?.slice(count, count + 2) ?? [];
      const from = 1000 * start;
      const duration = 1000 * (end - start);
      count += 1;
      if (from > 0 && from + Math.max(3, duration / 2) > shownInterval.to - shownInterval.from) return;
      const ticksPerMs = track.timescale / 1000;
      yield {
        ...frame,
        track: trackIndex,
        time: (shownInterval.from + from) * ticksPerMs,
        duration: duration * ticksPerMs,
      };
    }
  }
  if (firstTime === undefined) throw incompatibleReplacementError();
}

/** The track as it is once `content` has replaced all its frames: placed as before, and switched on. @throws USAGE_FILE */
export async function readReencodedTrack(original: Mp4Track, content: Content): Promise<Mp4Track> {
  const video = await parseVideo(boundedReaderOf(content));
  const track = video?.container === "mp4" ? video.tracks[0] : undefined;
  if (track === undefined) throw incompatibleReplacementError();
  const header = { ...original.header, description: track.header.description, flags: original.header.flags | 1 };
  return { ...track, timescale: original.timescale, header };
}

function incompatibleReplacementError(): AttestryError {
  const reason =
    "The changed seconds cannot be encoded with the recording's own settings, so they cannot be put into it.";
  return new AttestryError("USAGE_FILE", `${reason} Cut them out instead.`);
}
