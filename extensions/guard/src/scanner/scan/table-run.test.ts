// A table's rows stay comparable when its key or its columns' definitions change.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import {
  createMemoryScanner,
  type MemoryScanner,
  type MemoryTable,
  memoryTable,
} from "../../../test-kit/memory-scanner.ts";
import { addVouchers, parseRules } from "../../../test-kit/scan-outcome.ts";
import { createTableFault, type Row, type SourceColumn } from "../sources/snapshot.ts";

const createScanner = (t: TestContext, ...rules: string[]): MemoryScanner =>
  createMemoryScanner(t, { tables: [{ name: "deeds", rules: parseRules(...rules) }] });

async function scanTwice(t: TestContext, before: MemoryTable, after: MemoryTable, rule = "append-only") {
  const { step } = createScanner(t, rule);
  await step(before);
  return { ...(await step(after)), step };
}

const parcels = (key: string[], owner = "Ann"): MemoryTable =>
  memoryTable(
    ["id", "pin", "owner"],
    [
      ["1", "a", owner],
      ["2", "b", "Bob"],
    ],
    { key },
  );

for (const [what, key, alarm] of [
  ["another key", ["pin"], "key-replaced deeds (pin) id → pin"],
  ["a longer key", ["id", "pin"], "key-replaced deeds (id, pin) id → id, pin"],
  ["no primary key", [], "key-replaced deeds (id)"],
] as const)
  test(`a table that gets ${what} raises one alarm, and a forgery beside it is named`, async (t) => {
    const { alarms, changes, step } = await scanTwice(t, parcels(["id"]), parcels([...key], "Eve"));
    assert.deepEqual([alarms, changes], [[alarm], ["changed 1 (owner): append-only"]]);
    const next = await step(parcels([...key], "Eve"));
    assert.deepEqual([next.alarms, next.changes], [[], []]);
  });

test("a table that gets a key of all its columns raises an alarm, and accuses no row", async (t) => {
  const { alarms, changes, step } = await scanTwice(t, parcels([]), parcels(["id", "pin", "owner"]));
  assert.deepEqual([alarms.map((alarm) => alarm.split(" ")[0]), changes], [["key-replaced"], []]);
  assert.deepEqual((await step(parcels(["id", "pin", "owner"]))).changes, []);
});

test("a new column in a table without a key raises no alarm, and accuses no row", async (t) => {
  const notes = (columns: string[], row: Row) => memoryTable(columns, [row], { key: [] });
  const { alarms, changes } = await scanTwice(t, notes(["line"], ["a"]), notes(["line", "page"], ["a", "1"]));
  assert.deepEqual([alarms, changes], [[], []]);
});

test("a table whose settings no longer name a key raises an alarm", async (t) => {
  const { step } = createMemoryScanner(t, { tables: [{ name: "deeds", rules: [], key: ["id"] }] });
  await step(parcels([]));
  const { alarms, changes } = await step(parcels([], "Eve"), { settings: { tables: [{ name: "deeds", rules: [] }] } });
  assert.deepEqual([alarms, changes], [["key-replaced deeds (id, pin, owner)"], ["changed 1 (owner)"]]);
});

test("a wider type in a table without a key accuses no row", async (t) => {
  const fees = (type: string, ...rows: Row[]) => memoryTable([`fee:${type}`, "rate:numeric"], rows, { key: [] });
  const before = fees("integer", ["1", "0.50"], [null, "0.50"]);
  assert.deepEqual((await scanTwice(t, before, fees("numeric(9,2)", ["1.00", "0.50"], [null, "0.50"]))).changes, []);
});

test("a row that comes back is held to its own table's columns, also to the first one", async (t) => {
  const tables = ["liens", "deeds"].map((name) => ({ name, rules: parseRules("fixed:price") }));
  const { step } = createMemoryScanner(t, { tables });
  const liens = memoryTable(["id", "price"], [], { name: "liens", id: "2" });
  const scan = (...rows: Row[]) => step([liens, memoryTable(["price", "id"], rows, { key: ["id"] })]);
  await scan(["10", "1"], ["20", "2"]);
  await scan();
  assert.deepEqual((await scan(["10", "1"], ["0", "2"])).changes, ["added 1", "added 2: fixed"]);
});

test("a table whose key column is gone raises an alarm, and its rows are not checked", async (t) => {
  const rest = memoryTable(["pin", "owner"], [["a", "Ann"]]);
  const { alarms, changes, finishedTables } = await scanTwice(t, parcels(["id"]), rest);
  assert.deepEqual(alarms, ["column-removed deeds (id)", "key-changed deeds (pin)"]);
  assert.deepEqual(
    [changes, finishedTables[0]?.isFirstScan, finishedTables[0]?.description.rows],
    [["added a: not-checked"], true, 1],
  );
});

test("under a new key, rows may share the old key or lack it", async (t) => {
  const rows = [
    ["1", "a", "Ann"],
    ["2", "b", "Bob"],
    ["2", "c", "Cy"],
    [null, "d", "Di"],
  ];
  const { changes, scan } = await scanTwice(t, parcels(["id"]), { ...parcels(["pin"]), rows });
  assert.deepEqual([changes, scan.tables[0]?.rows], [["added 2"], 4]);
});

const priced = (type: string, prices: readonly (string | null)[], owner = "Ann"): MemoryTable =>
  memoryTable(
    ["id", `price:${type}`, "owner"],
    prices.map((price, index) => [`${index}`, price, index === 0 ? owner : "Bob"]),
  );

test("a wider type accuses no row, and excuses no forgery however many there are", async (t) => {
  const after = priced("numeric(9,2)", ["10.00", "20.50", "31.00", null]);
  const { alarms, changes } = await scanTwice(t, priced("integer", ["10", "20", "30", "40"]), after);
  assert.deepEqual(alarms, ["column-retyped deeds (price) integer → numeric(9,2)"]);
  assert.deepEqual(
    changes,
    [1, 2, 3].map((id) => `changed ${id} (price): append-only`),
  );
});

test("a row may be added beside a new type", async (t) => {
  const { changes } = await scanTwice(t, priced("integer", ["10"]), priced("bigint", ["10", "20"]));
  assert.deepEqual(changes, ["added 1"]);
});

test("without a new type, another spelling of a number is a change", async (t) => {
  const { changes } = await scanTwice(t, priced("numeric", ["10"]), priced("numeric", ["10.0"]));
  assert.deepEqual(changes, ["changed 0 (price): append-only"]);
});

test("a key of a wider type still names its rows, and its removed rows", async (t) => {
  const table = (type: string, ...rows: Row[]) => memoryTable([`id:${type}`, "owner"], rows);
  const before = table("integer", ["1", "Ann"], ["2", "Bob"], ["3", "Cy"], ["4", "Di"]);
  const after = table("numeric(9,1)", ["1.0", "Eve"], ["2.0", "Bob"], [null, "Flo"]);
  const { changes, step } = await scanTwice(t, before, after);
  const accused = ["changed 1 (owner)", "removed 3", "removed 4"].map((change) => `${change}: append-only`);
  assert.deepEqual(changes, ["added null: key-repeated", ...accused]);
  assert.deepEqual((await step(after)).changes, ["added null: key-repeated"]);
});

test("a removed row may come back with its fixed value in a wider type", async (t) => {
  const { step } = await scanTwice(t, priced("integer", ["10", "20"]), priced("numeric(9,2)", []), "fixed:price");
  assert.deepEqual((await step(priced("numeric(9,2)", ["10.00", "20.01"]))).changes, ["added 0", "added 1: fixed"]);
});

test("a row that comes back is held to the fixed column of the same name, before one of an earlier name", async (t) => {
  const table = (names: string[], ...rows: Row[]) =>
    memoryTable(["id", ...names.map((name, index) => ({ name, type: "text", id: `${index}` }))], rows);
  const before = table(["draft", "price"], ["1", "0", "10"], ["2", "0", "20"]);
  const { step } = await scanTwice(t, before, table(["price"]), "fixed:price");
  assert.deepEqual((await step(table(["price"], ["1", "10"], ["2", "0"]))).changes, ["added 1", "added 2: fixed"]);
});

const [local, zoned] = ["timestamp without time zone", "timestamp with time zone"];
/** The first `moved` of `count` times were converted from a zone two hours west. */
const converted = (count: number, moved: number): string[] =>
  Array.from({ length: count }, (_, index) => `2020-01-01 ${index < moved ? 12 : 10}:00:00+00`);

test("a time that a zone has moved is not checked, which excuses no other column, day or removed row", async (t) => {
  const before = priced(local, Array(7).fill("2020-01-01 10:00:00"));
  const after = priced(zoned, [...converted(5, 5), "2019-01-01 12:00:00+00"], "Eve");
  const { changes } = await scanTwice(t, before, after);
  assert.deepEqual(changes, [
    "changed 0 (owner): append-only",
    ...[0, 1, 2, 3, 4].map((id) => `changed ${id} (price): not-checked`),
    "changed 5 (price): append-only",
    "removed 6: append-only",
  ]);
});

test("a column that takes another's name explains only the values that it had before", async (t) => {
  const column = (name: string, id: string): SourceColumn => ({ name, id, type: "text" });
  const before = memoryTable(
    [column("id", "1"), column("price", "2"), column("euros", "3")],
    ["1", "2", "3", "4"].map((id) => [id, "10", "5"]),
  );
  const after = memoryTable(
    [column("id", "1"), column("price", "3")],
    [
      ["1", "5"],
      ["2", "5"],
      ["3", "5"],
      ["4", "0"],
    ],
  );
  const { alarms, changes } = await scanTwice(t, before, after);
  assert.deepEqual(alarms, ["column-replaced deeds (price)"]);
  assert.deepEqual(changes, [
    ...[1, 2, 3].map((id) => `changed ${id} (price): not-checked`),
    "changed 4 (price): append-only",
  ]);
});

test("a column that is known to be renamed excuses no forgery", async (t) => {
  const table = (name: string, value: string) => memoryTable(["id", { name, type: "text", id: "2" }], [["1", value]]);
  const { alarms, changes } = await scanTwice(t, table("price", "10"), table("amount", "0"));
  assert.deepEqual(alarms, ["column-renamed deeds (amount) price → amount"]);
  assert.deepEqual(changes, ["changed 1 (amount): append-only"]);
});

test("rules that can apply to no row raise an alarm, and columns that cannot be read are noted", async (t) => {
  const { step } = createScanner(t, "fixed:price", "closed:status=done");
  const table = memoryTable(["id", "status", { name: "price", type: "text", isWithheld: true }], []);
  const { alarms, notices } = await step(table, {
    snapshot: { countMatchingValues: () => Promise.reject(createTableFault("No such value.")) },
  });
  assert.deepEqual(alarms, ["rule-idle deeds (price, status)"]);
  assert.deepEqual(notices, ["column-withheld deeds (price)"]);
});

test("a column that an append-only table may no longer read is an alarm at every scan, until it can be read", async (t) => {
  const { step } = createScanner(t, "append-only");
  const table = (isWithheld: boolean) => memoryTable(["id", { name: "price", type: "text", isWithheld }], []);
  await step(table(false));
  await step(table(true));
  assert.deepEqual((await step(table(true))).alarms, ["rule-idle deeds (price)"]);
  assert.deepEqual((await step(table(false))).alarms, []);
});

test("a column whose type the guard cannot read is noted with that reason", async (t) => {
  const scans = { name: "scans", type: "attachment or list", isWithheld: true, isUnsupported: true };
  assert.deepEqual((await createScanner(t).step(memoryTable(["id", scans], []))).notices, [
    "column-unsupported deeds (scans)",
  ]);
});

test("a replaced file is reported, and a voucher for its name covers only a file with a new name", async (t) => {
  const { step, state } = createMemoryScanner(t, { vouchToken: "00" });
  const folder = join(state.folder, "scans");
  mkdirSync(folder);
  for (const name of ["a", "b", "c"]) writeFileSync(join(folder, name), name);
  const table = (second: string) =>
    memoryTable(
      ["id", "file"],
      [
        ["1", "a"],
        ["2", second],
        [null, "a"],
      ],
    );
  await step(table("b"), { settings: { tables: [{ name: "deeds", rules: [], files: [{ column: "file", folder }] }] } });
  writeFileSync(join(folder, "a"), "forged");
  addVouchers(state, { key: "1", values: { file: "a" } }, { key: "2", values: { file: "c" } });
  assert.deepEqual((await step(table("c"))).changes, [
    "added null: key-repeated",
    "changed 1 (file (content)): unvouched",
    "changed 2 (file, file (content))",
  ]);
});
