/** Decodes pictures with their times, and encodes them again. Between the two they are bare pixels, without metadata. */
import { createInterface } from "node:readline";
import { AttestryError } from "@attestry/core";
import {
  createDamagedMediaError,
  type FfmpegOptions,
  getPassthroughArgs,
  maxPixels,
  runFfmpeg,
  toBlocks,
} from "./ffmpeg.ts";
import { type Canvas, createCanvas } from "./paint.ts";
import type { ProbedTrack } from "./probe.ts";

export interface DecodedPicture {
  readonly pixels: Uint8Array;
  /** Seconds, as the input counts them. */
  readonly time: number;
}

export interface DecodeOptions extends Pick<FfmpegOptions, "input" | "inputArgs" | "signal"> {
  /** The index among the input's tracks of this kind. Default: the first. */
  readonly trackIndex?: number | undefined;
  /** ffmpeg's filters, which come before all others. */
  readonly filters?: readonly string[] | undefined;
  /**
   * If it is set, times are ffmpeg's own: from the start of the first of these tracks, and on over jumps. Otherwise they
   * are the input's. The tracks are indexes among all of the input's.
   */
  readonly clockTracks?: readonly number[] | undefined;
}

/** ffmpeg sets its clock by the tracks that it reads, so each decoder of a file reads the same ones. */
export function clockArgsOf({ clockTracks }: DecodeOptions): string[] {
  if (clockTracks === undefined) return [];
  return [...clockTracks.flatMap((index) => ["-map", `0:${index}`]), "-c", "copy", "-f", "null", "-"];
}

/** @throws USAGE_FILE for a track without pictures, or with too large ones */
export function createTrackCanvas(
  track: Pick<ProbedTrack, "width" | "height"> | undefined,
  format: Canvas["format"],
  rotation = 0,
): Canvas {
  const { width = 0, height = 0 } = track ?? {};
  if (width * height === 0) throw createDamagedMediaError("no picture was found in it.");
  if (width * height <= maxPixels) return createCanvas(format, width, height, rotation);
  const message = `Its pictures have ${width} × ${height} pixels. At most ${maxPixels / 1e6} million can be redacted.`;
  throw new AttestryError("USAGE_FILE", message, { data: { problem: "too_large" } });
}

export async function* decodePictures(options: DecodeOptions, canvas: Canvas): AsyncGenerator<DecodedPicture> {
  const { trackIndex = 0, filters = [], inputArgs = [] } = options;
  // The last filter prints each picture's time before the picture is written.
  const graph = [
    ...filters,
    `scale=${canvas.width}:${canvas.height}${canvas.format === "yuv420p" ? ":out_range=tv" : ""}`,
    `format=${canvas.format},settb=1/90000,metadata=add:key=t:value=1`,
    "metadata=print:key=t:direct=1:file='pipe\\:3'",
  ];
  let lines: AsyncIterator<string> | undefined;
  const bytes = runFfmpeg({
    ...options,
    inputArgs: [...(options.clockTracks ? [] : ["-copyts"]), "-max_pixels", `${2 * maxPixels}`, ...inputArgs],
    outputArgs: [
      "-map",
      `0:v:${trackIndex}`,
      "-filter",
      graph.join(),
      ...(await getPassthroughArgs()),
      "-f",
      "rawvideo",
      "pipe:1",
      ...clockArgsOf(options),
    ],
    onSideOutput(input) {
      lines = createInterface({ input })[Symbol.asyncIterator]();
    },
  });
  for await (const pixels of toBlocks(bytes, canvas.byteLength)) {
    let ticks: string | undefined;
    do {
      const line = await lines?.next();
      if (line?.done !== false) throw createDamagedMediaError("a picture has no time.");
      ticks = /^frame:\d+\s+pts:(\S+)/.exec(line.value)?.[1];
    } while (ticks === undefined);
    if (Number.isNaN(Number(ticks)) || pixels.length < canvas.byteLength)
      throw createDamagedMediaError("a picture is incomplete.");
    yield { pixels, time: Number(ticks) / 90_000 };
  }
}

/** Each picture with the time at which the next replaces it. Pictures whose time does not advance are left out. */
export async function* withEndTimes(
  pictures: AsyncIterable<DecodedPicture>,
): AsyncGenerator<DecodedPicture & { readonly until: number }> {
  let previous: DecodedPicture | undefined;
  for await (const picture of pictures) {
    if (previous !== undefined && picture.time < previous.time + 0.001) continue;
    if (previous !== undefined) yield { ...previous, until: picture.time };
    previous = picture;
  }
  // Players show the last picture for as long as there is sound.
  if (previous !== undefined) yield { ...previous, until: Number.POSITIVE_INFINITY };
}

export interface EncodeOptions extends Pick<FfmpegOptions, "outputArgs" | "signal"> {
  /** Pictures a second. */
  readonly frameRate: number;
}

export function encodePictures(
  pictures: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { format, width, height }: Canvas,
  { frameRate, outputArgs, signal }: EncodeOptions,
): AsyncGenerator<Uint8Array> {
  const inputArgs = ["-pixel_format", format, "-video_size", `${width}x${height}`, "-framerate", `${frameRate}`];
  const input = { format: "rawvideo", bytes: () => pictures };
  return runFfmpeg({ input, inputArgs, outputArgs: ["-threads", "2", ...outputArgs, "pipe:1"], signal });
}

/** The options that encode pictures like those of the track, in their order. */
export function encoderArgsOf(track: ProbedTrack): string[] {
  const { codec_name: codec = "h264", pix_fmt: format = "yuv420p", sample_aspect_ratio: aspect = "1:1" } = track;
  const quality = codec === "h264" || codec === "hevc" ? ["-crf", "18", "-preset", "veryfast"] : ["-q:v", "2"];
  const codecArgs =
    codec === "hevc" ? ["-x265-params", "log-level=error:bframes=0:open-gop=0:pools=2:frame-threads=2"] : [];
  const filters = [`setsar=${aspect.replace(":", "/")}:max=65535`, colourFilterOf(track)];
  return ["-filter", filters.join(), "-c:v", codec, "-pix_fmt", format, "-bf", "0", ...quality, ...codecArgs];
}

/** The filter that marks bare pixels with the track's colours. */
export function colourFilterOf({
  color_space: colorspace,
  color_transfer: color_trc,
  color_primaries,
}: ProbedTrack): string {
  const colours = Object.entries({ colorspace, color_trc, color_primaries }).flatMap(([name, value]) =>
    value === undefined || /^(reserved|unknown|gbr)$/.test(value) ? [] : [`${name}=${value}`],
  );
  return ["setparams=range=tv", ...colours].join(":");
}
