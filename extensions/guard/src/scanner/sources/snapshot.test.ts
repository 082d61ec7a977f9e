import assert from "node:assert/strict";
import { test } from "node:test";
import { usageError } from "../guard-settings.ts";
import { createTableFault, isTableFault, retryUntilStable, unreadableSourceError } from "./snapshot.ts";

test("only a table's fault lets a scan go on", () => {
  const errors = [createTableFault("a"), usageError("b"), unreadableSourceError("c"), { data: { scope: "table" } }];
  assert.deepEqual(errors.map(isTableFault), [true, false, false, false]);
});

test("a source that keeps changing is given up when its attempts are used", async (t) => {
  const read = t.mock.fn(async (): Promise<string | undefined> => (read.mock.callCount() < 3 ? undefined : "steady"));
  await assert.rejects(
    retryUntilStable(read, (attempts) => attempts < 2, "it is busy."),
    { code: "UNAVAILABLE_STORAGE", message: /it is busy/ },
  );
  assert.equal(read.mock.callCount(), 2);
});

test("a reading that fails is not repeated", async (t) => {
  const read = t.mock.fn(() => Promise.reject(unreadableSourceError("it is damaged.")));
  await assert.rejects(
    retryUntilStable(read, (attempts) => attempts < 2, "it is busy."),
    /it is damaged/,
  );
  assert.equal(read.mock.callCount(), 1);
});
