import assert from "node:assert/strict";
import { test } from "node:test";
import { positionAt } from "@attestry/core/internal/rendering";
import { placeMoment, thinMoments } from "./box-path.ts";
import { formatExactTime, frameStartOf } from "./exact-time.ts";

const size = { y: 0.2, width: 0.1, height: 0.1 };

test("a held box replaces the positions that it passes, and keeps few of its own, along the same path", () => {
  const xAt = (time: number): number => 0.4 + 0.3 * Math.sin(time);
  let moments = [1, 5, 12].map((at) => ({ at, x: 0, ...size })) as Parameters<typeof placeMoment>[0];
  const times = Array.from({ length: 200 }, (_, step) => 2.01 + step * 0.04);
  for (const [step, time] of times.entries())
    moments = placeMoment(moments, time, { x: xAt(time), ...size }, times[step - 1]);
  const thinned = thinMoments(moments, 2.01, times.at(-1) ?? 0);
  assert.deepEqual(
    thinned.filter(({ x }) => x === 0).map(({ at }) => at),
    [1, 12],
  );
  assert.ok(thinned.length < 35, `${thinned.length} positions`);
  for (const time of times) assert.ok(Math.abs(positionAt({ moments: thinned }, time).x - xAt(time)) < 0.0052);
});

test("steps follow the pictures' own times, which are written to the millisecond", () => {
  const steps = [-2, 0, 1, 2].map((count) => frameStartOf([0, 33, 500], 0.2, count));
  assert.deepEqual(steps, [0, 0.033, 0.5, Number.POSITIVE_INFINITY]);
  assert.deepEqual([formatExactTime(59.9996, "en"), formatExactTime(3661.033, "en")], ["1:00", "1:01:01.033"]);
});
