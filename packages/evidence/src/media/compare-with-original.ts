/**
 * Checks a redacted copy against its original: renders the signed recipe again, and compares. Another version of ffmpeg
 * encodes other bytes, so files that differ are decoded, and may differ by what encoders lose.
 */
import { AttestryError, type Content, equalBytes, type ProofFile } from "@attestry/core";
import { containerOf } from "@attestry/core/frames";
import { mediaFormatOf } from "@attestry/core/internal/rendering";
import type { MediaInput } from "./ffmpeg.ts";
import type { Canvas, Plane } from "./paint.ts";
import { createTrackCanvas, type DecodedPicture, decodePictures } from "./picture-codec.ts";
import { type ProbedTrack, probeTracks } from "./probe.ts";
import { hasDigest, type RenderRequest, render } from "./render.ts";
import { bytesOf } from "./scratch-file.ts";
import { decodeSound, type SampleFormat, sampleFormatOf } from "./sound-codec.ts";

export type RedactionComparison =
  /** `same`: byte for byte. `alike`: no picture and no sound differs by more than encoders do. */
  | { readonly result: "same" | "alike" }
  /** `at`: the first second of the redacted copy that differs. */
  | { readonly result: "differs"; readonly what: "tracks" | "picture" | "sound"; readonly at: number };

/** The side of a compared block, in pixels. */
const blockSize = 8;
/** The mean difference in a block of pixels, from 0 to 255, that encoders stay below. */
const maxPixelNoise = 14;
/** Encoders change a tenth of a second of sound by less than this share of its loudness, plus `maxSoundNoise`. */
const maxLoudnessShare = 0.6;
/** A share of full scale. */
const maxSoundNoise = 0.003;

/**
 * @param redactedCopy its proof must have a recipe and a source
 * @param original `proof` is needed only if the redacted copy was made from a clip
 * @throws as `render`
 */
export async function compareWithOriginal(
  redactedCopy: { readonly content: Content; readonly proof: ProofFile },
  original: Omit<RenderRequest, "recipe" | "proof"> & { readonly proof?: ProofFile | undefined },
): Promise<RedactionComparison> {
  const { statement, source } = redactedCopy.proof;
  if (statement.recipe === undefined || source === undefined)
    throw new AttestryError("USAGE", "This file's proof has no recipe and source, so it cannot be made again.");
  if (statement.recipe.edits !== undefined) {
    if (!(await hasDigest(bytesOf(original.content), source.proof.statement.digest)))
      throw new AttestryError("VERIFY_DIGEST");
    const message = "That is its original, but only a recording or photo that Attestry redacted can be made again.";
    throw new AttestryError("USAGE", `${message} Open both files, and compare them.`);
  }
  const { frames: _, ...sourceProof } = source.proof;
  const isSameProof =
    original.proof !== undefined && equalBytes(original.proof.statement.entry, sourceProof.statement.entry);
  const rerendered = await render({
    ...original,
    recipe: statement.recipe,
    isRepeat: true,
    proof: (isSameProof && original.proof) || sourceProof,
  });
  if (await hasDigest(rerendered.bytes(), statement.digest)) return { result: "same" };

  const head = await redactedCopy.content.read(0, Math.min(1024, redactedCopy.content.size));
  const formats = { jpeg: "jpeg_pipe", png: "png_pipe", wav: "wav", mp3: "mp3", video: "mov" };
  const format = containerOf(head) === "transport" ? "mpegts" : formats[mediaFormatOf(head).format ?? "video"];
  const inputs = [rerendered.bytes, () => bytesOf(redactedCopy.content)].map((bytes) => ({ format, bytes })) as [
    MediaInput,
    MediaInput,
  ];
  const expectedTracks = await probeTracks(inputs[0]);
  const actualTracks = await probeTracks(inputs[1]);
  if (JSON.stringify(expectedTracks.map(displayPropertiesOf)) !== JSON.stringify(actualTracks.map(displayPropertiesOf)))
    return { result: "differs", what: "tracks", at: 0 };
  for (const [index, trackInfo] of expectedTracks.entries()) {
    const trackIndex = expectedTracks
      .slice(0, index)
      .filter(({ codec_type }) => codec_type === trackInfo.codec_type).length;
    if (trackInfo.codec_type === "video") {
      const canvas = createTrackCanvas(trackInfo, format.endsWith("_pipe") ? "gbrap" : "yuv420p");
      const decode = (input: MediaInput) => decodePictures({ input, trackIndex, inputArgs: ["-noautorotate"] }, canvas);
      const difference = await findFirstDifference(inputs, decode, (a, b) => arePicturesAlike(a, b, canvas));
      const start = Number(trackInfo.start_time) || 0;
      if (difference !== undefined)
        return { result: "differs", what: "picture", at: Math.max(0, difference.item.time - start) };
    } else if (trackInfo.codec_type === "audio") {
      const sampleFormat = sampleFormatOf(trackInfo);
      const decode = (input: MediaInput) => decodeSound({ input, trackIndex }, sampleFormat);
      const difference = await findFirstDifference(inputs, decode, (a, b) => isSoundAlike(a, b, sampleFormat));
      if (difference !== undefined) return { result: "differs", what: "sound", at: difference.index };
    } else return { result: "differs", what: "tracks", at: 0 }; // subtitles and data are compared only byte for byte
  }
  return { result: "alike" };
}

/** What decides how a track is shown, beside its frames. */
function displayPropertiesOf(track: ProbedTrack): unknown {
  const rotation = track.side_data_list?.find((sideData) => sideData.displaymatrix !== undefined)?.displaymatrix;
  return [
    track.codec_type,
    track.width,
    track.height,
    track.sample_aspect_ratio,
    track.sample_rate,
    track.channels,
    rotation,
  ];
}

async function findFirstDifference<T>(
  [expectedInput, actualInput]: readonly [MediaInput, MediaInput],
  decode: (input: MediaInput) => AsyncGenerator<T>,
  areAlike: (a: T, b: T) => boolean,
): Promise<{ readonly index: number; readonly item: T } | undefined> {
  const actualItems = decode(actualInput);
  try {
    let index = 0;
    for await (const item of decode(expectedInput)) {
      const actual = await actualItems.next();
      if (actual.done || !areAlike(item, actual.value)) return { index, item };
      index += 1;
    }
    const extra = await actualItems.next();
    return extra.done ? undefined : { index, item: extra.value };
  } finally {
    await actualItems.return(undefined);
  }
}

function arePicturesAlike(a: DecodedPicture, b: DecodedPicture, { planes }: Canvas): boolean {
  const differs = (plane: Plane): boolean => hasDifferentBlock(plane, a.pixels, b.pixels);
  return Math.abs(a.time - b.time) <= 0.005 && !planes.some(differs);
}

function hasDifferentBlock({ offset, width, height }: Plane, a: Uint8Array, b: Uint8Array): boolean {
  const sums = new Uint32Array(Math.ceil(width / blockSize));
  for (let row = 0; row < height; row++) {
    if (row % blockSize === 0) sums.fill(0);
    for (let column = 0, position = offset + row * width; column < width; column++, position++) {
      const cell = (column / blockSize) | 0;
      sums[cell] = (sums[cell] as number) + Math.abs((a[position] as number) - (b[position] as number));
      if ((sums[cell] as number) > maxPixelNoise * blockSize ** 2) return true;
    }
  }
  return false;
}

function isSoundAlike(a: Uint8Array, b: Uint8Array, { sampleRate, channels }: SampleFormat): boolean {
  if (a.length !== b.length) return false;
  const [expected, actual] = [a, b].map(({ buffer, length }) => new Int32Array(buffer, 0, length / 4)) as [
    Int32Array,
    Int32Array,
  ];
  const windowSamples = Math.ceil(sampleRate / 10) * channels;
  for (let start = 0; start < expected.length; start += windowSamples) {
    let loudness = 0;
    let difference = 0;
    for (let index = start; index < Math.min(expected.length, start + windowSamples); index++) {
      loudness += Math.abs(expected[index] as number);
      difference += Math.abs((expected[index] as number) - (actual[index] as number));
    }
    if (difference > maxLoudnessShare * loudness + maxSoundNoise * windowSamples * 2 ** 31) return false;
  }
  return true;
}
