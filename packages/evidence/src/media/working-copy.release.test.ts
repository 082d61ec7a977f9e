/** Finds the mark and the tone in the working copy of each format, redacts the original by that, and decodes the release. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { type Recipe, sha256 } from "@attestry/core";
import type { TrackChoice } from "@attestry/core/internal/redaction";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { signVideo } from "../../../core/test-kit/video.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { lookForMarks, type MarkedFormat, markedFormats, writeMarkedFile } from "../../test-kit/marked-media.ts";
import { openMediaFile } from "./media-file.ts";
import { render } from "./render.ts";
import { openScratchFile } from "./scratch-file.ts";
import { makeWorkingCopy } from "./working-copy.ts";

const options = { skip: withoutFfmpeg };
const formatOf = (name: string): MarkedFormat => markedFormats.find((format) => format.name === name) ?? assert.fail();
let sampleProof: Awaited<ReturnType<typeof signVideo>> | undefined;

async function open(t: TestContext, name: string, write: (path: string) => unknown) {
  const folder = temporaryFolder(t);
  const at = (file: string): string => join(folder, file);
  write(at(name));
  const bytes = new Uint8Array(readFileSync(at(name)));
  const scratch = await openScratchFile(folder);
  t.after(() => scratch[Symbol.asyncDispose]());
  const job = { content: contentOf(bytes), scratch, onProgress() {} };
  if (sampleProof === undefined) ffmpeg("-f", "lavfi", "-i", "color=s=16x16:d=1:r=1", at("sample.mp4"));
  sampleProof ??= await signVideo(new Uint8Array(readFileSync(at("sample.mp4"))));
  const { frames: _, ...unframed } = sampleProof;
  const proof = { ...unframed, statement: { ...unframed.statement, digest: sha256(bytes) } };
  return {
    at,
    async makeCopy(choice: Partial<TrackChoice> = {}) {
      const { tracks } = await openMediaFile(job.content);
      const [picture = 0, sound = 0] = ["picture", "sound"].map(
        (kind) => tracks.find((track) => track.kind === kind && track.isDefault)?.channel,
      );
      const copy = await makeWorkingCopy({ ...job, choice: { picture, sound, dropsEarlySound: false, ...choice } });
      writeFileSync(at("copy"), await buffer(copy.bytes()));
      return copy;
    },
    async release(recipe: Partial<Recipe>, isRepeat = false) {
      const made = await render({
        ...job,
        proof,
        isRepeat,
        usesDefaultTracks: true,
        recipe: { boxes: [], mutes: [], ...recipe },
      });
      writeFileSync(at("release"), await buffer(made.bytes()));
      return made;
    },
  };
}

const side = 100;

/** For each picture of the file, the area of the mark, if it has it. */
function findMarks(path: string) {
  const args = `-map 0:v -fps_mode passthrough -s ${side}x${side} -pix_fmt gray -f rawvideo -`.split(" ");
  const pixels = execFileSync("ffmpeg", ["-v", "error", "-i", path, ...args]);
  return Array.from({ length: pixels.length / side ** 2 }, (_, frame) => {
    const picture = pixels.subarray(frame * side ** 2, (frame + 1) * side ** 2);
    const bright = [...picture.keys()].filter((index) => (picture[index] as number) > 190);
    if (bright.length === 0) return undefined;
    const [x, y] = [Math.min(...bright.map((index) => index % side)), Math.floor((bright[0] as number) / side)];
    const [right, bottom] = [
      Math.max(...bright.map((index) => index % side)),
      Math.floor((bright.at(-1) as number) / side),
    ];
    return { x: (x - 3) / side, y: (y - 3) / side, width: (right - x + 7) / side, height: (bottom - y + 7) / side };
  });
}

function recipeByCopy(
  path: string,
  { recipe, frameTimes, peaks }: Awaited<ReturnType<typeof makeWorkingCopy>>,
): Recipe {
  const marks = frameTimes.length > 0 ? findMarks(path) : [];
  assert.equal(marks.length, frameTimes.length);
  const timeOf = (frame: number): number => (frameTimes[frame] as number) / 1000;
  const boxes = marks.flatMap((area, frame) =>
    area ? [{ reason: "a minor", from: timeOf(frame), to: timeOf(frame + 1), moments: [{ at: 0, ...area }] }] : [],
  );
  const isLoud = (peak: number): boolean => peak > 110;
  const mute = { reason: "a name", from: peaks.findIndex(isLoud) / 20, to: (peaks.findLastIndex(isLoud) + 1) / 20 };
  assert.ok(mute.from > 0 && boxes.length >= Math.min(1, marks.length), "the working copy has the mark and the tone");
  return { ...recipe, boxes, mutes: [mute] };
}

for (const [index, { seconds: _, ...format }] of markedFormats.entries())
  test(`a recipe that is set by the working copy hits its marks: ${format.name}`, options, async (t) => {
    const { at, makeCopy, release } = await open(t, format.name, (path) =>
      writeMarkedFile(format, path, 104_729 * index),
    );
    const { recipe } = await release(recipeByCopy(at("copy"), await makeCopy()));
    const { marks, tone, grey, hum } = lookForMarks(at("release"), format);
    assert.deepEqual({ marks, tone }, { marks: 0, tone: 0 }, JSON.stringify(recipe));
    assert.ok(
      grey > (format.pictureTiming ? 0.9 : 0.95) && hum > (format.soundTiming ? 2.5 : 3.3),
      `${grey} of the pixels, ${hum} s of sound`,
    );
    assert.deepEqual(recipe.isConverted ? "file" : recipe.reencoded, format.encodesAnew);
  });

test(
  "sound before the first picture is released, unless it is left out on purpose or was when it was signed",
  options,
  async (t) => {
    const format = formatOf("late-picture.mp4");
    const { at, makeCopy, release } = await open(t, format.name, (path) => writeMarkedFile(format, path, 1));
    const look = () => lookForMarks(at("release"), format);
    const copy = await makeCopy({ dropsEarlySound: true });
    assert.deepEqual([copy.recipe, copy.earlySeconds], [{ channels: [1, 2], from: 0 }, 0.8]);
    const { from: _, ...byPicture } = recipeByCopy(at("copy"), copy);
    for (const [recipe, isRepeat, isConverted] of [
      [{ ...byPicture, from: 0 }, false, undefined],
      [byPicture, true, undefined],
      [byPicture, false, true],
    ] as const) {
      assert.equal((await release(recipe, isRepeat)).recipe.isConverted, isConverted);
      const { marks, tone, hum } = look();
      assert.deepEqual([marks, tone, hum > 3.2], [0, 0, isConverted === true]);
    }
  },
);

test("a camera that players do not choose is released so that they play it, and alone", options, async (t) => {
  const format = formatOf("two-cameras.mp4");
  const { at, makeCopy, release } = await open(t, format.name, (path) => writeMarkedFile(format, path, 1));
  const { recipe } = await release({ ...(await makeCopy({ picture: 1 })).recipe, to: 1 });
  assert.deepEqual([findMarks(at("copy")).every(Boolean), recipe.channels, recipe.reencoded], [true, [1, 4], [1]]);
  assert.deepEqual(recipe.omittedTracks, [
    { channel: 2, kind: "picture" },
    { channel: 3, kind: "sound" },
  ]);
  const { tracks } = await openMediaFile(contentOf(new Uint8Array(readFileSync(at("release")))));
  assert.deepEqual(
    tracks.map(({ probed }) => probed.disposition?.default),
    [1, 1],
  );
  assert.deepEqual((await release({ to: 1 })).recipe.channels, [2, 4]);
  await assert.rejects(makeCopy({ picture: 3 }), { data: { problem: "unfit" } });
});

test("a sound that cannot be decoded is named and left out", options, async (t) => {
  const format = { ...formatOf("two-cameras.mp4"), name: "spatial.mov" };
  const edit = (file: Buffer): Buffer => {
    const entry = file.lastIndexOf("mp4a", file.lastIndexOf("stsd") + 16);
    file.write("apac", entry);
    file.write("free", file.indexOf("wave", entry));
    return file;
  };
  const { makeCopy, release } = await open(t, format.name, (path) => writeMarkedFile({ ...format, edit }, path, 1));
  assert.deepEqual((await makeCopy()).recipe.channels, [2, 3]);
  const { recipe, skippedChannels } = await release({ mutes: [{ reason: "a name", from: 1, to: 2 }] });
  assert.deepEqual([recipe.channels, skippedChannels], [[2, 3], [4]]);
  const omittedTracks = [
    { channel: 1, kind: "picture" },
    { channel: 4, kind: "sound" },
  ];
  assert.deepEqual(recipe.omittedTracks, omittedTracks);
  const claimed = { to: 0.5, isConverted: true, omittedTracks: [] };
  assert.deepEqual(
    (await release(claimed)).recipe.omittedTracks,
    omittedTracks,
    "the renderer alone says what is missing",
  );
});

test("a recorder's picture that nobody can decode is named, and its sound is still released", options, async (t) => {
  const format = formatOf("recorder.vob");
  // Copied from an MP4, the pictures lack their start codes and settings.
  const { at, makeCopy, release } = await open(t, format.name, (path) => {
    writeMarkedFile(format, `${path}.mp4`, 1);
    ffmpeg("-i", `${path}.mp4`, "-c:v", "copy", "-c:a", "mp2", path);
  });
  const { tracks } = await openMediaFile(contentOf(new Uint8Array(readFileSync(at(format.name)))));
  assert.equal(tracks.find(({ kind }) => kind === "picture")?.isDecodable, false);
  const { contentType, skippedChannels } = await release(recipeByCopy(at("copy"), await makeCopy()));
  assert.deepEqual([contentType, skippedChannels?.length], ["audio/mp4", 1]);
});

test("a stream whose clock jumps or runs backwards is converted, and cut exactly", options, async (t) => {
  for (const offset of [39_700, 10]) {
    const format = formatOf("dashcam.ts");
    const { at, makeCopy, release } = await open(t, format.name, (path) => {
      ffmpeg(
        ..."-f lavfi -i color=0x6e6e6e:s=96x64:r=10:d=4 -f lavfi -i sine=d=4:r=22050 -c:v libx264 -output_ts_offset 100".split(
          " ",
        ),
        `${path}.ts`,
      );
      writeMarkedFile({ ...format, container: `-output_ts_offset ${offset}` }, path, 1);
      writeFileSync(path, Buffer.concat([readFileSync(`${path}.ts`), readFileSync(path)]));
    });
    const copy = await makeCopy();
    assert.deepEqual([copy.recipe.isConverted, Math.round(copy.peaks.length / 20)], [true, 8]);
    const { boxes, mutes } = recipeByCopy(at("copy"), copy);
    const without = [...boxes, ...mutes].map(({ from = 0, to = 0 }) => ({ from, to }));
    await release({ ...copy.recipe, from: 3, without });
    const { marks, tone, hum } = lookForMarks(at("release"), format);
    assert.deepEqual([marks, tone, hum > 3 && hum < 4.6], [0, 0, true], `${hum} s`);
    await assert.rejects(release({ ...copy.recipe, from: 20 }), { data: { problem: "unfit" } });
  }
});

test("a HEIC photo of tiles is shown upright, and covered there", options, async (t) => {
  // libheif wrote it: 150 × 100 pixels in tiles of 64, turned clockwise. It shows the mark from 69, 100 to 90, 131.
  const photo = readFileSync(new URL("../../test-kit/turned-tiles.heic", import.meta.url));
  const { at, makeCopy, release } = await open(t, "photo.heic", (path) => writeFileSync(path, photo));
  assert.equal((await makeCopy()).contentType, "image/jpeg");
  const [area = assert.fail("no mark")] = findMarks(at("copy"));
  assert.deepEqual(
    [area.x, area.y].map((share) => Math.round(20 * share)),
    [13, 13],
  );
  await release({ boxes: [{ reason: "a minor", moments: [{ at: 0, ...area }] }] });
  assert.deepEqual(findMarks(at("release")), [undefined]);
});
