/** Transactions, locks, errors and numbered migrations of SQLite files, for packages that run without the server and cannot use its SQL layer. */
import type { DatabaseSync } from "node:sqlite";

/** The number of migrations that the file has had. */
export function readSqliteVersion(database: DatabaseSync): number {
  return Number(database.prepare("PRAGMA user_version").get()?.["user_version"]);
}

/**
 * Runs the migrations that the file lacks, all or none. Safe to call from several processes at once.
 * @param migrations the statements of each version, oldest first
 * @returns the file's version, which is greater than the number of migrations if a newer program wrote it
 */
export function migrateSqlite(database: DatabaseSync, migrations: readonly (readonly string[])[]): number {
  return inTransaction(database, () => {
    const version = readSqliteVersion(database);
    for (const statement of migrations.slice(version).flat()) database.exec(statement);
    if (version < migrations.length) database.exec(`PRAGMA user_version = ${migrations.length}`);
    return Math.max(version, migrations.length);
  });
}

/** Commits what `work` writes, or nothing if it throws. */
export function inTransaction<T>(database: DatabaseSync, work: () => T): T {
  database.exec("BEGIN IMMEDIATE");
  try {
    const result = work();
    database.exec("COMMIT");
    return result;
  } finally {
    if (database.isTransaction) database.exec("ROLLBACK");
  }
}

/**
 * Locks a file against other processes, until the result is closed or the process ends, however it ends. Hold a
 * reference to it.
 * @param timeoutMs milliseconds to wait for another holder
 * @throws SQLite's error, whose fault is `busy` if another has the lock
 */
export function lockFile(path: string, timeoutMs = 0): DatabaseSync {
  const lock = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(path, { timeout: timeoutMs }); // loaded late: few commands need it
  try {
    lock.exec("PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE");
    return lock;
  } catch (error) {
    lock.close();
    throw error;
  }
}

/** Whether somebody holds the lock of `lockFile`. It needs no right to write. @throws SQLite's error */
export function isFileLocked(path: string): boolean {
  using file = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(path, { readOnly: true });
  try {
    readSqliteVersion(file);
    return false;
  } catch (error) {
    if (sqliteFaultOf(error) === "busy") return true;
    throw error;
  }
}

type SqliteFault = "busy" | "disk" | "damaged";

/** By SQLite's primary result codes (https://sqlite.org/rescode.html): BUSY, IOERR, FULL, CORRUPT, NOTADB. */
const faultsByResultCode: Readonly<Record<number, SqliteFault>> = {
  5: "busy",
  10: "disk",
  13: "disk",
  11: "damaged",
  26: "damaged",
};

/** Undefined for any other error. */
export function sqliteFaultOf(error: unknown): SqliteFault | undefined {
  return error instanceof Error && "errcode" in error ? faultsByResultCode[Number(error.errcode) & 0xff] : undefined;
}
