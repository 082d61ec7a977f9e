// Which of two values the notaries agree on.
import assert from "node:assert/strict";
import { test } from "node:test";
import { shareFields } from "./shared-fields.ts";

function createDatabase() {
  const database: { text: string | undefined } = { text: undefined };
  const notes = {
    read: async () => (database.text === undefined ? undefined : JSON.parse(database.text)),
    async write(_name: string, value: unknown) {
      database.text = JSON.stringify(value);
    },
  };
  function startNotary(value: unknown, changedAtMs: number) {
    const own = { value };
    const write = (next: unknown) => Object.assign(own, { value: next });
    const field = { read: () => own.value, write, changedAtMs: () => changedAtMs };
    return Object.assign(own, { exchange: shareFields(notes, "a note", { field }) });
  }
  return { database, startNotary };
}

async function exchangeTwice(...notaries: { exchange(): Promise<void> }[]): Promise<void> {
  for (const notary of [...notaries, ...notaries]) await notary.exchange();
}

test("at the start the newest value wins, whichever notary comes first", async () => {
  const { startNotary } = createDatabase();
  const notaries = [startNotary("old", 1), startNotary("new", 2), startNotary(undefined, 0)];
  await exchangeTwice(...notaries);
  for (const { value } of notaries) assert.equal(value, "new");
});

test("a change wins over a value from a clock that was ahead, and so does a removal", async (t) => {
  const { startNotary } = createDatabase();
  const [first, second] = [startNotary("ahead", Date.now()), startNotary(undefined, 0)];
  await exchangeTwice(first, second);
  t.mock.method(Date, "now", () => 1000);
  for (const value of ["changed", undefined]) {
    second.value = value;
    await exchangeTwice(first, second);
    assert.equal(first.value, value);
  }
});

test("a note that is set back or deleted changes no value, and is written again", async () => {
  const { database, startNotary } = createDatabase();
  const notary = startNotary("recent", 1);
  await notary.exchange();
  const earlierText = database.text;
  notary.value = "failed";
  await notary.exchange();
  const newestText = database.text;
  for (const text of [earlierText, undefined]) {
    database.text = text;
    await notary.exchange();
    assert.equal(notary.value, "failed");
    assert.equal(database.text, newestText);
  }
});
