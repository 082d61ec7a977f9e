// What the SQLite driver reads, describes and refuses, beyond the contract of all drivers.
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import type { ChooseRelations, Row, Snapshot, SourceTable } from "./snapshot.ts";
import { openSqlite } from "./sqlite-source.ts";

const onlyDeeds: ChooseRelations = (listed) => listed.filter(({ name }) => name === "deeds");
const readRows = async (snapshot: Snapshot, index = 0): Promise<Row[]> =>
  (await Array.fromAsync(snapshot.readRows(snapshot.tables[index] as SourceTable, 100))).flat();

function createSource(t: TestContext, sql: string) {
  const folder = temporaryFolder(t);
  const [path, scratch] = [join(folder, "county.db"), join(folder, "scratch")];
  mkdirSync(scratch);
  const db = new DatabaseSync(path);
  t.after(() => db.isOpen && db.close());
  db.exec(`PRAGMA synchronous = OFF; ${sql}`);
  async function open(choose = onlyDeeds, file = path): Promise<Snapshot> {
    const snapshot = await openSqlite(file, choose, scratch);
    t.after(snapshot.close);
    return snapshot;
  }
  return { folder, path, scratch, db, open };
}

test("a closed snapshot no longer keeps the application's write-ahead log from shrinking", async (t) => {
  const { open, db } = createSource(t, "PRAGMA journal_mode = WAL; CREATE TABLE deeds (id)");
  const isBlocked = () => db.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get()?.["busy"] === 1;
  const snapshot = await open();
  db.exec("INSERT INTO deeds VALUES (1)");
  assert.ok(isBlocked());
  await snapshot.close();
  assert.ok(!isBlocked());
});

test("values that a careless reader would confuse have different texts", async (t) => {
  const values = [
    ["9007199254740993", "9007199254740993"],
    ["0.30000000000000004", "0.30000000000000004"],
    ["x'41'", "\\x41"],
    ["CAST(x'ff' AS TEXT)", "\\xff"],
    ["CAST(x'fe' AS TEXT)", "\\xfe"],
    ["'é'", "é"],
    ["''", ""],
    ["NULL", null],
  ];
  const { open } = createSource(
    t,
    `CREATE TABLE deeds ("a""b"); INSERT INTO deeds VALUES ${values.map(([sql]) => `(${sql})`)}`,
  );
  assert.deepEqual(
    await readRows(await open()),
    values.map(([, text]) => [text]),
  );
});

test("a database in UTF-16 has the same texts", async (t) => {
  const { open } = createSource(t, "PRAGMA encoding = 'UTF-16le'; CREATE TABLE deeds AS SELECT 'é' AS owner");
  assert.deepEqual(await readRows(await open()), [["é"]]);
});

test("a key without a type is found as text, number or bytes, by all of its columns", async (t) => {
  const { open } = createSource(
    t,
    "CREATE TABLE deeds (book, page, PRIMARY KEY (book, page)); INSERT INTO deeds VALUES (1, 'a'), (1, 2), (1, x'ff'), (2, 2)",
  );
  const snapshot = await open();
  for (const key of [
    ["1", "a"],
    ["1", "2"],
    ["1", "\\xff"],
  ])
    assert.deepEqual(await snapshot.findRows(snapshot.tables[0] as SourceTable, key), [key]);
});

for (const [what, column, value, matches] of [
  ["each spelling that the collation finds equal", "status", "done", { DONE: 1, done: 1 }],
  ["a number in a column without a type", "flag", "1", { 1: 1 }],
  ["1 as TRUE", "flag", "TRUE", { 1: 1 }],
  ["0 as FALSE", "flag", "false", { 0: 1 }],
  ["no 0 for the empty text", "flag", "", { "": 0 }],
  ["no neighbor of a large number", "flag", "9007199254740993", { "9007199254740993": 0 }],
  ["no number in a column of text", "status", "07", { "07": 0 }],
  ["a word that JavaScript's objects have", "status", "constructor", { constructor: 0 }],
] as const)
  test(`a rule's value matches ${what}`, async (t) => {
    const { open } = createSource(
      t,
      `CREATE TABLE deeds (status TEXT COLLATE NOCASE, flag);
       INSERT INTO deeds VALUES ('done', 1), ('DONE', 0), ('7', 9007199254740992)`,
    );
    const snapshot = await open();
    const found = await snapshot.countMatchingValues(snapshot.tables[0] as SourceTable, column, value);
    assert.deepEqual(new Map(found.map(({ text, rowCount }) => [text, rowCount])), new Map(Object.entries(matches)));
  });

test("views and SQLite's own tables are not listed as tables, and generated columns are marked", async (t) => {
  const { open } = createSource(
    t,
    `CREATE TABLE deeds (id INTEGER PRIMARY KEY AUTOINCREMENT, tax AS (id) VIRTUAL, fee AS (id) STORED);
     CREATE INDEX by_tax ON deeds (tax); CREATE VIEW shown AS SELECT 1`,
  );
  const { tables } = await open((listed) => listed);
  assert.deepEqual(
    tables.map(({ name, isView }) => [name, isView]),
    [
      ["deeds", false],
      ["shown", true],
      ["sqlite_sequence", true],
    ],
  );
  assert.deepEqual(
    tables[0]?.columns.map(({ isGenerated }) => isGenerated),
    [false, true, true],
  );
});

test("every trigger of a table, and every view above it with its triggers, is watched, and no other", async (t) => {
  const { open } = createSource(
    t,
    `CREATE TABLE Deeds (id); CREATE TABLE other (id); CREATE VIEW apart AS SELECT * FROM other;
     CREATE VIEW "b""1" AS SELECT * FROM DEEDS; CREATE VIEW a2 AS SELECT * FROM "b""1";
     CREATE TRIGGER t1 AFTER INSERT ON DEEDS BEGIN SELECT 1; END; CREATE TRIGGER t2 AFTER DELETE ON deeds BEGIN SELECT 1; END;
     CREATE TRIGGER t3 INSTEAD OF INSERT ON a2 BEGIN SELECT 1; END; CREATE TRIGGER t4 AFTER INSERT ON other BEGIN SELECT 1; END`,
  );
  const watched = async (...chosen: string[]) => {
    const { tables, definitions } = await open((listed) => listed.filter(({ name }) => chosen.includes(name)));
    return [...tables, { definitions }].map((owner) => owner.definitions.map(({ name }) => name).join());
  };
  assert.deepEqual(await watched("Deeds"), ["t1,t2", 'b"1,a2,t3']);
  assert.deepEqual(await watched("Deeds", "a2"), ["t1,t2", "t3", 'b"1,a2']);
});

test("a broken view and a damaged page are faults of their own tables, and the others are read", async (t) => {
  const { open, db, path } = createSource(
    t,
    `PRAGMA page_size = 512; CREATE TABLE damaged AS SELECT 1; CREATE TABLE deeds AS SELECT 1;
     CREATE VIEW broken AS SELECT * FROM gone`,
  );
  db.close();
  writeFileSync(path, readFileSync(path).fill(0xff, 512, 1024));
  const snapshot = await open((listed) => listed);
  assert.deepEqual(snapshot.tables[0]?.fault?.data, { scope: "table" });
  await assert.rejects(readRows(snapshot, 1), { code: "USAGE", data: { scope: "table" } });
  assert.deepEqual(await readRows(snapshot, 2), [["1"]]);
});

for (const [what, content, code] of [
  ["is missing", undefined, "USAGE_FILE"],
  ["is empty", "", "USAGE_FILE"],
  ["is no database", "id,owner\n", "USAGE_FILE"],
  ["has only a database's first bytes", "SQLite format 3\0".padEnd(4096, "x"), "UNAVAILABLE_STORAGE"],
] as const)
  test(`a file that ${what} is refused, and leaves no copy`, async (t) => {
    const { open, folder, scratch } = createSource(t, "");
    const path = join(folder, "other.db");
    if (content !== undefined) writeFileSync(path, content);
    await assert.rejects(open(onlyDeeds, path), { code });
    assert.deepEqual(readdirSync(scratch), []);
  });

test("the guard's own full disk is not blamed on the source", async (t) => {
  const { open } = createSource(t, "CREATE TABLE deeds (id)");
  for (const code of ["ENOSPC", "EDQUOT"])
    await assert.rejects(
      open(() => assert.fail(Object.assign(new Error("full"), { code }))),
      { code },
    );
});

test("a database with a write-ahead log in use is read in place, as of one moment", async (t) => {
  const { open, db, scratch } = createSource(t, "PRAGMA journal_mode = WAL; CREATE TABLE deeds AS SELECT 1 AS id");
  const snapshot = await open();
  db.exec("UPDATE deeds SET id = 2");
  assert.deepEqual([await readRows(snapshot), readdirSync(scratch)], [[["1"]], []]);
});

test("a database at rest gets no files beside it, and its copy is erased afterwards", async (t) => {
  const { open, db, folder, scratch } = createSource(t, "PRAGMA journal_mode = WAL; CREATE TABLE deeds AS SELECT 1");
  db.close();
  const snapshot = await open();
  assert.deepEqual([await readRows(snapshot), readdirSync(folder).sort()], [[["1"]], ["county.db", "scratch"]]);
  await snapshot.close();
  assert.deepEqual(readdirSync(scratch), []);
});

test("a file is not copied in the middle of a transaction, even if it is named by a link", async (t) => {
  const { open, db, folder, path, scratch } = createSource(
    t,
    "CREATE TABLE deeds AS SELECT 1 AS id; BEGIN; UPDATE deeds SET id = 2",
  );
  const link = join(folder, "link.db");
  symlinkSync(path, link);
  const opening = open(onlyDeeds, link);
  await new Promise(setImmediate);
  assert.deepEqual(readdirSync(scratch), []);
  db.exec("COMMIT");
  assert.deepEqual(await readRows(await opening), [["2"]]);
});

test("a file that is written while it is copied is copied again", async (t) => {
  const { open, db } = createSource(t, "CREATE TABLE deeds AS SELECT 1 AS id");
  const { copyFile } = fs;
  const mocked = t.mock.method(fs, "copyFile");
  mocked.mock.mockImplementationOnce(async (from, to) => {
    await copyFile(from, to);
    db.exec("UPDATE deeds SET id = 2");
  });
  syncBuiltinESMExports();
  t.after(() => {
    mocked.mock.restore();
    syncBuiltinESMExports();
  });
  assert.deepEqual(await readRows(await open()), [["2"]]);
});
