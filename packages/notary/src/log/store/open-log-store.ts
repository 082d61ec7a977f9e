/** Opens the log's store: `log.db` in the data folder, or its tables in a shared database. */
import { type Database, openWithNewHandle, type Storage } from "@attestry/platform/internal/db";
import { prepareTables } from "@attestry/platform/internal/sql";
import { logSchema } from "./log-schema.ts";
import type { LogOptions, LogStore } from "./log-store.ts";
import { logSql as postgresSql } from "./postgres/postgres-log-sql.ts";
import type { LogSql } from "./shared/log-sql-dialect.ts";
import { openSharedLog } from "./shared/shared-log-store.ts";
import { hasSqliteLog, migrateSqliteLog } from "./sqlite/open-log-database.ts";
import { openSqliteStore } from "./sqlite/sqlite-log-store.ts";
import { logSql as sqlServerSql } from "./sqlserver/sqlserver-log-sql.ts";

/** Whether there is a log. In a database it creates the tables if there are none. @throws as `openLogStore` */
export async function hasLog({ folder, database }: Storage): Promise<boolean> {
  if (database === undefined) return hasSqliteLog(folder.folder);
  await prepareTables(database, logSchema);
  return (await database.read(sqlFor(database).readOrigin)).length > 0;
}

/**
 * Opens the log, or creates it. A caller that writes must hold the folder's lock.
 * @throws CONFLICT_EXISTS when it has another origin; USAGE when it is new and no origin is given; FATAL_CORRUPT when
 *   it is damaged, or behind `log.mark`; FATAL_VERSION when a newer version wrote it; UNAVAILABLE_STORAGE; NOT_FOUND
 *   when `readOnly` and it does not exist
 */
export async function openLogStore(storage: Storage, options: LogOptions): Promise<LogStore> {
  const { database } = storage;
  const { folder } = storage.folder;
  if (database !== undefined) return openLogInDatabase(database, { ...options, folder });
  if (options.readOnly !== true) await migrateSqliteLog(folder, options.origin);
  return openSqliteStore({ folder, origin: options.origin, readOnly: options.readOnly, isLocked: true });
}

/**
 * Opens or creates the log in a shared database, on a separate handle of that database. If the options name no folder,
 * no `log.mark` is written.
 */
export function openLogInDatabase(
  sharedDatabase: Database,
  options: Parameters<typeof openSharedLog>[2],
): Promise<LogStore> {
  return openWithNewHandle(sharedDatabase, async (database) => {
    await prepareTables(database, logSchema, options);
    return openSharedLog(database, sqlFor(database), options);
  });
}

function sqlFor({ kind }: Database): LogSql {
  return kind === "postgres" ? postgresSql : sqlServerSql;
}
