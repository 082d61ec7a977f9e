/** SQL Server behind the `Storage` port; loaded only for such a database. */

import { type Database, openDatabase } from "../../../db/sqlserver/database.ts";
import { issuerSql } from "../../../log/issuers/sqlserver-sql.ts";
import { logSql } from "../../../log/store/sqlserver/log-sql.ts";
import { openSqlServerRegisters } from "../../../registers/shared/sqlserver.ts";
import { openSqlServerCatalogue } from "../../../vault/catalogue/sqlserver-catalogue.ts";
import { objectSql } from "../../../vault/objects/sqlserver-sql.ts";
import { sharedStorage } from "../shared/storage.ts";
import type { Storage } from "../storage.ts";

/** @throws USAGE when the address, the user or the server's settings cannot be used; USAGE_FILE; UNAVAILABLE_STORAGE */
export async function openSqlServerStorage(url: string, folder?: string): Promise<Storage> {
  return sqlServerStorage(await openDatabase(url), folder);
}

/** As `sharedStorage`. */
export function sqlServerStorage(database: Database, folder?: string): Storage {
  const kind = {
    log: logSql,
    issuers: issuerSql,
    objects: objectSql,
    openCatalogue: openSqlServerCatalogue,
    openRegisters: openSqlServerRegisters,
  };
  return sharedStorage(database, kind, folder);
}
