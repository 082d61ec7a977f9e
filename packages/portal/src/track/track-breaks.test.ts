import assert from "node:assert/strict";
import { test } from "node:test";
import { breaksOf } from "./track-breaks.ts";

test("a track breaks after a gap, and anywhere in a changed file", () => {
  const segmentLocations = [0, 1, 3].map((from, at) => ({ from, to: from + 1, fileOffset: at * 10, length: 10 }));
  assert.deepEqual(breaksOf({ isIntact: true, segmentLocations, gaps: [] }), [20]);
  assert.equal(breaksOf({ isIntact: false, segmentLocations: [], gaps: [] }), "unknown");
});
