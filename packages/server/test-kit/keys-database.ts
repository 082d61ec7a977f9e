/** As much of a shared database as the exchange of keys uses. SQLite runs the statements on the notes as they are. */
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import type { TestContext } from "node:test";
import type { AttestryError } from "@attestry/core";
import { logSchema } from "../../notary/src/log/store/log-schema.ts";
import type { CurrentHead } from "../../notary/src/log/store/log-store.ts";
import { logSql } from "../../notary/src/log/store/postgres/postgres-log-sql.ts";
import type { Connection, Database } from "../../platform/src/db/shared/shared-database.ts";
import { stub } from "./cases.ts";

/** @param head that of the log "log.example"; by default it is empty */
export function openKeysDatabase(t: TestContext, head?: CurrentHead): { database: Database; sql(text: string): void } {
  const db = new DatabaseSync(":memory:");
  t.after(() => db.close());
  db.exec(`ATTACH ':memory:' AS attestry;
    CREATE TABLE pg_tables AS SELECT 'attestry' AS schemaname, 'part' AS tablename;
    CREATE TABLE attestry.note (name PRIMARY KEY, content, seal);
    CREATE TABLE attestry.part (name, version);
    INSERT INTO part VALUES ('peers', 1), ('log', ${logSchema.migrations.length})`);
  const run: Connection["run"] = async (text, values) => {
    const rows = db.prepare(text.replaceAll(/\$\d+/g, "?")).all(...(values as SQLInputValue[]));
    const affectedRows = Number(db.prepare("SELECT changes() AS count").get()?.["count"]);
    return { rows: rows.map(Object.values), columns: Object.keys(rows[0] ?? {}), affectedRows };
  };
  const logRows = new Map([
    [logSql.readOrigin, [["log.example"]]],
    [
      logSql.readHead,
      head ? [[head.size, head.rootHash, head.time, head.noteSignature, head.receiptSignature, head.note]] : [],
    ],
  ]);
  const database: Database = stub({
    kind: "postgres",
    errors: {
      translate: (error) => error as AttestryError,
      translateOpen: (error) => error as AttestryError,
      isDuplicate: (error) => String(error).includes("UNIQUE"),
      isDeadlockVictim: () => false,
      isDeadConnection: () => false,
    },
    acquire: async () => ({ run, release() {} }),
    read: async (text) => logRows.get(text) ?? Promise.reject(new Error(`unexpected: ${text}`)),
    createHandle: () => database,
    close: async () => {},
  });
  return { database, sql: (text) => db.exec(text) };
}
