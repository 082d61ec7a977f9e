import assert from "node:assert/strict";
import { test } from "node:test";
import { formatDuration, formatSize } from "./units.ts";

test("a size has three digits, and one that rounds up to 1,000 gets the next unit", () => {
  const sizes = [0, 999, 1000, 999_499, 999_500, 999_999_999, 5e15];
  assert.deepEqual(sizes.map(formatSize), ["0 B", "999 B", "1.00 kB", "999 kB", "1.00 MB", "1.00 GB", "5000 TB"]);
});

test("a duration has at most two units", () => {
  const durations = [0, 0.2, 59, 61, 720, 3661, 86_400, 183_600, 31_536_000];
  const texts = ["0 s", "1 s", "59 s", "1 min 1 s", "12 min", "1 h 1 min", "24 h", "2 days 3 h", "365 days"];
  assert.deepEqual(durations.map(formatDuration), texts);
});

test("a duration that rounds up gets the next unit", () => {
  assert.deepEqual([59.5, 119.7, 3599.7, 7190].map(formatDuration), ["1 min", "2 min", "1 h", "2 h"]);
});
