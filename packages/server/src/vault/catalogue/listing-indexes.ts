/**
 * The indexes that list objects by class and state, newest first. They are not part of the schema's version: a
 * catalogue gives the same answers without them, and an earlier program can use one that has them.
 */
import { type RawBuilder, sql } from "kysely";
import type { CatalogueDatabase, Flavour } from "./flavours.ts";

const listingIndexes = [["record_class"], ["state"], ["record_class", "state"]].map((columns) => ({
  name: `vault_object_by_${columns.join("_")}`,
  columns: [...columns, "stored_index"],
}));

const indexNames: Readonly<Record<Flavour["name"], RawBuilder<{ name: string }>>> = {
  sqlite: sql`select name from pragma_index_list('vault_object')`,
  postgres: sql`select indexname as name from pg_indexes where schemaname = 'attestry' and tablename = 'vault_object'`,
  sqlserver: sql`select name from sys.indexes where object_id = object_id('attestry.vault_object')`,
};

export async function missingIndexes({
  db,
  flavour,
}: CatalogueDatabase): Promise<{ name: string; columns: string[] }[]> {
  const { rows } = await indexNames[flavour.name].execute(db);
  return listingIndexes.filter(({ name }) => !rows.some((row) => row.name === name));
}

/** Adds the missing ones where it can. `attestry doctor` reports those that remain. */
export async function addListingIndexes(database: CatalogueDatabase): Promise<void> {
  try {
    for (const { name, columns } of await missingIndexes(database))
      await database.db.schema.createIndex(name).on("vault_object").columns(columns).execute();
  } catch {
    // The user does not own the table, the disk is full, or another process was first. The next start tries again.
  }
}
