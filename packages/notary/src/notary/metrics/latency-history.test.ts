import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { type LatencyHistory, loadLatencyHistory } from "./latency-history.ts";

const start = 1_789_999_200; // the start of an hour, and so of a minute
const minute = 60;
const hour = 3600;

/** A history whose clock the test sets, in seconds. */
function opened(t: TestContext, path = join(temporaryFolder(t), "latency.json")) {
  const clock = { at: start };
  const latency: LatencyHistory = loadLatencyHistory(path, () => clock.at * 1000);
  t.after(() => latency.close());
  return { clock, latency, path };
}

test("latencies are reported by the minute, at most a fifth too high", (t) => {
  const { clock, latency } = opened(t);
  for (let each = 1; each <= 100; each++) latency.observe(each);
  clock.at += minute;
  latency.observe(5000);
  const first = latency.summarizeBetween(start, start + minute);
  assert.equal(first.count, 100);
  assert.ok(first.medianMs !== undefined && first.medianMs >= 50 && first.medianMs <= 60, String(first.medianMs));
  assert.ok(first.p95Ms !== undefined && first.p95Ms >= 95 && first.p95Ms <= 114, String(first.p95Ms));
  assert.equal(latency.summarizeBetween(start + minute, start + 2 * minute).count, 1);
  assert.deepEqual(latency.summarizeBetween(start + 2 * minute, start + 3 * minute), {
    count: 0,
    medianMs: undefined,
    p95Ms: undefined,
  });
});

test("longer periods combine the values of shorter ones", (t) => {
  const { clock, latency } = opened(t);
  for (let step = 0; step < 120; step++) {
    latency.observe(step < 60 ? 10 : 1000);
    clock.at += minute;
  }
  const all = latency.summarizeBetween(start, start + 2 * hour);
  assert.equal(all.count, 120);
  assert.ok(all.medianMs !== undefined && all.medianMs < 13);
  assert.ok(all.p95Ms !== undefined && all.p95Ms >= 1000);
  assert.equal(latency.summarizeBetween(start + 30 * minute, start + 45 * minute).count, 15);
});

test("minutes are kept for a day and hours for a month", (t) => {
  const { clock, latency } = opened(t);
  latency.observe(10);
  clock.at += 2 * 24 * hour;
  latency.observe(10);
  assert.equal(latency.summarizeBetween(start, start + minute).count, 0);
  assert.equal(latency.summarizeBetween(start, start + hour).count, 1);
  clock.at += 40 * 24 * hour;
  latency.observe(10);
  assert.equal(latency.summarizeBetween(start, start + hour).count, 0);
});

test("the latency history survives a restart, and starts empty if its file is damaged", async (t) => {
  const { latency, path } = opened(t);
  latency.observe(20);
  const before = latency.summarizeBetween(start, start + hour);
  await latency.close();
  assert.deepEqual(opened(t, path).latency.summarizeBetween(start, start + hour), before);
  for (const damaged of ["", "[", "[[[1,-2,3]]]", '[[["a"]]]', "[7]", "null", "{}"]) {
    writeFileSync(path, damaged);
    assert.equal(opened(t, path).latency.summarizeBetween(start, start + hour).count, 0, damaged);
  }
});

test("nothing is written without measurements, and write errors are harmless", async (t) => {
  const quiet = opened(t);
  await quiet.latency.close();
  assert.ok(!existsSync(quiet.path));
  const { latency } = opened(t, join(temporaryFolder(t), "no", "folder"));
  latency.observe(1);
  await latency.close();
});
