/** Renders seeded recipes for many kinds of video, decodes each release, and looks for what was to be hidden. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, describe, test } from "node:test";
import { type Recipe, type RecordingSpan, sha256 } from "@attestry/core";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { signVideo } from "../../../core/test-kit/video.ts";
import { randomFrom } from "../../test-kit/marked-media.ts";
import { render } from "./render.ts";
import { openScratchFile } from "./scratch-file.ts";

const folder = mkdtempSync(join(tmpdir(), "attestry-render-"));
after(() => rmSync(folder, { recursive: true }));
const at = (name: string): string => join(folder, name);
const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? 51);
const [width, height, side, seconds, soundRate] = [96, 64, 12, 9, 48_000];

const isIn = (spans: readonly RecordingSpan[], time: number): boolean =>
  spans.some(({ from, to }) => time >= from && time < to);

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

async function release(path: string, recipe: Recipe, out: string): Promise<void> {
  const bytes = new Uint8Array(readFileSync(path));
  const proof = await signVideo(bytes);
  await using scratch = await openScratchFile(folder);
  const made = await render({ content: contentOf(bytes), proof, recipe, scratch, onProgress() {} });
  assert.equal(readdirSync(folder).filter((name) => name.startsWith(".")).length, 0, "the scratch file has no name");
  writeFileSync(out, await buffer(made.bytes()));
}

const cameras = [
  { rate: 1, rotation: 0, keys: 4, container: "mp4", codec: "libx264", sound: "aac" },
  { rate: 29.97, rotation: 90, keys: 1, container: "mp4", codec: "libx264", sound: "aac" },
  { rate: 12.5, rotation: 180, keys: 9, container: "mov", codec: "libx264", sound: "pcm_s16le" },
  { rate: 5, rotation: 270, keys: 2.5, container: "mp4", codec: "libx265", sound: "aac" },
  { rate: 25, rotation: 0, keys: 0.5, container: "ts", codec: "libx264", sound: "mp2" },
] as const;

describe("a release", { skip: withoutFfmpeg }, () => {
  for (const [number, { rate, rotation, keys, container, codec, sound }] of cameras.entries()) {
    const name = `${rate} pictures a second, turned by ${rotation}°, key frames every ${keys} s, ${codec} and ${sound} in ${container}`;
    test(`has nothing of the marked pattern and tone: ${name} (seed ${seed})`, async () => {
      const random = randomFrom(seed * 7919 + number * 104_729);
      const [shownWidth, shownHeight] = rotation % 180 === 0 ? [width, height] : [height, width];
      const moments = [random(1, 2), random(3, 4), random(5, 7)].map((time) => ({
        ...{ at: time, x: random(0, 0.7), y: random(0, 0.7) },
        ...{ width: (side + 2) / shownWidth, height: (side + 2) / shownHeight },
      }));
      const box = { reason: "a minor", from: random(1, 3), to: random(5, 8), moments };
      const [mute, cut] = [
        { reason: "a name", from: random(2, 3), to: random(3.2, 4) },
        { from: random(4.5, 5), to: random(5.2, 5.5) },
      ];
      const recipe = { boxes: [box], mutes: [mute], from: random(0.3, 1), to: random(7.5, 8.5), without: [cut] };
      const withheld = [{ from: 0, to: recipe.from }, cut, { from: recipe.to, to: seconds + 1 }];

      const count = Math.ceil(seconds * rate);
      const pixels = new Uint8Array(count * width * height).fill(110);
      for (let frame = 0; frame < count; frame++) {
        const time = frame / rate;
        const [before = moments[0], later = moments[2]] = [
          moments.findLast((one) => one.at <= time),
          moments.find((one) => one.at > time),
        ];
        assert.ok(before && later);
        const share = later.at > before.at ? (time - before.at) / (later.at - before.at) : 0;
        const left = Math.ceil((before.x + share * (later.x - before.x)) * shownWidth);
        const top = Math.ceil((before.y + share * (later.y - before.y)) * shownHeight);
        const marked = (x: number, y: number): boolean =>
          isIn(withheld, time + 0.003) ||
          (isIn([box], time + 0.003) && x >= left && x < left + side && y >= top && y < top + side);
        for (let pixel = 0; pixel < width * height; pixel++) {
          const [x, y] = [pixel % shownWidth, Math.floor(pixel / shownWidth)];
          if (marked(x, y)) pixels[frame * width * height + pixel] = ((x >> 1) + (y >> 1)) % 2 === 0 ? 235 : 20;
        }
      }
      // MPEG's sound is decoded 10 milliseconds late.
      const loud = [mute, ...withheld].map(({ from, to }) => ({
        from: from + 0.004,
        to: to - (sound === "mp2" ? 0.015 : 0.004),
      }));
      const samples = Int16Array.from({ length: seconds * soundRate }, (_, sample) =>
        isIn(loud, sample / soundRate) ? 20_000 * Math.sin(sample / 5) : 1500 * Math.sin(sample / 30),
      );
      writeFileSync(at("pixels"), pixels);
      writeFileSync(at("samples"), samples);
      const [upright, original, out] = ["upright", "original", "release"].map((file) => at(`${file}.${container}`)) as [
        string,
        string,
        string,
      ];
      const turn = { 0: "null", 90: "transpose=clock", 180: "hflip,vflip", 270: "transpose=cclock" }[rotation];
      ffmpeg(
        ...[
          "-f",
          "rawvideo",
          "-pix_fmt",
          "gray",
          "-s",
          `${shownWidth}x${shownHeight}`,
          "-r",
          `${rate}`,
          "-i",
          at("pixels"),
        ],
        ...[
          "-f",
          "s16le",
          "-ar",
          `${soundRate}`,
          "-i",
          at("samples"),
          "-vf",
          turn,
          "-pix_fmt",
          "yuv420p",
          "-c:v",
          codec,
        ],
        ...["-preset", "veryfast", "-crf", "12", "-g", `${Math.round(keys * rate)}`, "-sc_threshold", "0"],
        ...(codec === "libx265" ? ["-x265-params", "log-level=none:pools=none:scenecut=0"] : []),
        ...["-c:a", sound, "-b:a", "192k", rotation === 0 ? original : upright],
      );
      if (rotation !== 0) turnTrack(upright, original, rotation);

      const before = look(original);
      assert.ok(before.marks > 0 && before.tone > 0);
      await release(original, recipe, out);
      const { marks, tone, grey, hum } = look(out);
      assert.deepEqual({ marks, tone }, { marks: 0, tone: 0 }, JSON.stringify(recipe));
      assert.ok(grey > 0.6 && hum > 1, `the rest is there: ${grey} of the pixels, ${hum} seconds of sound`);
    });
  }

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

/** Writes the rotation, counter-clockwise, into the first track's matrix. ffmpeg's option for it depends on its version. */
function turnTrack(from: string, to: string, degrees: number): void {
  const file = readFileSync(from);
  const [cos, sin] = [Math.cos, Math.sin].map((of) => Math.round(of((degrees * Math.PI) / 180)) * 65_536) as [
    number,
    number,
  ];
  const matrix = file.indexOf("tkhd", file.lastIndexOf("moov")) + 44;
  for (const [index, value] of [cos, -sin, 0, sin, cos].entries()) file.writeInt32BE(value, matrix + 4 * index);
  writeFileSync(to, file);
}
