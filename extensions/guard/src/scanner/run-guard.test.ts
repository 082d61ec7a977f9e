import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { createSampleGuard, createSampleSource } from "../../test-kit/sample-guard.ts";
import { createScriptedPostgres } from "../../test-kit/scripted-postgres.ts";
import { runGuard } from "./run-guard.ts";
import { openGuard } from "./scan-guard.ts";

/** Runs a guard of an empty table on a clock that moves only while the guard waits for its next step. */
async function startService(t: TestContext, publication: string | undefined, every: number, poll: number) {
  const { add, data, notary } = createSampleSource(t);
  const { drivers } = createScriptedPostgres();
  await add({ source: "postgres://db.invalid/land", publication }, drivers);
  const guard = openGuard(data, "county", drivers);
  guard.state.db.exec("PRAGMA synchronous = OFF");

  let now = 0;
  let scheduled = Promise.withResolvers<{ run(): Promise<void>; delay: number }>();
  t.mock.method(performance, "now", () => now);
  t.mock.method(globalThis, "setTimeout", (run: () => Promise<void>, delay: number) => {
    scheduled.resolve({ run, delay });
    return 0;
  });
  const [events, stopping] = [[] as string[], new AbortController()];
  const running = runGuard(guard, notary.issuer, {
    every,
    poll,
    signal: stopping.signal,
    onResult: ({ kind }) => events.push(kind),
    onFailure: (error) => events.push((error as AttestryError).code),
  });
  t.after(async () => {
    stopping.abort();
    await running;
    guard.state.close();
  });

  /** Returns each step's time in seconds, and what it reported. */
  async function runSteps(count: number): Promise<string[]> {
    const steps: string[] = [];
    while (steps.length < count) {
      const { run, delay } = await Promise.race([scheduled.promise, Promise.reject(new Error("no step is planned"))]);
      scheduled = Promise.withResolvers();
      now += delay;
      await run();
      steps.push([now / 1000, ...events.splice(0)].join(" "));
    }
    return steps;
  }
  return { runSteps, notary, stopping, running, advance: (ms: number) => (now += ms) };
}

const unavailable = () => Promise.reject(new AttestryError("UNAVAILABLE_SERVER"));

test("a guard scans at once, and then at its interval, which each report names", async (t) => {
  const { runSteps, notary } = await startService(t, undefined, 60, 25);
  assert.deepEqual(await runSteps(3), ["0 scan", "60 scan", "120 scan"]);
  assert.equal(JSON.parse(notary.requests[0]?.[0]?.report ?? "").every, 60);
});

test("a guard without a stream does not scan early if its timer does", async (t) => {
  const { runSteps, advance } = await startService(t, undefined, 60, 25);
  await runSteps(1);
  advance(-1000);
  assert.deepEqual(await runSteps(2), ["59", "60 scan"]);
});

test("a guard with a stream reads it between scans, and logs and reports no reading that is empty", async (t) => {
  const { runSteps, notary } = await startService(t, "deeds", 60, 25);
  const { mock } = t.mock.method(notary.client, "find");
  assert.deepEqual(await runSteps(1), ["0 scan"]);
  mock.resetCalls();
  assert.deepEqual(await runSteps(2), ["25", "50"]);
  assert.equal(mock.callCount(), 2, "each reading checks the log once");
  assert.deepEqual(await runSteps(1), ["60 scan"]);
  assert.deepEqual([notary.entries.length, notary.requests.length], [2, 2]);
});

test("each failure is reported, and the scan is tried again later and later, up to five minutes", async (t) => {
  const { runSteps, notary } = await startService(t, undefined, 1000, 100);
  const failed = (...seconds: number[]): string[] => seconds.map((second) => `${second} UNAVAILABLE_SERVER`);
  t.mock.method(notary.client, "find", unavailable, { times: 4 });
  assert.deepEqual(await runSteps(5), [...failed(0, 100, 300, 600), "900 scan"]);
  t.mock.method(notary.client, "find", unavailable);
  assert.deepEqual(await runSteps(2), failed(1900, 2000));
});

test("a step that is cut short by stopping is no failure, and is the last", async (t) => {
  const { runSteps, notary, stopping, running } = await startService(t, undefined, 60, 25);
  t.mock.method(notary.client, "find", () => {
    stopping.abort();
    return unavailable();
  });
  assert.deepEqual(await runSteps(1), ["0"]);
  await running;
  await assert.rejects(runSteps(1), /no step is planned/);
});

test("a stopped guard ends only after its step, so that nobody closes the state under it", async (t) => {
  const { runSteps, notary, stopping, running } = await startService(t, undefined, 60, 25);
  let duringStep = "";
  t.mock.method(notary.client, "find", async () => {
    stopping.abort();
    duringStep = await Promise.race([running.then(() => "ended"), setImmediate("still running")]);
    return unavailable();
  });
  await runSteps(1);
  assert.equal(duringStep, "still running");
});

test("a guard that is stopped before it starts ends at once", async (t) => {
  const guard = await createSampleGuard(t);
  const options = { every: 60, poll: 25, signal: AbortSignal.abort(), onResult() {}, onFailure() {} };
  const ended = runGuard(guard, guard.notary.issuer, options).then(() => "ended");
  assert.equal(await Promise.race([ended, setImmediate("still running")]), "ended");
});
