import assert from "node:assert/strict";
import { test } from "node:test";
import { pinnedAt } from "../../../test-kit/sample-catalogue.ts";
import { editState } from "../../../test-kit/sample-guard.ts";
import { createState, storeInventedScan } from "../../../test-kit/sample-state.ts";
import { readCatalogue } from "../catalogue/known-catalogue.ts";
import { readChanges } from "./change-list.ts";
import { readScan } from "./stored-scans.ts";

test("an edit of a stored scan is noticed when it is read", async (t) => {
  const state = createState(t);
  const described = [{ name: "deeds" }, { name: "liens" }];
  const changes = [{ key: "1" }, { key: "2", reasons: ["fixed"], transaction: 7 }];
  for (const _ of [1, 2])
    await storeInventedScan(state, { described, changes, catalogue: { tables: [pinnedAt("deeds")] } });
  function readAll(): void {
    const scan = readScan(state, 2);
    readChanges(state, scan);
    readCatalogue(state, scan);
  }
  readAll();
  const ofFirst = (columns: string): string => `(${columns}) = (SELECT ${columns} FROM scans WHERE number = 1)`;
  const ofChange = (edit: string): string => `UPDATE changes SET ${edit} WHERE key = '2'`;
  for (const sql of [
    "DELETE FROM scans WHERE number = 2",
    "UPDATE scans SET document = replace(document, '1970', '1971')",
    "UPDATE scans SET document = '{}'",
    `UPDATE scans SET report = replace(report, 'null', '60')`,
    "UPDATE scans SET tables = replace(tables, 'liens', 'wills')",
    "UPDATE scans SET tables = json_remove(tables, '$[1]')",
    "UPDATE scans SET tables = '['",
    "UPDATE scans SET tables = 'null'",
    "UPDATE scans SET statement = x'00'",
    `UPDATE scans SET ${ofFirst("statement")}`,
    `UPDATE scans SET ${ofFirst("document, report, tables, statement")}`,
    "DELETE FROM changes WHERE key = '1'",
    ...["tbl = 'liens'", "key = '3'", "kind = 'added'", "columns = '[]'", "reasons = '[]'", "xid = 8"].map(ofChange),
    "UPDATE meta SET value = replace(value, 'owner', 'other') WHERE name = 'catalogue'",
    "UPDATE meta SET value = '7' WHERE name = 'catalogue'",
    "DELETE FROM meta WHERE name = 'catalogue'",
  ])
    await t.test(sql, (t) => {
      editState(t, state, sql);
      assert.throws(readAll, { code: "VERIFY_AUDIT" });
      if (sql.includes("scans")) assert.throws(() => readScan(state, 2), { code: "VERIFY_AUDIT" });
    });
});

test("the logged hashes let nobody guess the changed keys or the catalogue", async (t) => {
  const [state, other] = [createState(t), createState(t, { secret: "07".repeat(32) })];
  for (const guard of [state, state, other])
    await storeInventedScan(guard, { changes: [{ key: "1" }], catalogue: { tables: [] } });
  const scans = [readScan(state, 1), readScan(state, 2), readScan(other, 1)];
  assert.equal(new Set(scans.map(({ report }) => report.changes)).size, 3);
  assert.equal(new Set(scans.map(({ catalogue }) => catalogue)).size, 3);
});

test("a scan of an earlier version gives its tables' names and columns as its catalogue", async (t) => {
  const state = createState(t);
  assert.deepEqual(readCatalogue(state, undefined), { tables: [] });
  await storeInventedScan(state, { described: [{ name: "deeds" }] });
  const { name, columns } = pinnedAt("deeds");
  assert.deepEqual(readCatalogue(state, readScan(state, 1)), { tables: [{ name, columns }] });
});
