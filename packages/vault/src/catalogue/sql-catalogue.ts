/**
 * The catalogue in SQL: `vault.db` in the data folder, or tables of a shared database. Every write is synced before it
 * resolves.
 */

import type { OpenTablesOptions, Storage, Tables } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { type Catalogue, temporaryUploadMetadata } from "./catalogue.ts";
import { type CatalogueTables, catalogueSchema } from "./catalogue-schema.ts";
import { addListingIndexes } from "./listing-indexes.ts";
import { createSqlCustody } from "./sql-custody.ts";
import { createSqlKeys } from "./sql-keys.ts";
import { createLabelTable, createSqlLabels } from "./sql-labels.ts";
import { createSqlObjects } from "./sql-objects.ts";
import { createSqlUploads } from "./sql-uploads.ts";

export interface CatalogueOptions extends OpenTablesOptions {
  /** True if no other process can be writing. Any upload locks and temporary uploads are then left over from a killed process. */
  readonly releaseStaleLocks?: boolean;
}

/** Opens the catalogue, or creates it. @throws as `openTables` */
export async function openCatalogue(storage: Storage, options: CatalogueOptions = {}): Promise<Catalogue> {
  const tables = await openTables(storage, catalogueSchema, options);
  if (options.readOnly === true) return createSqlCatalogue(tables);
  try {
    await addListingIndexes(tables);
    await createLabelTable(tables);
    if (options.releaseStaleLocks === true) await releaseUploads(tables);
    return createSqlCatalogue(tables);
  } catch (error) {
    await tables.close();
    throw error;
  }
}

async function releaseUploads({ db }: Tables<CatalogueTables>): Promise<void> {
  await db.updateTable("vault_upload").set({ lock_until: 0 }).execute();
  await db.updateTable("vault_upload").set({ touched_at: 0 }).where("metadata", "=", temporaryUploadMetadata).execute();
}

/** Builds the catalogue on open tables. Closing the catalogue closes them. */
export function createSqlCatalogue(tables: Tables<CatalogueTables>): Catalogue {
  return {
    tables,
    ...createSqlUploads(tables),
    ...createSqlObjects(tables),
    ...createSqlCustody(tables),
    ...createSqlKeys(tables),
    ...createSqlLabels(tables),
    check: tables.check,
    close: tables.close,
  };
}
