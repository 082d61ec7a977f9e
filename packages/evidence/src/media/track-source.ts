/** A whole track as the renderer decodes it, on the clock of its recipe. Working copies are made of the same. */
import { createDamagedMediaError } from "./ffmpeg.ts";
import type { Canvas } from "./paint.ts";
import { createTrackCanvas, type DecodedPicture, withEndTimes } from "./picture-codec.ts";
import type { ProbedTrack } from "./probe.ts";
import type { SampleFormat } from "./sound-codec.ts";

export interface PictureSource {
  readonly probed: ProbedTrack;
  /** As it is shown: upright, with square pixels. */
  readonly width: number;
  readonly height: number;
  /** Upright, and scaled to the canvas. */
  decode(canvas: Canvas): AsyncGenerator<DecodedPicture>;
}

export interface SoundSource {
  readonly sampleFormat: SampleFormat;
  /** From time 0, a second at a time. */
  decode(): AsyncGenerator<Uint8Array>;
}

/** A picture that begins later than this is preceded by black. */
const maxStartSeconds = 0.1;

/** @param rotation degrees */
export function shownSizeOf(
  track: ProbedTrack,
  rotation: number = track.side_data_list?.find((sideData) => sideData.rotation !== undefined)?.rotation ?? 0,
): Pick<PictureSource, "width" | "height"> {
  const { width = 0, height = 0, sample_aspect_ratio: aspect = "1:1" } = track;
  const [across = 1, down = 1] = aspect.split(":").map(Number);
  const shownWidth = width * (across / down || 1);
  return Math.abs(Math.round(rotation)) % 180 === 90
    ? { width: height, height: shownWidth }
    : { width: shownWidth, height };
}

/** A canvas with even sides, which H.264 needs. @throws USAGE_FILE */
export function createEvenCanvas({ width, height }: PictureSource, maxSide: number = Number.POSITIVE_INFINITY): Canvas {
  const scale = Math.min(1, maxSide / Math.max(width, height));
  const toEven = (side: number): number => 2 * Math.ceil((side * scale) / 2);
  return createTrackCanvas({ width: toEven(width), height: toEven(height) }, "yuv420p");
}

/** The pictures, the first of them at time 0, since players differ in what they make of a late start. */
export function decodeFromZero(source: PictureSource, canvas: Canvas): ReturnType<typeof withEndTimes> {
  async function* decode(): AsyncGenerator<DecodedPicture> {
    let isFirst = true;
    for await (const picture of source.decode(canvas)) {
      if (isFirst && picture.time > maxStartSeconds) yield { pixels: createBlackPixels(canvas), time: 0 };
      yield isFirst && picture.time <= maxStartSeconds ? { ...picture, time: 0 } : picture;
      isFirst = false;
    }
    if (isFirst) throw createDamagedMediaError("no picture was found in it.");
  }
  return withEndTimes(decode());
}

function createBlackPixels({ byteLength, planes }: Canvas): Uint8Array {
  const pixels = new Uint8Array(byteLength);
  for (const { offset, black } of planes) pixels.fill(black, offset);
  return pixels;
}
