/**
 * The indexes that list objects by class and state, newest first. They are not part of the schema's version: a
 * catalogue gives the same answers without them.
 */
import type { Database } from "@attestry/platform/internal/db";
import { type CatalogueDatabase, listingIndexes } from "./catalogue-schema.ts";

export async function findMissingIndexes({
  db,
  dialect,
}: CatalogueDatabase): Promise<{ name: string; columns: string[] }[]> {
  const { rows } = await dialect.listIndexes("vault_object").execute(db);
  return listingIndexes.filter(({ name }) => !rows.some((row) => row.name === name));
}

/** Adds the missing indexes where possible. `attestry doctor` reports those that are still missing. */
export async function addListingIndexes(database: CatalogueDatabase): Promise<void> {
  try {
    for (const { name, columns } of await findMissingIndexes(database))
      await database.db.schema.createIndex(name).on("vault_object").columns(columns).execute();
  } catch {
    // harmless: tried again
    // Ignored, since the next start tries again. The database user may not own the table, the disk may be full, or
    // another process may have created the index first.
  }
}

/** The statements with which an administrator builds these indexes. In PostgreSQL, notaries can write meanwhile. */
export function buildIndexStatements({ kind }: Pick<Database, "kind">, names: readonly string[]): string[] {
  const create = kind === "postgres" ? "CREATE INDEX CONCURRENTLY" : "CREATE INDEX";
  return listingIndexes
    .filter(({ name }) => names.includes(name))
    .map(({ name, columns }) => `${create} ${name} ON attestry.vault_object (${columns.join(", ")});`);
}
