/** Opens a storage's ciphertext store: files in the data folder, or rows of the shared database. */
import { openSharedTables } from "../../../platform/db/shared/shared-tables.ts";
import type { OpenTablesOptions } from "../../../platform/db/sql/schema-types.ts";
import type { Storage } from "../../../platform/db/storage.ts";
import { openFsStore } from "./fs-store.ts";
import type { ObjectStore } from "./object-store.ts";
import { objectsSchema } from "./objects-schema.ts";
import { createSqlObjectStore } from "./sql-object-store.ts";

/** @throws as `openTables` */
export async function openObjectStore(
  { folder, database }: Storage,
  options?: OpenTablesOptions,
): Promise<ObjectStore> {
  if (database === undefined) return openFsStore({ folder: folder.objects });
  return createSqlObjectStore(await openSharedTables(database, objectsSchema, options));
}
