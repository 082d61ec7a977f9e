/** The embedded `RegisterStore`: one SQLite file, with group commit. */
import type { DatabaseSync } from "node:sqlite";
import { transaction } from "../../db/sqlite/connection.ts";
import { guard, type OpenOptions, openSqliteFile, type SqliteFile } from "../../db/sqlite/file.ts";
import { othersOf } from "../fields/other-records.ts";
import type { Application, RegisterStore } from "../store.ts";
import { applicationMethods } from "./applications.ts";
import { promised } from "./at-once.ts";
import { addCaseworkTables, caseworkMethods } from "./casework.ts";
import { extractMethods } from "./extracts.ts";
import { pendingMethods } from "./pending.ts";
import { createQueries } from "./queries.ts";
import { recordMethods } from "./records.ts";
import { secretMethods } from "./secrets.ts";
import { createWriteGroup } from "./write-group.ts";

const registersFile: SqliteFile = {
  name: "registers.db",
  conflict: "registers.db has that already.",
  version: 1,
  schema: `
  CREATE TABLE rules (entry INTEGER PRIMARY KEY, register TEXT NOT NULL, text TEXT NOT NULL) STRICT;
  CREATE TABLE steps (register TEXT, number INTEGER, step BLOB NOT NULL, entry INTEGER NOT NULL,
    PRIMARY KEY (register, number)) STRICT;
  CREATE UNIQUE INDEX steps_by_entry ON steps (entry);
  CREATE TABLE touched (register TEXT, record TEXT, number INTEGER, PRIMARY KEY (register, record, number))
    STRICT, WITHOUT ROWID;
  CREATE TABLE records (register TEXT, record TEXT, state TEXT NOT NULL, PRIMARY KEY (register, record)) STRICT;
  CREATE TABLE found_by (register TEXT, key TEXT, record TEXT, PRIMARY KEY (register, key, record)) STRICT, WITHOUT ROWID;
  CREATE INDEX found_by_record ON found_by (register, record);
  CREATE TABLE pending (place INTEGER PRIMARY KEY, kind TEXT NOT NULL, register TEXT NOT NULL, number INTEGER NOT NULL,
    statement BLOB NOT NULL, body BLOB NOT NULL, after TEXT NOT NULL) STRICT;
  CREATE TABLE secrets (digest BLOB PRIMARY KEY, sealed BLOB NOT NULL, look_up BLOB) STRICT, WITHOUT ROWID;
  CREATE INDEX secrets_by_look_up ON secrets (look_up) WHERE look_up IS NOT NULL;
  CREATE TABLE secrets_key (id INTEGER PRIMARY KEY CHECK (id = 1), wrapped BLOB NOT NULL) STRICT;
  CREATE TABLE applications (register TEXT, number INTEGER, record TEXT NOT NULL, time INTEGER NOT NULL, step BLOB NOT NULL,
    approvals TEXT NOT NULL, state TEXT NOT NULL, reason TEXT NOT NULL, PRIMARY KEY (register, number)) STRICT;
  CREATE TABLE applied_secrets (register TEXT, number INTEGER, digest BLOB, sealed BLOB NOT NULL, look_up BLOB,
    PRIMARY KEY (register, number, digest)) STRICT, WITHOUT ROWID;
  CREATE INDEX applications_by_state ON applications (state, register, record);
  CREATE TABLE extracts (entry INTEGER PRIMARY KEY, leaf_hash BLOB NOT NULL, register TEXT NOT NULL, record TEXT NOT NULL,
    version INTEGER NOT NULL, is_outdated INTEGER NOT NULL) STRICT;
  CREATE INDEX extracts_by_record ON extracts (register, record) WHERE is_outdated = 0;
`,
};

/** Older files lack these tables. The first lists the other records that an application touches, which is rare. */
const added = `CREATE TABLE IF NOT EXISTS erasures (entry INTEGER PRIMARY KEY, register TEXT NOT NULL, record TEXT NOT NULL,
  body BLOB NOT NULL) STRICT;
  CREATE INDEX IF NOT EXISTS erasures_by_record ON erasures (register, record);
  CREATE TABLE IF NOT EXISTS also_about (register TEXT, record TEXT, number INTEGER,
  PRIMARY KEY (register, record, number)) STRICT, WITHOUT ROWID;`;

/**
 * Rows are inserted at random positions in large indexes, so a cache of 2 MiB would read most pages again for each
 * batch. Erased data must not remain in free pages.
 */
const settings = "PRAGMA secure_delete = ON; PRAGMA cache_size = -32768; PRAGMA wal_autocheckpoint = 4000";

/** Opens the file, or creates it. @throws FATAL_CORRUPT, FATAL_VERSION, UNAVAILABLE_STORAGE */
export function openRegisterStore(path: string, options?: OpenOptions): RegisterStore {
  const database = openSqliteFile(path, registersFile, options);
  if (options?.readOnly !== true) guard(registersFile, () => prepare(database));
  const group = createWriteGroup(database, (write) => guard(registersFile, write));
  const queries = createQueries(database, registersFile, group);
  const hasErasures = hasTable(database, "erasures");
  const methods = promised<Omit<RegisterStore, "location" | "isShared" | "durably" | "inTurn">>({
    ...recordMethods(queries, hasErasures),
    ...pendingMethods(queries),
    ...secretMethods(queries),
    ...applicationMethods(queries),
    ...extractMethods(queries),
    ...caseworkMethods(queries),
    close() {
      group.end();
      database.close();
    },
  });
  return {
    ...methods,
    location: registersFile.name,
    isShared: false,
    durably: group.durably,
    inTurn: (change) => change(),
  };
}

function prepare(database: DatabaseSync): void {
  database.exec(settings);
  addCaseworkTables(database);
  if (hasTable(database, "also_about")) return;
  transaction(database, () => {
    database.exec(added);
    const put = database.prepare("INSERT INTO also_about VALUES (?, ?, ?)");
    const waiting = database.prepare("SELECT register, number, step FROM applications WHERE state = 'waiting'").all();
    for (const { register, number, step } of waiting as unknown as Pick<Application, "register" | "number" | "step">[])
      for (const other of othersOf(step)) put.run(register, other, number);
  });
}

function hasTable(database: DatabaseSync, name: string): boolean {
  return (
    guard(registersFile, () => database.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?").get(name)) !== undefined
  );
}
