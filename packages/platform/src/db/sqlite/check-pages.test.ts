import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { checkPages, checkTableByTable } from "./check-pages.ts";

const tables = {
  "with a row id": "(id INTEGER PRIMARY KEY, kind TEXT, name TEXT)",
  "without one": "(id INTEGER, kind TEXT, name TEXT, PRIMARY KEY (kind, id)) WITHOUT ROWID",
};
const edits = {
  changed: "UPDATE t SET name = 'forged' WHERE id = 9000",
  added: "INSERT INTO t VALUES (0, 'deed', 'forged')",
  removed: "DELETE FROM t WHERE id = 9000",
};

/** Edits the table while SQLite does not know of its index, as somebody could who wants a row not to be found. */
function editBehindIndex(db: DatabaseSync, edit: string) {
  db.enableDefensive?.(false);
  db.exec(`CREATE TEMP TABLE hidden AS SELECT * FROM sqlite_schema WHERE name = 'by name';
    PRAGMA writable_schema = ON; DELETE FROM sqlite_schema WHERE name = 'by name'; PRAGMA writable_schema = RESET; ${edit};
    PRAGMA writable_schema = ON; INSERT INTO sqlite_schema SELECT * FROM hidden; PRAGMA writable_schema = RESET`);
}

for (const [kind, columns] of Object.entries(tables))
  for (const which of ["", "WHERE id >= 0"])
    test(`the check in pieces notices what the whole one does: a table ${kind}, an index ${which || "of all rows"}`, () => {
      for (const [name, edit] of Object.entries(edits)) {
        using db = new DatabaseSync(":memory:");
        db.exec(`CREATE TABLE t ${columns}; CREATE INDEX "by name" ON t (name) ${which};
          WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 10000)
          INSERT INTO t SELECT i, 'deed', iif(i % 2, NULL, 'same') FROM n`);
        assert.deepEqual(checkTableByTable(db), []);
        editBehindIndex(db, edit);
        const isNoticed = which === "" || name !== "removed"; // SQLite does not count the rows of a partial index
        for (const check of [checkPages, checkTableByTable])
          assert.match(check(db).join(), isNoticed ? /index by name/ : /^$/, name);
      }
    });
