/** Registers in PostgreSQL: kysely over the notary's own pool of connections. */
import { Kysely, PostgresDialect, sql } from "kysely";
import type { Database } from "../../db/postgres/database.ts";
import { translateError, translateOpenError } from "../../db/postgres/errors.ts";
import { postgresSchema } from "../../db/postgres/schema.ts";
import { endTurn, takeTurn } from "../../db/postgres/turn.ts";
import { onOwnHand } from "../../db/shared/database.ts";
import { openPart } from "../../db/shared/schema.ts";
import { poolOf } from "../../vault/catalogue/postgres-catalogue.ts";
import type { RegisterStore } from "../store.ts";
import { registersPart } from "./schema.ts";
import { sharedRegisters } from "./store.ts";
import type { RegisterKind, Tables } from "./tables.ts";

const lockKey = 0x4174_7376; // distinct from the log's, and the schema's

const kind: RegisterKind = {
  types: {
    name: 'text COLLATE "C"',
    key: 'text COLLATE "C"',
    long: "text",
    integer: "bigint",
    bytes: "bytea",
    digest: "bytea",
  },
  schema: "",
  first: "limit",
  mostValues: 30_000,
  last: "\u{10ffff}",
  takeTurn: (session) => takeTurn(session, lockKey),
  endTurn: (session) => endTurn(session, lockKey),
  holdFence: (fence) => sql`SELECT fence FROM register_turn WHERE fence = ${fence} FOR SHARE`,
};

/** Opens its own handle on the database. @throws FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE, NOT_FOUND when `readOnly` */
export function openPostgresRegisters(shared: Database, readOnly = false): Promise<RegisterStore> {
  return onOwnHand(shared, async (database) => {
    await openPart(database, registersPart(kind), postgresSchema, readOnly);
    if (!readOnly) await checkPrivileges(database);
    const db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool: poolOf(database) }) });
    return sharedRegisters({ database, db, kind, translate: translateError });
  });
}

/** The tables may be there before their privileges are: then the notary goes on without registers. @throws USAGE */
async function checkPrivileges(database: Database): Promise<void> {
  try {
    await database.query("UPDATE register_turn SET fence = fence WHERE false");
  } catch (error) {
    throw translateOpenError(error);
  }
}
