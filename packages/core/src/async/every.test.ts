import assert from "node:assert/strict";
import { test } from "node:test";
import { fakeClock } from "../../test-kit/clock.ts";
import { every } from "./every.ts";
import { pause } from "./retry.ts";

test("a duty that outlasts its period never overlaps itself, and requests during a run share the next one", async (t) => {
  const pass = fakeClock(t);
  const starts: number[] = [];
  const schedule = every("work", 10, () => pause(25).then(() => starts.push(Date.now() - 25)));
  await pass(50);
  void schedule.run();
  void schedule.run();
  await pass(85);
  assert.deepEqual(starts, [10, 45, 70, 105]);
});

test("waking brings a run forward, and never puts it off", async (t) => {
  const pass = fakeClock(t);
  const starts: number[] = [];
  const schedule = every("work", 50, () => starts.push(Date.now()));
  schedule.wake(5);
  await pass(3);
  schedule.wake(5);
  await pass(60);
  assert.deepEqual(starts, [5, 55]);
});

test("a failure is reported once while it lasts, and the schedule goes on", async (t) => {
  const pass = fakeClock(t);
  const outcomes = ["full", "full", "gone", undefined, "gone"];
  const logged: string[] = [];
  const logger = { warn: ({ err }: { err: unknown }, message: string) => void logged.push(`${message}: ${err}`) };
  const save = async (): Promise<void> => {
    const outcome = outcomes.shift();
    if (outcome !== undefined) throw new Error(outcome);
  };
  every("saving", 2, save, { logger });
  await pass(12);
  assert.deepEqual(logged, ["saving failed: Error: full", "saving failed: Error: gone", "saving failed: Error: gone"]);
});

test("stopping tells the run that is under way, waits for it, and starts no other", async (t) => {
  const pass = fakeClock(t);
  const events: string[] = [];
  const stopping = new AbortController();
  const work = (stopped: AbortSignal) => pause(10).then(() => events.push(`ended, stopped: ${stopped.aborted}`));
  const schedule = every("work", 1, work, { signal: stopping.signal });
  await pass(5);
  void schedule.run();
  stopping.abort();
  void schedule.stop().then(() => events.push("stopped"));
  await pass(40);
  assert.deepEqual(events, ["ended, stopped: true", "stopped"]);
});
