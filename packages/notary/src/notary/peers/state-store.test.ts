import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { v } from "@attestry/core/internal/schema";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import type { SealedNotes } from "./sealed-notes.ts";
import { loadStateStore, openKeyedNotes, openNote } from "./state-store.ts";

/** A row whose value is undefined stands for one without a valid seal. */
function createNotes(rows = new Map<string, unknown>()): SealedNotes {
  return {
    read: async (name) => rows.get(name),
    list: async (prefix = "") => new Map([...rows].filter(([name]) => name.startsWith(prefix))),
    write: async (name, value) => void rows.set(name, value),
    remove: async (name) => void rows.delete(name),
  } as SealedNotes;
}

const newPath = (t: TestContext): string => join(temporaryFolder(t), "count.json");
const load = (path: string, notes?: SealedNotes, error = (): void => {}) =>
  loadStateStore<number>({
    path,
    schema: v.number(),
    note: openNote(notes, "count"),
    merge: Math.max,
    logger: { error },
  });

const backings = {
  file(t: TestContext) {
    const path = newPath(t);
    return { open: () => load(path), damage: () => writeFileSync(path, '"1"') };
  },
  note(t: TestContext) {
    const notes = createNotes();
    return { open: () => load(newPath(t), notes), damage: () => notes.write("count", undefined) };
  },
};

for (const [name, create] of Object.entries(backings)) {
  test(`the next store reads the value from the ${name}`, async (t) => {
    const { open } = create(t);
    await open().write(1);
    assert.equal(await open().read(), 1);
  });

  test(`a damaged ${name} counts as missing, and a running store keeps its value`, async (t) => {
    const { open, damage } = create(t);
    const running = open();
    await running.write(1);
    await damage();
    assert.equal(await open().read(), undefined);
    assert.equal(await running.read(), 1);
  });
}

test("the merge function decides between the own value and the note", async (t) => {
  const notes = createNotes();
  const store = load(newPath(t), notes);
  await store.write(2);
  await notes.write("count", 1);
  assert.equal(await store.read(), 2);
  await notes.write("count", 3);
  assert.equal(await store.read(), 3);
});

test("a file that cannot be written is logged, and the value stays in memory", async (t) => {
  const error = t.mock.fn();
  const store = load(join(newPath(t), "in a missing folder"), undefined, error);
  await store.write(1);
  assert.equal(error.mock.callCount(), 1);
  assert.equal(await store.read(), 1);
});

test("a note that cannot be written is an error, and the file has the value", async (t) => {
  const path = newPath(t);
  const store = load(path, { ...createNotes(), write: () => Promise.reject(new Error("cut off")) });
  await assert.rejects(store.write(1), /cut off/);
  assert.equal(readFileSync(path, "utf8"), "1");
});

test("keyed notes are listed without the damaged and the removed ones", async () => {
  const rows = new Map(Object.entries({ "device a": undefined, "device b": 1, "guard c": 2 }));
  const notes = openKeyedNotes(createNotes(rows), "device ");
  await notes.remove("b");
  await notes.write("d", 3);
  assert.deepEqual(await notes.list(), new Map([["d", 3]]));
});
