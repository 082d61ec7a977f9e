/** Numbered migrations of SQLite files, for packages that run without the server and cannot use its SQL layer. */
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
  database.exec("BEGIN IMMEDIATE");
  try {
    const found = readSqliteVersion(database);
    for (const statement of migrations.slice(found).flat()) database.exec(statement);
    if (found < migrations.length) database.exec(`PRAGMA user_version = ${migrations.length}`);
    database.exec("COMMIT");
    return Math.max(found, migrations.length);
  } catch (error) {
    if (database.isTransaction) database.exec("ROLLBACK");
    throw error;
  }
}
