/** Opens the store of ciphertext that belongs to a storage: files in the data folder, or rows of the shared database. */
import { join } from "node:path";
import { onOwnHandle } from "../../db/shared/database.ts";
import { prepareTables } from "../../db/shared/tables.ts";
import type { OpenOptions } from "../../db/sql/schema.ts";
import type { Storage } from "../../db/storage.ts";
import { openFsStore } from "./fs-store.ts";
import type { ObjectStore } from "./object-store.ts";
import { objectSql as postgresSql } from "./postgres-sql.ts";
import { objectsSchema } from "./schema.ts";
import { sharedObjects } from "./sql-store.ts";
import { objectSql as sqlServerSql } from "./sqlserver-sql.ts";

/** @throws as `openTables` */
export async function openObjectStore({ folder, database }: Storage, options?: OpenOptions): Promise<ObjectStore> {
  if (database === undefined) return openFsStore({ folder: join(folder.folder, "objects") });
  return onOwnHandle(database, async (own) => {
    await prepareTables(own, objectsSchema, options);
    return sharedObjects(own, own.kind === "postgres" ? postgresSql : sqlServerSql);
  });
}
