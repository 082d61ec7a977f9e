/**
 * Makes a clip of a video from its signed frames, without decoding them. A redacted file is made in the same way, with
 * some frames replaced.
 */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import type { Frame, Interval } from "../media/media.ts";
import { type Mp4Track, withoutName } from "../media/mp4-track.ts";
import { writeFrames } from "../media/video-writer.ts";
import { createMp4Writer } from "../media/write-mp4.ts";
import { createTransportWriter } from "../media/write-transport.ts";
import type { FrameTree } from "../recording/frame-tree.ts";
import { selectLeaves } from "../recording/partial-tree.ts";
import type { Content } from "../recording/random-access-content.ts";
import { mergeIntervals, originalSpansOf, toSpans } from "./check-clip.ts";
import { chooseRuns, intervalOf, layOutRuns } from "./choose-runs.ts";
import { type Clip, type ClipChoice, changedContentError, emptySelectionError, isWidened } from "./clip-choice.ts";
import { hashFrames } from "./frame-hashes.ts";
import { parseSignedFrames, runEndOf, type SignedFrames, type SignedRun } from "./frame-marks.ts";
import { placeRuns, sourceShiftAt } from "./place-runs.ts";
import {
  type ClipSource,
  extentOfAll,
  type LocatedRuns,
  type Replacement,
  readClipFrames,
} from "./read-clip-frames.ts";
import {
  chooseRunsToReplace,
  extentOf,
  findRunsWithEmbeddedData,
  type RedactionOptions,
  readReencodedTrack,
} from "./replace-runs.ts";
import { checkTablesConsistent, parseSignedVideo } from "./signed-video.ts";
import { checkOutsideJumps, checkTimeRunsForward, findTimestampJumps, trimAtJumps } from "./timestamp-jumps.ts";

/**
 * The clip, with the marks that its proof needs.
 * @param parsedFrames of `tree`. They are large, so several clips of one video should share them.
 * @throws USAGE, USAGE_FILE, VERIFY_DIGEST, MALFORMED_PROOF_FILE
 */
export async function clipFrames(
  tree: FrameTree,
  content: Content,
  request: ClipChoice,
  redaction: RedactionOptions | undefined,
  parsedFrames: SignedFrames = parseSignedFrames(tree),
): Promise<Omit<Clip, "proof"> & { readonly frames: FrameTree }> {
  const omittedChannels = findOmittedChannels(request, parsedFrames);
  const keptChannels = parsedFrames.layout.channels.filter((channel) => !omittedChannels.includes(channel));
  const choice = omittedChannels.length === 0 ? request : { ...request, channels: keptChannels };

  const video = await parseSignedVideo(content, parsedFrames);
  if (video === undefined || video.container === "matroska") throw changedContentError();
  const jumps = video.container === "transport" ? findTimestampJumps(parsedFrames) : [];
  const edges = [choice, ...(choice.without ?? []), ...(redaction?.spans ?? [])].flatMap(({ from, to }) => [from, to]);
  checkOutsideJumps(jumps, [...edges, ...(redaction?.moments ?? [])]);
  const signedFrames = trimAtJumps(jumps, parsedFrames);
  const unknownChannel = choice.channels?.find((channel) => !signedFrames.layout.channels.includes(channel));
  if (unknownChannel !== undefined)
    throw new AttestryError(
      "USAGE",
      `The recording has no channel ${unknownChannel}. It has ${signedFrames.layout.channels.join(", ")}.`,
    );
  const chosenRuns = chooseRuns(signedFrames, choice);
  const [wholeSpan = { from: 0, to: 0 }] = toSpans([extentOfAll(signedFrames.runs.flat(), signedFrames)]);
  const hasPictures = (runs: readonly SignedRun[], trackIndex: number): boolean =>
    runs.length > 0 && signedFrames.tracks[trackIndex]?.kind === "picture";
  const wantsPicture = signedFrames.runs.some(
    (runs, trackIndex) => hasPictures(runs, trackIndex) && choice.channels?.includes(trackIndex + 1) !== false,
  );
  if (chosenRuns.every(({ length }) => length === 0) || (wantsPicture && !chosenRuns.some(hasPictures)))
    throw emptySelectionError(wholeSpan, "seconds");
  const { range, placedRuns } = await locateRuns(video, signedFrames, chosenRuns);

  const pcmTrackIndex =
    video.container === "mp4"
      ? video.tracks.findIndex((track, trackIndex) => track.pcm && placedRuns[trackIndex]?.length)
      : -1;
  const layout = layOutRuns(chosenRuns, signedFrames, signedFrames.layout.channels[pcmTrackIndex]);
  const runsWithEmbeddedData = redaction?.withoutEmbedded
    ? await findRunsWithEmbeddedData(video, range, placedRuns)
    : new Set<SignedRun>();
  // Hidden pictures are replaced together with the first one that is shown.
  const embeddedSpans = [...runsWithEmbeddedData].map((run) => ({
    channel: run.channel,
    from: Math.max(0, run.from) / 1000,
    to: Math.max(10, intervalOf(run).to) / 1000,
  }));
  const { spans = [], reencodedChannels = [] } = redaction ?? {};
  const wholeSpans = reencodedChannels.map((channel) => ({ channel, from: 0, to: Number.POSITIVE_INFINITY }));
  const groups = chooseRunsToReplace(chosenRuns, [...spans, ...embeddedSpans, ...wholeSpans], signedFrames);
  const replacements = new Map<SignedRun, Replacement>();
  let target = video.container === "mp4" ? { ...video, tracks: video.tracks.map(withoutName) } : video;
  for (const group of groups) {
    const { channel } = group[0] as SignedRun;
    const { from, to } = extentOf(group);
    const fileTime = from - sourceShiftAt(signedFrames.layout, from) - (signedFrames.layout.pieces[0]?.file ?? 0);
    const replacementContent = await (redaction as RedactionOptions).replacement({
      channel,
      from: from / 1000,
      to: to / 1000,
      at: fileTime / 1000,
      times: group.flatMap((run) => Array.from(run.times, (time) => time / 1000)),
      ...(group.some((run) => runsWithEmbeddedData.has(run)) && { hasEmbedded: true }),
    });
    const shownInterval = { from: from - sourceShiftAt(layout, from), to: to - sourceShiftAt(layout, from) };
    let replacement: Replacement = { content: replacementContent, shownInterval };
    if (target.container === "mp4" && reencodedChannels.includes(channel)) {
      const trackIndex = signedFrames.layout.channels.indexOf(channel);
      const track = await readReencodedTrack(target.tracks[trackIndex] as Mp4Track, replacementContent);
      target = { ...target, tracks: target.tracks.with(trackIndex, track) };
      replacement = { ...replacement, settings: track.settings };
    }
    for (const run of group) replacements.set(run, replacement);
  }

  const frames = (): AsyncGenerator<Frame> =>
    readClipFrames(target, { range, placedRuns, layout, signedFrames, replacements });
  const createWriter = async () => {
    const writer =
      target.container === "mp4" ? createMp4Writer(target, groups.length > 0) : createTransportWriter(target);
    for await (const frame of frames()) writer.planFrame(frame);
    return writer;
  };
  let plannedWriter: Awaited<ReturnType<typeof createWriter>> | undefined = await createWriter();
  const { startMs } = plannedWriter;
  const keptLeafIndexes = chosenRuns.flat().flatMap((run) => (replacements.has(run) ? [] : [run.index]));
  const pieces = layout.pieces.map(({ file, source }) => ({ file: startMs + file, source }));
  const parts = originalSpansOf(
    signedFrames,
    chosenRuns.map((runs, trackIndex) => ({ channel: trackIndex + 1, original: shownIntervalsOf(runs) })),
  );
  return {
    frames: { ...selectLeaves(tree, new Set([0, ...keptLeafIndexes])), layout: { ...layout, pieces } },
    parts,
    unit: "seconds",
    isWidened: isWidened(choice, parts, wholeSpan, 0.05),
    extension: extensionOf(video),
    ...(omittedChannels.length > 0 && { omittedChannels }),
    ...(jumps.length > 0 && { jumps: toSpans(jumps) }),
    async *bytes() {
      const writer = plannedWriter ?? (await createWriter());
      plannedWriter = undefined;
      yield* writeFrames(writer, frames());
    },
  };
}

/** A recording that has nothing but data keeps it. */
function findOmittedChannels({ channels, withoutDataTracks }: ClipChoice, { layout, tracks }: SignedFrames): number[] {
  const dataChannels = layout.channels.filter((channel) => tracks[channel - 1]?.kind === "data");
  return withoutDataTracks && channels === undefined && dataChannels.length < layout.channels.length
    ? dataChannels
    : [];
}

function extensionOf(video: ClipSource): Clip["extension"] {
  if (video.container === "transport") return ".ts";
  return video.brands === undefined || String.fromCharCode(...video.brands.subarray(0, 2)) === "qt" ? ".mov" : ".mp4";
}

/** The intervals in which a channel's runs are shown. After a cut, an interval begins at the key frame's time. */
function shownIntervalsOf(runs: readonly SignedRun[]): Interval[] {
  const isCut = (run: SignedRun, index: number): boolean =>
    run.entryPoint === "open" && runs[index - 1]?.number !== run.number - 1;
  return mergeIntervals(
    runs.map((run, index) => ({ from: isCut(run, index) ? (run.times[0] as number) : run.from, to: runEndOf(run) })),
  );
}

/** Finds the chosen runs in the file, and checks their hashes. @throws USAGE_FILE, VERIFY_DIGEST */
async function locateRuns(
  video: ClipSource,
  signedFrames: SignedFrames,
  chosenRuns: readonly (readonly SignedRun[])[],
): Promise<LocatedRuns> {
  const { layout } = signedFrames;
  const { from, to } = extentOfAll(chosenRuns.flat(), { ...signedFrames, duration: Number.POSITIVE_INFINITY });
  const isChosen = (trackIndex: number): boolean => Boolean(chosenRuns[(layout.channels[trackIndex] ?? 0) - 1]?.length);
  // Frames may need settings that only earlier frames carry, so the whole file is read if the runs are not found in the
  // chosen range alone.
  for (const range of [
    { from: from - sourceShiftAt(layout, from) - 50, to: to - sourceShiftAt(layout, to) + 50 },
    undefined,
  ]) {
    const placedRuns = (await hashFrames(video, range, isChosen)).map((track, trackIndex) => {
      const channel = (layout.channels[trackIndex] ?? 0) - 1;
      const view = signedFrames.tracks[channel]?.view;
      if (view === undefined || !equalBytes(view, sha256(track.track.view))) return [];
      // The runs that were not chosen are located too, or their frames could be mistaken for identical frames of a
      // chosen run.
      const chosenSet = new Set(chosenRuns[channel]);
      return placeRuns(track, signedFrames.runs[channel] ?? [], layout).filter(({ run }) => chosenSet.has(run));
    });
    checkTimeRunsForward(video.flaws);
    checkTablesConsistent(video.flaws);
    if (placedRuns.flat().length === chosenRuns.flat().length) return { range, placedRuns };
  }
  throw changedContentError();
}
