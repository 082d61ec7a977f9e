import assert from "node:assert/strict";
import { test } from "node:test";
import { readMisreadSample } from "../../test-kit/misread-sound.ts";
import { contentOf } from "../../test-kit/recording.ts";
import { framesOf, signVideo, videoOf } from "../../test-kit/video.ts";
import { compareContent, type ProofFile, parseProofFile, sha256 } from "../index.ts";
import { boundedReaderOf, parseVideo, type Video } from "../media/open-video.ts";
import { type ClipChoice, clipRecording, indexVideo } from "./index.ts";
import { hasInconsistentTables, parseUncorrectedVideo } from "./signed-video.ts";

const recording = readMisreadSample("recording");
const earlierClip = readMisreadSample("clip");
const refusal = { code: "USAGE_FILE", data: { problem: "damaged" } };

const compare = (proof: ProofFile, bytes: Uint8Array) => compareContent(proof, sha256(bytes), contentOf(bytes));

async function clipOf(proof: ProofFile, bytes: Uint8Array, choice: ClipChoice) {
  const clip = await clipRecording(proof, contentOf(bytes), choice);
  return { bytes: Buffer.concat(await Array.fromAsync(clip.bytes())), proof: parseProofFile(clip.proof) };
}

async function readSound(video: Video | undefined): Promise<Buffer> {
  const units: Uint8Array[] = [];
  for await (const batch of video?.frames() ?? [])
    for (const frame of batch) if (frame.track === 1) units.push(Buffer.concat(frame.units));
  return Buffer.concat(units);
}

/** The video with the offset of the last track's first chunk changed. */
function withFirstSoundAt(video: Uint8Array, offsetOf: (offset: number) => number): Uint8Array {
  const copy = Buffer.from(video);
  const position = copy.lastIndexOf("co64", copy.indexOf("mdat")) + 16;
  copy.writeUInt32BE(offsetOf(copy.readUInt32BE(position)), position);
  return new Uint8Array(copy);
}

test("a clip of silence in µ-law is silent, also as earlier verifiers read it", async () => {
  const clip = await clipOf(await signVideo(recording.bytes), recording.bytes, { from: 1, to: 2 });
  const silence = Buffer.alloc(8000, 0xff);
  assert.deepEqual(await readSound(await parseVideo(boundedReaderOf(contentOf(clip.bytes)))), silence);
  assert.deepEqual(await readSound(await parseUncorrectedVideo(contentOf(clip.bytes))), silence);
  assert.equal((await compare(clip.proof, clip.bytes))?.isIntact, true);
});

test("what version 0.4.0 signed and cut of µ-law sound is judged as before", async () => {
  assert.equal((await compare(recording.proof, recording.bytes))?.isIntact, true);
  assert.equal((await compare(earlierClip.proof, earlierClip.bytes))?.isIntact, true);
  const retagged = Buffer.from(recording.bytes);
  retagged.write("Fake", retagged.lastIndexOf("Lavf"));
  assert.deepEqual((await compare(recording.proof, retagged))?.altered, []);
});

test("no further clip is cut by the frames that version 0.4.0 misread", async () => {
  await assert.rejects(clipOf(recording.proof, recording.bytes, { from: 1, to: 2 }), refusal);
  await assert.rejects(clipOf(earlierClip.proof, earlierClip.bytes, {}), refusal);
});

const video = videoOf(framesOf(4));
for (const [what, offsetOf] of [
  ["a picture's last byte", (offset: number) => offset - 1],
  ["a much later picture", (offset: number) => offset + 5000],
  ["the file's header", () => 40],
] as const)
  test(`a video whose sound includes ${what} is neither signed by frames nor cut`, async () => {
    const overlapping = withFirstSoundAt(video, offsetOf);
    const read = boundedReaderOf(contentOf(overlapping));
    assert.equal(await hasInconsistentTables(await parseVideo(read)), true);
    assert.equal(await indexVideo(read), undefined);
    await assert.rejects(clipOf(await signVideo(video), overlapping, { from: 2 }), refusal);
  });

test("a clip does not have its tracks' names", async () => {
  const named = Buffer.from(recording.bytes);
  named.write("Jane Roe 911", named.indexOf("VideoHandler"));
  const clip = await clipOf(await signVideo(named), named, {});
  assert.doesNotMatch(clip.bytes.toString("latin1"), /Jane|Handler/);
  assert.equal((await compare(clip.proof, clip.bytes))?.isIntact, true);
});
