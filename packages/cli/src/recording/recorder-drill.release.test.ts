// A live recorder goes through lost streams, a full disk, SIGKILL and its notary's restore, in a seeded order. Each of the
// camera's pictures shows its number. ATTESTRY_TEST_SEED runs other orders and moments.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { parseProofFile } from "@attestry/core";
import { decodePictures, picturesPerSecond } from "../../../agent/test-kit/counting-camera.ts";
import { isFullDepth, sampleCases } from "../../../core/test-kit/runs.ts";
import { createDice, type Dice } from "../../../server/test-kit/simulation/dice.ts";
import { type DrillRecorder, startDrillRecorder } from "../../test-kit/disaster/drill-recorder.ts";
import { run } from "../../test-kit/program.ts";
import { createRecordingChains } from "./recording-chains.ts";
import { describePause } from "./recording-pauses.ts";

/** Picture numbers, from the first to the last. */
type Range = readonly [number, number];

/** Returns the times in which a fault may cost pictures. The notary's restore is none of them. */
async function runFaults(recorder: DrillRecorder, dice: Dice): Promise<Range[]> {
  const outages: Range[] = [];
  async function withOutage(fault: () => Promise<void>): Promise<void> {
    const first = recorder.camera.readPictureNumber();
    await fault();
    await recorder.awaitSegments(2);
    outages.push([first, recorder.camera.readPictureNumber()]);
  }
  const faults = [
    () => withOutage(() => recorder.fillDisk(3 + dice.below(6))),
    () => withOutage(recorder.killAndRestart),
    async () => {
      await recorder.backUp();
      await withOutage(recorder.loseStream); // the backup lacks this file, and the entries of the next
      await recorder.restore();
      await recorder.awaitSegments(2);
      await withOutage(recorder.loseStream); // the recorder begins a file under the successor
    },
  ];
  if (isFullDepth()) faults.push(() => recorder.awaitSegments(35), ...faults); // also a file that reaches its length
  await recorder.awaitSegments(2);
  while (faults.length > 0) {
    await sleep(dice.below(4000)); // a seeded moment between two key frames
    await faults.splice(dice.below(faults.length), 1)[0]?.();
  }
  await recorder.awaitSegments(2);
  return outages;
}

function readFile(path: string) {
  const marks = parseProofFile(readFileSync(`${path}.proof`)).recording?.marks.map(({ mark }) => mark) ?? [];
  const [start, end] = [marks[0], marks.at(-1)];
  assert.ok(start?.kind === "start" && end?.kind === "end", path);
  const gaps = marks.filter((mark) => mark.kind === "gap");
  return { path, start, end, gaps, ...decodePictures(path) };
}

/** Two pictures are not counted: a stream that is cut off lacks those that would have been sent after a later one. */
const listMissing = (numbers: readonly number[]): Range[] =>
  numbers.flatMap((number, index): Range[] => {
    const next = numbers[index + 1] ?? number + 1;
    assert.ok(next > number, `picture ${next} follows ${number}`);
    return next <= number + 3 ? [] : [[number + 1, next - 1]];
  });

const secondsOf = ([first, last]: Range): number => (last - first + 1) / picturesPerSecond;

const firstSeed = process.env["ATTESTRY_TEST_SEED"] ?? "drill";
const seeds = Array.from({ length: 2 }, (_, index) => `${firstSeed} ${index + 1}`);
const skip = spawnSync("ffmpeg", ["-version"]).status !== 0 && "ffmpeg is not installed";

for (const seed of sampleCases(seeds, 1))
  test(`a recorder's faults, with the seed "${seed}"`, { skip }, async (t) => {
    const recorder = await startDrillRecorder(t);
    if (recorder === undefined) return t.skip("a small disk cannot be mounted here: that takes root on Linux");
    const outages = await runFaults(recorder, createDice(seed));
    await recorder.stop();
    const folder = join(recorder.home, "downloads");
    mkdirSync(folder);
    const files = (await recorder.download(folder)).map(readFile);
    const verdicts = await run(["verify", folder, ...recorder.notaryArgs], { home: recorder.home });

    await t.test("the restored notary has every file, and each verifies", () => {
      assert.equal(verdicts.code, 0, verdicts.stdout + verdicts.stderr);
      assert.doesNotMatch(verdicts.stdout + verdicts.stderr, /is not among these files/);
      assert.ok(files.length >= 4);
    });

    await t.test("each file plays alone, from time zero", () => {
      for (const { path, errors, numbers } of files) {
        assert.equal(errors, "", path);
        assert.ok(numbers.length > 0, path);
        const args = ["-v", "error", "-show_entries", "format=start_time", "-of", "csv=p=0", path];
        assert.ok(Number(String(spawnSync("ffprobe", args).stdout)) < 0.5, path);
      }
    });

    await t.test("pictures are missing only where a fault struck the camera or the recorder", () => {
      const numbers = files.flatMap((file) => file.numbers);
      for (const [first, last] of listMissing(numbers))
        assert.ok(
          outages.some(([from, to]) => first <= to && last >= from),
          `pictures ${first} to ${last} are missing; outages: ${outages.join(" ")}`,
        );
      assert.ok((numbers.at(-1) ?? 0) >= (outages.at(-1)?.[0] ?? 0), "the recorder went on after the last fault");
    });

    await t.test("each missing second is in a stated gap", () => {
      const chains = createRecordingChains();
      for (const { path } of files) chains.add(path, `${path}.proof`);
      const pauses = chains.findPauses();
      for (const pause of pauses) assert.ok(verdicts.stderr.includes(describePause(pause)), verdicts.stderr);
      for (const [index, file] of files.entries()) {
        for (const missing of listMissing(file.numbers)) {
          const fromSeconds = (missing[0] - (file.numbers[0] ?? 0)) / picturesPerSecond;
          const isStated = file.gaps.some(
            ({ from, duration }) =>
              Math.abs(from / 1000 - fromSeconds) <= 1 && Math.abs(duration / 1000 - secondsOf(missing)) <= 1,
          );
          assert.ok(isStated, `${file.path} lacks ${missing}, and states ${JSON.stringify(file.gaps)}`);
        }
        const next = files[index + 1];
        const [between] = listMissing([file.numbers.at(-1) ?? 0, ...(next?.numbers.slice(0, 1) ?? [])]);
        if (next === undefined || between === undefined) continue;
        const pause = pauses.find(({ laterFile }) => laterFile === next.path);
        // A fragment that a kill left unsigned is signed after the gap, so that gap need not lie at the last byte.
        const atEnd = file.gaps.filter(({ offset, reason }) => offset === file.end.offset || reason === "interrupted");
        const atStart = next.gaps.filter(({ from }) => from === 0);
        const statedMs = [...atEnd, ...atStart].reduce((sum, { duration }) => sum + duration, pause?.durationMs ?? 0);
        t.diagnostic(
          `${secondsOf(between)} s are missing before ${basename(next.path)}, and ${statedMs} ms are stated`,
        );
        assert.ok(
          statedMs / 1000 >= secondsOf(between) - 1,
          `${between} before ${next.path}: ${statedMs} ms are stated: ${JSON.stringify([file.gaps, file.end, pause])}`,
        );
      }
    });
  });
