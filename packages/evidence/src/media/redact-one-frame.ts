/** A trial of the installed ffmpeg, for the doctor. Some builds lack the encoder for H.264, or come without ffprobe. */
import { buffer } from "node:stream/consumers";
import { encodeMovie, pictureTrackOf, soundTrackOf } from "./encode-movie.ts";
import { createDamagedMediaError } from "./ffmpeg.ts";
import { openFilePicture, openMediaFile } from "./media-file.ts";
import { createCanvas, paintBoxes } from "./paint.ts";
import type { ScratchFile } from "./scratch-file.ts";

const side = 32;
const white = 235;
const box = { reason: "a trial", moments: [{ at: 0, x: 0, y: 0, width: 1, height: 0.5 }] };

/** The trial's few bytes need no disk. */
const scratch: ScratchFile = {
  async store(chunks) {
    const bytes = new Uint8Array(await buffer(chunks));
    return { size: bytes.length, read: async (from, to) => bytes.subarray(from, to) };
  },
  async [Symbol.asyncDispose]() {},
};

async function* yieldOnly<T>(value: T): AsyncGenerator<T> {
  yield value;
}

/**
 * Covers the upper half of a white picture, encodes it with sound as a release is, and decodes it again.
 * @throws USAGE: `data.problem` is no_ffmpeg or format; USAGE_FILE
 */
export async function redactOneFrame(): Promise<void> {
  const canvas = createCanvas("yuv420p", side, side);
  const pixels = new Uint8Array(canvas.byteLength).fill(128).fill(white, 0, side * side);
  paintBoxes(pixels, canvas, [box], 0, 1);
  const tracks = [
    pictureTrackOf(yieldOnly({ pixels, time: 0 }), canvas, { codec_type: "video" }, "release"),
    soundTrackOf(yieldOnly(new Uint8Array(4 * 4800)), { sampleRate: 48_000, channels: 1 }, 1),
  ];
  const bytes = await encodeMovie(tracks, { scratch });
  const file = await openMediaFile(await scratch.store(bytes()));
  const track = file.tracks.find(({ kind }) => kind === "picture");
  const [picture] = track
    ? await Array.fromAsync(openFilePicture(file, track, { onProgress() {} }).decode(canvas))
    : [];
  const [first = white, last = 0] = [picture?.pixels[0], picture?.pixels[side * side - 1]];
  if (first > white / 2 || last < white / 2) throw createDamagedMediaError("the trial frame came out wrong.");
}
