// A fixed column cannot be changed by spelling its row's key anew, wherever the guard learns of that.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createMemoryScanner, type MemoryScanner, memoryTable } from "../../../test-kit/memory-scanner.ts";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import { createTableFault, type Row, unreadableSourceError, type ValueLabeler } from "../sources/snapshot.ts";

const parcels = (...rows: Row[]) => memoryTable(["pin", "price"], rows);
const comparingWith = (labeler: ValueLabeler) => ({ readEquality: async () => labeler });
const ignoringCase = comparingWith(async (texts) => texts.map((text) => text.toLowerCase()));

async function begin(t: TestContext): Promise<MemoryScanner> {
  const scanner = createMemoryScanner(t, { tables: [{ name: "deeds", rules: parseRules("fixed:price") }] });
  await scanner.step(parcels(["a", "10"]));
  return scanner;
}

test("the stream shows a forgery under another spelling, although it was undone", async (t) => {
  const { step } = await begin(t);
  const update = (before: Row, after: Row) => ({ kind: "row", relationId: 1, before, after }) as const;
  const messages = [update(["a", null], ["A", "0"]), update(["A", null], ["a", "10"])];
  const { kind, changes } = await step(parcels(["a", "10"]), {
    kind: "stream",
    stream: { messages },
    snapshot: ignoringCase,
  });
  assert.deepEqual([kind, changes.includes("added A: fixed")], ["stream", true]);
});

test("if the source refuses to compare keys, the new rows are not checked", async (t) => {
  const snapshot = comparingWith(() => Promise.reject(createTableFault("No such collation.")));
  const { changes } = await (await begin(t)).step(parcels(["A", "0"]), { snapshot });
  assert.deepEqual(changes, ["added A", "added A: not-checked", "removed a"]);
});

test("if the source cannot be reached to compare keys, the scan fails", async (t) => {
  const snapshot = comparingWith(() => Promise.reject(unreadableSourceError("it is down.")));
  await assert.rejects((await begin(t)).step(parcels(["A", "0"]), { snapshot }), { code: "UNAVAILABLE_STORAGE" });
});
