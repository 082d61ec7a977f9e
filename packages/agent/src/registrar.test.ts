// Needs a process of its own: it replaces the timers.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as flush } from "node:timers/promises";
import { createRegistrar } from "./registrar.ts";

/** A registrar on a controlled clock, with one recording whose segments last two seconds. */
function startRecording(t: TestContext, intervalMs: number) {
  let nowMs = 0;
  let markCount = 0;
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.mock.method(performance, "now", () => nowMs);
  const link = { isCut: false };
  const entries: { readonly atMs: number; readonly markCount: number; readonly latencyMs: number }[] = [];
  const register = async (statement: Uint8Array): Promise<Uint8Array> => {
    if (link.isCut) throw new Error("The link is cut.");
    return statement;
  };
  const registrar = createRegistrar({ register, time: async () => undefined }, () => assert.fail("nothing is signed"), {
    clock: { elapsed: () => nowMs },
    intervalMs,
    onRegistered: (head) =>
      void entries.push({ atMs: nowMs, markCount: head.markCount, latencyMs: nowMs - head.oldestMarkAtMs }),
    onWithdrawn: () => assert.fail("nothing is withdrawn"),
    onLastStatement: async () => {},
    onError: () => {},
  });
  t.after(() => registrar.stop());
  async function wait(durationMs: number): Promise<void> {
    nowMs += durationMs;
    t.mock.timers.tick(durationMs);
    await flush();
  }
  async function mark(hasEnded = false): Promise<void> {
    const recording = { id: 1, path: "cam", subject: "cam", contentType: undefined, statement: new Uint8Array() };
    registrar.enqueue({ ...recording, hasEnded, markCount: ++markCount, oldestMarkAtMs: nowMs });
    await flush();
  }
  async function record(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 2) {
      await wait(2000);
      await mark();
    }
  }
  return { registrar, link, entries, wait, mark, record };
}

for (const [intervalMs, expected] of [
  [0, 1802],
  [60_000, 62],
] as const)
  test(`with an interval of ${intervalMs} ms, an hour of recording makes ${expected} entries`, async (t) => {
    const { entries, wait, mark, record } = startRecording(t, intervalMs);
    await mark();
    await record(3600);
    await wait(1000);
    await mark(true);
    assert.equal(entries.length, expected);
    assert.deepEqual(entries[0], { atMs: 0, markCount: 1, latencyMs: 0 });
    assert.deepEqual(entries.at(-1), { atMs: 3_601_000, markCount: 1802, latencyMs: 0 });
    assert.equal(Math.max(...entries.map(({ latencyMs }) => latencyMs)), 0);
  });

test("the planned wait is no backlog, but the time after it is", async (t) => {
  const { registrar, link, mark, record } = startRecording(t, 60_000);
  await mark();
  link.isCut = true;
  await record(58);
  assert.deepEqual(registrar.backlog(), { markCount: 29, oldestMarkAtMs: undefined, lastError: undefined });
  await record(100);
  assert.equal(registrar.backlog().oldestMarkAtMs, 60_000);
});

test("the last segments of a source that falls silent are registered when the minute is over", async (t) => {
  const { entries, wait, mark, record } = startRecording(t, 60_000);
  await mark();
  await record(10);
  await wait(49_000);
  assert.equal(entries.length, 1);
  await wait(1000);
  assert.deepEqual(entries[1], { atMs: 60_000, markCount: 6, latencyMs: 0 });
});

test("a drain registers at once", async (t) => {
  const { registrar, entries, mark, record } = startRecording(t, 60_000);
  await mark();
  await record(10);
  assert.equal(await registrar.drain(1000), undefined);
  assert.deepEqual(entries[1], { atMs: 10_000, markCount: 6, latencyMs: 0 });
});
