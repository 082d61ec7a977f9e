import assert from "node:assert/strict";
import { test } from "node:test";
import type { EndReason, Mark } from "@attestry/core";
import { stageLive } from "../../../agent/test-kit/live.ts";
import { createRecordingChains } from "./recording-chains.ts";
import { describePause, findPauses, spanOf } from "./recording-pauses.ts";

/** A minute of segments, which begins at that second. */
function minuteAt(seconds: number, reason: EndReason, { segmentMs = 2000, lostMs = 0 } = {}): Mark[] {
  const content = { offset: 0, length: 1, fingerprint: 0, digest: new Uint8Array(32) };
  return [
    { kind: "start", time: 1000 * seconds, unit: "seconds", evidence: "none" },
    ...(lostMs === 0 ? [] : [{ kind: "gap", from: 0, duration: lostMs, offset: 0, reason: "disk-full" } as const]),
    ...Array.from(
      { length: 60_000 / segmentMs },
      (_, index): Mark => ({ kind: "segment", from: index * segmentMs, duration: segmentMs, ...content }),
    ),
    { kind: "end", from: 60_000, offset: 0, reason },
  ];
}

const cases: readonly (readonly [string, Mark[], Mark[], string | undefined, string?])[] = [
  ["a camera that was off", minuteAt(0, "input"), minuteAt(780, "input"), "12 min"],
  ["a short outage", minuteAt(0, "input"), minuteAt(64, "input"), "4 s"],
  ["a stream that is back at once", minuteAt(0, "input"), minuteAt(62, "input"), "2 s"],
  ["the time from a restart to the first key frame", minuteAt(0, "interrupted"), minuteAt(61, "input"), "1 s"],
  ["a file that goes on at once", minuteAt(0, "continued"), minuteAt(61, "input"), undefined],
  ["a feed's usual interval", minuteAt(0, "continued", { segmentMs: 30_000 }), minuteAt(90, "input"), undefined],
  [
    "a time that the later file's gap states",
    minuteAt(0, "continued"),
    minuteAt(90, "input", { lostMs: 30_000 }),
    undefined,
  ],
  ["a clock that was set back", minuteAt(500, "continued"), minuteAt(0, "input"), undefined],
  ["a missing file in between", minuteAt(0, "input"), minuteAt(780, "input"), undefined, "missing"],
];
for (const [name, earlier, later, duration, previousRoot = "a"] of cases)
  test(`${name} is ${duration === undefined ? "no pause" : `a pause of ${duration}`}`, () => {
    const pauses = findPauses([
      { file: "b.mp4", roots: ["b"], previousRoot, ...spanOf(later) },
      { file: "a.mp4", roots: ["a"], previousRoot: undefined, ...spanOf(earlier) },
    ]);
    const sentence = `Nothing was recorded for about ${duration} between a.mp4 and b.mp4, by the device's clock.`;
    assert.deepEqual(pauses.map(describePause), duration === undefined ? [] : [sentence]);
  });

test("a clock that was set back does not hide a lost stream", () => {
  const pauses = findPauses([
    { file: "a.mp4", roots: ["a"], previousRoot: undefined, ...spanOf(minuteAt(500, "input")) },
    { file: "b.mp4", roots: ["b"], previousRoot: "a", ...spanOf(minuteAt(0, "input")) },
  ]);
  assert.deepEqual(pauses.map(describePause), [
    "Recording stopped between a.mp4 and b.mp4. The device's clock does not show for how long.",
  ]);
});

test("the proofs of a device's files show the pause between them", async (t) => {
  const { device, world, finish } = await stageLive(t);
  for (const elapsedMs of [0, 720_000]) {
    world.elapsedMs = elapsedMs;
    await device.record({ chunks: [{ bytes: Uint8Array.of(1) }], segment: { unit: "seconds", size: 2000 } }, t.signal);
  }
  const [paths, chains] = [(await finish()).map(({ path }) => path), createRecordingChains()];
  for (const path of paths) chains.add(path, `${path}.proof`);
  const pauses = chains
    .findPauses()
    .map(({ earlierFile, laterFile, durationMs }) => [earlierFile, laterFile, durationMs]);
  assert.deepEqual(pauses, [[...paths, 720_000]]);
});
