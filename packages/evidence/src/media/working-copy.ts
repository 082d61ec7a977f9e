/**
 * Makes a working copy: the chosen tracks as the renderer decodes them, on the clock of its recipes, in a form that every
 * browser plays exactly. So a box or a range that is set by the working copy hits the same pictures and sound in the release.
 */
import type { Recipe } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { TrackChoice } from "@attestry/core/internal/redaction";
import { findTimestampJumps, mediaFormatOf } from "@attestry/core/internal/rendering";
import { encodeMovie, type MovieTrack, pictureTrackOf, soundTrackOf } from "./encode-movie.ts";
import {
  earlySecondsOf,
  type FramedVideo,
  hasExactPicture,
  matchChannels,
  openChannelPicture,
  openChannelSound,
  openFramedVideo,
} from "./framed-video.ts";
import { type FileTrack, type MediaFile, openFilePicture, openFileSound, openMediaFile } from "./media-file.ts";
import type { DecodedPicture } from "./picture-codec.ts";
import { createRecipeMismatchError, type RenderJob } from "./render-job.ts";
import { renderPhoto } from "./render-photo.ts";
import { canSplice } from "./render-video.ts";
import { createEvenCanvas, decodeFromZero, type PictureSource, type SoundSource } from "./track-source.ts";

export interface WorkingCopyJob extends Pick<RenderJob, "content" | "scratch" | "signal" | "onProgress"> {
  readonly choice: TrackChoice;
}

export interface WorkingCopy {
  readonly contentType: string;
  /** What a recipe must have, so that its release is of these tracks and on this clock. */
  readonly recipe: Pick<Recipe, "channels" | "isConverted" | "from">;
  /** Seconds of sound before the first picture, if they alone decide whether the recording is converted; otherwise 0. */
  readonly earlySeconds: number;
  /** The millisecond at which each picture begins. */
  readonly frameTimes: readonly number[];
  /** The loudest sample of each twentieth of a second, from 0 to 255. */
  readonly peaks: readonly number[];
  bytes(): AsyncIterable<Uint8Array>;
}

interface Decoding extends Pick<WorkingCopy, "recipe" | "earlySeconds"> {
  readonly picture: PictureSource | undefined;
  readonly sound: SoundSource | undefined;
}

const maxSidePixels = 1280;
const peaksPerSecond = 20;

/** @throws as `render` */
export async function makeWorkingCopy(job: WorkingCopyJob): Promise<WorkingCopy> {
  const file = await openMediaFile(job.content, job.signal);
  if (file.kind === "image") {
    const { contentType, bytes } = await renderPhoto({ ...job, recipe: { boxes: [], mutes: [] } }, file);
    return { contentType, bytes, recipe: {}, earlySeconds: 0, frameTimes: [], peaks: [] };
  }
  const { picture, sound, recipe, earlySeconds } = await openDecoding(job, file);
  const frameTimes: number[] = [];
  const peaks: number[] = [];
  const tracks: MovieTrack[] = [];
  if (picture !== undefined) {
    const canvas = createEvenCanvas(picture, maxSidePixels);
    tracks.push(
      pictureTrackOf(noteTimes(decodeFromZero(picture, canvas), frameTimes), canvas, picture.probed, "working"),
    );
  }
  if (sound !== undefined) tracks.push(soundTrackOf(notePeaks(sound, peaks), sound.sampleFormat, 2));
  const bytes = await encodeMovie(tracks, job);
  return { contentType: picture ? "video/mp4" : "audio/mp4", recipe, earlySeconds, frameTimes, peaks, bytes };
}

/** Chooses the decoder that `render` uses for the returned recipe. */
async function openDecoding(job: WorkingCopyJob, file: MediaFile): Promise<Decoding> {
  const { content, choice } = job;
  const [picture, sound] = (["picture", "sound"] as const).map((kind) => findTrack(file, kind, choice[kind]));
  const fileChannels = [picture, sound].flatMap((track) => track?.channel ?? []);
  const soundReading = picture === undefined ? job : { ...job, onProgress() {} };
  const { format } = mediaFormatOf(await content.read(0, Math.min(1024, content.size)));
  const spliced = format === "video" ? await findSpliceableChannels(job, file, fileChannels) : undefined;
  const earlySeconds = spliced ? earlySecondsOf(spliced.video, spliced.channels) : 0;
  if (spliced === undefined || (earlySeconds > 0 && !choice.dropsEarlySound))
    return {
      recipe: format === "wav" || format === "mp3" ? {} : { channels: fileChannels, isConverted: true },
      earlySeconds,
      picture: picture && openFilePicture(file, picture, job),
      sound: sound && openFileSound(file, sound, soundReading),
    };
  const { video, channels } = spliced;
  return {
    recipe: { channels, ...(earlySeconds > 0 && { from: 0 }) },
    earlySeconds,
    picture: picture && (await openChannelPicture(video, channels[0] as number, job)),
    sound: sound && (await openChannelSound(video, channels.at(-1) as number, soundReading)),
  };
}

function findTrack({ tracks }: MediaFile, kind: FileTrack["kind"], channel: number): FileTrack | undefined {
  const track = tracks[channel - 1];
  if (channel === 0 || (track?.kind === kind && track.isDecodable)) return track;
  throw createRecipeMismatchError(`The recording has no channel ${channel} with ${kind} that can be decoded.`);
}

/** Our numbers for ffmpeg's channels. Undefined if the renderer would refuse some recipe for them, unless it converts. */
async function findSpliceableChannels(
  job: WorkingCopyJob,
  file: MediaFile,
  fileChannels: readonly number[],
): Promise<{ readonly video: FramedVideo; readonly channels: readonly number[] } | undefined> {
  const video = await openFramedVideo(job.content).catch(fallbackIf(hasCode("USAGE_FILE"), undefined));
  const matches = video && matchChannels(video, file);
  if (video === undefined || matches === undefined) return undefined;
  const channels = fileChannels.map((theirs) => matches.keys().find((ours) => matches.get(ours) === theirs) ?? 0);
  if (!channels.every((channel) => hasExactPicture(video, channel))) return undefined;
  if (video.format === "mpegts") {
    if (findTimestampJumps(video.signedFrames).length > 0) return undefined;
    for (const channel of channels) if (!(await canSplice(job, video, channel))) return undefined;
  }
  return { video, channels };
}

async function* noteTimes(
  pictures: AsyncIterable<DecodedPicture>,
  frameTimes: number[],
): AsyncGenerator<DecodedPicture> {
  for await (const picture of pictures) {
    frameTimes.push(Math.round(1000 * picture.time));
    yield picture;
  }
}

async function* notePeaks({ sampleFormat, decode }: SoundSource, peaks: number[]): AsyncGenerator<Uint8Array> {
  const samplesPerPeak = (sampleFormat.sampleRate * sampleFormat.channels) / peaksPerSecond;
  for await (const second of decode()) {
    const samples = new Int32Array(second.buffer, second.byteOffset, second.length >> 2);
    for (let part = 0; part < peaksPerSecond && part * samplesPerPeak < samples.length; part++) {
      let peak = 0;
      for (const sample of samples.subarray(part * samplesPerPeak, (part + 1) * samplesPerPeak))
        peak = Math.max(peak, Math.abs(sample));
      // The root keeps a whisper visible beside a shout.
      peaks.push(Math.round(255 * Math.sqrt(peak / 2 ** 31)));
    }
    yield second;
  }
}
