import assert from "node:assert/strict";
import { test } from "node:test";
import { createRecordLocks } from "./locks.ts";

test("changes of one record wait for each other, those of another go on, and one of all waits for both", async () => {
  const turns = createRecordLocks();
  const order: string[] = [];
  const gate = Promise.withResolvers<void>();
  const run = (name: string, records?: readonly string[], wait?: Promise<void>): Promise<void> =>
    turns.run(async () => {
      await wait;
      order.push(name);
    }, records);
  const first = [run("a1", ["a"], gate.promise), run("a2", ["a", "b"])];
  await run("c", ["c"]);
  assert.deepEqual(order, ["c"]);
  const rest = [run("all"), run("d", ["d"])];
  gate.resolve();
  await Promise.all([...first, ...rest]);
  assert.deepEqual(order, ["c", "a1", "a2", "all", "d"]);
});
