// How a table's rows are compared with the stored ones, which are not trusted.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createMemoryScanner, type MemoryScanner, memoryTable } from "../../../test-kit/memory-scanner.ts";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import { createContentColumn, type Row } from "../sources/snapshot.ts";
import { cellsByteLength } from "../state/cells.ts";

const deeds = (...rows: Row[]) => memoryTable(["id", "owner"], rows);
const appendOnly = { tables: [{ name: "deeds", rules: parseRules("append-only") }] };
const storedValues = ({ state }: MemoryScanner): unknown[] =>
  state.db
    .prepare("SELECT kept FROM rows ORDER BY text")
    .all()
    .map(({ kept }) => kept);

test("the last rows of a table are reported when they are removed", async (t) => {
  const { step } = createMemoryScanner(t);
  await step(deeds(["1", "Ann"], ["2", "Bob"]));
  const { changes, scan } = await step(deeds());
  assert.deepEqual([changes, scan.tables[0]?.rows], [["removed 1", "removed 2"], 0]);
});

test("null, the empty text and the word null are three values", async (t) => {
  const { step } = createMemoryScanner(t);
  await step(deeds(["1", null], ["2", ""], ["3", "null"], ["4", null]));
  const { changes } = await step(deeds(["1", ""], ["2", null], ["3", null], ["4", null]));
  assert.deepEqual(changes, ["changed 1 (owner)", "changed 2 (owner)", "changed 3 (owner)"]);
});

test("values are compared by their columns' names when the columns change places", async (t) => {
  const { step } = createMemoryScanner(t);
  await step(
    memoryTable(
      ["id", "seller", "buyer"],
      [
        ["1", "Ann", "Bob"],
        ["2", "Cy", "Di"],
      ],
    ),
  );
  const swapped = memoryTable(
    ["id", "buyer", "seller"],
    [
      ["1", "Ann", "Bob"],
      ["2", "Di", "Cy"],
    ],
  );
  assert.deepEqual((await step(swapped)).changes, ["changed 1 (buyer, seller)"]);
  assert.deepEqual((await step(swapped)).changes, []);
});

test("a dropped column changes no row, and its cells are no longer stored", async (t) => {
  const { step, state } = createMemoryScanner(t);
  await step(deeds(["1", "Ann"]));
  const { changes, alarms } = await step(memoryTable(["id"], [["1"]]));
  assert.deepEqual([changes, alarms], [[], ["column-removed deeds (owner)"]]);
  assert.equal(state.db.prepare("SELECT length(cells) AS length FROM rows").get()?.["length"], cellsByteLength(1));
});

for (const keep of [false, true])
  test(`the values of first, changed and added rows are ${keep ? "kept on request" : "not stored"}`, async (t) => {
    const scanner = createMemoryScanner(t, { keep });
    const expected = (rows: Row[]): unknown[] => rows.map((row) => (keep ? JSON.stringify(row) : null));
    for (const rows of [
      [
        ["1", "Ann"],
        ["2", "Bob"],
      ],
      [
        ["1", "Ann"],
        ["2", "Eve"],
        ["3", "Cy"],
      ],
    ]) {
      await scanner.step(deeds(...rows));
      assert.deepEqual(storedValues(scanner), expected(rows));
    }
  });

test("the values of unchanged rows are stored when keeping is turned on, and erased when it is turned off", async (t) => {
  const scanner = createMemoryScanner(t);
  await scanner.step(deeds(["1", "Ann"]));
  await scanner.step(deeds(["1", "Ann"]), { settings: { keep: true } });
  assert.deepEqual(storedValues(scanner), ['["1","Ann"]']);
  await scanner.step(deeds(["1", "Ann"]), { settings: { keep: false } });
  assert.deepEqual(storedValues(scanner), [null]);
});

const lastSalt = "CAST(substr(cells, 1, length(cells) - 16) || zeroblob(16) AS BLOB)";
for (const [edit, sql, rows] of [
  ["was deleted", "DELETE FROM rows", [["1", "Eve"]]],
  ["was deleted, as in the source", "DELETE FROM rows", []],
  ["has another salt", `UPDATE rows SET cells = ${lastSalt}`, [["1", "Ann"]]],
  ["has another salt, and is gone from the source", `UPDATE rows SET cells = ${lastSalt}`, []],
  ["has a key in capitals", "UPDATE rows SET key = substr(key, 1, 3) || upper(substr(key, 4))", [["1", "Ann"]]],
  ["was planted", "INSERT INTO rows SELECT tbl, hex(zeroblob(32)), '9', 1, cells, NULL FROM rows", [["1", "Ann"]]],
] as const)
  test(`a scan refuses a state in which a row ${edit}`, async (t) => {
    const { step, state } = createMemoryScanner(t);
    await step(deeds(["1", "Ann"]));
    state.db.exec(sql);
    await assert.rejects(step(deeds(...rows)), { code: "VERIFY_AUDIT", message: /its rows of deeds/ });
    assert.deepEqual(state.db.prepare("SELECT * FROM changes").all(), []);
  });

test("a first scan reports each further row of a key, and each row whose key is null", async (t) => {
  const { changes, scan } = await createMemoryScanner(t).step(
    deeds(["1", "Ann"], ["1", "Bob"], ["1", "Ann"], [null, "Cy"], ["2", "Di"]),
  );
  assert.deepEqual(changes, ["added 1: key-repeated", "added 1: key-repeated", "added null: key-repeated"]);
  assert.equal(scan.tables[0]?.rows, 2);
});

test("a second row with a known key is reported, and the unchanged one is not accused", async (t) => {
  const { step } = createMemoryScanner(t, appendOnly);
  await step(deeds(["1", "Bob"], ["2", "Bob"], ["3", "Bob"]));
  const { changes, scan } = await step(
    deeds(["1", "Ann"], ["1", "Bob"], ["2", "Bob"], ["2", "Cy"], ["3", "Ann"], ["3", "Cy"]),
  );
  assert.deepEqual(changes, [...[1, 2, 3].map((id) => `added ${id}: key-repeated`), "changed 3 (owner): append-only"]);
  assert.deepEqual(scan.report.tables, [{ name: "deeds", rows: 3, added: 0, changed: 1, removed: 0 }]);
});

test("a null in any column of a key is reported", async (t) => {
  const table = memoryTable(
    ["book", "page"],
    [
      ["1", null],
      [null, "2"],
      ["1", "2"],
    ],
    { key: ["book", "page"] },
  );
  const { changes } = await createMemoryScanner(t).step(table);
  assert.deepEqual(changes, ['added ["1",null]: key-repeated', 'added [null,"2"]: key-repeated']);
});

test("a thousand rows without a key of their own are named, and no more", async (t) => {
  const rows = Array.from({ length: 1200 }, (_, index) => [index % 2 === 0 ? null : "1", "Ann"]);
  assert.equal((await createMemoryScanner(t).step(deeds(...rows))).changes.length, 1000);
});

test("without a key, equal rows are counted, and a row's name shows none of its values", async (t) => {
  const { step } = createMemoryScanner(t, appendOnly);
  const notes = (...lines: (string | null)[]) =>
    memoryTable(
      ["line"],
      lines.map((line) => [line]),
      { key: [] },
    );
  assert.deepEqual((await step(notes("Ann", "Ann", "Ann", null))).changes, []);
  const { changes } = await step(notes("Ann", "Ann", "Bob", null));
  assert.match(changes.join("; "), /^added [0-9a-f]{16}-1; removed [0-9a-f]{16}-3: append-only$/);
});

/** Returns a function that scans rows of an id, a pointer to a large object, and the hash of its content. */
function createContentScanner(t: TestContext) {
  const { step } = createMemoryScanner(t, appendOnly);
  return (...rows: Row[]) => step(memoryTable(["id", "scan", createContentColumn("scan")], rows));
}

test("content that can no longer be read raises one alarm, and is compared when it can be read again", async (t) => {
  const scan = createContentScanner(t);
  await scan(["1", "a", "aa"], ["2", "b", "bb"], ["3", "c", "cc"]);
  const { changes, alarms, notices } = await scan(["1", "a", "unreadable"], ["2", "b", "unreadable"], ["3", "c", "cc"]);
  const finding = "content-unreadable deeds (scan (content)) rows: 2";
  assert.deepEqual([changes, alarms, notices], [[], [finding], [finding]]);
  const later = await scan(["1", "a", "aa"], ["2", "b", "ff"], ["3", "c", "missing"]);
  assert.deepEqual(
    later.changes,
    [2, 3].map((id) => `changed ${id} (scan (content)): append-only`),
  );
  assert.deepEqual([later.alarms, later.notices], [[], []]);
});

test("content that was never readable is only noted, and is no change when it becomes readable", async (t) => {
  const scan = createContentScanner(t);
  await scan(["1", "a", "unreadable"], ["2", "b", "unreadable"]);
  const { changes, alarms, notices } = await scan(["1", "a", "aa"], ["2", "b", "unreadable"]);
  assert.deepEqual([changes, alarms, notices], [[], [], ["content-unreadable deeds (scan (content)) rows: 1"]]);
});

test("a row that points to other content has changed content, even if that cannot be read", async (t) => {
  const scan = createContentScanner(t);
  await scan(["1", "a", "aa"]);
  const { changes, alarms } = await scan(["1", "b", "unreadable"]);
  assert.deepEqual([changes, alarms], [["changed 1 (scan, scan (content)): append-only"], []]);
});

test("the word unreadable in an ordinary column is a value like any other", async (t) => {
  const { step } = createMemoryScanner(t);
  await step(deeds(["1", "Ann"], ["2", "unreadable"]));
  const { changes, alarms, notices } = await step(deeds(["1", "unreadable"], ["2", "Bob"]));
  assert.deepEqual(
    [changes, alarms, notices],
    [["changed 1 (owner)", "changed 2 (owner)"], [], ["uncovered deeds (owner) rows: 2"]],
  );
});

test("a scan can be stopped after the source was read", async (t) => {
  const stop = new AbortController();
  let time = 0;
  t.mock.method(performance, "now", () => (time += 100));
  const input = { signal: stop.signal, snapshot: { close: async () => stop.abort() } };
  await assert.rejects(createMemoryScanner(t).step(deeds(["1", "Ann"]), input), { name: "AbortError" });
});
