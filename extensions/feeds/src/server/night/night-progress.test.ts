import assert from "node:assert/strict";
import { test } from "node:test";
import { createNightProgress } from "./night-progress.ts";

test("the time left is unknown until a rate is measured, grows in a stall, and then is unknown again", async () => {
  let nowMs = 0;
  const progress = createNightProgress(undefined, () => nowMs);
  const read = () => progress.read("deeds");
  await progress.track("deeds", async (night) => {
    assert.equal(read(), undefined);
    night.read(640);
    assert.deepEqual(read(), { phase: "reading", done: 640 });
    night.startTaking(2200);
    // A night that is resumed passes quickly over the records that it has taken before.
    nowMs += 60_000;
    night.addCompared(1000);
    assert.deepEqual(read(), { phase: "taking", done: 1000, total: 2200 });
    night.addStored(100);
    nowMs += 1000;
    night.addStored(10);
    assert.equal(read()?.secondsLeft, undefined);
    nowMs += 9000;
    night.addStored(90);
    assert.deepEqual(read(), { phase: "taking", done: 1200, total: 2200, secondsLeft: 100 });
    nowMs += 10_000;
    assert.equal(read()?.secondsLeft, 200);
    nowMs += 600_000;
    assert.equal(read()?.secondsLeft, undefined);
    night.startFinishing();
    assert.deepEqual(read(), { phase: "finishing", done: 1200 });
    assert.equal(progress.read("births"), undefined);
  });
  assert.equal(read(), undefined);
});

test("another notary shows a night's progress, until the night has failed", async () => {
  let readOwn = (): unknown => [];
  const taker = createNightProgress({
    publish(_topic, read) {
      readOwn = read;
    },
    readPublished: () => [],
  });
  const other = createNightProgress({ publish() {}, readPublished: () => [JSON.parse(JSON.stringify(readOwn()))] });
  const night = taker.track("deeds", async (reporter) => {
    reporter.startTaking(5);
    assert.deepEqual(other.read("deeds"), { phase: "taking", done: 0, total: 5 });
    throw new Error("the disk is full");
  });
  await assert.rejects(night, /the disk is full/);
  assert.equal(other.read("deeds"), undefined);
});
