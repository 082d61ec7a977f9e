/** Issued extracts. */
import { sql } from "kysely";
import { insertRows } from "../../db/sql/rows.ts";
import type { RegisterSql, StoreContext } from "./context.ts";
import type { Extract } from "./values.ts";

export function addExtract({ write }: StoreContext, extract: Extract): Promise<void> {
  const { entry, leafHash, register, record, version } = extract;
  const row = { entry, leaf_hash: leafHash, register, record, version, is_outdated: 0 };
  return write((on) => insertRows(on, "extracts", [row]));
}

/** Extracts that the log has not yet marked as outdated, of one record or of all. */
export async function listOutdated(
  { db, dialect }: RegisterSql,
  of?: { readonly register: string; readonly record: string },
): Promise<Extract[]> {
  let query = db
    .selectFrom("extracts")
    .crossJoin("records") // makes SQLite read the tables in this order
    .select(["entry", "leaf_hash", "extracts.register", "extracts.record", "version"])
    .whereRef("records.register", "=", "extracts.register")
    .whereRef("records.record", "=", "extracts.record")
    .where("is_outdated", "=", sql.lit(0)) // a literal, as in the condition of the index
    .where("version", "<", dialect.jsonInteger("state", "since"));
  if (of !== undefined)
    query = query.where("extracts.register", "=", of.register).where("extracts.record", "=", of.record);
  const rows = await query.execute();
  return rows.map(({ leaf_hash, ...row }) => ({ ...row, leafHash: leaf_hash })).sort((a, b) => a.entry - b.entry);
}
