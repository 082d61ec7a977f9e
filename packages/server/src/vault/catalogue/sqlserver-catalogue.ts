/** The vault's catalogue on SQL Server: kysely over the notary's own connections. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { type Dialect, Kysely, MssqlAdapter, MssqlIntrospector, MssqlQueryCompiler } from "kysely";
import { onOwnHand } from "../../db/shared/database.ts";
import { openSchema } from "../../db/shared/schema.ts";
import type { Database } from "../../db/sqlserver/database.ts";
import { isDuplicate, isUndone, translateError } from "../../db/sqlserver/errors.ts";
import { createKyselyDriver } from "../../db/sqlserver/kysely-driver.ts";
import { sqlServerSchema } from "../../db/sqlserver/schema.ts";
import type { Catalogue } from "./catalogue.ts";
import { type CatalogueTables, sqlServer } from "./flavours.ts";
import { openSqlCatalogue } from "./sql-catalogue.ts";

/**
 * Opens its own handle on the database. @throws FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE, NOT_FOUND when `readOnly`
 */
export function openSqlServerCatalogue(shared: Database, readOnly = false): Promise<Catalogue> {
  return onOwnHand(shared, async (database) => {
    await openSchema(database, "vault_schema", sqlServerSchema, readOnly);
    return runAgain(await openSqlCatalogue({ db: tablesOf(database), flavour: sqlServer, translate, readOnly }));
  });
}

/** Queries on a database; closing them closes its handle. */
export function tablesOf<T = CatalogueTables>(database: Database): Kysely<T> {
  const dialect: Dialect = {
    createAdapter: () => new MssqlAdapter(),
    createDriver: () => createKyselyDriver(database),
    createIntrospector: (db) => new MssqlIntrospector(db),
    createQueryCompiler: () => new MssqlQueryCompiler(),
  };
  return new Kysely<T>({ dialect }).withSchema("attestry");
}

/** How often a call is tried when the server rolls it back as a deadlock victim. */
const maxRuns = 5;

/** Every method is atomic, so it may be called again. */
function runAgain(catalogue: Catalogue): Catalogue {
  const entries = Object.entries(catalogue).map(([name, method]: [string, (...args: never[]) => Promise<unknown>]) => [
    name,
    async (...args: never[]): Promise<unknown> => {
      for (let left = maxRuns - 1; ; left--) {
        try {
          return await method(...args);
        } catch (error) {
          if (left === 0 || !isUndone(error)) throw error;
        }
      }
    },
  ]);
  return Object.fromEntries(entries) as Catalogue;
}

function translate(error: unknown): AttestryError {
  if (isAttestryError(error) || !isDuplicate(error)) return translateError(error);
  return new AttestryError("CONFLICT_EXISTS", "The catalogue already has such a row.", {
    cause: translateError(error),
  });
}
