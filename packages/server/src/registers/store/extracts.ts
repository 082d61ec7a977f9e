/** Issued extracts and credentials. */
import { sql } from "kysely";
import type { RegisterSql } from "./context.ts";
import type { Extract } from "./values.ts";

/** A record's extracts that are not outdated, oldest first. */
export async function listOpenExtracts({ db }: RegisterSql, register: string, record: string): Promise<Extract[]> {
  const rows = await db
    .selectFrom("extracts")
    .select(["entry", "leaf_hash", "register", "record", "version"])
    .where("register", "=", register)
    .where("record", "=", record)
    .where("is_outdated", "=", sql.lit(0)) // a literal, so that it matches the partial index's condition
    .execute();
  return rows.map(({ leaf_hash, ...row }) => ({ ...row, leafHash: leaf_hash })).sort((a, b) => a.entry - b.entry);
}
