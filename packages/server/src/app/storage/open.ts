/** Opens a notary's storage: files in its data folder, or a database. Each driver is loaded on demand. */
import { AttestryError } from "@attestry/core";
import { isDatabaseUrl as isPostgresUrl } from "../../db/postgres/settings.ts";
import { isSqlServerUrl } from "../../db/sqlserver/settings.ts";
import type { DataFolder } from "../../folder/data-folder.ts";
import { embeddedStorage } from "./sqlite/storage.ts";
import type { Storage } from "./storage.ts";

/**
 * @param database address on PostgreSQL or SQL Server; default: files in the data folder
 * @throws USAGE when the address, the user or the server's settings cannot be used; USAGE_FILE; UNAVAILABLE_STORAGE
 */
export async function openStorage(folder: DataFolder, database: string | undefined): Promise<Storage> {
  if (database === undefined) return embeddedStorage(folder);
  if (isPostgresUrl(database)) {
    const { openPostgresStorage } = await import("./postgres/storage.ts");
    return openPostgresStorage(database, folder.folder);
  }
  if (isSqlServerUrl(database)) {
    const { openSqlServerStorage } = await import("./sqlserver/storage.ts");
    return openSqlServerStorage(database, folder.folder);
  }
  const known = "postgres://USER@HOST/DATABASE or sqlserver://USER@HOST/DATABASE";
  throw new AttestryError("USAGE", `A database's address looks like ${known}.`);
}
