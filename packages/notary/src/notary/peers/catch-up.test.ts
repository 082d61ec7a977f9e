// The wait before each request at a notary that shares its database.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { HeadRange } from "../../log/head-range.ts";
import { createCatchUp } from "./catch-up.ts";

function setScene() {
  const log = { storedSize: 0, knownSize: 0, ownHeads: undefined as HeadRange | undefined };
  const counts = { queries: 0, refreshes: 0, tasks: 0 };
  const database = { answer: async (): Promise<void> => {} };
  const catchUp = createCatchUp({
    async readStoredSize() {
      counts.queries += 1;
      const size = log.storedSize;
      await database.answer();
      return size;
    },
    getKnownSize: () => log.knownSize,
    async refreshHead() {
      counts.refreshes += 1;
      log.knownSize = log.storedSize;
    },
    getSignedHeads: () => log.ownHeads,
    logger: { debug: () => {} },
  });
  catchUp.addTask(async () => counts.tasks++);
  return { log, counts, database, catchUp };
}

test("the head is read and the tasks run only after another notary has written", async () => {
  const { log, counts, catchUp } = setScene();
  log.storedSize = 2;
  await catchUp.run();
  await catchUp.run();
  assert.deepEqual(counts, { queries: 2, refreshes: 1, tasks: 1 });

  Object.assign(log, { storedSize: 3, knownSize: 3, ownHeads: { from: 2, size: 3, count: 1 } });
  await catchUp.run();
  assert.equal(counts.tasks, 1, "this notary wrote the entry itself");

  Object.assign(log, { storedSize: 5, knownSize: 5, ownHeads: { from: 4, size: 5, count: 1 } });
  await catchUp.run();
  assert.equal(counts.tasks, 2, "another notary's entry lies before this notary's own");
});

test("callers share a query, but never one that began before they came", async () => {
  const { log, counts, catchUp } = setScene();
  const first = catchUp.run();
  log.storedSize = 1;
  await Promise.all([first, catchUp.run(), catchUp.run(), catchUp.run()]);
  assert.equal(log.knownSize, 1);
  assert.equal(counts.queries, 2);
});

test("a task that has failed fails no request, and runs again for the next", async () => {
  const { log, counts, catchUp } = setScene();
  catchUp.addTask(async () => assert.ok(counts.tasks > 1));
  log.storedSize = 1;
  for (let request = 0; request < 3; request++) await catchUp.run();
  assert.equal(counts.tasks, 2);
});

test("a silent database delays requests by two seconds, and later ones not at all", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const { database, catchUp } = setScene();
  database.answer = () => new Promise(() => {});
  const waiting = catchUp.run();
  t.mock.timers.tick(2000);
  await waiting;
  await catchUp.run(); // the clock stands still, so this would never end if it waited
});
