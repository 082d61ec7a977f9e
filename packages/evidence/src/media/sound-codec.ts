/** Decodes sound into bare samples of 32 bits, mutes and cuts them, and encodes them again. */
import type { RecordingSpan } from "@attestry/core";
import { createDamagedMediaError, type FfmpegOptions, runFfmpeg, toBlocks } from "./ffmpeg.ts";
import { clockArgsOf, type DecodeOptions } from "./picture-codec.ts";
import type { ProbedTrack } from "./probe.ts";

export interface SampleFormat {
  /** Samples a second. */
  readonly sampleRate: number;
  readonly channels: number;
}

/** @throws USAGE_FILE */
export function sampleFormatOf(track: ProbedTrack | undefined): SampleFormat {
  const sampleRate = Number(track?.sample_rate ?? 0);
  const channels = track?.channels ?? 0;
  if (!(sampleRate > 0 && sampleRate <= 768_000 && channels > 0 && channels <= 64))
    throw createDamagedMediaError("no sound was found in it.");
  return { sampleRate, channels };
}

/** Fills pauses with silence, from time 0 on, so that counting samples gives the time of the time stamps. */
export const followTimestampsFilter = "aresample=async=1:min_hard_comp=0.01:first_pts=0";

/** Yields a second at a time. */
export function decodeSound(
  options: DecodeOptions,
  { sampleRate, channels }: SampleFormat,
): AsyncGenerator<Uint8Array> {
  const { trackIndex = 0, filters = ["anull"] } = options;
  const formatArgs = ["-ar", `${sampleRate}`, "-ac", `${channels}`, "-f", "s32le", "pipe:1"];
  const outputArgs = ["-map", `0:a:${trackIndex}`, "-filter", filters.join(), ...formatArgs, ...clockArgsOf(options)];
  return toBlocks(runFfmpeg({ ...options, outputArgs }), 4 * sampleRate * channels);
}

/**
 * Silences every sample that `mutedSpans` touches, and leaves out those that `cutSpans` touches.
 * @param startSeconds the second at which the sound begins
 */
export async function* editSound(
  secondBlocks: AsyncIterable<Uint8Array>,
  { sampleRate, channels }: SampleFormat,
  {
    startSeconds,
    mutedSpans,
    cutSpans = [],
  }: {
    readonly startSeconds: number;
    readonly mutedSpans: readonly RecordingSpan[];
    readonly cutSpans?: readonly RecordingSpan[];
  },
  onTime: (second: number) => void,
): AsyncGenerator<Uint8Array> {
  const cuts = cutSpans.toSorted((a, b) => a.from - b.from);
  let blockStart = startSeconds;
  for await (const bytes of secondBlocks) {
    const offsetOf = (time: number, round: (value: number) => number): number =>
      Math.min(bytes.length, Math.max(0, round((time - blockStart) * sampleRate) * 4 * channels));
    for (const { from, to } of mutedSpans) bytes.fill(0, offsetOf(from, Math.floor), offsetOf(to, Math.ceil));
    let resumeOffset = 0;
    for (const { from, to } of cuts) {
      if (offsetOf(from, Math.floor) > resumeOffset) yield bytes.subarray(resumeOffset, offsetOf(from, Math.floor));
      resumeOffset = Math.max(resumeOffset, offsetOf(to, Math.ceil));
    }
    if (resumeOffset < bytes.length) yield bytes.subarray(resumeOffset);
    blockStart += 1;
    onTime(blockStart);
    if (cuts.some(({ from, to }) => from <= blockStart && to === Number.POSITIVE_INFINITY)) return;
  }
}

/** Passes the samples on, and reports how many seconds of them have passed so far. */
export async function* measureSound(
  samples: AsyncIterable<Uint8Array>,
  { sampleRate, channels }: SampleFormat,
  onSeconds: (seconds: number) => void,
): AsyncGenerator<Uint8Array> {
  let byteCount = 0;
  for await (const chunk of samples) {
    byteCount += chunk.length;
    onSeconds(byteCount / (4 * sampleRate * channels));
    yield chunk;
  }
}

export function encodeSound(
  samples: AsyncIterable<Uint8Array>,
  { sampleRate, channels }: SampleFormat,
  { outputArgs, signal }: Pick<FfmpegOptions, "outputArgs" | "signal">,
): AsyncGenerator<Uint8Array> {
  const input = { format: "s32le", bytes: () => samples };
  return runFfmpeg({
    input,
    inputArgs: ["-ar", `${sampleRate}`, "-ac", `${channels}`],
    outputArgs: [...outputArgs, "pipe:1"],
    signal,
  });
}
