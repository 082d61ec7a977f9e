// When the counter forgets a scan or its redrawn pages.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createScanMemory, recordKeyOf } from "./scan-memory.ts";

function createWorld(t: TestContext, isShared = false) {
  const events = { erase: async (_id: string) => {}, change(_register: string, _number: string) {} };
  const memory = createScanMemory(
    { onErased: (erase) => void Object.assign(events, { erase }) },
    { subscribe: (change) => void Object.assign(events, { change }), isShared },
  );
  t.after(memory.close);
  const cache = memory.createCache<string>(10);
  const keyOf = (number: string): string => `${recordKeyOf("deeds", number)}scan`;
  return {
    events,
    keep: (number: string, load = async () => "kept") => cache(keyOf(number), load),
    read: (...numbers: string[]) => Promise.all(numbers.map((number) => cache(keyOf(number), async () => "gone"))),
  };
}

test("a change of a record drops its pages and no others; an erasure in the vault drops all", async (t) => {
  const { events, keep, read } = createWorld(t);
  await Promise.all([keep("1"), keep("12")]);
  events.change("deeds", "1");
  events.change("liens", "12");
  assert.deepEqual(await read("1", "12"), ["gone", "kept"]);
  await events.erase("an object");
  assert.deepEqual(await read("12"), ["gone"]);
});

test("pages that were being drawn during an erasure are not kept", async (t) => {
  const { events, keep, read } = createWorld(t);
  await keep("1", () => events.erase("an object").then(() => "kept"));
  assert.deepEqual(await read("1"), ["gone"]);
});

for (const isShared of [false, true])
  test(`after ten minutes, a notary ${isShared ? "among several has forgotten" : "on its own has"} the pages`, async (t) => {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    const { keep, read } = createWorld(t, isShared);
    await keep("1");
    t.mock.timers.tick(600_000);
    await setImmediate();
    assert.deepEqual(await read("1"), [isShared ? "gone" : "kept"]);
  });
