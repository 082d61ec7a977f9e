/** Clips and mutes a WAV or MP3 file. The copy is made from bare samples, so it has no tags and no cover art. */
import { AttestryError } from "@attestry/core";
import { withheldSpansOf } from "@attestry/core/internal/released-time";
import { checkRangesDecoded } from "./check-ranges.ts";
import { probeTracks } from "./probe.ts";
import { createRecipeMismatchError, type Rendering, type RenderJob } from "./render-job.ts";
import { bytesOf } from "./scratch-file.ts";
import { decodeSound, editSound, encodeSound, measureSound, type SampleFormat, sampleFormatOf } from "./sound-codec.ts";

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function renderSoundFile(job: RenderJob, format: "wav" | "mp3"): Promise<Rendering> {
  const { content, recipe, scratch, signal } = job;
  if (recipe.boxes.length > 0)
    throw createRecipeMismatchError("A sound file has no picture to cover. It can be muted and cut.");
  let bytesRead = 0;
  async function* readCounting(): AsyncGenerator<Uint8Array> {
    bytesRead = 0;
    for await (const chunk of bytesOf(content)) {
      yield chunk;
      bytesRead += chunk.length;
    }
  }
  const input = { format, bytes: readCounting };
  const track = (await probeTracks(input, signal)).find(({ codec_type }) => codec_type === "audio");
  const sampleFormat = sampleFormatOf(track);
  let decodedSeconds = 0;
  let releasedSeconds = 0;
  const decodedSound = measureSound(decodeSound({ input, signal }, sampleFormat), sampleFormat, (seconds) => {
    decodedSeconds = seconds;
  });
  const edits = { startSeconds: 0, mutedSpans: recipe.mutes, cutSpans: withheldSpansOf(recipe) };
  const editedSound = editSound(decodedSound, sampleFormat, edits, () => job.onProgress(bytesRead / content.size));
  const bits = /^pcm_.(24|32|64)/.test(track?.codec_name ?? "") ? 24 : 16;
  const mp3Args = [
    "-c:a",
    "libmp3lame",
    "-b:a",
    sampleFormat.sampleRate < 16_000 ? "64k" : "160k",
    "-write_xing",
    "0",
    "-id3v2_version",
    "0",
  ];
  const outputArgs = format === "wav" ? ["-f", `s${bits}le`] : [...mp3Args, "-f", "mp3"];
  const releasedSound = measureSound(editedSound, sampleFormat, (seconds) => {
    releasedSeconds = seconds;
  });
  const body = await scratch.store(encodeSound(releasedSound, sampleFormat, { outputArgs, signal }));
  if (releasedSeconds === 0) throw createRecipeMismatchError("There is no sound between these positions.");
  checkRangesDecoded(job, decodedSeconds);
  const header = format === "wav" ? [encodeWavHeader(sampleFormat, bits, body.size)] : [];
  return {
    recipe,
    extension: `.${format}`,
    contentType: format === "wav" ? "audio/wav" : "audio/mpeg",
    async *bytes() {
      yield* header;
      yield* bytesOf(body);
      if (format === "wav" && body.size % 2 === 1) yield Uint8Array.of(0);
    },
  };
}

/** ffmpeg cannot write the lengths into a pipe. */
function encodeWavHeader({ sampleRate, channels }: SampleFormat, bits: number, length: number): Uint8Array {
  if (length > 2 ** 32 - 40)
    throw new AttestryError("USAGE", "A WAV file holds at most 4 GB. Release the sound in parts.", {
      data: { problem: "too_large" },
    });
  const header = Buffer.from("RIFF....WAVEfmt ....................data....", "latin1");
  const frameBytes = (channels * bits) / 8;
  const uint32Fields = {
    4: 36 + length + (length % 2),
    16: 16,
    24: sampleRate,
    28: sampleRate * frameBytes,
    40: length,
  };
  for (const [offset, value] of Object.entries(uint32Fields)) header.writeUInt32LE(value, Number(offset));
  for (const [offset, value] of Object.entries({ 20: 1, 22: channels, 32: frameBytes, 34: bits }))
    header.writeUInt16LE(value, Number(offset));
  return header;
}
