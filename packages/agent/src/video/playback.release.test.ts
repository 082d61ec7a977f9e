/** What is verified is what the real ffmpeg plays. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { compareContent, sha256 } from "@attestry/core";
import * as fc from "fast-check";
import { byteChanges, withChanges } from "../../../core/test-kit/byte-changes.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { runs } from "../../../core/test-kit/runs.ts";
import { offsetsOutsideFrames } from "../../../core/test-kit/video.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { clipFile, compareFile, ffmpeg, film, played, signFile, withoutFfmpeg } from "../../test-kit/videos.ts";

/** Milliseconds. Times are signed as whole milliseconds, and containers round them. */
const rounding = 4;
const words = (text: string): string[] => text.split(" ");

describe("a clip that verifies after a change outside its frames", { skip: withoutFfmpeg }, () => {
  for (const [container, codec, sound] of [
    ["mp4", "h264", "aac"],
    ["mov", "h265", "other"],
    ["ts", "h264", "aac"],
  ] as const) {
    test(`plays the same pictures and sound at the same times (${codec} in ${container})`, async (t) => {
      const folder = temporaryFolder(t);
      const [original, path] = [join(folder, `original.${container}`), join(folder, `clip.${container}`)];
      film(original, { container, codec, keys: 0.5, hasBFrames: true, isVariable: false, sound }, 4, 2);
      const choice = { from: 1, to: 3, without: [{ from: 1.6, to: 2.4 }] };
      const { parsed } = await clipFile(await signFile(original), original, choice, path);
      const [clip, expected] = [readFileSync(path), played(path)];
      assert.deepEqual([...new Set(expected.map(({ track }) => track))], [0, 1]);
      const property = fc.property(byteChanges(offsetsOutsideFrames(clip)), async (changes) => {
        const changed = withChanges(clip, changes);
        if (!(await compareContent(parsed, sha256(changed), contentOf(changed)))?.isIntact) return;
        writeFileSync(path, changed);
        const found = played(path).map((frame, at) => {
          const { time = Number.NaN } = expected[at] ?? {};
          return Math.abs(frame.time - time) <= rounding ? { ...frame, time } : frame;
        });
        assert.deepEqual(found, expected);
      });
      // The clip itself is the first case, so that the comparison is made whatever the seed.
      assert.equal((await compareFile(parsed, path))?.isIntact, true);
      await fc.assert(property, { numRuns: runs(1000), examples: [[[]]] });
    });
  }
});

describe("a copy by ffmpeg", { skip: withoutFfmpeg }, () => {
  const inputs = words("-f lavfi -i testsrc2=s=96x54:r=10:d=6 -f lavfi -i anoisesrc=d=6:r=16000:seed=1");
  const encoders = {
    "H.264": "-c:v libx264 -g 10 -x264-params cqm=jvt:interlaced=1 -s 96x56",
    "H.265": "-c:v libx265 -x265-params log-level=none:pools=none:keyint=10:temporal-layers=1:scaling-list=default",
  };
  for (const [codec, encoder] of Object.entries(encoders)) {
    test(`of ${codec} with oblong pixels is a remux, unless it is stretched, retimed or added to`, async (t) => {
      const folder = temporaryFolder(t);
      const at = (name: string): string => join(folder, name);
      ffmpeg(
        ...inputs,
        ...words(`${encoder} -preset superfast -threads 1 -pix_fmt yuv420p -vf setsar=7/5`),
        at("cam.mp4"),
      );
      writeFileSync(at("s.srt"), "1\n00:00:01,000 --> 00:00:03,000\nInvented words.\n");
      ffmpeg(...words("-f lavfi -i color=s=16x16 -frames:v 1"), at("cover.png"));
      const [cam, subtitles] = [
        ["-i", at("cam.mp4")],
        ["-i", at("s.srt")],
      ];
      const cover = words("-map 0 -map 1 -disposition:v:1 attached_pic");
      const copies = [
        ...["mov", "mkv", "ts"].map((name) => [name, cam, [], "remux"] as const),
        ...["mp4", "mkv"].map((name) => [name, cam, words("-aspect 1:3"), "stretched 1"] as const),
        ["mkv", [...cam, ...subtitles], words("-disposition:s:0 default+forced"), "subtitles 3"],
        ["mp4", [...cam, ...subtitles], words("-c:s mov_text"), "subtitles 3"],
        ["mp4", [...cam, "-i", at("cover.png")], cover, "added 3"],
        ["mkv", cam, ["-attach", at("cover.png"), ...words("-metadata:s:t mimetype=image/png")], "added 3"],
        ["mp4", [...words("-itsscale 2"), ...cam], [], "speed 1,speed 2"],
        ["mp4", [...words("-itsscale 0.9"), ...cam], [], "speed 1,speed 2"],
      ] as const;
      const proof = await signFile(at("cam.mp4"));
      for (const [extension, given, options, expected] of copies) {
        ffmpeg(...given, "-c", "copy", ...options, at(`copy.${extension}`));
        const report = await compareFile(proof, at(`copy.${extension}`));
        const changes = report?.playback?.map(({ change, channel }) => `${change} ${channel}`).join();
        assert.equal(
          report?.isRemux ? "remux" : changes,
          expected,
          `${extension} ${options}: ${JSON.stringify(report)}`,
        );
      }
    });
  }
});

test("a clip is intact at any timescale, wherever its tracks begin", { skip: withoutFfmpeg }, async (t) => {
  const folder = temporaryFolder(t);
  const [original, path] = [join(folder, "original.mov"), join(folder, "clip.mov")];
  for (const [timescale, sound] of [
    [600, "aac -aac_coder fast -ar 48000"],
    [10_000_000, "aac -aac_coder fast -ar 96000"],
    [30_000, "pcm_s24le -ar 192000"],
    [1_200_000, "pcm_alaw -ar 8000"],
  ] as const) {
    const inputs =
      "-f lavfi -i testsrc2=s=32x32:r=30000/1001:d=4 -f lavfi -i anoisesrc=d=4.1:seed=1 -timecode 01:00:00:00";
    const encoding = `-c:v libx264 -g 13 -pix_fmt yuv420p -video_track_timescale ${timescale} -c:a ${sound}`;
    ffmpeg(...words(`${inputs} ${encoding}`), original);
    const proof = await signFile(original);
    for (let from = 0; from < 3; from += 0.43) {
      const { parsed } = await clipFile(proof, original, { from, without: [{ from: from + 1, to: from + 1.1 }] }, path);
      assert.equal((await compareFile(parsed, path))?.isIntact, true, `${timescale}, ${sound}, from ${from}`);
    }
  }
});
