import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { TableDescription } from "@attestry/core/row";
import { editState } from "../../../test-kit/sample-guard.ts";
import { createState } from "../../../test-kit/sample-state.ts";
import { hashStoredRows } from "./bucket-tree.ts";
import { createCells, createKeyHasher, formatKeylessRowName, matchesCellHash, toNumberedKey } from "./cells.ts";
import { unpackRows } from "./packed-rows.ts";
import { createTableWriter, readRow, type TableWriter } from "./table-writer.ts";

const audit = { code: "VERIFY_AUDIT" };

/** A table of one column. Its rows `a` and `b` are in one bucket, and `c` is in another. */
function createTable(t: TestContext, name = "deeds", state = createState(t)) {
  const keyOf = createKeyHasher(state.settings().secret, name);
  const prefix = keyOf("a").slice(0, 3);
  let count = 0;
  while (!keyOf(`b${count}`).startsWith(prefix)) count++;
  const texts = { a: "a", b: `b${count}`, c: "c" };
  type Row = keyof typeof texts;
  const scans: TableDescription[] = [];
  const key = (row: Row): string => keyOf(texts[row]);
  const open = (isNew = false): TableWriter =>
    createTableWriter(state, name, scans.length + 1, isNew ? undefined : scans.at(-1), keyOf);
  /** Stores a scan with these writes, in order. Null removes a row. */
  function scan(writes: readonly (readonly [Row, string | null])[], isNew = false): void {
    const writer = open(isNew);
    for (const [row, value] of writes) {
      const version = { key: key(row), text: texts[row], since: scans.length + 1, cells: createCells([value]) };
      writer.replace(writer.get(key(row)), value === null ? undefined : { ...version, kept: `["${value}"]` });
    }
    scans.push({ name, key: ["id"], columns: [], ...writer.finish() });
  }
  const read = (number: number, row: Row) => readRow(state, scans[number - 1] as TableDescription, number, texts[row]);
  const keptAt = (number: number): string =>
    (["a", "b", "c"] as const).map((row) => JSON.parse(read(number, row)?.version.kept ?? '["-"]')).join(" ");
  scan(Object.entries({ a: "a1", b: "b1", c: "c1" }) as [Row, string][]);
  return { state, scans, prefix, key, open, scan, read, keptAt };
}

test("each scan keeps its own version of each row, apart from other tables", (t) => {
  const { state, scan, scans, keptAt } = createTable(t);
  const other = createTable(t, "liens", state);
  scan([["a", "a2"]]);
  scan([["c", null]]);
  scan([["c", "c4"]]);
  scan([["b", "b5"]], true);
  assert.deepEqual([1, 2, 3, 4, 5].map(keptAt), ["a1 b1 c1", "a2 b1 c1", "a2 b1 -", "a2 b1 c4", "- b5 -"]);
  assert.deepEqual(
    scans.map(({ rows }) => rows),
    [3, 3, 2, 3, 1],
  );
  assert.equal(other.keptAt(1), "a1 b1 c1");
});

test("of several writes between two scans, only a removed row's last version is remembered", (t) => {
  const { state, scan, open, key, keptAt } = createTable(t);
  scan([
    ["a", "draft"],
    ["a", "a2"],
    ["c", "last"],
    ["c", null],
  ]);
  assert.deepEqual([keptAt(1), keptAt(2)], ["a1 b1 c1", "a2 b1 -"]);
  assert.ok(matchesCellHash(open().findRemoved(key("c"))?.cells ?? assert.fail(), 0, "last"));
  assert.deepEqual(state.db.prepare("SELECT * FROM earlier WHERE kept LIKE '%draft%'").all(), []);
});

test("an edit of the stored rows is noticed before any row of its bucket is used", async (t) => {
  const { state, open, key, prefix, read } = createTable(t);
  const ofB = `WHERE key = '${key("b")}'`;
  const joined = (first: string, second: string): string => `CAST(${first} || ${second} AS BLOB)`;
  function checkPacked(): void {
    const writer = open();
    writer.checkBucketHash(prefix, hashStoredRows([...unpackRows(writer.readPacked(prefix))]));
  }
  checkPacked();
  for (const [what, sql] of Object.entries({
    "a cell's hash": `UPDATE rows SET cells = ${joined("zeroblob(32)", "substr(cells, 33)")} ${ofB}`,
    "a salt": `UPDATE rows SET cells = ${joined("substr(cells, 1, 64)", "zeroblob(16)")} ${ofB}`,
    "a removed row": `DELETE FROM rows ${ofB}`,
    "a removed bucket": `DELETE FROM rows WHERE key LIKE '${prefix}%'`,
    "an added row": `INSERT INTO rows SELECT tbl, '${prefix.padEnd(64, "0")}', text, since, cells, kept FROM rows ${ofB}`,
    "a bucket's hash": `UPDATE buckets SET hash = zeroblob(32) WHERE prefix <> '${prefix}'`,
    "a bucket that is removed with its hash": `DELETE FROM rows WHERE key LIKE '${prefix}%';
      DELETE FROM buckets WHERE prefix = '${prefix}'`,
  }))
    await t.test(what, (t) => {
      editState(t, state, sql);
      assert.throws(() => open().get(key("a")), audit);
      assert.throws(() => open().readBucket(prefix), audit);
      assert.throws(checkPacked, audit);
      // An erased row has no salts, and its neighbors must stay provable.
      if (what !== "a salt") assert.throws(() => read(1, "a"), audit);
    });
});

test("rows whose keys or cells have another length are noticed before they are joined", async (t) => {
  const { state, open, key, prefix } = createTable(t);
  const [first, second] = [key("a"), key("b")].sort();
  for (const [what, sql] of Object.entries({
    "keys of different lengths": `UPDATE rows SET key = key || 'x' WHERE key = '${first}';
      UPDATE rows SET key = substr(key, 1, 63) WHERE key = '${second}'`,
    "cells of different lengths": `UPDATE rows SET cells = CAST(cells || zeroblob(48) AS BLOB) WHERE key = '${first}'`,
  }))
    await t.test(what, (t) => {
      editState(t, state, sql);
      assert.throws(() => open().readPacked(prefix), audit);
    });
});

test("a scan visits the buckets that should have rows, and those that should have none", (t) => {
  const { state, open, key, prefix } = createTable(t);
  const planted = ["000", "fff"];
  for (const bucket of planted)
    state.db.exec(`INSERT INTO rows SELECT tbl, '${bucket.padEnd(64, "0")}', text, 1, cells, kept FROM rows LIMIT 1`);
  state.db.exec(`DELETE FROM rows WHERE key = '${key("c")}'`);
  assert.deepEqual(open().listOccupiedPrefixes(), new Set([prefix, key("c").slice(0, 3), ...planted]));
});

test("a removed row is not reported under a key that was edited in the state", (t) => {
  const { state, scan } = createTable(t);
  state.db.exec("UPDATE rows SET text = 'innocent'");
  assert.throws(() => scan([["c", null]]), { ...audit, message: /a key of deeds was altered/ });
  assert.equal(state.db.prepare("SELECT * FROM rows").all().length, 3);
  scan([["c", "c2"]]); // a changed row is named by the source
});

test("nor is a removed row without a key reported under an edited name", (t) => {
  const state = createState(t);
  const key = toNumberedKey("ab".repeat(32));
  const version = { key, text: formatKeylessRowName(key), since: 1, cells: createCells(["x"]), kept: null };
  const first = createTableWriter(state, "notes", 1, undefined, String);
  first.replace(first.get(key), version);
  const table = { name: "notes", key: [], columns: [], keyless: true as const, ...first.finish() };
  const second = createTableWriter(state, "notes", 2, table, String);
  assert.throws(() => second.replace({ ...version, text: key }, undefined), audit);
  second.replace(second.get(key), undefined);
  assert.equal(second.finish().rows, 0);
});

test("the values of a bucket are dropped when they are to be kept no longer, and stored again on request", (t) => {
  const { state, open, prefix, key, keptAt } = createTable(t);
  const [writer, other] = [open(), createTable(t, "liens", state)];
  writer.readPacked(prefix);
  writer.dropValues(prefix);
  writer.dropValues(other.prefix);
  assert.deepEqual([keptAt(1), other.keptAt(1)], ["- - c1", "a1 b1 c1"]);
  writer.storeValues(key("b"), '["b1"]');
  assert.equal(keptAt(1), "- b1 c1");
});
