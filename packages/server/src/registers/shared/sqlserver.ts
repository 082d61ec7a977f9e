/** Registers in SQL Server: kysely over the notary's own connections. */
import { sql } from "kysely";
import { onOwnHand } from "../../db/shared/database.ts";
import { openPart } from "../../db/shared/schema.ts";
import type { Database } from "../../db/sqlserver/database.ts";
import { translateError } from "../../db/sqlserver/errors.ts";
import { binary, sqlServerSchema } from "../../db/sqlserver/schema.ts";
import { type TurnSql, turnSql } from "../../db/sqlserver/turn.ts";
import { tablesOf } from "../../vault/catalogue/sqlserver-catalogue.ts";
import type { RegisterStore } from "../store.ts";
import { registersPart } from "./schema.ts";
import { sharedRegisters } from "./store.ts";
import type { RegisterKind, Tables } from "./tables.ts";

export const registerTurn: TurnSql = turnSql("attestry.registers");

export const registerKind: RegisterKind = {
  types: {
    name: `nvarchar(128) ${binary}`,
    key: `nvarchar(160) ${binary}`,
    long: "nvarchar(max)",
    integer: "bigint",
    bytes: "varbinary(max)",
    digest: "varbinary(32)",
  },
  schema: "attestry.",
  first: "top",
  mostValues: 2000,
  last: "\uffff", // text is compared by its UTF-16 code units
  takeTurn: registerTurn.take,
  endTurn: registerTurn.end,
  // The lock on the row stays until the transaction ends.
  holdFence: (fence) => sql`SELECT fence FROM attestry.register_turn WITH (REPEATABLEREAD) WHERE fence = ${fence}`,
};

/** Opens its own handle on the database. @throws FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE, NOT_FOUND when `readOnly` */
export function openSqlServerRegisters(shared: Database, readOnly = false): Promise<RegisterStore> {
  return onOwnHand(shared, async (database) => {
    await openPart(database, registersPart(registerKind), sqlServerSchema, readOnly);
    return sharedRegisters({ database, db: tablesOf<Tables>(database), kind: registerKind, translate: translateError });
  });
}
