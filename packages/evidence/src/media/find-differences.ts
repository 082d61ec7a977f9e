/** Finds the seconds in which an edited track differs from its original by more than encoding it again explains. */
import type { RecordingSpan } from "@attestry/core";
import { type DecodeSource, decodeChannelSound } from "./framed-video.ts";
import { type Canvas, createCanvas, type Plane } from "./paint.ts";
import { type DecodedPicture, decodePictures } from "./picture-codec.ts";
import type { ProbedTrack } from "./probe.ts";
import { sampleFormatOf } from "./sound-codec.ts";
import { shownSizeOf } from "./track-source.ts";

export interface ComparedTrack extends DecodeSource {
  readonly probed: ProbedTrack;
}

export interface TrackPair {
  readonly original: ComparedTrack;
  readonly edited: ComparedTrack;
  /** How much to compare, from the start time of each track. */
  readonly seconds: number;
}

/** Larger pictures are scaled down to this many pixels on their longer side. */
const maxSide = 960;
/**
 * Encoders change the pixels of a block, on a scale from 0 to 255, by less than `noise` plus a share of the block's
 * contrast. Small blocks find a small box. Large blocks average the noise out, and so find a faint blur.
 */
const blockLimits = [
  { side: 8, noise: 12, contrastShare: 0.4 },
  { side: 16, noise: 6, contrastShare: 0.15 },
] as const;
/**
 * A blurred face in a dark picture differs less than a noisy picture that was encoded again. But encoders keep a block's
 * shape, which is the mean brightness of each of its cells, and a blur does not.
 */
const shapeLimit = { side: 16, cellSide: 4, noise: 2.5, contrastShare: 0.3 } as const;
/** An edit with another frame rate shows a picture up to this many seconds early or late. */
const maxPictureShift = 0.045;

const sampleRate = 8000;
/** Sound is compared in windows of 50 milliseconds, and editors shift it by less than one window. */
const windowSamples = 400;
/** The mean square of a window at -60 dB. Anything quieter has nothing to hide. */
const silentPower = (2 ** 31 / 1000) ** 2;
/** Sound that was only encoded again keeps this much of its shape, and of its power. */
const minCorrelation = 0.8;
const minPowerShare = 0.06;

/** The spans count from the original's start time. @throws USAGE, USAGE_FILE */
export function findDifferences(pair: TrackPair): Promise<RecordingSpan[]> {
  return pair.original.probed.codec_type === "video" ? findPictureDifferences(pair) : findSoundDifferences(pair);
}

async function findPictureDifferences({ original, edited, seconds }: TrackPair): Promise<RecordingSpan[]> {
  const { width, height } = shownSizeOf(original.probed);
  const scale = Math.min(1, maxSide / Math.max(width, height));
  const canvas = createCanvas("yuv420p", Math.ceil(width * scale), Math.ceil(height * scale));
  async function* decode(track: ComparedTrack): AsyncGenerator<DecodedPicture> {
    for await (const { pixels, time } of decodePictures(track, canvas)) yield { pixels, time: time - track.startTime };
  }

  const spans: RecordingSpan[] = [];
  await using editedPictures = withNeighbors(decode(edited));
  let [, nearest, next] = (await editedPictures.next()).value ?? [];
  for await (const [before, picture, after] of withNeighbors(decode(original))) {
    const { time } = picture;
    const until = after?.time ?? time + Math.max(maxPictureShift, time - (before?.time ?? time));
    if (time >= seconds) break;
    if (until <= 0) continue;

    while (nearest && next && next.time - time < time - nearest.time)
      [, nearest, next] = (await editedPictures.next()).value ?? [];
    const shown = nearest;
    const isShown = (candidate: DecodedPicture | undefined): boolean =>
      shown !== undefined &&
      candidate !== undefined &&
      (candidate === picture || Math.abs(candidate.time - shown.time) < maxPictureShift) &&
      isSamePicture(canvas, candidate.pixels, shown.pixels);
    if (![picture, before, after].some(isShown)) addSpan(spans, { from: time, to: until });
  }
  return spans;
}

function isSamePicture({ planes }: Canvas, original: Uint8Array, edited: Uint8Array): boolean {
  const isChanged = (plane: Plane): boolean =>
    blockLimits.some((limit) => hasChangedBlock(plane, limit, [original, edited]));
  return !planes.some(isChanged) && !hasChangedShape(planes[0] as Plane, [original, edited]);
}

function hasChangedShape({ width, height }: Plane, [original, edited]: readonly [Uint8Array, Uint8Array]): boolean {
  const { side, noise, contrastShare } = shapeLimit;
  for (let top = 0; top + side <= height; top += side) {
    for (let left = 0; left + side <= width; left += side) {
      const shape = readShape(original, top * width + left, width);
      const change = readShape(edited, top * width + left, width).map((mean, cell) => mean - (shape[cell] as number));
      if (deviationOf(change) > noise + contrastShare * deviationOf(shape)) return true;
    }
  }
  return false;
}

/** The mean of each cell in the block that begins at `start`. */
function readShape(pixels: Uint8Array, start: number, width: number): number[] {
  const { side, cellSide } = shapeLimit;
  const means: number[] = [];
  for (let top = start; top < start + side * width; top += cellSide * width) {
    for (let corner = top; corner < top + side; corner += cellSide) {
      let sum = 0;
      for (let row = corner; row < corner + cellSide * width; row += width)
        for (let index = row; index < row + cellSide; index++) sum += pixels[index] as number;
      means.push(sum / cellSide ** 2);
    }
  }
  return means;
}

function deviationOf(values: readonly number[]): number {
  const mean = values.reduce((sum, value) => sum + value) / values.length;
  return Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length);
}

function hasChangedBlock(
  { offset, width, height }: Plane,
  { side, noise, contrastShare }: (typeof blockLimits)[number],
  [original, edited]: readonly [Uint8Array, Uint8Array],
): boolean {
  const [blockWidth, blockHeight] = [Math.min(side, width), Math.min(side, height)];
  const area = blockWidth * blockHeight;
  for (let top = 0; top < height; top += side) {
    for (let left = 0; left < width; left += side) {
      // The last block of a row or column overlaps its neighbor, so that every block has its full size.
      const start = offset + Math.min(top, height - blockHeight) * width + Math.min(left, width - blockWidth);
      let difference = 0;
      let sum = 0;
      let squares = 0;
      for (let row = start; row < start + blockHeight * width; row += width) {
        for (let index = row; index < row + blockWidth; index++) {
          const value = original[index] as number;
          difference += Math.abs(value - (edited[index] as number));
          sum += value;
          squares += value * value;
        }
      }
      const contrast = Math.sqrt(squares * area - sum * sum) / area;
      if (difference / area > noise + contrastShare * contrast) return true;
    }
  }
  return false;
}

async function findSoundDifferences({ original, edited, seconds }: TrackPair): Promise<RecordingSpan[]> {
  const channels = Math.min(sampleFormatOf(original.probed).channels, sampleFormatOf(edited.probed).channels);
  async function* decodeWindows(track: ComparedTrack): AsyncGenerator<Int32Array> {
    for await (const { buffer, length } of decodeChannelSound(track, { sampleRate, channels }, seconds)) {
      const samples = new Int32Array(buffer, 0, length / 4);
      for (let start = 0; start < samples.length; start += windowSamples * channels)
        yield samples.subarray(start, start + windowSamples * channels);
    }
  }

  const spans: RecordingSpan[] = [];
  const windowSeconds = windowSamples / sampleRate;
  const surroundings = new Int32Array(3 * windowSamples * channels);
  await using editedWindows = withNeighbors(decodeWindows(edited));
  let position = 0;
  let offset = windowSamples;
  for await (const window of decodeWindows(original)) {
    surroundings.fill(0);
    for (const [index, samples = []] of ((await editedWindows.next()).value ?? []).entries())
      surroundings.set(samples, index * windowSamples * channels);

    const isAt = (candidate: number): boolean =>
      isSameSound(window, surroundings.subarray(candidate * channels), channels);
    const found = isAt(offset)
      ? offset
      : Array(2 * windowSamples)
          .keys()
          .find(isAt);
    if (found === undefined) addSpan(spans, { from: position * windowSeconds, to: (position + 1) * windowSeconds });
    offset = found ?? offset;
    position += 1;
  }
  // Encoders disturb a single window where a track begins or ends, and no word is that short.
  return spans.filter(({ from, to }) => to - from > 1.5 * windowSeconds);
}

/** Whether every channel of the original is silent, or can be heard in the edit. */
function isSameSound(original: Int32Array, edited: Int32Array, channels: number): boolean {
  for (let channel = 0; channel < channels; channel++) {
    let [originalPower, editedPower, product] = [0, 0, 0];
    for (let index = channel; index < original.length; index += channels) {
      const a = original[index] as number;
      const b = edited[index] as number;
      originalPower += a * a;
      editedPower += b * b;
      product += a * b;
    }
    const isHeard =
      editedPower > minPowerShare * originalPower && product > minCorrelation * Math.sqrt(originalPower * editedPower);
    if (!isHeard && originalPower > silentPower * windowSamples) return false;
  }
  return true;
}

function addSpan(spans: RecordingSpan[], { from, to }: RecordingSpan): void {
  const continued = spans.at(-1)?.to === from ? spans.pop() : undefined;
  spans.push({ from: continued?.from ?? from, to });
}

type Neighbors<T> = readonly [before: T | undefined, item: T, after: T | undefined];

async function* withNeighbors<T>(items: AsyncIterable<T>): AsyncGenerator<Neighbors<T>, undefined> {
  let before: T | undefined;
  let current: T | undefined;
  for await (const after of items) {
    if (current !== undefined) yield [before, current, after];
    [before, current] = [current, after];
  }
  if (current !== undefined) yield [before, current, undefined];
}
