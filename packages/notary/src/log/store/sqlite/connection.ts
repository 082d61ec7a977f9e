/**
 * Connections to the log's SQLite file: the settings that make a commit durable, and transactions. It imports little
 * besides SQLite, since the writer thread loads it too.
 */

import { DatabaseSync } from "node:sqlite";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { openReadOnly } from "@attestry/platform/internal/sqlite";

/**
 * With `synchronous = FULL`, a commit returns only after its fsync. The cache is 8 MiB: that uses 18 MiB less memory
 * than a cache of 32 MiB, and was as fast at 5 million entries. The write-ahead log is checkpointed only every 4,000
 * pages, so that a page that changes often is copied once for many changes.
 */
const settings = `
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  PRAGMA fullfsync = ON;
  PRAGMA checkpoint_fullfsync = ON;
  PRAGMA cache_size = -8192;
  PRAGMA cell_size_check = ON;
  PRAGMA wal_autocheckpoint = 4000;
  PRAGMA journal_size_limit = 67108864;
`;

/**
 * Readers get a 32 MiB cache, because the audit looks up random rows in the table of duplicates. With SQLite's default
 * of 2 MiB, each look-up in a large log would read from the disk.
 */
const readerSettings = "PRAGMA cell_size_check = ON; PRAGMA cache_size = -32768";

const busyTimeoutMs = 5000;

/** @throws SQLite's errors */
export function connect(folder: string, { readOnly }: { readOnly: boolean }): DatabaseSync {
  const db = readOnly
    ? openReadOnly(logDatabasePath(folder))
    : new DatabaseSync(logDatabasePath(folder), { timeout: busyTimeoutMs });
  try {
    db.exec(readOnly ? readerSettings : settings);
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/**
 * Makes a connection read-only. Its cache is small, since every commit of another connection empties the cache. Unlike
 * a connection that was opened read-only, it can still checkpoint the write-ahead log if it is closed last.
 */
export function makeReadOnly(db: DatabaseSync): void {
  db.exec("PRAGMA query_only = ON; PRAGMA cache_size = -8192");
}

/** Runs `write` in one transaction: committed and fsynced when this returns, rolled back when it throws. */
export function transaction<T>(db: DatabaseSync, write: () => T): T {
  return runInTransaction(db, "BEGIN IMMEDIATE", write);
}

/** Runs `read` on one snapshot of the log, and takes SQLite's locks once instead of for each query. */
export function readInSnapshot<T>(db: DatabaseSync, read: () => T): T {
  return runInTransaction(db, "BEGIN", read);
}

function runInTransaction<T>(db: DatabaseSync, begin: string, action: () => T): T {
  db.exec(begin);
  try {
    const result = action();
    db.exec("COMMIT");
    return result;
  } catch (error) {
    if (db.isTransaction) db.exec("ROLLBACK"); // after some errors SQLite has already rolled back
    throw error;
  }
}
