/**
 * Opens `log.db`. Its first version is created here, in one transaction with its origin; later migrations are run as
 * for any other schema.
 */
import { existsSync, statSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { syncFolderSync } from "@attestry/files";
import { type DatabaseSchema, withStorageErrors } from "@attestry/platform/internal/db";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { openSqliteTables } from "@attestry/platform/internal/sql";
import { applicationId, logSchema, sqliteStatements } from "../log-schema.ts";
import { connect, transaction } from "./connection.ts";

const schemaVersion = logSchema.migrations.length;

/**
 * Opens `log.db` in a folder, creating it if missing.
 * @throws NOT_FOUND when read-only and missing; FATAL_CORRUPT when it is not a log; FATAL_VERSION when a newer version
 * wrote it
 */
export function openDatabase(folder: string, options: { origin: string | undefined; readOnly: boolean }): DatabaseSync {
  const path = logDatabasePath(folder);
  if (options.readOnly && !existsSync(path)) throw new AttestryError("NOT_FOUND", "There is no log in this folder.");
  return withStorageErrors(() => {
    const db = connect(folder, options);
    try {
      if (isEmpty(db) && !options.readOnly) createLogTables(db, folder, options.origin);
      checkSchema(db);
      if (!options.readOnly) checkLength(db, path);
      return db;
    } catch (error) {
      db.close();
      throw error;
    }
  }, folder);
}

/** Whether the folder has a log. @throws as `openDatabase` */
export function hasSqliteLog(folder: string): boolean {
  return withReadOnlyDb(folder, (db) => !isEmpty(db)) ?? false;
}

/** Runs the migrations that the log has not had, creating it first if there is none. @throws as `openDatabase` */
export async function migrateSqliteLog(
  folder: string,
  origin: string | undefined,
  schema: DatabaseSchema = logSchema,
): Promise<void> {
  const latestVersion = schema.migrations.length;
  if (latestVersion === 1 || (withReadOnlyDb(folder, (db) => readPragma(db, "user_version")) ?? 0) >= latestVersion)
    return;
  openDatabase(folder, { origin, readOnly: false }).close();
  await (await openSqliteTables(logDatabasePath(folder), schema)).close();
}

/** Opens the log's file just long enough to call `read`. Returns undefined if there is no file. */
function withReadOnlyDb<T>(folder: string, read: (db: DatabaseSync) => T): T | undefined {
  if (!existsSync(logDatabasePath(folder))) return undefined;
  return withStorageErrors(() => {
    using db = connect(folder, { readOnly: true });
    return read(db);
  }, folder);
}

function isEmpty(db: DatabaseSync): boolean {
  return readPragma(db, "user_version") === 0 && db.prepare("SELECT 1 FROM sqlite_schema").get() === undefined;
}

function createLogTables(db: DatabaseSync, folder: string, origin: string | undefined): void {
  if (origin === undefined) throw new AttestryError("USAGE", "A new log needs an origin.");
  transaction(db, () => {
    for (const statement of sqliteStatements) db.exec(statement);
    db.exec(`PRAGMA application_id = ${applicationId}; PRAGMA user_version = 1`);
    db.prepare("INSERT INTO log (id, origin) VALUES (1, ?)").run(origin);
  });
  syncFolderSync(folder);
}

function checkSchema(db: DatabaseSync): void {
  const version = readPragma(db, "user_version");
  if (readPragma(db, "application_id") !== applicationId || version < 1) {
    throw new AttestryError("FATAL_CORRUPT", "The file log.db is not an Attestry log.");
  }
  if (version > schemaVersion) {
    const message = `The log has schema version ${version}; this program supports versions up to ${schemaVersion}. A newer one wrote it, or log.db is damaged.`;
    throw new AttestryError("FATAL_VERSION", message, { data: { found: version, known: schemaVersion } });
  }
}

/**
 * Refuses a file that ends in the middle of a page, which SQLite does not detect itself. The write-ahead log is
 * checkpointed first, since it may hold the complete page.
 */
function checkLength(db: DatabaseSync, path: string): void {
  const hasWholePages = () => statSync(path).size % readPragma(db, "page_size") === 0;
  if (hasWholePages()) return;
  db.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  if (!hasWholePages())
    throw new AttestryError("FATAL_CORRUPT", "The file log.db was cut short. Restore it from a backup.");
}

function readPragma(db: DatabaseSync, name: string): number {
  return Number(Object.values(db.prepare(`PRAGMA ${name}`).get() ?? {})[0]);
}
