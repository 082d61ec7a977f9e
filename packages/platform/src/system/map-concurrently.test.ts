import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { mapConcurrently } from "./map-concurrently.ts";

const items = Array.from({ length: 100 }, (_, index) => index);

/** An action whose items take different times, and that counts them. */
function createCountedAction(failingItem?: number) {
  const count = { started: 0, running: 0, mostRunning: 0 };
  async function action(item: number): Promise<number> {
    count.started += 1;
    count.mostRunning = Math.max(count.mostRunning, ++count.running);
    for (let turn = 0; turn <= item % 5; turn++) await nextTurn();
    count.running -= 1;
    if (item === failingItem) throw new Error("refused");
    return item;
  }
  return { count, action };
}

test("the results keep the order of the items, and only so many actions run at once", async () => {
  const { count, action } = createCountedAction();
  assert.deepEqual(await mapConcurrently(items, 8, action), items);
  assert.equal(count.mostRunning, 8);
});

test("after an error no action starts, and the running ones end before it is thrown", async () => {
  const { count, action } = createCountedAction(0);
  await assert.rejects(mapConcurrently(items, 5, action), /refused/);
  assert.deepEqual([count.started, count.running], [5, 0]);
});

test("the running actions also end before an error of the list is thrown", async () => {
  const { count, action } = createCountedAction();
  async function* listItems(): AsyncGenerator<number> {
    yield* items.slice(0, 10);
    throw new Error("no next page");
  }
  await assert.rejects(mapConcurrently(listItems(), 4, action), /no next page/);
  assert.equal(count.running, 0);
});
