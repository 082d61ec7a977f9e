/**
 * Searches a video for the signed frames, wherever they are in the file, and reports what differs, in seconds of the
 * original recording.
 *
 * A file is a remux (docs/format/recording.md) if it has no change of `playback`, and all of this holds:
 * - It is undamaged, and has every run of picture and sound once and in order. It may lack whole tracks of data, a
 *   channel's trimmed last runs, and those runs before time 0 that a decoder does not need.
 * - It shows every frame that the recording shows. A frame hidden by an edit list or a wrong description index is not
 *   shown. The first 300 ms of sound are exempt, and so is a partial frame at either end of trimmed uncompressed sound.
 * - Times match within `toleranceOf` and `maxDriftMs`. A track's first frame may be 300 ms longer or shorter. If that frame
 *   is hidden and forms a run by itself, it may have any length.
 *
 * A remux is not recognized in these cases:
 * - sound that containers pack or describe differently, such as E-AC-3, Opus, ADPCM, Blu-ray's uncompressed sound, and
 *   AAC in ffmpeg's `.m2ts`;
 * - a signed transport stream whose frames of MP2, MP3 or AC-3 reach from one PES packet into the next;
 * - oblong pixels that only one of the two containers declares, for codecs other than H.264 and H.265;
 * - a file that ends within a run, as when ffmpeg remuxes a trimmed video whose marks list no trimmed runs.
 */
import {
  type ContentPiece,
  type Differences,
  findDifferences,
  type PlaybackChange,
  type RecordingSpan,
  type SegmentsReport,
} from "../recording/segment-differences.ts";
import { createEmptyReport, type FileFrames, toSpans } from "./check-clip.ts";
import type { HashedTrack } from "./frame-hashes.ts";
import { runEndOf, type SignedFrames, type SignedRun } from "./frame-marks.ts";
import { findLastIndexAtMost, hasRunAt, hidesFrames, roundingMs } from "./place-runs.ts";
import { findPresentationChanges, hasOtherSpeed } from "./playback-changes.ts";

interface RunMatch extends ContentPiece {
  /** If a signed run was matched: the offset to add to the file's times to get the recording's times. */
  readonly shift?: number;
  /** If these frames match a signed run, but the file hides some of them: that run's index. */
  readonly hiddenRunIndex?: number;
}

const differenceKinds = ["missing", "altered", "moved", "repeated", "added"] as const;
/**
 * Milliseconds by which a remuxer may shift one track against the others. Without an edit list, a track can shift by a
 * few frames.
 */
export const maxDriftMs = 300;
/** Milliseconds by which a sound frame's time may differ from the signed time. See `toleranceOf`. */
export const soundToleranceMs = 50;

/**
 * Milliseconds by which a frame's time may differ from the signed time. Containers round times, and may compute the
 * times of sound frames from their lengths.
 */
const toleranceOf = ({ track }: HashedTrack): number => (track.kind === "picture" ? roundingMs : soundToleranceMs);

export function findChanges(signedFrames: SignedFrames, { tracks, flaws }: FileFrames): SegmentsReport {
  const unpairedTracks = new Set(tracks.filter(({ times }) => times.length > 0));
  const pairs = signedFrames.runs.flatMap((runs, trackIndex) => {
    const kind = signedFrames.tracks[trackIndex]?.kind;
    return runs.length === 0
      ? []
      : [{ channel: trackIndex + 1, kind, runs, track: undefined as HashedTrack | undefined }];
  });
  // Tracks are paired by their content first, since a remux may reorder them or leave some out.
  for (const minScore of [1, 0]) {
    for (const pair of pairs.filter(({ track }) => track === undefined)) {
      const fingerprints = new Set(pair.runs.map(({ fingerprint }) => fingerprint));
      const scoredTracks = [...unpairedTracks]
        // Other data is an added track, such as subtitles in place of positions.
        // The sound in a transport stream's private streams may be signed as data.
        .filter(({ track }) =>
          pair.kind === "data" ? minScore > 0 && track.kind !== "picture" : track.kind === pair.kind,
        )
        .map((track) => ({
          track,
          score: track.times.filter((_, position) => fingerprints.has(track.fingerprintAt(position))).length,
        }));
      pair.track = scoredTracks.filter(({ score }) => score >= minScore).sort((a, b) => b.score - a.score)[0]?.track;
      if (pair.track !== undefined) unpairedTracks.delete(pair.track);
      pair.kind = pair.track?.track.kind ?? pair.kind;
    }
  }
  const matchedPairs = pairs.map((pair) => ({
    ...pair,
    matches: pair.track ? matchRuns(pair.track, pair.runs, signedFrames) : [],
  }));
  const isSingleTrack = signedFrames.tracks.length === 1 && unpairedTracks.size === 0;
  const channelResults = matchedPairs.map(({ channel, kind, runs, track, matches }) => {
    const spanOf = (first: number, last: number): RecordingSpan => {
      const interval = { from: (runs[first] as SignedRun).from, to: runEndOf(runs[last] as SignedRun) };
      return toSpans([interval], isSingleTrack ? undefined : channel)[0] as RecordingSpan;
    };
    const differences = findDifferences(
      [...findUnneededRuns(runs, matches), ...withTrimmedRuns(runs, matches, track)],
      runs.map(({ times }) => times.length),
      spanOf,
    );
    const moved = [
      ...differences.moved,
      ...(track ? findRetimedRuns(track, runs, matches) : []).map((runIndex) => spanOf(runIndex, runIndex)),
    ];
    const shift = matches.findLast((runMatch) => runMatch.shift !== undefined)?.shift ?? 0;
    const added = differences.added.map((span) => (isSingleTrack ? span : { ...span, channel }));
    const wholeSpan = spanOf(0, runs.length - 1);
    const trackDifferences: Differences = { ...differences, moved, added };
    const isRetimed =
      track !== undefined &&
      kind !== "data" &&
      !hasNoDifferences(trackDifferences) &&
      playsAtOtherSpeed(track, runs, signedFrames);
    const presentation =
      track === undefined || kind === "data" ? [] : findPresentationChanges(signedFrames, channel, track);
    const changes = isRetimed
      ? (["speed", ...presentation.filter((change) => change !== "length")] as const)
      : presentation;
    return {
      isOmitted: kind === "data" && track === undefined,
      shift,
      wholeSpan,
      differences: isRetimed
        ? { missing: [], altered: [wholeSpan], moved: [], repeated: [], added: [] }
        : trackDifferences,
      playback: changes.map((change): PlaybackChange => ({ channel, change })),
      kind,
    };
  });
  // All that a remux may do to the recording's tracks is to leave out whole tracks of data.
  const keptChannels = channelResults.filter(({ isOmitted }) => !isOmitted);
  const mainChannel = keptChannels.find(({ kind }) => kind !== "data");
  const isUnchanged = keptChannels.every(({ differences }) => hasNoDifferences(differences));
  const driftedChannels = isUnchanged
    ? keptChannels.filter(({ shift }) => Math.abs(shift - (mainChannel?.shift ?? 0)) > maxDriftMs)
    : [];
  const attachments = flaws.hasAttachment ? [{ kind: "data", isText: false } as const] : [];
  const extraTracks = [...[...unpairedTracks].map(({ track }) => track), ...attachments];
  const additions = extraTracks.map(
    ({ isText }, index): PlaybackChange => ({
      channel: signedFrames.tracks.length + 1 + index,
      change: isText ? "subtitles" : "added",
    }),
  );
  const playback = [...channelResults.flatMap((result) => result.playback), ...additions];
  const collectSpans = (kind: keyof Differences): RecordingSpan[] =>
    channelResults.flatMap(({ differences }) => differences[kind]);
  return {
    ...createEmptyReport(signedFrames),
    missing: collectSpans("missing"),
    altered: collectSpans("altered"),
    repeated: collectSpans("repeated"),
    moved: [...collectSpans("moved"), ...driftedChannels.map(({ wholeSpan }) => wholeSpan)],
    added: [...collectSpans("added"), ...additions.map(({ channel }) => ({ from: 0, to: 0, channel }))],
    channels: [...signedFrames.tracks, ...extraTracks].map(({ kind }) => kind),
    ...(playback.length > 0 && { playback }),
    isRemux:
      !flaws.isDamaged &&
      mainChannel !== undefined &&
      isUnchanged &&
      driftedChannels.length === 0 &&
      playback.length === 0,
  };
}

function hasNoDifferences(differences: Differences): boolean {
  return differenceKinds.every((kind) => differences[kind].length === 0);
}

function playsAtOtherSpeed(track: HashedTrack, runs: readonly SignedRun[], signedFrames: SignedFrames): boolean {
  const shiftedRuns = matchRuns(track, runs, signedFrames, Number.POSITIVE_INFINITY).flatMap(
    ({ segmentIndex = -1, shift = 0 }) => {
      const run = runs[segmentIndex];
      return run === undefined ? [] : [{ run, shift }];
    },
  );
  return hasOtherSpeed(shiftedRuns, toleranceOf(track));
}

/** The recording's first runs, if the file lacks them and they are neither shown nor needed to decode what is shown. */
function findUnneededRuns(runs: readonly SignedRun[], matches: readonly RunMatch[]): ContentPiece[] {
  // Decoding that begins at an open key frame shows nothing before that frame.
  const firstNeededIndex = runs.findLastIndex(
    ({ entryPoint, from, times }) =>
      entryPoint !== "none" && (entryPoint === "open" ? (times[0] as number) : from) <= 0,
  );
  const count = matches.reduce(
    (min, { segmentIndex = min }) => Math.min(min, segmentIndex),
    Math.max(0, firstNeededIndex),
  );
  return runs.slice(0, count).map(({ times }, segmentIndex) => ({ segmentIndex, length: times.length }));
}

/** Adds the recording's last runs to the matches, if the file lacks them and the recording's edit list hides them. */
function withTrimmedRuns(
  runs: readonly SignedRun[],
  matches: readonly RunMatch[],
  track: HashedTrack | undefined,
): ContentPiece[] {
  // Uncompressed sound can end within a frame. The remainder, of less than ten milliseconds, cannot be compared.
  const secondLast = matches.at(-2);
  const last = matches.at(-1);
  const hasRemainder = track?.track.pcm !== undefined && last?.segmentIndex === undefined && last?.length === 1;
  const next = ((hasRemainder ? secondLast : last)?.segmentIndex ?? runs.length) + 1;
  const isCutShort = hasRemainder && runs[next]?.times.length === 1 && runs[next + 1]?.isTrimmed === true;
  if (!(runs[next]?.isTrimmed || isCutShort)) return [...matches];
  const absentRuns = runs
    .slice(next)
    .map(({ times }, offset) => ({ segmentIndex: next + offset, length: times.length }));
  return [...(hasRemainder ? matches.slice(0, -1) : matches), ...absentRuns];
}

/**
 * Splits the track's frames into groups that match a signed run, and groups that match none.
 * @param toleranceMs how much times may differ within a run
 */
function matchRuns(
  track: HashedTrack,
  runs: readonly SignedRun[],
  { duration }: SignedFrames,
  toleranceMs = toleranceOf(track),
): RunMatch[] {
  const runsByFingerprint = Map.groupBy(runs.keys(), (runIndex) => runs[runIndex]?.fingerprint);
  const matches: RunMatch[] = [];
  // Failed comparisons are bounded, so that a crafted proof cannot take forever.
  let comparisonBudget = 64 * track.times.length + 100_000;
  // A remux may omit the first hidden runs, so matching begins at the hidden run with the track's first time.
  const firstRunIndex = runs.findIndex(({ from }) => from < 0 && Math.abs(from - (track.times[0] as number)) <= 3);
  let nextRunIndex = Math.max(0, firstRunIndex);
  let shift = undefined as number | undefined;
  let unmatchedCount = 0;
  const shiftFor = (position: number, { times }: SignedRun): number =>
    (times.at(-1) as number) - (track.times[position + times.length - 1] ?? 0);
  const matchesRunAt = (position: number, runIndex: number | undefined): boolean => {
    const run = runs[runIndex ?? -1];
    if (run?.fingerprint !== track.fingerprintAt(position) || comparisonBudget <= 0) return false;
    comparisonBudget -= run.times.length;
    const runShift = shiftFor(position, run);
    // In one of the two files, the first frame may have been lengthened, so that all tracks begin together.
    const firstFrameOffset = position === 0 ? (run.times[0] as number) - runShift - (track.times[0] as number) : 0;
    const times =
      Math.abs(firstFrameOffset) <= maxDriftMs
        ? run.times.with(0, (run.times[0] as number) - firstFrameOffset)
        : run.times;
    return hasRunAt(track, position, { ...run, times }, runShift, toleranceMs);
  };
  for (let position = 0; position < track.times.length;) {
    const sameFingerprintRuns = runsByFingerprint.get(track.fingerprintAt(position)) ?? [];
    // Silence and still pictures give many identical runs. Of these, only the run that follows the previous match, or
    // the one that was recorded at this time, is accepted.
    const time = (track.times[position] as number) + (shift ?? 0);
    const runIndexAtTime = findLastIndexAtMost(runs, ({ from }) => from, time + toleranceOf(track));
    const isOnTime = Math.abs((runs[runIndexAtTime]?.times[0] ?? Number.NaN) - time) <= toleranceOf(track);
    const candidates = [
      ...(unmatchedCount === 0 ? [nextRunIndex] : []),
      ...(isOnTime ? [runIndexAtTime] : []),
      ...(sameFingerprintRuns.length <= 8 ? sameFingerprintRuns : []),
    ];
    const segmentIndex =
      sameFingerprintRuns.length === 0 ? undefined : candidates.find((runIndex) => matchesRunAt(position, runIndex));
    const run = runs[segmentIndex ?? -1];
    position += run?.times.length ?? 1;
    if (segmentIndex === undefined || run === undefined) {
      unmatchedCount += 1;
      continue;
    }
    if (unmatchedCount > 0) matches.push({ segmentIndex: undefined, length: unmatchedCount });
    nextRunIndex = segmentIndex + 1;
    shift = shiftFor(position - run.times.length, run);
    unmatchedCount = 0;
    const { length } = run.times;
    // A remuxer may hide the first audio frames, so that all tracks begin together.
    const from = run.number === 0 && track.track.kind !== "picture" ? maxDriftMs : 0;
    const isHidden = hidesFrames(track, { run, position: position - length }, duration, from);
    matches.push(
      isHidden ? { segmentIndex: undefined, length, hiddenRunIndex: segmentIndex } : { segmentIndex, length, shift },
    );
  }
  if (unmatchedCount > 0) matches.push({ segmentIndex: undefined, length: unmatchedCount });
  // A run that the file hides, as a trimmed copy does, counts as missing. Its frames do not count as added, unless the
  // file also shows that run.
  const shownRuns = new Set(matches.flatMap(({ segmentIndex }) => segmentIndex ?? []));
  return matches.map((runMatch) =>
    runMatch.hiddenRunIndex === undefined || shownRuns.has(runMatch.hiddenRunIndex)
      ? runMatch
      : { ...runMatch, length: 0 },
  );
}

/** The runs that come right after their predecessor, but are shifted in time against it. */
function findRetimedRuns(track: HashedTrack, runs: readonly SignedRun[], matches: readonly RunMatch[]): number[] {
  let previousShift = 0;
  return matches.flatMap(({ segmentIndex, shift = 0 }, index) => {
    const run = runs[segmentIndex ?? -1];
    const previousRun = runs[matches[index - 1]?.segmentIndex ?? -1];
    const isConsecutive = run !== undefined && previousRun?.number === run.number - 1;
    if (isConsecutive && Math.abs(shift - previousShift) <= 2 * toleranceOf(track)) return [];
    // The first frame may have been lengthened, as in `matchRuns`. A hidden first frame is a run of its own.
    const isLengthened = index === 1 && previousRun?.times.length === 1 && previousRun.from < 0;
    previousShift = shift;
    return isConsecutive && !isLengthened && segmentIndex !== undefined ? [segmentIndex] : [];
  });
}
