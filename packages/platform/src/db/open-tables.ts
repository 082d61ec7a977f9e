/** Opens a feature's tables on a storage: in the shared database, or in a SQLite file of the data folder. */
import { join } from "node:path";
import { openSharedTables } from "./shared/shared-tables.ts";
import type { DatabaseSchema, OpenTablesOptions, Tables } from "./sql/schema-types.ts";
import { openSqliteTables } from "./sqlite/sqlite-tables.ts";
import type { Storage } from "./storage.ts";

/**
 * Opens the schema's tables; creates or migrates them unless `readOnly`.
 * @throws NOT_FOUND when `readOnly` and they do not exist; FATAL_VERSION when a newer program wrote them; USAGE when a
 *   database user lacks a privilege; FATAL_CORRUPT, UNAVAILABLE_STORAGE
 */
export function openTables<DB>(
  storage: Storage,
  schema: DatabaseSchema<DB>,
  options?: OpenTablesOptions,
): Promise<Tables<DB>> {
  const { database, folder } = storage;
  if (database !== undefined && !schema.isLocal) return openSharedTables(database, schema, options);
  if (schema.file === undefined) throw new TypeError(`"${schema.name}" needs a shared database`);
  return openSqliteTables(join(folder.folder, schema.file.name), schema, options);
}
