import assert from "node:assert/strict";
import { test } from "node:test";
import { createIndexingPriority } from "./indexing-priority.ts";

test("indexing is postponed during an import's requests and between them, but not for ever", async (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const priority = createIndexingPriority();
  const readState = (): boolean[] => [priority.isImporting(), priority.isPostponed()];
  const [first, second] = [priority.postpone(), priority.postpone()];
  first[Symbol.dispose]();
  nowMs += 60_000;
  assert.deepEqual(readState(), [true, true]);
  second[Symbol.dispose]();
  assert.deepEqual(readState(), [false, true]);
  const waiting = priority.waitForImports();
  nowMs += 1000;
  await waiting;
  assert.deepEqual(readState(), [false, false]);
});

test("indexing that a request waits for does not wait for an import", async () => {
  const priority = createIndexingPriority();
  using _importing = priority.postpone();
  await priority.forRequest(priority.waitForImports());
  assert.equal(priority.isAwaited(), false);
});
