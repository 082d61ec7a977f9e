// No migration hides a forgery, on a real SQLite file.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import { createSqliteScanner, type SqliteScanner } from "../../../test-kit/sqlite-scanner.ts";
import type { TableSettings } from "../guard-settings.ts";

async function begin(
  t: TestContext,
  columns: string,
  rows: string,
  table: Partial<TableSettings> = {},
): Promise<SqliteScanner> {
  const scanner = createSqliteScanner(t, { tables: [{ name: "deeds", rules: parseRules("fixed:price"), ...table }] });
  await scanner.scan(`CREATE TABLE deeds (${columns}); INSERT INTO deeds VALUES ${rows}`);
  return scanner;
}

const rebuild = (columns: string, select = "*"): string =>
  `CREATE TABLE new (${columns}); INSERT INTO new SELECT ${select} FROM deeds; DROP TABLE deeds; ALTER TABLE new RENAME TO deeds;`;
const withReasons = (changes: string[]): string[] => changes.filter((change) => change.includes(":"));
const parcels = "('r-1', 10), ('r-2', 20), ('r-3', 30)";

for (const [key, spelling, expected] of [
  ["pin TEXT COLLATE NOCASE PRIMARY KEY, price", "R-1", ["added R-1: fixed"]],
  ["pin TEXT COLLATE RTRIM PRIMARY KEY, price", "r-1 ", ["added r-1 : fixed"]],
  ["pin TEXT, price, PRIMARY KEY (pin COLLATE NOCASE)", "R-1", ["added R-1: fixed"]],
  ["pin TEXT COLLATE RTRIM PRIMARY KEY, price", "R-1", []],
  ["pin TEXT PRIMARY KEY, price", "R-1", []],
] as const)
  test(`with ${key}, "${spelling}" is ${expected.length > 0 ? "the same" : "another"} key`, async (t) => {
    const { scan } = await begin(t, key, parcels);
    const { changes } = await scan(`UPDATE deeds SET pin = '${spelling}', price = 1 WHERE pin = 'r-1';
      UPDATE deeds SET pin = 'R-2' WHERE pin = 'r-2'`);
    assert.deepEqual(withReasons(changes), expected);
  });

test("a row that was removed scans ago is held to its fixed value under another spelling of a longer key", async (t) => {
  const columns = "pin TEXT COLLATE NOCASE, year, price, PRIMARY KEY (pin, year)";
  const { scan } = await begin(t, columns, "('a', 1, 10), ('b', 1, 20)");
  await scan("DELETE FROM deeds");
  await scan();
  const { changes } = await scan("INSERT INTO deeds VALUES ('A', 1, 0), ('A', 2, 0), ('B', 1, 20)");
  assert.deepEqual(withReasons(changes), ['added ["A","1"]: fixed']);
});

test("if the source does not enforce the key, a second spelling is held to the row that is still there", async (t) => {
  const { scan } = await begin(t, "pin TEXT COLLATE NOCASE, price", parcels, { key: ["pin"] });
  assert.deepEqual((await scan("INSERT INTO deeds VALUES ('R-1', 0)")).changes, ["added R-1: fixed"]);
});

test("a new primary key does not hide another spelling of the earlier one", async (t) => {
  const { scan } = await begin(t, "pin TEXT COLLATE NOCASE PRIMARY KEY, price", parcels);
  const { changes } = await scan(`${rebuild("id INTEGER PRIMARY KEY, pin TEXT COLLATE NOCASE, price", "NULL, *")}
    UPDATE deeds SET pin = 'R-1', price = 0 WHERE pin = 'r-1'`);
  assert.deepEqual(withReasons(changes), ["added R-1: fixed"]);
});

test("a removed row is held to its fixed value after its key got another type", async (t) => {
  const { scan } = await begin(t, "id REAL PRIMARY KEY, price", "(1, 10), (2, 20)");
  await scan("DELETE FROM deeds WHERE id = 1");
  await scan(rebuild("id TEXT PRIMARY KEY, price"));
  assert.deepEqual((await scan("INSERT INTO deeds VALUES ('1.0', 0)")).changes, ["added 1.0: fixed"]);
});

const priced = ["id INT PRIMARY KEY, price INT, note TEXT", "(1, 10, 'a'), (2, 20, 'b'), (3, 30, 'c')"] as const;

test("columns with new names, types and places are recognized by their values, and keep their rules", async (t) => {
  const { scan } = await begin(t, ...priced);
  const moved = rebuild("remark CLOB, amount BIGINT, number BIGINT PRIMARY KEY", "note, price, id");
  const { changes, alarms } = await scan(`${moved} UPDATE deeds SET amount = 0 WHERE number = 2`);
  assert.equal(alarms[0], "column-renamed deeds (remark, amount, number) note → remark, price → amount, id → number");
  assert.deepEqual(changes, ["changed 2 (amount): fixed"]);
});

for (const [what, migration, column] of [
  ["in its place", rebuild("id INT PRIMARY KEY, cents INT, note TEXT", "id, price * 100, note"), "cents"],
  ["elsewhere", rebuild("id INT PRIMARY KEY, note TEXT, cents INT", "id, note, price * 100"), "cents"],
] as const)
  test(`if a lost column has an unlike successor ${what}, its rows are not checked`, async (t) => {
    const { changes } = await (await begin(t, ...priced)).scan(migration);
    assert.deepEqual(
      changes,
      [1, 2, 3].map((id) => `changed ${id} (${column}): not-checked`),
    );
  });

test("an empty new column continues no lost one of another type", async (t) => {
  const { scan } = await begin(t, ...priced);
  const { changes, alarms } = await scan("ALTER TABLE deeds DROP note; ALTER TABLE deeds ADD tax INT");
  assert.deepEqual([changes, alarms], [[], ["column-removed deeds (note)"]]);
});

test("a new column's default accuses no row that had another value in a lost column", async (t) => {
  const { scan } = await begin(t, "id INT PRIMARY KEY, price INT", "(1, 0), (2, 0), (3, 5)");
  const { changes } = await scan("ALTER TABLE deeds DROP price; ALTER TABLE deeds ADD tax INT DEFAULT 0");
  assert.deepEqual(changes, ["changed 3 (tax): not-checked"]);
});

const sparse = [
  "id INT PRIMARY KEY, price INT, note TEXT",
  "(1, NULL, 'a'), (2, NULL, 'b'), (3, NULL, 'c'), (4, NULL, 'd'), (5, 5, 'e')",
] as const;

test("an empty new column does not take the place of a mostly empty one's successor, nor its rule", async (t) => {
  const { scan } = await begin(t, ...sparse);
  const moved = rebuild("id INT PRIMARY KEY, note TEXT, remark TEXT, cents INT", "id, note, NULL, price * 100");
  const { changes } = await scan(`${moved} UPDATE deeds SET cents = 1 WHERE id = 2`);
  assert.deepEqual(changes, ["changed 2 (cents): not-checked", "changed 5 (cents): not-checked"]);
  const later = await scan("UPDATE deeds SET remark = 'seen' WHERE id = 1; UPDATE deeds SET cents = 1 WHERE id = 3");
  assert.deepEqual(later.changes, ["changed 1 (remark)", "changed 3 (cents): fixed"]);
});

test("a mere guess at a lost column's successor hides no forgery in another new column", async (t) => {
  const { scan } = await begin(t, ...sparse);
  const moved = rebuild("id INT PRIMARY KEY, tax INT, note TEXT, cents INT", "id, NULL, note, price * 100");
  const { changes } = await scan(`${moved} UPDATE deeds SET cents = 1 WHERE id = 2`);
  assert.ok(changes.includes("changed 2 (cents): not-checked"), changes.join("\n"));
});

test("beside a renamed empty column, a new one with a default lists no row", async (t) => {
  const { scan } = await begin(t, "id INT PRIMARY KEY, price INT", "(1, NULL), (2, NULL)");
  const { changes } = await scan("ALTER TABLE deeds RENAME price TO amount; ALTER TABLE deeds ADD book INT DEFAULT 1");
  assert.deepEqual(changes, []);
});

async function beginWithUnchecked(t: TestContext): Promise<SqliteScanner> {
  const scanner = await begin(t, "id INT PRIMARY KEY, price TEXT", "(1, '010'), (2, '20'), (3, '30')");
  const { changes } = await scanner.scan(
    `${rebuild("id INT PRIMARY KEY, price INT")} UPDATE deeds SET price = 0 WHERE id = 2`,
  );
  assert.deepEqual(changes, ["changed 1 (price): not-checked", "changed 2 (price): not-checked"]);
  return scanner;
}

const accept = { tables: "all", by: "Ruth", throughScan: 9 } as const;

test("until rows are accepted, every scan raises an alarm, and their earlier values stay the baseline", async (t) => {
  const { scan } = await beginWithUnchecked(t);
  assert.deepEqual((await scan()).alarms, ["not-accepted deeds scan 2 rows: 2"]);
  const restored = await scan("UPDATE deeds SET price = 20 WHERE id = 2");
  assert.deepEqual([restored.changes, restored.alarms], [[], ["not-accepted deeds scan 2 rows: 1"]]);
});

test("a row that was not checked is guarded meanwhile, and cannot be set back unnoticed after a change", async (t) => {
  const { scan } = await beginWithUnchecked(t);
  for (const price of [5, 20])
    assert.deepEqual((await scan(`UPDATE deeds SET price = ${price} WHERE id = 2`)).changes, [
      "changed 2 (price): fixed",
    ]);
});

test("accepted values are the baseline, and accepting excuses no change since", async (t) => {
  const { scan } = await beginWithUnchecked(t);
  await assert.rejects(scan("", { accept: { ...accept, throughScan: 1 } }), /listed more rows/);
  const { changes, alarms } = await scan("UPDATE deeds SET price = 20 WHERE id = 2", { accept });
  assert.deepEqual([changes, alarms], [["changed 2 (price): fixed"], ["rows-accepted deeds Ruth rows: 2"]]);
  assert.deepEqual((await scan()).alarms, []);
});

test("editing the guard's list of rows that were not checked neither ends the alarm nor excuses a change", async (t) => {
  const { scan, state } = await beginWithUnchecked(t);
  state.db.exec("DELETE FROM unchecked");
  assert.deepEqual((await scan()).alarms, ["not-accepted deeds scan 2 rows: 2"]);
  await assert.rejects(scan("UPDATE deeds SET price = 20 WHERE id = 2"), { code: "VERIFY_AUDIT" });
});

test("a key that lost its spelling is not checked, and no row is accused", async (t) => {
  const { scan } = await begin(t, "id TEXT PRIMARY KEY, price", "('01', 10), ('2', 20)", {
    rules: parseRules("append-only"),
  });
  const { changes } = await scan(rebuild("id INT PRIMARY KEY, price"));
  assert.deepEqual(changes, ["added 1: not-checked", "removed 01: not-checked"]);
});

test("a row that a later scan lists again is not accepted with the earlier scan's", async (t) => {
  const { scan } = await beginWithUnchecked(t);
  await scan(rebuild("id INT PRIMARY KEY, price TEXT"));
  const moved = rebuild("id INT PRIMARY KEY, price INT", "id, iif(id = 2, 5, price)");
  assert.deepEqual((await scan(moved)).changes, ["changed 2 (price): not-checked"]);
  await assert.rejects(scan("", { accept: { ...accept, throughScan: 2 } }), /listed more rows/);
});

test("unless the person names a scan, only the rows of the first one that waits may be accepted", async (t) => {
  const { scan } = await beginWithUnchecked(t);
  await scan(rebuild("id INT PRIMARY KEY, cents INT", "id, price * 100"));
  await assert.rejects(scan("", { accept: { tables: ["deeds"], by: "Ruth" } }), /Scan 3 listed more.*--through 3/);
  const { alarms } = await scan("", { accept: { ...accept, throughScan: 3 } });
  assert.deepEqual(alarms, ["rows-accepted deeds Ruth rows: 3", "rule-idle deeds (price)"]);
});
