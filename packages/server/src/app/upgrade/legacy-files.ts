/**
 * Files that earlier versions kept in each data folder even with a shared database: `access.db` and `anchors.db`. A
 * notary moves their rows into the database when it starts. Until then, programs that only read use the file.
 */
import { type AccessStore, accessSchema } from "@attestry/notary/internal/access";
import { createAccessStore } from "@attestry/notary/internal/access-store";
import { currentStorage, type OpenTablesOptions, type Storage } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";

export const legacyFiles: readonly string[] = ["access.db", "anchors.db"];

/** The access store that the folder's notary uses now. Nothing is moved. @throws as `openTables` */
export async function openAccessStore(storage: Storage, options?: OpenTablesOptions): Promise<AccessStore> {
  return createAccessStore(await openTables(currentStorage(storage, accessSchema), accessSchema, options));
}
