/** Encodes bare pictures with their times, and bare sound, into an MP4 that every player plays: H.264 and AAC. */
import { defragment } from "@attestry/core/internal/rendering";
import { createDamagedMediaError, type FfmpegOptions, getPassthroughArgs, runFfmpeg } from "./ffmpeg.ts";
import type { Canvas } from "./paint.ts";
import { colourFilterOf, type DecodedPicture } from "./picture-codec.ts";
import type { ProbedTrack } from "./probe.ts";
import { createRecipeMismatchError, type RenderJob } from "./render-job.ts";
import type { SampleFormat } from "./sound-codec.ts";

export interface MovieTrack extends Required<NonNullable<FfmpegOptions["furtherInputs"]>[number]> {
  /** @param index the track's in the movie */
  outputArgsAt(index: number): readonly string[];
}

const ticksPerSecond = 90_000;
/** `release`: as good as the seconds that are spliced in. `working`: quick to make, and quick to seek in. */
const qualityOptions = {
  release: { crf: "18", preset: "veryfast", g: "120" },
  working: { crf: "24", preset: "superfast", g: "15" },
};

/** @param pictures the first at time 0 */
export function pictureTrackOf(
  pictures: AsyncIterable<DecodedPicture>,
  canvas: Canvas,
  probed: ProbedTrack,
  quality: keyof typeof qualityOptions,
): MovieTrack {
  const options = {
    filter: `setsar=1,${colourFilterOf(probed)}`,
    c: "libx264",
    bf: "0",
    enc_time_base: `1/${ticksPerSecond}`,
    ...qualityOptions[quality],
  };
  return {
    input: { format: "ivf", bytes: () => encodeIvf(pictures, canvas) },
    inputArgs: [],
    outputArgsAt: (index) => Object.entries(options).flatMap(([name, value]) => [`-${name}:${index}`, value]),
  };
}

/** IVF is the simplest container in which each bare picture has a time. */
async function* encodeIvf(
  pictures: AsyncIterable<DecodedPicture>,
  { width, height }: Canvas,
): AsyncGenerator<Uint8Array> {
  const header = Buffer.alloc(32);
  header.write("DKIF\0\0\x20\0I420", "latin1");
  header.writeUInt16LE(width, 12);
  header.writeUInt16LE(height, 14);
  header.writeUInt32LE(ticksPerSecond, 16);
  header.writeUInt32LE(1, 20);
  yield header;
  for await (const { pixels, time } of pictures) {
    const frameHeader = Buffer.alloc(12);
    frameHeader.writeUInt32LE(pixels.length);
    frameHeader.writeBigUInt64LE(BigInt(Math.round(time * ticksPerSecond)), 4);
    yield frameHeader;
    yield pixels;
  }
}

/** @param maxChannels sound with more is mixed into one, so that none of them goes unheard */
export function soundTrackOf(
  samples: AsyncIterable<Uint8Array>,
  { sampleRate, channels }: SampleFormat,
  maxChannels: number,
): MovieTrack {
  const mix = `pan=mono|c0<${Array.from({ length: channels }, (_, channel) => `c${channel}`).join("+")}`;
  const filter = `${channels > maxChannels ? mix : "anull"},aresample=48000`;
  return {
    input: { format: "s32le", bytes: () => samples },
    inputArgs: ["-ar", `${sampleRate}`, "-ac", `${channels}`],
    outputArgsAt: (index) => [`-filter:${index}`, filter, `-c:${index}`, "aac", `-aac_coder:${index}`, "fast"],
  };
}

/** Returns a function that yields the file, with its index first, while the scratch file is open. */
export async function encodeMovie(
  tracks: readonly MovieTrack[],
  { scratch, signal }: Pick<RenderJob, "scratch" | "signal">,
): Promise<() => AsyncIterable<Uint8Array>> {
  const [first, ...furtherInputs] = tracks;
  if (first === undefined) throw createRecipeMismatchError("Choose a picture or a sound.");
  const outputArgs = [
    ...tracks.flatMap((track, index) => ["-map", `${index}:0`, ...track.outputArgsAt(index)]),
    ...(await getPassthroughArgs()),
    ...["-threads", "2", "-flags", "+bitexact", "-max_muxing_queue_size", "4096"],
    ...["-movflags", "empty_moov+delay_moov+default_base_moof", "-frag_duration", "2000000", "-f", "mp4", "pipe:1"],
  ];
  const fragmented = await scratch.store(runFfmpeg({ ...first, furtherInputs, outputArgs, signal }));
  // Into a pipe ffmpeg writes only fragments, and a browser must read all of those before it can seek.
  const bytes = await defragment(fragmented);
  if (bytes === undefined) throw createDamagedMediaError("no picture or sound was found in it.");
  return bytes;
}
