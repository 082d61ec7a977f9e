/** The vault's catalogue in PostgreSQL: kysely over the notary's own pool of connections. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { Kysely, PostgresDialect, type PostgresPool } from "kysely";
import { type Database, isDuplicate } from "../../db/postgres/database.ts";
import { translateError } from "../../db/postgres/errors.ts";
import { postgresSchema } from "../../db/postgres/schema.ts";
import { onOwnHand } from "../../db/shared/database.ts";
import { openSchema } from "../../db/shared/schema.ts";
import type { Catalogue } from "./catalogue.ts";
import { type CatalogueTables, postgres } from "./flavours.ts";
import { openSqlCatalogue } from "./sql-catalogue.ts";

/**
 * Opens its own handle on the database. @throws FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE, NOT_FOUND when `readOnly`
 */
export function openPostgresCatalogue(shared: Database, readOnly = false): Promise<Catalogue> {
  return onOwnHand(shared, async (database) => {
    await openSchema(database, "vault_schema", postgresSchema, readOnly);
    const db = new Kysely<CatalogueTables>({ dialect: new PostgresDialect({ pool: poolOf(database) }) });
    return openSqlCatalogue({ db, flavour: postgres, translate, readOnly });
  });
}

/** The interface that kysely expects of a pool; ending it closes this handle, not those of others. */
export function poolOf(database: Database): PostgresPool {
  return {
    connect: () => database.connect() as ReturnType<PostgresPool["connect"]>,
    end: () => database.close(),
    options: {},
  };
}

function translate(error: unknown): AttestryError {
  if (isAttestryError(error) || !isDuplicate(error)) return translateError(error);
  return new AttestryError("CONFLICT_EXISTS", "The catalogue already has such a row.", {
    cause: translateError(error),
  });
}
