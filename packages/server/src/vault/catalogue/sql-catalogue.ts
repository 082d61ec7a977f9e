/**
 * The catalogue in SQL: the same code for SQLite, PostgreSQL and SQL Server, with kysely. A driver provides the
 * connection and maps errors; these statements work in all three.
 */
import type { Catalogue } from "./catalogue.ts";
import { openTables } from "./flavours.ts";
import { addListingIndexes } from "./listing-indexes.ts";
import { type SqlCustodyOptions, sqlCustody } from "./sql-custody.ts";
import { sqlKeys } from "./sql-keys.ts";
import { createLabelTable, sqlLabels } from "./sql-labels.ts";
import { sqlObjects } from "./sql-objects.ts";
import { sqlUploads } from "./sql-uploads.ts";

export interface SqlCatalogueOptions extends SqlCustodyOptions {
  /** The storage's own check: one line for each problem. */
  check?(): Promise<string[]>;
  /** Adds no index and no table of labels. */
  readonly readOnly?: boolean | undefined;
}

/** Opens the catalogue of a database; creates its tables if they do not exist. Closing it closes the connection. */
export async function openSqlCatalogue(options: SqlCatalogueOptions): Promise<Catalogue> {
  const { db, flavour, translate } = options;
  const guarded = async <T>(act: () => Promise<T>): Promise<T> => {
    try {
      return await act();
    } catch (error) {
      throw translate(error);
    }
  };
  await guarded(() => openTables(db, flavour));
  if (options.readOnly !== true) await addListingIndexes(options);
  if (options.readOnly !== true) await createLabelTable(options).catch(() => {}); // the first label tries again, and reports it
  const all = { ...parts(options), check: async () => (await options.check?.()) ?? [], close: () => db.destroy() };
  const entries = Object.entries(all).map(([name, method]) => [
    name,
    (...args: unknown[]) => guarded(() => (method as (...args: unknown[]) => Promise<unknown>)(...args)),
  ]);
  return Object.fromEntries(entries) as Catalogue;
}

/** The statements only; they throw the driver's own errors. */
export function parts(options: SqlCatalogueOptions): Omit<Catalogue, "check" | "close"> {
  return {
    ...sqlUploads(options),
    ...sqlObjects(options),
    ...sqlCustody(options),
    ...sqlKeys(options),
    ...sqlLabels(options),
  };
}
