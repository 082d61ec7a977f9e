/** Where a notary's tables are: in files of its data folder, or in a database. Each feature opens its own store from this. */
import { AttestryError } from "@attestry/core";
import type { DataFolder } from "../folder/data-folder.ts";
import { isDatabaseUrl as isPostgresUrl } from "./postgres/postgres-url.ts";
import type { Database, DatabaseOptions } from "./shared/shared-database.ts";
import { isSqlServerUrl } from "./sqlserver/sqlserver-url.ts";

/**
 * A store that was opened from this storage must be closed separately, and may stay open after the storage is closed.
 */
export interface Storage {
  /** Every process that writes files in this folder holds the folder's lock (`lockFolder`). */
  readonly folder: DataFolder;
  /** Undefined if the tables are in SQLite files in the folder. */
  readonly database: Database | undefined;
  /** Whether other notaries may use it too, each with its own data folder and the same keys. */
  readonly isShared: boolean;
  close(): Promise<void>;
}

/**
 * @param url address on PostgreSQL or SQL Server; default: files in the data folder
 * @throws as `openSharedDatabase`
 */
export async function openStorage(
  folder: DataFolder,
  url?: string | undefined,
  options?: DatabaseOptions,
): Promise<Storage> {
  return createStorage(folder, url === undefined ? undefined : await openSharedDatabase(url, options));
}

/** Builds the storage on an open database, or on the folder's files. Closing the storage closes the database. */
export function createStorage(folder: DataFolder, database?: Database | undefined): Storage {
  return { folder, database, isShared: database !== undefined, close: async () => database?.close() };
}

/**
 * Connects; the driver is loaded on demand.
 * @throws USAGE when the address, the user or the server's settings cannot be used; USAGE_FILE; UNAVAILABLE_STORAGE
 */
export async function openSharedDatabase(url: string, options?: DatabaseOptions): Promise<Database> {
  if (isPostgresUrl(url)) return (await import("./postgres/postgres-database.ts")).openDatabase(url, options);
  if (isSqlServerUrl(url))
    return (await import("./sqlserver/sqlserver-database.ts")).openDatabase(url, undefined, options);
  const formats = "postgres://USER@HOST/DATABASE or sqlserver://USER@HOST/DATABASE";
  throw new AttestryError("USAGE", `A database's address looks like ${formats}.`);
}
