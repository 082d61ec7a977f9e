import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createMemoryNotary } from "../../test-kit/memory-notary.ts";
import { createState, storeInventedScan } from "../../test-kit/sample-state.ts";
import { deliverReports } from "./deliver-reports.ts";

/** Scan 1 has entry 0, and so on. */
async function createScans(t: TestContext, count: number, detail = "") {
  const [state, { client, requests }] = [createState(t), createMemoryNotary()];
  const notices = [{ reason: "table-added", table: null, columns: [], rows: 0, detail }];
  for (let number = 1; number <= count; number++) await storeInventedScan(state, { notices });
  return {
    client,
    deliver: (newest = count) => deliverReports(state, client, newest),
    sent: () => requests.splice(0).map((reports) => reports.map(({ entry }) => entry + 1)),
  };
}

test("each report is sent once", async (t) => {
  const { deliver, sent } = await createScans(t, 2);
  for (const newest of [1, 1, 2, 2]) await deliver(newest);
  assert.deepEqual(sent(), [[1], [2]]);
});

test("the reports that the notary missed follow, oldest first", async (t) => {
  const { deliver, sent } = await createScans(t, 4);
  await deliver(1);
  await deliver(4);
  assert.deepEqual(sent(), [[1], [4], [2, 3, 4]]);
});

test("a request has at most a hundred reports", async (t) => {
  const { deliver, sent } = await createScans(t, 101);
  await deliver();
  assert.deepEqual(
    sent().map(({ length }) => length),
    [1, 100, 1],
  );
});

test("long reports are sent a few at a time", async (t) => {
  const { deliver, sent } = await createScans(t, 3, "x".repeat(300_000));
  await deliver();
  assert.deepEqual(sent(), [[3], [1, 2], [3]]);
});

test("a report that did not arrive is sent again", async (t) => {
  const { deliver, sent, client } = await createScans(t, 1);
  t.mock.method(client, "reportScans", () => Promise.reject(new AttestryError("UNAVAILABLE_SERVER")), { times: 1 });
  await assert.rejects(deliver(), { code: "UNAVAILABLE_SERVER" });
  await deliver();
  assert.deepEqual(sent(), [[1]]);
});

for (const newestEntry of [undefined, 0])
  test(`a notary that stays at entry ${newestEntry} has the reports of a second copy`, async (t) => {
    const { deliver, client } = await createScans(t, 2);
    t.mock.method(client, "reportScans", async () => newestEntry, { times: 4 });
    for (const attempt of ["first", "second"])
      await assert.rejects(deliver(), { code: "VERIFY_AUDIT", message: /second copy/ }, attempt);
  });
