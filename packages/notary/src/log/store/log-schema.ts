/**
 * The log's tables: one for each member of `LogRows`, and `log` for single values. The first migration has hand-written
 * SQL for each kind of database, since the rows' physical layout decides how fast entries can be appended.
 */
import type { DatabaseSchema } from "@attestry/platform/internal/db";

/** "Atst": in the header of `log.db`, so that another program's database is not mistaken for a log. */
export const applicationId = 0x41747374;

/** In a STRICT table, SQLite enforces each column's type. */
export const sqliteStatements: readonly string[] = [
  `CREATE TABLE log (id INTEGER PRIMARY KEY CHECK (id = 1), origin TEXT NOT NULL, note BLOB) STRICT`,
  `CREATE TABLE entry (idx INTEGER PRIMARY KEY, entry BLOB NOT NULL) STRICT`,
  `CREATE TABLE tile (level INTEGER, idx INTEGER, hashes BLOB NOT NULL, PRIMARY KEY (level, idx)) STRICT`,
  `CREATE TABLE seen (issued_at INTEGER, leaf_hash BLOB, idx INTEGER NOT NULL, PRIMARY KEY (issued_at, leaf_hash))
    STRICT, WITHOUT ROWID`,
  `CREATE TABLE look_up (run INTEGER, key BLOB, idx INTEGER, PRIMARY KEY (run, key, idx)) STRICT, WITHOUT ROWID`,
  `CREATE TABLE head (size INTEGER PRIMARY KEY, root_hash BLOB NOT NULL, time INTEGER NOT NULL,
    note_signature BLOB NOT NULL, receipt_signature BLOB NOT NULL, previous_size INTEGER NOT NULL) STRICT`,
  `CREATE INDEX head_by_time ON head (time)`,
  `CREATE TABLE cosigned (size INTEGER PRIMARY KEY, note BLOB NOT NULL) STRICT`,
];

/** In a shared database, the table `log` also has the columns that coordinate several writers. */
const postgresStatements = [
  `CREATE TABLE log (id bigint PRIMARY KEY CHECK (id = 1), origin text NOT NULL, size bigint, note bytea,
      fence bigint NOT NULL DEFAULT 0)`,
  "CREATE TABLE entry (idx bigint PRIMARY KEY, entry bytea NOT NULL)",
  "CREATE TABLE tile (level bigint, idx bigint, hashes bytea NOT NULL, PRIMARY KEY (level, idx))",
  // Signatures and hashes cannot be compressed.
  "ALTER TABLE entry ALTER entry SET STORAGE EXTERNAL",
  "ALTER TABLE tile ALTER hashes SET STORAGE EXTERNAL",
  "CREATE TABLE seen (issued_at bigint, leaf_hash bytea, idx bigint NOT NULL, PRIMARY KEY (issued_at, leaf_hash))",
  "CREATE TABLE look_up (run bigint, key bytea, idx bigint, PRIMARY KEY (run, key, idx))",
  `CREATE TABLE head (size bigint PRIMARY KEY, root_hash bytea NOT NULL, time bigint NOT NULL,
      note_signature bytea NOT NULL, receipt_signature bytea NOT NULL, previous_size bigint NOT NULL)`,
  "CREATE INDEX head_by_time ON head (time)",
  "CREATE TABLE cosigned (size bigint PRIMARY KEY, note bytea NOT NULL)",
];

const sqlServerStatements = [
  "CREATE TYPE attestry.list AS TABLE (a bigint NOT NULL, b bigint NOT NULL, bytes varbinary(max) NOT NULL)",
  `CREATE TABLE attestry.log (id bigint NOT NULL PRIMARY KEY CHECK (id = 1), origin nvarchar(max) NOT NULL, size bigint,
      note varbinary(max), fence bigint NOT NULL DEFAULT 0)`,
  "CREATE TABLE attestry.entry (idx bigint NOT NULL PRIMARY KEY, entry varbinary(max) NOT NULL)",
  `CREATE TABLE attestry.tile (level bigint NOT NULL, idx bigint NOT NULL, hashes varbinary(max) NOT NULL,
      PRIMARY KEY (level, idx))`,
  `CREATE TABLE attestry.seen (issued_at bigint NOT NULL, leaf_hash varbinary(32) NOT NULL, idx bigint NOT NULL,
      PRIMARY KEY (issued_at, leaf_hash))`,
  `CREATE TABLE attestry.look_up (run bigint NOT NULL, "key" varbinary(8) NOT NULL, idx bigint NOT NULL,
      PRIMARY KEY (run, "key", idx))`,
  `CREATE TABLE attestry.head (size bigint NOT NULL PRIMARY KEY, root_hash varbinary(32) NOT NULL, time bigint NOT NULL,
      note_signature varbinary(64) NOT NULL, receipt_signature varbinary(64) NOT NULL, previous_size bigint NOT NULL)`,
  "CREATE INDEX head_by_time ON attestry.head (time)",
  "CREATE TABLE attestry.cosigned (size bigint NOT NULL PRIMARY KEY, note varbinary(max) NOT NULL)",
];

const firstVersion = { sqlite: sqliteStatements, postgres: postgresStatements, sqlserver: sqlServerStatements };

export const logSchema: DatabaseSchema = {
  name: "log",
  title: "The log",
  file: { name: "log.db", applicationId, hasOwnCheck: true },
  tables: {
    log: { allowedChanges: ["UPDATE"], sharedOnly: { size: "(SELECT max(size) FROM head)" } },
    entry: { allowedChanges: [] },
    tile: { allowedChanges: ["UPDATE"] },
    seen: { allowedChanges: [] },
    look_up: { allowedChanges: [] },
    head: { allowedChanges: [] },
    cosigned: { allowedChanges: ["UPDATE"] },
  },
  migrations: [{ up: ({ dialect, run }) => run(...firstVersion[dialect.name]) }],
};
