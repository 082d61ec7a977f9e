/**
 * Times pictures that have no time stamps, as in MJPEG, by their arrival. A picture cannot have been filmed after it
 * arrived, so the pictures get the slowest even pace that keeps to this limit. That evens out network jitter.
 */
import { minGapMs } from "../timeline/stream-unit.ts";
import type { FrameClock } from "./camera-clock.ts";
import type { Frame } from "./read-frames.ts";
import { paceAfter, type TrackPace } from "./track-pace.ts";

/** Pictures that arrive within this many milliseconds of the first were held back by ffmpeg. */
const burstMs = 100;

export function createArrivalClock(): FrameClock {
  let previous: { readonly timeMs: number; readonly pace: TrackPace } | undefined;

  function timeOf(frames: readonly Frame[]): number {
    const usualMs = previous?.pace.usualMs || measureInterval(frames);
    const latestMs = Math.min(...frames.map(({ arrivedMs }, index) => arrivedMs - index * usualMs));
    if (previous === undefined || latestMs - previous.timeMs >= minGapMs) return latestMs;

    const fromMs = previous.timeMs;
    const intervalMs = Math.min(...frames.map(({ arrivedMs }, index) => (arrivedMs - fromMs) / (index + 1)));
    return fromMs + Math.max(1, intervalMs);
  }

  return (frame, laterFrames) => {
    const timeMs = timeOf([frame, ...laterFrames()]);
    previous = { timeMs, pace: paceAfter(previous?.pace, timeMs) };
    return timeMs;
  };
}

function measureInterval(frames: readonly Frame[]): number {
  const arrivals = frames.map(({ arrivedMs }) => arrivedMs);
  const [firstMs, ...laterArrivals] = arrivals.filter((arrivedMs) => arrivedMs > (arrivals[0] ?? 0) + burstMs);
  return firstMs === undefined ? 0 : ((laterArrivals.at(-1) ?? firstMs) - firstMs) / Math.max(1, laterArrivals.length);
}
