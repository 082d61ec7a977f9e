// Neither a copy of a column nor a new name for everything hides a forgery, on a real SQLite file.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { topicOf } from "@attestry/core/internal/findings";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import { createSqliteScanner, type SqliteScanner } from "../../../test-kit/sqlite-scanner.ts";

async function begin(t: TestContext, rules = ["fixed:price"]): Promise<SqliteScanner> {
  const scanner = createSqliteScanner(t, { all: true, tables: [{ name: "deeds", rules: parseRules(...rules) }] });
  await scanner.scan(`CREATE TABLE deeds (id INT PRIMARY KEY, price INT, note TEXT);
    INSERT INTO deeds VALUES (1, 10, 'a'), (2, 20, 'b'), (3, 30, 'c'), (4, 40, 'd')`);
  return scanner;
}

const copy = (type = "INT"): string =>
  `ALTER TABLE deeds ADD amount ${type}; UPDATE deeds SET amount = iif(id = 2, 0, price);`;
const drop = "ALTER TABLE deeds DROP price;";
const keep = "ALTER TABLE deeds RENAME price TO price_old;";

for (const [what, first, second, rule] of [
  ["is dropped a scan later", copy(), drop, "fixed:price"],
  ["had another type", copy("TEXT"), drop, "fixed:price"],
  ["was in a table that may only grow", copy(), drop, "append-only"],
  ["is kept under another name", "", copy() + keep, "fixed:price"],
  ["gets another name a scan later", copy(), keep, "fixed:price"],
] as const)
  test(`a row that differs in a copy is not checked, if the original ${what}`, async (t) => {
    const { scan } = await begin(t, [rule]);
    await scan(first);
    assert.deepEqual((await scan(second)).changes, ["changed 2 (amount): not-checked"]);
    const restored = await scan("UPDATE deeds SET amount = 20 WHERE id = 2");
    assert.deepEqual(restored.changes, []);
    assert.deepEqual(restored.alarms, second === drop && rule === "fixed:price" ? ["rule-idle deeds (price)"] : []);
  });

test("a copy is found although all of its first rows are forged", async (t) => {
  const { scan } = await begin(t);
  await scan(`WITH RECURSIVE n(i) AS (SELECT 5 UNION ALL SELECT i + 1 FROM n WHERE i < 1200)
    INSERT INTO deeds SELECT i, i, '' FROM n;
    ALTER TABLE deeds ADD amount INT; UPDATE deeds SET amount = iif(id <= 110, -id, price)`);
  assert.equal((await scan(drop)).changes.length, 110);
});

test("a copy of a column that no rule covers lists no row", async (t) => {
  const { scan } = await begin(t, ["fixed:note", "no-delete"]);
  await scan(copy());
  assert.deepEqual((await scan(drop)).changes, []);
});

test("a flag that often agrees with a lost one is no copy of it", async (t) => {
  const { scan } = await begin(t, ["append-only"]);
  await scan(`ALTER TABLE deeds ADD paid INT; ALTER TABLE deeds ADD sent INT;
    UPDATE deeds SET paid = id > 2, sent = id > 3`);
  assert.deepEqual((await scan("ALTER TABLE deeds DROP paid")).changes, []);
});

const move = (name: string, select = "note, iif(id = 2, 0, price), id"): string =>
  `CREATE TABLE ${name} (remark TEXT, amount INT, number INT PRIMARY KEY); INSERT INTO ${name} SELECT ${select} FROM deeds;`;

test("a table with a new name and new columns is recognized by its values, and keeps its rules", async (t) => {
  const { scan } = await begin(t);
  const { changes, alarms } = await scan(`${move("titles")} ${move("liens", "'x', id, id")} DROP TABLE deeds`);
  assert.deepEqual([changes, alarms[0]], [["changed 2 (amount): fixed"], "table-renamed titles deeds → titles"]);
  const later = await scan("UPDATE titles SET amount = 0 WHERE number = 3");
  assert.deepEqual([later.changes, later.alarms], [["changed 3 (amount): fixed"], []]);
});

for (const [what, rules, sql, topic] of [
  ["that a rule names", ["fixed:price"], "", "rule"],
  ["that only shares its keys with a new one", ["fixed:price"], move("liens", "'x', id, id"), "rule"],
  ["that two new ones resemble", ["fixed:price"], move("titles") + move("liens"), "rule"],
  ["without rules", [], "", "migration"],
] as const)
  test(`a missing table ${what} has the topic ${topic}`, async (t) => {
    const { scan } = await (await begin(t, [...rules])).scan(`${sql} DROP TABLE deeds`);
    assert.deepEqual(
      scan.report.alarms.map((alarm) => [alarm.reason, topicOf(alarm)]),
      [["table-missing", topic]],
    );
  });
