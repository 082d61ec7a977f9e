/** Opens a storage's ciphertext store: files in the data folder, or rows of the shared database. */

import type { OpenTablesOptions, Storage } from "@attestry/platform/internal/db";
import { openSharedTables } from "@attestry/platform/internal/sql";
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
