/** A video whose frames we read ourselves: its channels, and their pictures and sound on the clock of its frames. */
import { AttestryError, type Content } from "@attestry/core";
import { containerOf, frameTreeOf, indexVideo, type ReplacementRequest } from "@attestry/core/frames";
import { boundedReaderOf } from "@attestry/core/internal/media";
import { checkTimeRunsForward, clipFrames, type FrameTree, parseSignedFrames } from "@attestry/core/internal/rendering";
import type { MediaFile, TrackReading } from "./media-file.ts";
import { type DecodeOptions, decodePictures } from "./picture-codec.ts";
import { type ProbedTrack, probeTracks } from "./probe.ts";
import { decodeSound, followTimestampsFilter, type SampleFormat, sampleFormatOf } from "./sound-codec.ts";
import { type PictureSource, type SoundSource, shownSizeOf } from "./track-source.ts";

export interface FramedVideo {
  readonly content: Content;
  /** ffmpeg's name of the container. */
  readonly format: "mov" | "mpegts";
  readonly frames: FrameTree;
  readonly signedFrames: ReturnType<typeof parseSignedFrames>;
}

/** `startTime` is the input's time at which the wanted seconds begin. */
export type DecodeSource = DecodeOptions & { readonly startTime: number };

/** Signed times are rounded to milliseconds. */
export const roundingSeconds = 0.002;
/** Compressed sound has some of the following frame in each frame, which lasts up to this many seconds. */
export const soundOverlapSeconds = 0.15;
/** Encoders put up to this much sound before the first picture, to get started. */
const maxPrimingMs = 250;

/** @param signedTree default: the frames are read from the file @throws USAGE_FILE */
export async function openFramedVideo(content: Content, signedTree?: FrameTree): Promise<FramedVideo> {
  const frames = signedTree ?? (await readFrameTree(content));
  const isTransport = containerOf(await content.read(0, Math.min(1024, content.size))) === "transport";
  return { content, format: isTransport ? "mpegts" : "mov", frames, signedFrames: parseSignedFrames(frames) };
}

async function readFrameTree(content: Content): Promise<FrameTree> {
  const video = await indexVideo(boundedReaderOf(content), checkTimeRunsForward);
  const marks = video?.isDamaged === false ? video.marks(3 * 2 ** 20) : [];
  if (marks.length > 0) return frameTreeOf(marks).tree;
  const message =
    'Its frames cannot be read: the video is damaged, cut short or encrypted, its tables are inconsistent, or it was edited in place. A recipe with "isConverted": true releases what can be decoded.';
  throw new AttestryError("USAGE_FILE", message, { data: { problem: "damaged" } });
}

export function kindOf({ signedFrames }: FramedVideo, channel: number): "picture" | "sound" | "data" | undefined {
  return signedFrames.tracks[channel - 1]?.kind;
}

/** Whether all players show the channel's whole picture, and at a right angle. */
export function hasExactPicture({ signedFrames }: FramedVideo, channel: number): boolean {
  const playback = signedFrames.tracks[channel - 1]?.playback;
  return playback === undefined || (playback.rotation % 90 === 0 && playback.shape.area >= 990);
}

/** How long one of the channels plays before the first picture, where the frames' clock has no time for it. */
export function earlySecondsOf(video: FramedVideo, channels: readonly number[]): number {
  const { runs, origin } = video.signedFrames;
  const starts = channels.map((channel) =>
    kindOf(video, channel) === "data" ? 0 : (runs[channel - 1]?.[0]?.from ?? 0),
  );
  // What lies before the file's own time 0 is hidden.
  const earlyMs = Math.min(origin, -Math.min(0, ...starts));
  return earlyMs > maxPrimingMs ? earlyMs / 1000 : 0;
}

/**
 * ffmpeg's channel for each of ours with picture or sound. Undefined if the two do not find as many of each kind.
 * Their numbers may differ: ffmpeg goes by a transport stream's table, and we by its packets.
 */
export function matchChannels(video: FramedVideo, file: MediaFile): Map<number, number> | undefined {
  const matches = new Map<number, number>();
  for (const kind of ["picture", "sound"]) {
    const ours = video.signedFrames.layout.channels.filter((channel) => kindOf(video, channel) === kind);
    const theirs = file.tracks.filter((track) => track.kind === kind);
    if (ours.length !== theirs.length) return undefined;
    for (const [index, { channel }] of theirs.entries()) matches.set(ours[index] as number, channel);
  }
  return matches;
}

/** Those seconds of one channel, as a clip: so ffmpeg gets only frames that were checked, in a container of ours. */
export async function clipChannel(
  video: FramedVideo,
  { channel, from, to }: Pick<ReplacementRequest, "channel" | "from" | "to">,
): Promise<DecodeSource> {
  const leadSeconds = kindOf(video, channel) === "sound" ? soundOverlapSeconds : 0;
  const range = { from: Math.max(0, from - leadSeconds), to: to + leadSeconds, channels: [channel] };
  const channelClip = await clipFrames(video.frames, video.content, range, undefined, video.signedFrames);
  const pieces = channelClip.frames.layout?.pieces ?? [];
  const { file = 0, source = 0 } =
    pieces.findLast((piece) => piece.source <= 1000 * (from + roundingSeconds)) ?? pieces[0] ?? {};
  return {
    input: { format: video.format, bytes: channelClip.bytes },
    inputArgs: ["-noautorotate"],
    startTime: from + (file - source) / 1000,
  };
}

/** Exactly that many seconds from the source's start time, with silence where it has no sound. */
export function decodeChannelSound(
  source: DecodeSource,
  format: SampleFormat,
  seconds: number,
): AsyncGenerator<Uint8Array> {
  const { startTime, inputArgs = [] } = source;
  const filters = [
    `atrim=start=${startTime},asetpts=PTS-(${startTime})/TB`,
    followTimestampsFilter,
    `apad,atrim=duration=${seconds}`,
  ];
  return decodeSound({ ...source, inputArgs: ["-copyts", ...inputArgs], filters }, format);
}

async function openChannel(video: FramedVideo, channel: number, { signal }: TrackReading) {
  const seconds = video.signedFrames.duration / 1000;
  const source = { ...(await clipChannel(video, { channel, from: 0, to: seconds })), signal };
  const [probed = { codec_type: "unknown" }]: readonly ProbedTrack[] = await probeTracks(source.input, signal);
  return { source, probed, seconds };
}

/** The inverse of what `paintBoxes` does to a box. */
function uprightFiltersOf(rotation: number): string[] {
  const turn = { 90: "transpose=cclock", 180: "hflip,vflip", 270: "transpose=clock" }[rotation % 360] ?? "null";
  return rotation < 360 ? [turn] : ["hflip", turn];
}

export async function openChannelPicture(
  video: FramedVideo,
  channel: number,
  reading: TrackReading,
): Promise<PictureSource> {
  const { source, probed, seconds } = await openChannel(video, channel, reading);
  const rotation = video.signedFrames.tracks[channel - 1]?.playback.rotation ?? 0;
  return {
    probed,
    ...shownSizeOf(probed, rotation),
    async *decode(canvas) {
      for await (const picture of decodePictures({ ...source, filters: uprightFiltersOf(rotation) }, canvas)) {
        const time = picture.time - source.startTime;
        reading.onProgress(Math.min(1, Math.max(0, time / seconds)));
        if (time >= -roundingSeconds) yield { ...picture, time };
      }
    },
  };
}

export async function openChannelSound(
  video: FramedVideo,
  channel: number,
  reading: TrackReading,
): Promise<SoundSource> {
  const { source, probed, seconds } = await openChannel(video, channel, reading);
  const sampleFormat = sampleFormatOf(probed);
  return {
    sampleFormat,
    async *decode() {
      let decodedSeconds = 0;
      for await (const block of decodeChannelSound(source, sampleFormat, seconds)) {
        reading.onProgress(Math.min(1, decodedSeconds++ / seconds));
        yield block;
      }
    },
  };
}
