import assert from "node:assert/strict";
import { test } from "node:test";
import { createArrivalClock } from "./arrival-clock.ts";
import type { Frame } from "./read-frames.ts";

test("the pictures that ffmpeg held back for seconds at the start keep the camera's pace", () => {
  const frames = Array.from({ length: 200 }, (_, index) => ({ arrivedMs: Math.max(12_000, 100 * index) }) as Frame);

  const timeOf = createArrivalClock();
  const times = frames.map((frame, index) =>
    timeOf(frame, () => frames.slice(index + 1).filter(({ arrivedMs }) => arrivedMs <= frame.arrivedMs + 1000)),
  );

  assert.deepEqual(
    times,
    frames.map((_, index) => 100 * index),
  );
});
