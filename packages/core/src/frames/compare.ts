/** Chooses how a file is compared with a recording: by frames, by segments, or by matching prefixes. */
import { ifValid } from "../fallback.ts";
import { openVideo, readerOf, type Video } from "../media/open.ts";
import { isAsWritten } from "../media/rewrite.ts";
import { compareRecording, compareRedacted } from "../recording/compare.ts";
import type { Content } from "../recording/content.ts";
import type { SegmentsReport } from "../recording/differences.ts";
import { type Recording, segmentsOf } from "../recording/recording.ts";
import { isAt } from "../recording/segments.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { withAlignedSound } from "./align-sound.ts";
import { findChanges } from "./changes.ts";
import { layOut } from "./choose.ts";
import { findBreak } from "./cut-bytes.ts";
import { type HashedTrack, hashFrames } from "./hashes.ts";
import { endOf, parseFrames, type SignedFrames } from "./marks.ts";
import { checkClip, checkRedacted, type Examined, joined, partsOf } from "./part.ts";
import { hashBothPackings } from "./repack-sound.ts";

type Recorded = ProofFile & { readonly recording: Recording };

export async function compareVideo(proof: Recorded, content: Content): Promise<SegmentsReport | undefined> {
  const { recording, frames } = proof;
  const signed = signedOf(proof);
  if (signed === undefined) return frames?.layout ? undefined : compareRecording(recording, content);
  if (frames?.layout !== undefined) {
    const file = await examine(content);
    const listed = signed.runs.map((runs, at) => ({
      channel: at + 1,
      original: joined(runs.map((run) => ({ from: run.from, to: endOf(run) }))),
    }));
    const intact = checkClip(signed, file);
    if (intact !== undefined && isLaidOut(signed, file) && (await isOurs(signed, file, content, false))) return intact;
    return { ...findChanges(signed, file), parts: partsOf(signed, listed) };
  }
  const [first, second] = segmentsOf(recording);
  const file = await examine(content, signed);
  const hasFrames = hasAnyFrame(file);
  const byBytes = (): ReturnType<typeof findBreak> =>
    findBreak(signed, content, first?.length ?? 0, async (restored) => {
      const other = await examine(restored);
      return hasAnyFrame(other) ? findChanges(signed, other) : undefined;
    });
  if (!hasFrames && second === undefined) return (await byBytes()).report;
  const { gaps, unit } = await compareRecording(recording, undefined);
  const report = { ...fewestChanges(signed, file), gaps: unit === "seconds" ? gaps : [] };
  if (report.isRemux) return report;
  const isMp4 = file.video?.container === "mp4";
  if (isMp4 && second === undefined && content.size !== first?.length) {
    const { report: located, isByFrames } = await byBytes();
    const isCloser = isByFrames && lost(located) < lost(report) && lost(located) < signed.duration - 1;
    if (isCloser) return { ...report, ...located, channels: report.channels };
  }
  if (first === undefined || second === undefined) return report;
  // Unchanged segments play as they were recorded only under the recording's own header.
  if (hasFrames && (!isMp4 || unit === "bytes" || !(await isAt(first, 0, content, { left: 1 })))) return report;
  // A recorded stream has signed segments as well as signed frames. Segments can be found anywhere in the file, even
  // after damage that stops the MP4 reader, so they may give the more precise report.
  const bySegments = await compareRecording(recording, content);
  return !hasFrames || lost(bySegments) <= lost(report) + 250 ? bySegments : report;
}

/** Whether the clip's pieces are those that `clipRecording` gives its runs. The layout is not signed. */
function isLaidOut(signed: SignedFrames, { tracks }: Examined): boolean {
  const { channels, pieces } = signed.layout;
  const own = layOut(signed.runs, signed, channels[tracks.findIndex(({ track }) => track.pcm)]);
  const start = pieces[0]?.file ?? 0;
  const isOwn = ({ file, source }: (typeof pieces)[0], at: number): boolean =>
    own.pieces[at]?.file === file - start && own.pieces[at].source === source;
  return own.channels.join() === channels.join() && own.pieces.length === pieces.length && pieces.every(isOwn);
}

/** Whether the file is, byte for byte, what `clipRecording` writes for its frames. */
async function isOurs(
  { layout }: SignedFrames,
  { video }: ExaminedFile,
  content: Content,
  isRedacted: boolean,
): Promise<boolean> {
  const file = { size: content.size, read: readerOf(content), start: layout.pieces[0]?.file ?? 0 };
  return video !== undefined && isAsWritten(video, file, isRedacted);
}

/** Compares the file with its sound as it is and repacked, and returns the report that finds more of the recording. */
function fewestChanges(signed: SignedFrames, file: ExaminedFile): SegmentsReport {
  const report = findChanges(signed, file);
  if (report.isRemux || file.repacked === undefined) return report;
  const other = findChanges(signed, { ...file, tracks: file.repacked });
  const total = ({ missing, altered }: SegmentsReport): number =>
    [...missing, ...altered].reduce((sum, { from, to }) => sum + to - from, 0);
  return other.isRemux || total(other) < total(report) ? other : report;
}

/** The milliseconds in which any track is missing or altered. */
function lost({ missing, altered }: SegmentsReport): number {
  const intervals = [...missing, ...altered].map(({ from, to }) => ({ from: 1000 * from, to: 1000 * to }));
  return joined(intervals.sort((a, b) => a.from - b.from)).reduce((sum, { from, to }) => sum + to - from, 0);
}

function hasAnyFrame({ tracks }: Examined): boolean {
  return tracks.some(({ times }) => times.length > 0);
}

/**
 * Converts the report to seconds, for a whole video that was signed while it grew: its segments count bytes, but its
 * frames give the times. Gaps are dropped, since the file keeps growing while the recorder pauses, and nothing is lost.
 */
export function inSeconds(proof: Recorded, report: SegmentsReport): SegmentsReport {
  return signedOf(proof) === undefined ? report : { ...report, unit: "seconds", gaps: [] };
}

/**
 * Compares a redacted file with the recording that it was made from.
 * @param namesSource whether the redacted file's statement names the recording; early versions wrote statements that do
 *   not
 */
export async function compareRelease(
  source: Recorded,
  content: Content,
  namesSource: boolean,
): Promise<SegmentsReport | undefined> {
  if (source.frames !== undefined) {
    const signed = signedOf(source);
    if (signed === undefined) return undefined;
    const file = await examine(content);
    return checkRedacted(signed, file, await isOurs(signed, file, content, true));
  }
  const report = await compareRedacted(source.recording, content);
  if (!namesSource) return report;
  const video = await openVideo(readerOf(content));
  return video === undefined ? { ...report, parts: [] } : { ...report, channels: video.tracks.map(({ kind }) => kind) };
}

/**
 * The proof's signed frames. Undefined if it has none, or if the device signed marks that cannot be parsed; the file
 * then cannot be compared by frames.
 */
function signedOf({ frames }: Recorded): SignedFrames | undefined {
  return ifValid(() => frames && parseFrames(frames));
}

interface ExaminedFile extends Examined {
  readonly video?: Video;
  readonly repacked?: readonly HashedTrack[] | undefined;
}

/** @param remuxOf the recording, if the content may be a remux of it */
async function examine(content: Content, remuxOf?: SignedFrames): Promise<ExaminedFile> {
  const video = await openVideo(readerOf(content));
  if (video === undefined) return { tracks: [], flaws: { isDamaged: true, hasAttachment: false } };
  return {
    ...(remuxOf
      ? await hashBothPackings(withAlignedSound(video, remuxOf), remuxOf)
      : { tracks: await hashFrames(video) }),
    flaws: video.flaws,
    video,
  };
}
