/** Chooses how a file is compared with a recording: by frames, by segments, or by matching prefixes. */
import { ifValid } from "../fallback.ts";
import { matchesWriterOutput } from "../media/matches-writer-output.ts";
import { boundedReaderOf, parseVideo, type Video } from "../media/open-video.ts";
import { compareRecording, compareRedacted } from "../recording/compare-recording.ts";
import { isSegmentAt } from "../recording/compare-segments.ts";
import type { Content } from "../recording/random-access-content.ts";
import { type Recording, segmentsOf } from "../recording/recording.ts";
import type { SegmentsReport } from "../recording/segment-differences.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { withAlignedSound } from "./align-sound.ts";
import { checkClip, checkRedacted, type FileFrames, mergeIntervals, originalSpansOf } from "./check-clip.ts";
import { layOutRuns } from "./choose-runs.ts";
import { findChanges } from "./find-changes.ts";
import { type HashedTrack, hashFrames } from "./frame-hashes.ts";
import { parseSignedFrames, runEndOf, type SignedFrames } from "./frame-marks.ts";
import { locateDamage } from "./locate-damage.ts";
import { hashOriginalAndRepacked } from "./repack-sound.ts";
import { parseSignedVideo } from "./signed-video.ts";

type RecordingProof = ProofFile & { readonly recording: Recording };

export async function compareVideo(proof: RecordingProof, content: Content): Promise<SegmentsReport | undefined> {
  const { recording, frames } = proof;
  const signedFrames = signedFramesOf(proof);
  if (signedFrames === undefined) return frames?.layout ? undefined : compareRecording(recording, content);
  if (frames?.layout !== undefined) {
    const file = await hashVideoFile(content);
    const channelIntervals = signedFrames.runs.map((runs, trackIndex) => ({
      channel: trackIndex + 1,
      original: mergeIntervals(runs.map((run) => ({ from: run.from, to: runEndOf(run) }))),
    }));
    const intactReport = checkClip(signedFrames, file);
    if (
      intactReport !== undefined &&
      hasExpectedLayout(signedFrames, file) &&
      (await isCanonicalClip(signedFrames, file, content, false))
    )
      return intactReport;
    return { ...findChanges(signedFrames, file), parts: originalSpansOf(signedFrames, channelIntervals) };
  }
  const [first, second] = segmentsOf(recording);
  const file = await hashVideoFile(content, signedFrames);
  const hasFrames = hasAnyFrame(file);
  const compareByBytes = (): ReturnType<typeof locateDamage> =>
    locateDamage(signedFrames, content, first?.length ?? 0, async (restored) => {
      const restoredFile = await hashVideoFile(restored);
      return hasAnyFrame(restoredFile) ? findChanges(signedFrames, restoredFile) : undefined;
    });
  if (!hasFrames && second === undefined) return (await compareByBytes()).report;
  const { gaps, unit } = await compareRecording(recording, undefined);
  const report = { ...findFewestChanges(signedFrames, file), gaps: unit === "seconds" ? gaps : [] };
  if (report.isRemux) return report;
  const isMp4 = file.video?.container === "mp4";
  if (isMp4 && second === undefined && content.size !== first?.length) {
    const { report: byteReport, isFrameBased } = await compareByBytes();
    const isCloser =
      isFrameBased && lostMsOf(byteReport) < lostMsOf(report) && lostMsOf(byteReport) < signedFrames.duration - 1;
    if (isCloser) return { ...report, ...byteReport, channels: report.channels };
  }
  if (first === undefined || second === undefined) return report;
  // Unchanged segments play as they were recorded only under the recording's own header.
  if (hasFrames && (!isMp4 || unit === "bytes" || !(await isSegmentAt(first, 0, content, { remainingBytes: 1 }))))
    return report;
  // A recorded stream has signed segments as well as signed frames. Segments can be found anywhere in the file, even
  // after damage that stops the MP4 reader, so they may give the more precise report.
  const bySegments = await compareRecording(recording, content);
  return !hasFrames || lostMsOf(bySegments) <= lostMsOf(report) + 250 ? bySegments : report;
}

/** Whether the clip's pieces are those that `clipRecording` gives its runs. The layout is not signed. */
function hasExpectedLayout(signedFrames: SignedFrames, { tracks }: FileFrames): boolean {
  const { channels, pieces } = signedFrames.layout;
  const expectedLayout = layOutRuns(
    signedFrames.runs,
    signedFrames,
    channels[tracks.findIndex(({ track }) => track.pcm)],
  );
  const start = pieces[0]?.file ?? 0;
  const isExpectedPiece = ({ file, source }: (typeof pieces)[0], index: number): boolean =>
    expectedLayout.pieces[index]?.file === file - start && expectedLayout.pieces[index].source === source;
  return (
    expectedLayout.channels.join() === channels.join() &&
    expectedLayout.pieces.length === pieces.length &&
    pieces.every(isExpectedPiece)
  );
}

/** Whether the file is, byte for byte, what `clipRecording` writes for its frames. */
async function isCanonicalClip(
  { layout }: SignedFrames,
  { video }: HashedFile,
  content: Content,
  isRedacted: boolean,
): Promise<boolean> {
  const file = { size: content.size, read: boundedReaderOf(content), startMs: layout.pieces[0]?.file ?? 0 };
  return video !== undefined && matchesWriterOutput(video, file, isRedacted);
}

/** Compares the file with its sound as it is and repacked, and returns the report that finds more of the recording. */
function findFewestChanges(signedFrames: SignedFrames, file: HashedFile): SegmentsReport {
  const report = findChanges(signedFrames, file);
  if (report.isRemux || file.repackedTracks === undefined) return report;
  const repackedReport = findChanges(signedFrames, { ...file, tracks: file.repackedTracks });
  const totalLostOf = ({ missing, altered }: SegmentsReport): number =>
    [...missing, ...altered].reduce((sum, { from, to }) => sum + to - from, 0);
  return repackedReport.isRemux || totalLostOf(repackedReport) < totalLostOf(report) ? repackedReport : report;
}

/** The milliseconds in which any track is missing or altered. */
function lostMsOf({ missing, altered }: SegmentsReport): number {
  const intervals = [...missing, ...altered].map(({ from, to }) => ({ from: 1000 * from, to: 1000 * to }));
  return mergeIntervals(intervals.sort((a, b) => a.from - b.from)).reduce((sum, { from, to }) => sum + to - from, 0);
}

function hasAnyFrame({ tracks }: FileFrames): boolean {
  return tracks.some(({ times }) => times.length > 0);
}

/**
 * Converts the report to seconds, for a whole video that was signed while it grew: its segments count bytes, but its
 * frames give the times. Gaps are dropped, since the file keeps growing while the recorder pauses, and nothing is lost.
 */
export function toSecondsReport(proof: RecordingProof, report: SegmentsReport): SegmentsReport {
  return signedFramesOf(proof) === undefined ? report : { ...report, unit: "seconds", gaps: [] };
}

/**
 * Compares a redacted file with the recording that it was made from.
 * @param namesSource whether the redacted file's statement names the recording, which it need not
 */
export async function compareRedactedCopy(
  source: RecordingProof,
  content: Content,
  namesSource: boolean,
): Promise<SegmentsReport | undefined> {
  if (source.frames !== undefined) {
    const signedFrames = signedFramesOf(source);
    if (signedFrames === undefined) return undefined;
    const file = await hashVideoFile(content);
    return checkRedacted(signedFrames, file, await isCanonicalClip(signedFrames, file, content, true));
  }
  const report = await compareRedacted(source.recording, content);
  if (!namesSource) return report;
  const video = await parseVideo(boundedReaderOf(content));
  return video === undefined ? { ...report, parts: [] } : { ...report, channels: video.tracks.map(({ kind }) => kind) };
}

/**
 * The proof's signed frames. Undefined if it has none, or if the device signed marks that cannot be parsed; the file
 * then cannot be compared by frames.
 */
function signedFramesOf({ frames }: RecordingProof): SignedFrames | undefined {
  return ifValid(() => frames && parseSignedFrames(frames));
}

interface HashedFile extends FileFrames {
  readonly video?: Video;
  readonly repackedTracks?: readonly HashedTrack[] | undefined;
}

/** @param remuxSource the recording, if the content may be a remux of it */
async function hashVideoFile(content: Content, remuxOf?: SignedFrames): Promise<HashedFile> {
  const video = await (remuxOf ? parseSignedVideo(content, remuxOf) : parseVideo(boundedReaderOf(content)));
  if (video === undefined) return { tracks: [], flaws: { isDamaged: true, hasAttachment: false } };
  return {
    ...(remuxOf
      ? await hashOriginalAndRepacked(withAlignedSound(video, remuxOf), remuxOf)
      : { tracks: await hashFrames(video) }),
    flaws: video.flaws,
    video,
  };
}
