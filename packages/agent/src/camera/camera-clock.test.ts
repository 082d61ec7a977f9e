import assert from "node:assert/strict";
import { test } from "node:test";
import { createCameraClock, firstTimeMs } from "./camera-clock.ts";
import type { Frame } from "./read-frames.ts";

const [picture, sound] = ["vide", "soun"].map((handler, id) => ({
  id,
  handler,
  timescale: 1000,
  defaults: [],
  zeroTicks: 0,
}));

/** A frame's stamp and arrival, by when it was filmed. */
type Camera = (filmedMs: number) => { stampMs: number; arrivedMs?: number } | undefined;

/** When each track's frames are shown, by when they were filmed. */
function play(intervalMs: number, durationMs: number, cameras: readonly Camera[], isFile = false) {
  const frames = cameras
    .flatMap((camera, index) => {
      const own: (Frame & { filmedMs: number })[] = [];
      for (let filmedMs = 0; filmedMs < durationMs; filmedMs += intervalMs) {
        const { stampMs: timeMs, arrivedMs = filmedMs } = camera(filmedMs) ?? {};
        if (timeMs === undefined) continue;
        const [track, stepMs] = [[picture, sound][index], Math.abs(timeMs - (own.at(-1)?.timeMs ?? 0))];
        own.push({ track, timeMs, arrivedMs, stepMs, filmedMs, isKey: true, bytes: Buffer.of() } as (typeof own)[0]);
      }
      return own;
    })
    .sort((a, b) => a.arrivedMs - b.arrivedMs);

  const timeOf = createCameraClock(isFile ? undefined : 0);
  const shown = cameras.map(() => new Map<number, number>());
  for (const [index, frame] of frames.entries()) {
    const isLater = ({ track, arrivedMs }: Frame) => track === frame.track && arrivedMs <= frame.arrivedMs + 1000;
    shown[frame.track.id]?.set(
      frame.filmedMs,
      timeOf(frame, () => frames.slice(index + 1).filter(isLater)) - firstTimeMs,
    );
  }
  return shown;
}

/** A camera that films nothing for a while. Its clock stands still meanwhile. */
function hanging(atMs: number, durationMs: number): Camera {
  return (filmedMs) => {
    if (filmedMs < atMs) return { stampMs: filmedMs };
    return filmedMs < atMs + durationMs ? undefined : { stampMs: filmedMs - durationMs };
  };
}

/** What is filmed during the stall arrives all at once, when the stall ends. */
function stalling(camera: Camera, atMs: number, durationMs: number): Camera {
  return (filmedMs) => {
    const frame = camera(filmedMs);
    return frame && { ...frame, arrivedMs: filmedMs < atMs ? filmedMs : Math.max(filmedMs, atMs + durationMs) };
  };
}

/** Keeps one frame in each interval. */
function slowed(camera: Camera, intervalMs: number, firstStampMs: number): Camera {
  return (filmedMs) => {
    const frame = camera(filmedMs);
    return frame && frame.stampMs % intervalMs === firstStampMs ? frame : undefined;
  };
}

function assertNear(actualMs: number | undefined, expectedMs: number): void {
  assert.ok(Math.abs((actualMs ?? Number.NaN) - expectedMs) < 300, `${actualMs} is not near ${expectedMs}`);
}

test("a clock that stands still does not stop the recording's time", () => {
  const [shown] = play(100, 30_000, [(filmedMs) => ({ stampMs: Math.min(filmedMs, 10_000) })]);
  assertNear(shown?.get(29_000), 29_000);
});

test("a camera with a picture every five seconds keeps its pace, also when its clock is set", () => {
  const [shown] = play(5000, 60_000, [(filmedMs) => ({ stampMs: filmedMs + (filmedMs < 30_000 ? 0 : 3_600_000) })]);
  for (const [filmedMs, shownMs] of shown ?? []) assertNear(shownMs, filmedMs);
});

test("a slow camera that hangs, clock and all, still has its outage", () => {
  assertNear(play(2000, 80_000, [hanging(20_000, 15_000)])[0]?.get(78_000), 78_000);
});

test("after a hang in which frames were lost, the first picture of a slow camera follows the sound", () => {
  const isLost = (filmedMs: number) => filmedMs >= 35_000 && filmedMs < 35_900;
  const camera: Camera = (filmedMs) => (isLost(filmedMs) ? undefined : hanging(20_000, 15_000)(filmedMs));
  assertNear(play(100, 60_000, [slowed(camera, 2000, 1500), camera])[0]?.get(36_500), 36_500);
});

test("a slow camera's backlog follows the sound, if the network stalls right after a hang", () => {
  const camera = stalling(hanging(30_100, 10_000), 40_950, 6000);
  assertNear(play(100, 60_000, [slowed(camera, 1000, 0), camera])[0]?.get(41_000), 41_000);
});

test("a backlog of sound keeps its time until it reaches the jump that the pictures have shown", () => {
  const setBackAt = (atMs: number) => (filmedMs: number) => ({ stampMs: filmedMs - (filmedMs < atMs ? 0 : 5000) });
  const cameras = [12_000, 12_700].map((atMs) => stalling(setBackAt(atMs), 12_400, 5400));
  const [, sounds] = play(100, 30_000, cameras);
  for (const filmedMs of [12_500, 15_000, 29_000]) assertNear(sounds?.get(filmedMs), filmedMs);
});

test("pictures that a congested camera drops are an outage, although the stream never paused", () => {
  const camera = (filmedMs: number) => {
    if (filmedMs < 10_000 || filmedMs >= 20_000) return { stampMs: filmedMs };
    return filmedMs < 15_000 ? { stampMs: filmedMs, arrivedMs: 2 * filmedMs - 10_000 } : undefined;
  };
  assertNear(play(100, 30_000, [camera])[0]?.get(20_000), 20_000);
});

test("a jump with which the camera puts its sound in sync is kept", () => {
  const cameras: Camera[] = [
    (filmedMs) => ({ stampMs: filmedMs }),
    (filmedMs) => ({ stampMs: filmedMs - (filmedMs < 4000 ? 1500 : 0) }),
  ];
  const [pictures, sounds] = play(100, 30_000, cameras);
  assert.equal(sounds?.get(25_000), pictures?.get(25_000));
});

test("a file keeps its pauses, although it arrives at once", () => {
  const camera = (filmedMs: number) =>
    filmedMs < 5000 || filmedMs >= 25_000 ? { stampMs: filmedMs, arrivedMs: 0 } : undefined;
  assert.equal(play(100, 30_000, [camera], true)[0]?.get(25_000), 25_000);
});
