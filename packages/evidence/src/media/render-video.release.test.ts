/** Renders seeded recipes for many kinds of video, and looks for what was to be hidden: decoded, and in the bytes. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, describe, test } from "node:test";
import { type Recipe, type RecordingSpan, sha256 } from "@attestry/core";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { readMisreadSample } from "../../../core/test-kit/misread-sound.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { signVideo } from "../../../core/test-kit/video.ts";
import { useNewestFfmpeg, withoutNewestFfmpeg } from "../../test-kit/newest-ffmpeg.ts";
import {
  describeCamera,
  type SeededCamera,
  seededCameras,
  soundRate,
  writeSeededVideo,
} from "../../test-kit/seeded-video.ts";
import { render } from "./render.ts";
import { openScratchFile } from "./scratch-file.ts";
import { makeWorkingCopy } from "./working-copy.ts";

const folder = mkdtempSync(join(tmpdir(), "attestry-render-"));
after(() => rmSync(folder, { recursive: true }));
const at = (name: string): string => join(folder, name);

function decoded(path: string, ...options: string[]): Buffer {
  return execFileSync("ffmpeg", ["-v", "error", "-xerror", "-i", path, ...options, "-"], { maxBuffer: 2 ** 26 });
}

/** The mark is the only thing that is bright, and the tone the only thing that is loud. */
function look(path: string): {
  readonly marks: number;
  readonly tone: number;
  readonly grey: number;
  readonly hum: number;
} {
  const pixels = decoded(path, "-map", "0:v", "-fps_mode", "passthrough", "-pix_fmt", "gray", "-f", "rawvideo");
  const sound = new Int16Array(new Uint8Array(decoded(path, "-map", "0:a", "-f", "s16le")).buffer);
  return {
    marks: pixels.filter((value) => value > 190).length,
    tone: sound.filter((value) => Math.abs(value) > 9000).length,
    grey: pixels.filter((value) => Math.abs(value - 110) < 20).length / pixels.length,
    hum: sound.filter((value) => Math.abs(value) > 500).length / soundRate,
  };
}

/** Returns the original's proof as the release's own includes it. */
async function release(path: string, recipe: Recipe, out: string): Promise<Uint8Array> {
  const bytes = new Uint8Array(readFileSync(path));
  const proof = await signVideo(bytes);
  await using scratch = await openScratchFile(folder);
  const made = await render({ content: contentOf(bytes), proof, recipe, scratch, onProgress() {} });
  assert.equal(readdirSync(folder).filter((name) => name.startsWith(".")).length, 0, "the scratch file has no name");
  writeFileSync(out, await buffer(made.bytes()));
  return made.source;
}

async function checkSeededRelease(camera: SeededCamera): Promise<void> {
  const original = at(`original.${camera.container}`);
  const out = at(`release.${camera.container}`);
  const { recipe, findLeaks } = await writeSeededVideo(camera, original);
  const before = look(original);
  assert.ok(before.marks > 0 && before.tone > 0);
  const sourceProof = await release(original, recipe, out);
  assert.deepEqual([...findLeaks(readFileSync(out)), ...findLeaks(sourceProof)], [], JSON.stringify(recipe));
  const { marks, tone, grey, hum } = look(out);
  assert.deepEqual({ marks, tone }, { marks: 0, tone: 0 }, JSON.stringify(recipe));
  assert.ok(grey > 0.6 && hum > 1, `the rest is there: ${grey} of the pixels, ${hum} seconds of sound`);
}

describe("a release", { skip: withoutFfmpeg }, () => {
  for (const camera of seededCameras)
    test(`has nothing of the marked pattern, tone and name: ${describeCamera(camera)}`, () =>
      checkSeededRelease(camera));

  for (const camera of sampleCases(seededCameras, 1))
    test(`by the newest ffmpeg has nothing of them: ${describeCamera(camera)}`, { skip: withoutNewestFfmpeg }, (t) => {
      useNewestFfmpeg(t);
      return checkSeededRelease(camera);
    });

  test("of a recording that version 0.4.0 misread has its true sound", async () => {
    const { bytes, proof } = readMisreadSample("recording");
    const boxes = [{ reason: "a plate", moments: [{ at: 0, x: 0, y: 0, width: 0.5, height: 0.5 }] }];
    await using scratch = await openScratchFile(folder);
    const made = await render({
      content: contentOf(bytes),
      proof,
      recipe: { boxes, mutes: [] },
      scratch,
      onProgress() {},
    });
    writeFileSync(at("silent.mov"), await buffer(made.bytes()));
    assert.deepEqual(decoded(at("silent.mov"), "-map", "0:a", "-f", "s16le"), Buffer.alloc(2 * 2 * 8000));
  });

  test("of a video with a byte in two samples is converted, and never spliced", async () => {
    const { bytes: sample, proof: signed } = readMisreadSample("recording");
    const bytes = Buffer.from(sample);
    const firstSound = bytes.lastIndexOf("stco") + 12;
    bytes.writeUInt32BE(bytes.readUInt32BE(firstSound) - 8, firstSound);
    const proof = { ...signed, statement: { ...signed.statement, digest: sha256(bytes) } };
    await using scratch = await openScratchFile(folder);
    const job = { content: contentOf(bytes), scratch, onProgress() {} };
    const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] };
    await assert.rejects(render({ ...job, proof, recipe }), { data: { problem: "damaged" } });
    const copy = await makeWorkingCopy({ ...job, choice: { picture: 1, sound: 2, dropsEarlySound: false } });
    assert.equal((await render({ ...job, proof, recipe: { ...recipe, ...copy.recipe } })).recipe.isConverted, true);
  });

  test("hides what was named on both sides of a jump in the time stamps, and refuses other times", async () => {
    const mark = "color=0x6e6e6e:s=96x64:r=10:d=6,drawbox=8:8:12:12:white:fill:enable='gte(t,4)+lt(t,2)'";
    const tone = "aevalsrc='sin(2000*t)*if(gt(t,4.1)+lt(t,1.9),0.6,0.05)':d=6:s=48000";
    const partAt = (offset: number): Buffer => {
      const path = at(`part-${offset}.ts`);
      ffmpeg(
        "-f",
        "lavfi",
        "-i",
        mark,
        "-f",
        "lavfi",
        "-i",
        tone,
        "-c:v",
        "libx264",
        "-g",
        "10",
        "-c:a",
        "aac",
        "-output_ts_offset",
        `${offset}`,
        path,
      );
      return readFileSync(path);
    };
    const first = partAt(100);
    writeFileSync(at("jump.ts"), Buffer.concat([first, partAt(39_700)]));
    writeFileSync(at("back.ts"), Buffer.concat([first, first]));
    const recipeFor = (spans: readonly RecordingSpan[], moment = 0): Recipe => {
      const moments = [{ at: moment, x: 0, y: 0, width: 0.3, height: 0.4 }];
      const mutes = spans.map((span) => ({ ...span, reason: "a minor" }));
      return { mutes, boxes: mutes.map((mute) => ({ ...mute, moments })) };
    };
    const spans = [
      { from: 0, to: 2 },
      { from: 4, to: 39_602 },
      { from: 39_604, to: 39_607 },
    ];
    const before = look(at("jump.ts"));
    assert.ok(before.marks > 0 && before.tone > 0);
    await release(at("jump.ts"), recipeFor(spans), at("joined.ts"));
    const { marks, tone: loud, hum } = look(at("joined.ts"));
    assert.deepEqual([marks, loud], [0, 0]);
    assert.ok(hum > 2 && hum < 4, `${hum} seconds of sound are left`);
    for (const recipe of [recipeFor([{ from: 10, to: 12 }]), recipeFor(spans, 10)])
      await assert.rejects(release(at("jump.ts"), recipe, at("none.ts")), { data: { problem: "jump" } });
    const bytes = new Uint8Array(readFileSync(at("back.ts")));
    const { frames: _, ...proof } = await signVideo(new Uint8Array(first));
    await using scratch = await openScratchFile(folder);
    const order = { content: contentOf(bytes), recipe: recipeFor(spans), scratch, onProgress() {} };
    const statement = { ...proof.statement, digest: sha256(bytes) };
    await assert.rejects(render({ ...order, proof: { ...proof, statement } }), { data: { problem: "backwards" } });
  });

  test("has no captions or positions from the pictures' stream or the container, unless they are chosen", async () => {
    const data = "h264_metadata=sei_user_data=17ee8c60f84d11d98cd60800200c9a66+Dana at 47.61N";
    const tags = ["-metadata", "location=+47.6100-122.3300/", "-metadata", "title=Dana"];
    ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x64:r=5:d=3", "-g", "5", "-bsf:v", data, ...tags, at("data.mp4"));
    const boxes = [{ reason: "a plate", from: 2, moments: [{ at: 0, x: 0, y: 0, width: 0.5, height: 0.5 }] }];
    await release(at("data.mp4"), { boxes, mutes: [] }, at("without.mp4"));
    assert.doesNotMatch(readFileSync(at("without.mp4"), "latin1"), /Dana|47\.61|loci|udta/);
    await release(at("data.mp4"), { boxes, mutes: [], keepsEmbedded: true }, at("with.mp4"));
    assert.match(readFileSync(at("with.mp4"), "latin1"), /Dana at 47\.61N/);
  });
});
