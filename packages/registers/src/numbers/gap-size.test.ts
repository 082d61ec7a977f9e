import assert from "node:assert/strict";
import { test } from "node:test";
import type { NumberGap } from "../store/state/gap-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { estimateGapSize, findBusiestHour } from "./gap-size.ts";

const [hour, day] = [3600, 86_400];

test("the floor is the manual's, also if the clock is behind the backup", () => {
  assert.equal(estimateGapSize(-day, 0), 100);
  assert.equal(estimateGapSize(60, 0), 333);
  assert.equal(estimateGapSize(hour, 0), 1900);
  assert.equal(estimateGapSize(3 * day, 0), 15_374);
});

test("a later restore passes an earlier copy that has worked at its busiest rate ever since", () => {
  for (const rate of [25, 400, 5000])
    for (const first of [60, hour, 3 * day, 90 * day])
      for (const later of [600, hour, 7 * day]) {
        const lastGiven = estimateGapSize(first, rate) + (rate * later) / hour;
        assert.ok(estimateGapSize(first + later, rate) > lastGiven, `${rate} an hour, ${first} s, ${later} s later`);
      }
});

test("the busiest hour is found behind an earlier gap, and an import is not it", async () => {
  const applicationOf = (number: number) => {
    if (number <= 2000) return { time: 0, step: { name: "take-over" } };
    if (number <= 2300) return { time: day, step: { name: "record" } };
    return number > 50_000 ? { time: number * hour, step: { name: "record" } } : undefined;
  };
  const reader = {
    lastApplicationNumber: async () => 50_100,
    readApplication: async (_: string, number: number) => applicationOf(number),
  };
  const gaps = [{ applications: { from: 2301, to: 50_000 } }] as NumberGap[];
  assert.equal(await findBusiestHour({ reader } as unknown as ReadContext, "instruments", gaps), 300);
});
