import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { transaction } from "./connection.ts";
import { prepareInsertRows } from "./insert-rows.ts";

function openTable(onConflict: "FAIL" | "IGNORE") {
  const db = new DatabaseSync(":memory:");
  db.exec("CREATE TABLE pair (key INTEGER PRIMARY KEY, value TEXT) STRICT");
  const insert = prepareInsertRows(db, "pair", 2, onConflict);
  return {
    write: (rows: readonly (readonly [number, string])[]) => transaction(db, () => insert(rows.flat())),
    read: () => db.prepare("SELECT * FROM pair ORDER BY key").all().map(Object.values),
  };
}

const makeRows = (length: number): [number, string][] => Array.from({ length }, (_, at) => [at, `row ${at}`]);

test("any number of rows is inserted", () => {
  for (let length = 0; length <= 100; length++) {
    const table = openTable("FAIL");
    table.write(makeRows(length));
    assert.deepEqual(table.read(), makeRows(length));
  }
});

test("a conflict at any position fails the transaction, which leaves no row", () => {
  const table = openTable("FAIL");
  for (let at = 1; at <= 70; at++) {
    assert.throws(() => table.write(makeRows(70).toSpliced(at, 0, [0, "again"])), /UNIQUE constraint failed/);
    assert.deepEqual(table.read(), []);
  }
});

test("a conflict that is ignored leaves out only its own row", () => {
  const table = openTable("IGNORE");
  table.write(makeRows(70).toSpliced(10, 0, [0, "again"]));
  assert.deepEqual(table.read(), makeRows(70));
});
