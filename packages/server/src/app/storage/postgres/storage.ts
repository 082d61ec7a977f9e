/** PostgreSQL behind the `Storage` port; loaded only for such a database. */

import { type Database, openDatabase } from "../../../db/postgres/database.ts";
import { issuerSql } from "../../../log/issuers/postgres-sql.ts";
import { logSql } from "../../../log/store/postgres/log-sql.ts";
import { openPostgresRegisters } from "../../../registers/shared/postgres.ts";
import { openPostgresCatalogue } from "../../../vault/catalogue/postgres-catalogue.ts";
import { objectSql } from "../../../vault/objects/postgres-sql.ts";
import { sharedStorage } from "../shared/storage.ts";
import type { Storage } from "../storage.ts";

/** @throws USAGE when the address, the user or the server's settings cannot be used; USAGE_FILE; UNAVAILABLE_STORAGE */
export async function openPostgresStorage(url: string, folder?: string): Promise<Storage> {
  return postgresStorage(await openDatabase(url), folder);
}

/** As `sharedStorage`. */
export function postgresStorage(database: Database, folder?: string): Storage {
  const kind = {
    log: logSql,
    issuers: issuerSql,
    objects: objectSql,
    openCatalogue: openPostgresCatalogue,
    openRegisters: openPostgresRegisters,
  };
  return sharedStorage(database, kind, folder);
}
