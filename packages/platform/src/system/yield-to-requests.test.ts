// When long work waits for requests. The clock is the test's: a turn takes a millisecond, and so does a step of work.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { alwaysAwaited, createRequestGate, type IsAwaited, maxWaitMs } from "./yield-to-requests.ts";

/** @param onTurn stands for what the event loop does between two slices */
function createWorld(onTurn: (timeMs: number) => void = () => {}) {
  let timeMs = 0;
  let turn = 0;
  const gate = createRequestGate({
    nowMs: () => timeMs,
    async passTurn() {
      await setImmediate();
      turn += 1;
      onTurn(++timeMs);
    },
  });
  /** Returns when each step began, and in which turn. */
  async function work(stepCount: number, isAwaited?: IsAwaited): Promise<{ timeMs: number; turn: number }[]> {
    const steps = [];
    while (steps.length < stepCount) {
      await gate.yieldToRequests(isAwaited);
      steps.push({ timeMs: timeMs++, turn });
    }
    return steps;
  }
  const findStartMs = async (isAwaited?: IsAwaited) => (await work(1, isAwaited))[0]?.timeMs;
  return { gate, work, findStartMs };
}

test("all long work together gets one short slice in a turn, and each work gets its share", async () => {
  const { work } = createWorld();
  const turnsByWork = (await Promise.all([work(10), work(10)])).map((steps) => steps.map(({ turn }) => turn).join(""));
  assert.deepEqual(turnsByWork, ["1111133333", "2222244444"]);
});

test("work waits until a request is answered", async () => {
  const { gate, findStartMs } = createWorld((timeMs) => timeMs === 30 && endRequest());
  const endRequest: () => void = gate.trackRequest();
  assert.equal(await findStartMs(), 30);
});

test("a request that stays open is waited for only at its beginning", async () => {
  const { gate, work } = createWorld();
  gate.trackRequest();
  const steps = await work(1000);
  assert.deepEqual([steps[0]?.timeMs, steps.at(-1)?.timeMs], [maxWaitMs, maxWaitMs + 999 + 199]);
});

test("work does not wait for a request whose client is still sending", async () => {
  const { gate, findStartMs } = createWorld();
  gate.trackRequest(() => false);
  assert.equal(await findStartMs(), 1);
});

test("under steady requests, work gets about half of the time", async () => {
  const { gate, work } = createWorld(() => void gate.trackRequest());
  gate.trackRequest();
  const steps = await work(1000);
  const durationMs = (steps.at(-1)?.timeMs ?? 0) - (steps[0]?.timeMs ?? 0);
  assert.ok(durationMs > 1800 && durationMs < 2400, String(durationMs));
});

test("work that a request waits for gives up only a turn, even behind work that waits", async () => {
  const { gate, findStartMs } = createWorld();
  gate.trackRequest();
  assert.deepEqual(await Promise.all([findStartMs(), findStartMs(alwaysAwaited)]), [maxWaitMs, 1]);
});

test("waiting work goes on as soon as a request begins to wait for it", async () => {
  let isAwaited = false;
  const { gate, findStartMs } = createWorld((timeMs) => {
    isAwaited = timeMs >= 20;
  });
  gate.trackRequest();
  assert.equal(await findStartMs(() => isAwaited), 20);
});
