import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { backOff, pause, retry } from "./retry.ts";

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test("the wait doubles up to its limit, however many failures there are", () => {
  const waits = [1, 2, 3, 4, 5000].map((failures) => backOff(failures, 100, 500));
  assert.deepEqual(waits, [100, 200, 400, 500, 500]);
  assert.equal(backOff(5000, 0, 500), 0);
});

test("an attempt is repeated after each wait, until it succeeds", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let attempts = 0;
  const result = retry(
    async () => (++attempts < 3 ? Promise.reject(new Error("busy")) : "done"),
    (_, failures) => 100 * failures,
  );
  const seen: number[] = [];
  for (const time of [99, 1, 199, 1]) {
    await settle();
    t.mock.timers.tick(time);
    await settle();
    seen.push(attempts);
  }
  assert.deepEqual([seen, await result], [[1, 2, 2, 3], "done"]);
});

test("giving up and aborting both throw the last attempt's error", async () => {
  let attempts = 0;
  const fail = (): Promise<never> => Promise.reject(new Error(`attempt ${++attempts}`));
  await assert.rejects(
    retry(fail, (_, failures) => (failures < 3 ? 0 : undefined)),
    /attempt 3/,
  );
  const stop = new AbortController();
  const waiting = retry(fail, () => 3_600_000, stop);
  await settle();
  stop.abort();
  await assert.rejects(waiting, /attempt 4/);
});

test("a pause leaves no listener on its signal, and does not begin after an abort", async () => {
  const stop = new AbortController();
  await pause(0, stop);
  assert.deepEqual(getEventListeners(stop.signal, "abort"), []);
  stop.abort();
  assert.equal(await Promise.race([pause(3_600_000, stop).then(() => "ended"), settle()]), "ended");
});
