/**
 * Videos as cameras make them, from a real ffmpeg. The tier for releases tests a sample of camera settings that covers
 * every pair of values (pairwise testing), and the gate three of them. `ATTESTRY_TEST_MATRIX=all` runs the whole matrix.
 */

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import type { RecordingSpan, SegmentsReport } from "@attestry/core";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import {
  type Camera,
  clipFile,
  compareFile,
  type Decoded,
  decode,
  ffmpeg,
  film,
  keyFrames,
  signFile,
  trimmed,
  withChangedFrame,
  withoutFfmpeg,
} from "../../test-kit/videos.ts";

const seconds = 12;
const cameras: Camera[] = (["mp4", "mov", "ts"] as const).flatMap((container) =>
  (["h264", "h265"] as const).flatMap((codec) =>
    [0.5, 1, 3].flatMap((keys) =>
      [false, true].flatMap((hasBFrames) =>
        [false, true].flatMap((isVariable) =>
          (["none", "aac", "other"] as const).map((sound) => ({
            container,
            codec,
            keys,
            hasBFrames,
            isVariable,
            sound,
          })),
        ),
      ),
    ),
  ),
);

function coveringSample(): Camera[] {
  const pairsOf = (camera: Camera): string[] =>
    Object.entries(camera).flatMap((one, at, all) => all.slice(at + 1).map((other) => `${one} ${other}`));
  const open = new Set(cameras.flatMap(pairsOf));
  const sample: Camera[] = [];
  while (open.size > 0) {
    const gains = cameras.map((camera) => pairsOf(camera).filter((pair) => open.has(pair)).length);
    const best = cameras[gains.lastIndexOf(Math.max(...gains))] as Camera;
    for (const pair of pairsOf(best)) open.delete(pair);
    sample.push(best);
  }
  return sample;
}

/** The time spans in which the report says that the picture differs, by kind of difference. Omits empty kinds. */
function named(report: SegmentsReport | undefined): Record<string, [number, number][]> {
  const kinds = (["missing", "altered", "moved", "repeated", "added"] as const).map((kind) => {
    const spans = report?.[kind].filter(({ channel = 1 }) => channel === 1) ?? [];
    return [kind, spans.map(({ from, to }): [number, number] => [from, to])] as const;
  });
  return Object.fromEntries(kinds.filter(([, spans]) => spans.length > 0));
}

function assertNamed(report: SegmentsReport | undefined, kind: string, from: number, to: number): void {
  const found = named(report);
  const [[first = Number.NaN, last = Number.NaN] = [], ...more] = found[kind] ?? [];
  const isNear = Math.abs(first - from) < 1.001 && Math.abs(last - to) < 1.001 && first <= to && last >= from;
  assert.ok(
    isNear && more.length === 0 && Object.keys(found).length === 1,
    `${kind} ${from}-${to}: ${JSON.stringify(found)}`,
  );
  assert.equal(report?.isRemux, false);
}

describe("videos of every kind", { skip: withoutFfmpeg }, () => {
  for (const camera of process.env["ATTESTRY_TEST_MATRIX"] === "all" ? cameras : sampleCases(coveringSample(), 3)) {
    const seed = 1 + cameras.indexOf(camera);
    test(`${JSON.stringify(camera)}, seed ${seed}`, async (context) => {
      const folder = temporaryFolder(context);
      const path = (name: string, extension: string = camera.container): string => join(folder, `${name}.${extension}`);
      const original = path("original");
      film(original, camera, seconds, seed);
      const [proof, pictures, keys] = [await signFile(original), decode(original), keyFrames(original)];

      const from = (7 + ((seed * 37) % 30)) / 10;
      const cut = { from: from + 1.3, to: from + 1.4 + (seed % 9) / 10 };
      for (const choice of [
        { from, to: from + 4 },
        { from: seed % 2 ? 0 : from, without: [cut] },
      ]) {
        const clip = await clipFile(proof, original, choice, path("clip"));
        const report = await compareFile(clip.parsed, path("clip"));
        assert.deepEqual([report?.isIntact, report?.parts], [true, clip.parts], JSON.stringify([choice, report]));
        const parts = clip.parts.filter(({ channel = 1 }) => channel === 1);
        const isIn = (spans: readonly RecordingSpan[], time: number): boolean =>
          spans.some((one) => time >= one.from - 0.002 && time < one.to - 0.002);
        const expected = pictures.filter(({ time }) => isIn(parts, time));
        assert.deepEqual(
          decode(path("clip")).map(({ hash }) => hash),
          expected.map(({ hash }) => hash),
          JSON.stringify(parts),
        );
        assert.ok(!expected.some(({ time }) => isIn(choice.without ?? [], time)), "nothing of a cut is shown");
        const begins = parts[0]?.from ?? Number.NaN;
        assert.ok(
          keys.some((key) => Math.abs(key - begins) < 0.0015) && // both are rounded to milliseconds
            begins <= choice.from &&
            begins > (keys.findLast((key) => key <= choice.from) ?? 0) - 1,
          `it begins at a key frame shortly before: ${begins}`,
        );
        assert.ok((parts.at(-1)?.to ?? 0) >= (choice.to ?? seconds - 0.5));
        if (begins < choice.from - 0.05) assert.ok(clip.isWidened);
      }

      // In two cases ffmpeg must delay the header of a fragmented MP4 (`delay_moov`). Otherwise the header lacks the
      // AAC settings if the input is a transport stream, and lacks the edit list that keeps the sound in sync if
      // pictures are reordered over half a second.
      const isDelayed = camera.container === "ts" || (camera.isVariable && camera.hasBFrames);
      const adts = camera.sound === "aac" ? ["-bsf:a", "aac_adtstoasc"] : [];
      // MP4 and transport streams cannot hold QuickTime's uncompressed sound.
      const isUncompressed = camera.sound === "other" && camera.container === "mov";
      const others = isUncompressed ? ["mov", "mkv"] : ["mp4", "ts", "mkv", "fragments.mp4"];
      const remuxes = others.flatMap((other) => [
        ...(other === "fragments.mp4"
          ? ["-movflags", `frag_keyframe+empty_moov${isDelayed ? "+delay_moov" : ""}`, ...adts]
          : []),
        ...["-c", "copy", "-metadata", "title=copy", path("remux", other)],
      ]);
      const keyAfter = (time: number): number => keys.find((key) => key >= time) ?? Number.NaN;
      const [a, b, c] = [keyAfter(2), keyAfter(keyAfter(2) + 1.5), keyAfter(keyAfter(keyAfter(2) + 1.5) + 1.5)];
      const lost = { from: from + 0.05, to: from + 2.05 };
      const frame = pictures[(seed * 13) % pictures.length]?.time ?? 0;
      const time = "(pts-startpts)*tb";
      ffmpeg(
        ...["-copyts", "-i", original, ...remuxes],
        ...["-c", "copy", "-bsf:v", `noise=drop='between(${time},${lost.from},${lost.to})'`, path("cut")],
      );
      for (const other of others) {
        const report = await compareFile(proof, path("remux", other));
        assert.deepEqual([report?.isRemux, report?.isIntact], [true, false], `${other}: ${JSON.stringify(report)}`);
      }

      assertNamed(await compareFile(proof, path("cut")), "missing", lost.from, lost.to);
      writeFileSync(path("changed"), await withChangedFrame(original, frame));
      assertNamed(await compareFile(proof, path("changed")), "altered", frame, frame);

      // Pieces of a transport stream can be joined as they are.
      const pieces = [
        "-f",
        "segment",
        "-segment_time",
        "0.01",
        "-avoid_negative_ts",
        "disabled",
        path("group-%d", "ts"),
      ];
      ffmpeg("-copyts", "-i", original, "-an", "-c", "copy", "-output_ts_offset", "5", ...pieces);
      const groups = [
        [0, a],
        [b, c],
        [a, b],
        [c, seconds],
      ].flatMap(([first = 0, last = 0]) =>
        keys.flatMap((key, at) => (key >= first && key < last ? [readFileSync(path(`group-${at}`, "ts"))] : [])),
      );
      writeFileSync(path("swapped"), Buffer.concat(groups));
      // Frames are signed in runs. A run that the swap cuts in two is reported as missing or altered, not as moved.
      const spans = Object.values(named(await compareFile(proof, path("swapped")))).flat();
      const isNamed = ({ time }: Decoded): boolean => spans.some(([first, last]) => time >= first && time < last);
      const isAllNamed = (first: number, last: number): boolean =>
        pictures.filter(({ time }) => time >= first && time < last - 1).every(isNamed);
      assert.ok(
        spans.every(([first, last]) => first >= a - 1 && last <= c + 1),
        JSON.stringify([a, c, spans]),
      );
      assert.ok(isAllNamed(a, b) || isAllNamed(b, c), JSON.stringify([a, b, c, spans]));
    });
  }

  for (const sound of ["aac", "other"] as const) {
    test(`a remux may drop a trimmed video's hidden frames, and a clip has none (${sound} sound)`, async (context) => {
      const folder = temporaryFolder(context);
      const [original, shorter] = [join(folder, "original.mov"), join(folder, "shorter.mov")];
      film(original, { container: "mov", codec: "h264", keys: 1, hasBFrames: true, isVariable: false, sound }, 9);
      writeFileSync(original, trimmed(readFileSync(original), 2.53, 3.315));
      const proof = await signFile(original);
      const remuxes = ["remux.mov", "remux.mkv"].map((name) => join(folder, name));
      ffmpeg("-i", original, ...remuxes.flatMap((path) => ["-c", "copy", path]), "-c", "copy", "-t", "3.1", shorter);
      for (const path of remuxes) {
        const report = await compareFile(proof, path);
        assert.equal(report?.isRemux, true, `${path}: ${JSON.stringify(report)}`);
      }
      assert.equal((await compareFile(proof, shorter))?.isRemux, false);
      const clip = await clipFile(proof, original, { from: 2 }, shorter);
      assert.equal((await compareFile(clip.parsed, shorter))?.isIntact, true);
      assert.ok(
        clip.parts.every(({ to }) => to < 3.8),
        JSON.stringify(clip.parts),
      );
    });
  }
});
