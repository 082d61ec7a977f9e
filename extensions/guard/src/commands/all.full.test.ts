/** `guard add --all` on SQLite, which has no identities; and the guards of a released version. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn, withoutDefaultRules } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds, verdictOf, readRow } = sqliteIn(home, notary.data);
const unnamed = (said: string[]): string[] => said.map((one) => one.replace(/ [0-9a-f]{16}-/, " row-"));

test("every table is guarded, also new ones and those without a key; ignored columns hide nothing else", async () => {
  const guard = guardOf("whole", home, notaryArgs);
  const add = [
    ...deeds("whole", 20).slice(0, 2),
    "--all",
    "--ignore",
    "*.*_at",
    "--ignore",
    "cache.*",
    ...withoutDefaultRules,
  ];
  sql(
    "whole.db",
    `ALTER TABLE deeds ADD updated_at; CREATE TABLE cache (x); CREATE TABLE notes (line, n INT, made_at);
     INSERT INTO notes VALUES ('a', 1, 0), ('a', 1, 0), (NULL, 2, 0)`,
  );
  await guard.fails(2, /that column is ignored/, "add", ...add, "--rule", "deeds:fixed:updated_at");
  await guard.fails(2, /needs a key/, "add", ...add, "--rule", "notes:fixed:line");
  const { tables } = await guard.begin(...add, "--rule", "deeds:fixed:price", "--rule", "notes:append-only");
  assert.deepEqual(
    tables.map(({ name, key, ignored, rules }: Json) => [name, key, ignored, rules[0].rows]),
    [
      ["deeds", ["id"], ["updated_at"], 20],
      ["notes", [], ["made_at"], 3],
    ],
  );
  await guard.call("prove", "notes", "[null,2]", "--out", "row.json");
  const { verdict, row } = await verdictOf(readRow());
  assert.deepEqual([verdict, row.values], ["verified", { line: null, n: "2" }]);

  const forge = (id: number, column: string): string => `UPDATE deeds SET ${column} = 0 WHERE id = ${id}`;
  for (const [statements, said] of [
    [`UPDATE deeds SET updated_at = 1; UPDATE notes SET made_at = 1; ${forge(1, "price")}`, ["fixed deeds 1 price"]],
    ["DELETE FROM notes WHERE rowid = 1; ALTER TABLE notes ADD more DEFAULT 1", ["append-only notes row-2 removed"]],
    [
      `ALTER TABLE deeds RENAME price TO sold_at; ${forge(2, "sold_at")}`,
      ["column-renamed deeds sold_at", "fixed deeds 2 sold_at"],
    ],
    [`${forge(3, "sold_at")}; ALTER TABLE deeds RENAME TO titles`, ["fixed titles 3 sold_at", "table-renamed titles"]],
    ["CREATE TABLE later (id INTEGER PRIMARY KEY); INSERT INTO later VALUES (1)", []],
    ["CREATE TRIGGER hide AFTER INSERT ON later BEGIN DELETE FROM later; END", ["definition-added later"]],
    ["DROP TABLE later", ["table-missing later"]],
    ["VACUUM", []],
  ] as const) {
    sql("whole.db", statements);
    assert.deepEqual(unnamed((await guard.scan()).said), said, statements);
  }
  const listNotices = async (): Promise<string[]> => (await guard.scan()).notices.map(({ reason }: Json) => reason);
  assert.deepEqual(await listNotices(), ["table-missing"]);
  await guard.call("add", ...add, "--replace", "--ignore", "later.*");
  assert.deepEqual(await listNotices(), []);
});

test("a file that a column names is guarded with its row, and only within its folder", async () => {
  const guard = guardOf("images", home, notaryArgs);
  const options = deeds("images", 5);
  mkdirSync(join(home, "scans/2020"), { recursive: true });
  for (const name of ["scans/2020/1.tif", "scans/2020/2.tif", "outside"]) writeFileSync(join(home, name), name);
  symlinkSync("../outside", join(home, "scans/link"));
  sql(
    "images.db",
    `ALTER TABLE deeds ADD image; UPDATE deeds SET image = CASE id
       WHEN 1 THEN '2020\\1.tif' WHEN 2 THEN '2020/2.tif' WHEN 3 THEN '../outside' WHEN 4 THEN 'link' END`,
  );
  await guard.fails(2, /no folder elsewhere/, "add", ...options, "--file", "deeds:image=elsewhere");
  await guard.begin(...options, "--file", "deeds:image=scans", "--rule", "deeds:fixed:image");
  await guard.call("prove", "deeds", "1", "--out", "row.json");
  assert.equal((await verdictOf(readRow())).row.values["image (content)"], hash("sha256", "scans/2020/1.tif"));
  for (const name of ["scans/2020/1.tif", "outside"]) writeFileSync(join(home, name), "forged");
  rmSync(join(home, "scans/2020/2.tif"));
  const { said, notices } = await guard.scan();
  assert.deepEqual(said, ["fixed deeds 1 image (content)", "fixed deeds 2 image (content)"]);
  assert.deepEqual(notices, [{ reason: "content-unreadable", table: "deeds", columns: ["image (content)"], rows: 2 }]);
});
