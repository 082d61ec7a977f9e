/**
 * Groups a video's frames into runs, and makes the marks that a device signs.
 *
 * A byte range cut from an ordinary MP4 does not play, and repackaging a video changes every offset. So the signature
 * also covers this second tree, built from the frames without their container. Frames are hashed in runs, since a hash
 * for each frame would make the proof of a one-hour video 9 MB. Their times are listed rather than hashed, because
 * containers round them differently.
 */
import { sha256 } from "../crypto/index.ts";
import type { MediaFlaws, ReadRange } from "../media/media.ts";
import { parseVideo } from "../media/open-video.ts";
import type { FrameTree } from "../recording/frame-tree.ts";
import { partialTreeRootOf } from "../recording/partial-tree.ts";
import type { RecordingHead } from "../recording/recording-head.ts";
import { type HashedTrack, hashFrames } from "./frame-hashes.ts";
import {
  encodeFramesHead,
  encodeMilestones,
  encodeRun,
  encodeTrimmed,
  type FrameRun,
  type Milestone,
  type SignedRun,
} from "./frame-marks.ts";

/** A video whose frames were read. */
export interface IndexedVideo {
  /** Whether some frames could not be read, or the file ends early. */
  readonly isDamaged: boolean;
  /** Milliseconds. */
  readonly duration: number;
  /**
   * The encoded marks, which become the leaves of the Merkle tree that the device signs.
   * @param maxBytes the limit on their total size; a long video gets longer runs to fit
   */
  marks(maxBytes: number, prefixes?: Prefixes): Uint8Array[];
}

/** The SHA-256 of the file's first `step` bytes, of its first `2 * step`, and so on. */
export interface Prefixes {
  readonly step: number;
  readonly digests: readonly Uint8Array[];
}

/**
 * The longest run in milliseconds, where the frames allow it: a second, also at 29.97 frames a second. Runs are longer
 * in videos of over about four hours.
 */
const baseRunMs = 1010;
/** The most frames that may be out of order. No encoder reorders more, so a video that seems to has wrong times. */
const maxReorderedFrames = 600;
/** The most audio, in milliseconds, that an encoder hides at the beginning (priming). Remuxers keep that audio. */
const maxPrimingMs = 200;
/** How many hidden frames at each end are signed one by one: over two seconds of AAC. ffmpeg keeps about one second. */
const maxHiddenFrames = 128;
/** How many hidden key frames at the end are signed one by one. ffmpeg ends a track at the first or second of them. */
const maxHiddenKeyFrames = 4;

/**
 * Reads an MP4, a QuickTime file or an MPEG transport stream once. Undefined for other content, and for a video without
 * a readable header, without picture and sound, whose tables are inconsistent, or whose times run backwards.
 * @param check may refuse the video once it has been read
 */
export async function indexVideo(
  read: ReadRange,
  check?: (flaws: MediaFlaws) => void,
): Promise<IndexedVideo | undefined> {
  const video = await parseVideo(read);
  if (video === undefined || video.container === "matroska") return undefined;
  const tracks = await hashFrames(video);
  check?.(video.flaws);
  if (video.flaws.isInconsistent) return undefined;
  const findNonEmptyTrack = (kind: string) =>
    tracks.find(({ track, times }) => track.kind === kind && times.length > 0);
  const mainTrack = findNonEmptyTrack("picture") ?? findNonEmptyTrack("sound");
  const cuts = tracks.map((hashedTrack) =>
    hashedTrack.track.kind === "picture" ? findCutPoints(hashedTrack.times) : [],
  );
  if (mainTrack === undefined || cuts.includes(undefined) || tracks.some(hasBackwardTimes)) return undefined;
  const origin = Math.max(0, Math.round(mainTrack.times.reduce((min, time) => Math.min(min, time))));
  const duration = Math.max(0, ...tracks.map((hashedTrack) => Math.round(endTimeOf(hashedTrack) - origin)));
  const head = { origin, duration, tracks: video.tracks.map((track) => ({ ...track, view: sha256(track.view) })) };
  const runsOf = (maxRunMs: number): UnindexedRun[] => {
    const runsFrom = (hashedTrack: HashedTrack, trackIndex: number, starts: readonly number[]): UnindexedRun[] =>
      toRuns(hashedTrack, trackIndex + 1, origin, withTrimmedStarts(hashedTrack, cuts[trackIndex] ?? [], starts));
    const pictureRuns = tracks.map((hashedTrack, trackIndex) =>
      hashedTrack.track.kind === "picture"
        ? runsFrom(hashedTrack, trackIndex, pictureRunStarts(hashedTrack, cuts[trackIndex] ?? [], maxRunMs))
        : undefined,
    );
    const bounds = pictureRuns[tracks.indexOf(mainTrack)]?.map(({ from }) => from + origin) ?? [];
    return tracks.flatMap(
      (hashedTrack, trackIndex) =>
        pictureRuns[trackIndex] ??
        runsFrom(hashedTrack, trackIndex, nonPictureRunStarts(hashedTrack, bounds, maxRunMs)),
    );
  };
  return {
    isDamaged: video.flaws.isDamaged,
    duration,
    marks(maxBytes, prefixes) {
      const milestones = prefixes && encodeMilestones(milestonesOf(tracks, prefixes, origin, duration));
      for (let maxRunMs = baseRunMs; ; maxRunMs *= 2) {
        const runs = runsOf(maxRunMs);
        const firstTrimmedRuns = runs.filter(({ isTrimmed }, index) => isTrimmed && !runs[index - 1]?.isTrimmed);
        const trailingMarks = [
          milestones,
          firstTrimmedRuns.length > 0 ? encodeTrimmed(firstTrimmedRuns) : undefined,
        ].flatMap((mark) => mark ?? []);
        const marks = [encodeFramesHead(head), ...sortRunsByTime(runs).map(encodeRun), ...trailingMarks];
        if (marks.reduce((sum, { length }) => sum + length + 3, 0) <= maxBytes) return marks;
        if (maxRunMs > duration) return [];
      }
    },
  };
}

/** Builds the tree of these marks, and the head that a statement signs. */
export function frameTreeOf(marks: readonly Uint8Array[]): { readonly tree: FrameTree; readonly head: RecordingHead } {
  const tree = { size: marks.length, leaves: marks.map((bytes, index) => ({ index, bytes })), others: [] };
  return { tree, head: { size: tree.size, rootHash: partialTreeRootOf(tree) } };
}

/** Sorts runs by time, so that a clip's marks are neighbours in the tree. Each channel's runs stay in their order. */
function sortRunsByTime(runs: readonly FrameRun[]): FrameRun[] {
  let latest = 0;
  const timed = runs.map((run) => {
    latest = run.number === 0 ? run.from : Math.max(latest, run.from);
    return { run, latest };
  });
  return timed.sort((a, b) => a.latest - b.latest).map(({ run }) => run);
}

function hasBackwardTimes({ track, times }: HashedTrack): boolean {
  const maxReorderMs = track.kind === "picture" ? 60 * baseRunMs : baseRunMs;
  return track.kind !== "data" && times.some((time, position) => time < (times[position - 1] ?? time) - maxReorderMs);
}

interface CutPoint {
  readonly position: number;
  /** The earliest time of the frames from here on. */
  readonly time: number;
}

/**
 * Finds the positions where a run can begin: those where every earlier frame is shown before every later frame.
 * Undefined if more than `maxReorderedFrames` frames are out of order.
 */
function findCutPoints(times: readonly number[]): CutPoint[] | undefined {
  const earliest = Float64Array.from(times);
  for (let index = times.length - 2; index >= 0; index--)
    earliest[index] = Math.min(earliest[index] as number, earliest[index + 1] as number);
  const cuts: CutPoint[] = [];
  let latest = Number.NEGATIVE_INFINITY;
  let lastCutPosition = 0;
  for (let position = 0; position < times.length; position++) {
    const time = earliest[position] as number;
    if (latest < time) {
      lastCutPosition = position;
      cuts.push({ position, time });
    }
    if (position - lastCutPosition > maxReorderedFrames) return undefined;
    latest = Math.max(latest, times[position] as number);
  }
  return cuts;
}

/**
 * The positions at which a picture track's runs begin. The next run begins at the last key frame within `maxRunMs`
 * milliseconds, or, if there is none, at the last of `cuts` in that time.
 */
function pictureRunStarts(track: HashedTrack, cuts: readonly CutPoint[], maxRunMs: number): number[] {
  const starts: number[] = [];
  const end = endTimeOf(track);
  for (let cutIndex = 0; cutIndex < cuts.length;) {
    const { position, time } = cuts[cutIndex] as CutPoint;
    starts.push(position);
    let keyFrameCutIndex = 0;
    let last = cutIndex + 1;
    for (let next = cutIndex + 1; (cuts[next]?.time ?? Number.POSITIVE_INFINITY) - time <= maxRunMs; next++) {
      if (track.entryPointAt((cuts[next] as CutPoint).position) !== "none") keyFrameCutIndex = next;
      last = next;
    }
    if (keyFrameCutIndex === 0 && last >= cuts.length - 1 && end - time <= maxRunMs) break;
    cutIndex = keyFrameCutIndex || last;
  }
  return starts;
}

/** Where the runs of a sound or data track begin: with the picture's runs, so that a clip can cut all tracks at once. */
function nonPictureRunStarts(track: HashedTrack, bounds: readonly number[], maxRunMs: number): number[] {
  const { times } = track;
  const starts: number[] = [];
  const firstAudible = findFirstAudible(track);
  let next = 1;
  let runStartTime = Number.NEGATIVE_INFINITY;
  for (const [position, time] of times.entries()) {
    const previousBound = next;
    while (time >= (bounds[next] ?? Number.POSITIVE_INFINITY) - 0.5) next += 1;
    // The first run also holds what precedes the first picture.
    const startsNewRun =
      next > previousBound || time - runStartTime >= (next === 1 && bounds.length > 1 ? 1.25 : 0.99) * maxRunMs;
    // A remuxer may begin with any of the hidden frames, so each is a run of its own.
    if (!startsNewRun && (position > firstAudible || position < firstAudible - maxHiddenFrames)) continue;
    starts.push(position);
    runStartTime = time;
  }
  return starts;
}

/** The position of the first audio frame after those that an edit list trims away; 0 if it trims none. */
function findFirstAudible({ track, times, isHiddenAt }: HashedTrack): number {
  const first = track.kind === "sound" ? times.findIndex((_, position) => !isHiddenAt(position)) : 0;
  return first > 0 && (times[first] as number) - (times[0] as number) > maxPrimingMs ? first : 0;
}

/** The position from which an edit list hides all of a track's frames; the frame count if the last frame is shown. */
function findFirstTrimmed({ track, times, isHiddenAt }: HashedTrack): number {
  const lastShown = track.kind === "data" ? -1 : times.findLastIndex((_, position) => !isHiddenAt(position));
  return lastShown < 0 ? times.length : lastShown + 1;
}

/** Adds the positions at which a remuxer may end a track whose last frames are hidden. */
function withTrimmedStarts(
  track: HashedTrack,
  cuts: readonly CutPoint[],
  starts: readonly number[],
): readonly number[] {
  const first = findFirstTrimmed(track);
  const count = track.times.length;
  if (first === count) return starts;
  const isPicture = track.track.kind === "picture";
  // Uncompressed sound may also end within its last frame that is heard.
  const from = track.track.pcm === undefined ? first : first - 1;
  const candidates = (isPicture ? cuts.map(({ position }) => position) : [...track.times.keys()]).filter(
    (position) => position >= from,
  );
  // In an open group of pictures, frames stored after the key frame are shown before it, so `cuts` has no position
  // right after that key frame. ffmpeg may still end a track there.
  const laterPositions = isPicture ? [...track.times.keys()].slice(candidates[0] === first ? first : first + 1) : [];
  const afterKeys = laterPositions.filter((position) => track.entryPointAt(position - 1) !== "none");
  const allStarts = [...starts, ...candidates.slice(0, maxHiddenFrames), ...afterKeys.slice(0, maxHiddenKeyFrames)];
  return [...new Set(allStarts)].sort((a, b) => a - b);
}

type UnindexedRun = Omit<SignedRun, "index">;

function toRuns(track: HashedTrack, channel: number, origin: number, starts: readonly number[]): UnindexedRun[] {
  const firstTrimmedPosition = findFirstTrimmed(track);
  const groups = starts.map((start, index) => {
    const times = track.times.slice(start, starts[index + 1]).map((time) => Math.round(time - origin));
    return { start, times, from: times.reduce((min, time) => Math.min(min, time)) };
  });
  return groups.map(({ start, times, from }, number) => {
    const last = times.reduce((max, time) => Math.max(max, time));
    const naturalEnd = Math.round(last + durationAt(track, start + times.indexOf(last)));
    // A hidden key frame of an open group of pictures is a run of its own, and is shown later than the run after it.
    // So a picture's run ends with the earlier of the next two.
    const following = groups.slice(number + 1, number + (track.track.kind === "picture" ? 3 : 2));
    const next = following.length === 0 ? undefined : Math.min(...following.map((group) => group.from));
    // A picture is shown until the next one. Sound and data may pause.
    const to = next !== undefined && (track.track.kind === "picture" || next <= naturalEnd + 2) ? next : naturalEnd;
    const fingerprint = track.fingerprintAt(start);
    const digest = track.digestOf(start, times.length);
    return {
      channel,
      number,
      from,
      duration: Math.max(0, to - from),
      entryPoint: track.entryPointAt(start),
      fingerprint,
      digest,
      times,
      isTrimmed: start >= firstTrimmedPosition,
    };
  });
}

/** The duration of the frame at `position`; the track's average if the container gives no durations. */
export function durationAt({ track, times, durations }: HashedTrack, position: number): number {
  const average = ((times.at(-1) as number) - (times[0] as number)) / Math.max(1, times.length - 1);
  return durations[position] || (track.kind === "data" ? 0 : Math.min(baseRunMs, Math.max(0, average)));
}

function endTimeOf(track: HashedTrack): number {
  if (track.track.kind === "data") return 0;
  const { times, isHiddenAt } = track;
  const last = times.reduce(
    (latestPosition, time, position) =>
      time > (times[latestPosition] as number) && !isHiddenAt(position) ? position : latestPosition,
    0,
  );
  return times.length === 0 ? 0 : (times[last] as number) + durationAt(track, last);
}

/** Makes about one milestone for each second of the video. */
function milestonesOf(
  tracks: readonly HashedTrack[],
  { step, digests }: Prefixes,
  origin: number,
  duration: number,
): Milestone[] {
  // For each number of steps: the earliest time of a frame that is not completely within that prefix of the file.
  const earliest = new Float64Array(digests.length + 1).fill(duration);
  for (const { times, endOffsets } of tracks.filter(({ track }) => track.kind !== "data")) {
    for (const [position, end] of endOffsets.entries()) {
      const steps = Math.min(digests.length, Math.ceil(end / step) - 1);
      earliest[steps] = Math.min(earliest[steps] as number, (times[position] as number) - origin);
    }
  }
  for (let index = digests.length - 1; index >= 0; index--)
    earliest[index] = Math.min(earliest[index] as number, earliest[index + 1] as number);
  const milestones: Milestone[] = [];
  for (const [index, digest] of digests.entries()) {
    const time = Math.round(earliest[index + 1] as number);
    if (time >= (milestones.at(-1)?.time ?? 0) + 750)
      milestones.push({ length: (index + 1) * step, time, digest: digest.subarray(0, 16) });
  }
  return milestones;
}
