/** A schema's file may still be in the data folder of a notary that has a shared database, until its rows are moved. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { syncFolderSync } from "@attestry/files";
import type { DatabaseSchema } from "./sql/schema-types.ts";
import { createStorage, type Storage } from "./storage.ts";

/** Whether the folder has the schema's file. */
export function hasSchemaFile({ folder }: Pick<Storage, "folder">, { file }: Pick<DatabaseSchema, "file">): boolean {
  return file !== undefined && existsSync(join(folder.folder, file.name));
}

/** Where the schema's rows are now: in the folder's file if it still exists, or else in the database. */
export function currentStorage(storage: Storage, schema: Pick<DatabaseSchema, "file">): Storage {
  return hasSchemaFile(storage, schema) ? createStorage(storage.folder) : storage;
}

/** Removes a closed file, once its rows are durable in the database. */
export function removeSchemaFile({ folder }: Pick<Storage, "folder">, { file }: Pick<DatabaseSchema, "file">): void {
  if (file === undefined) return;
  for (const suffix of ["", "-wal", "-shm"]) rmSync(join(folder.folder, file.name + suffix), { force: true });
  syncFolderSync(folder.folder);
}
