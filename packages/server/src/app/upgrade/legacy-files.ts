/**
 * Files that earlier versions kept in each data folder even with a shared database: `access.db` and `anchors.db`. A
 * notary moves their rows into the database when it starts. Until then, programs that only read use the file.
 */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { syncFolderSync } from "@attestry/files";
import { type AccessStore, accessSchema } from "@attestry/notary/internal/access";
import { createAccessStore } from "@attestry/notary/internal/access-store";
import {
  createStorage,
  type DatabaseSchema,
  type OpenTablesOptions,
  type Storage,
} from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";

export const legacyFiles: readonly string[] = ["access.db", "anchors.db"];

/** Whether the folder has the schema's file. */
export function hasSchemaFile({ folder }: Pick<Storage, "folder">, { file }: Pick<DatabaseSchema, "file">): boolean {
  return file !== undefined && existsSync(join(folder.folder, file.name));
}

/** Where the schema's rows are now: in the folder's file if it still exists, or else in the database. */
export function currentStorage(storage: Storage, schema: Pick<DatabaseSchema, "file">): Storage {
  return hasSchemaFile(storage, schema) ? createStorage(storage.folder) : storage;
}

/** The access store that the folder's notary uses now. Nothing is moved. @throws as `openTables` */
export async function openAccessStore(storage: Storage, options?: OpenTablesOptions): Promise<AccessStore> {
  return createAccessStore(await openTables(currentStorage(storage, accessSchema), accessSchema, options));
}

/** Removes a closed file, once its rows are durable in the database. */
export function removeSchemaFile({ folder }: Pick<Storage, "folder">, { file }: Pick<DatabaseSchema, "file">): void {
  if (file === undefined) return;
  for (const suffix of ["", "-wal", "-shm"]) rmSync(join(folder.folder, file.name + suffix), { force: true });
  syncFolderSync(folder.folder);
}
