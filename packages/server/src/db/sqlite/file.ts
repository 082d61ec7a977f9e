/**
 * The small SQLite files of a data folder (`node:sqlite`), opened with durable settings; SQLite's errors are mapped to
 * ours.
 */
import { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { cannotBeUsed } from "./database.ts";
import { openReadOnly } from "./read-only.ts";

export interface SqliteFile {
  /** Its name for users, at the start of a sentence: "The access store". */
  readonly name: string;
  /** The message when a row violates a constraint of the schema. */
  readonly conflict: string;
  /** The schema's version: the file's `user_version`. */
  readonly version: number;
  /** Creates the tables. */
  readonly schema: string;
}

export interface OpenOptions {
  /** Changes nothing, and may run beside the notary. */
  readonly readOnly?: boolean | undefined;
}

/** Opens the file, or creates it; every write is synced before it returns. @throws FATAL_CORRUPT, FATAL_VERSION, UNAVAILABLE_STORAGE */
export function openSqliteFile(path: string, file: SqliteFile, { readOnly = false }: OpenOptions = {}): DatabaseSync {
  return guard(
    file,
    () => {
      const database = readOnly ? openReadOnly(path) : new DatabaseSync(path, { timeout: 5000 });
      try {
        if (!readOnly) database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;");
        prepareSchema(database, file, readOnly);
        return database;
      } catch (error) {
        database.close();
        throw error;
      }
    },
    path,
  );
}

function prepareSchema(database: DatabaseSync, { name, version, schema }: SqliteFile, readOnly: boolean): void {
  const found = database.prepare("PRAGMA user_version").get()?.["user_version"];
  if (found === 0 && readOnly) throw new AttestryError("FATAL_CORRUPT", `${name} is empty. Restore it from a backup.`);
  if (found === 0) database.exec(`BEGIN IMMEDIATE; ${schema} PRAGMA user_version = ${version}; COMMIT;`);
  else if (found !== version) {
    throw new AttestryError(
      "FATAL_VERSION",
      `${name} was written by a newer Attestry, which you need to use, or is damaged.`,
    );
  }
}

// SQLite's primary result codes (https://sqlite.org/rescode.html).
const corrupt = new Set([11, 26]); // SQLITE_CORRUPT, SQLITE_NOTADB
const constraint = 19;

/**
 * @param path named in errors of its storage: only at the start
 * @throws what `action` throws, SQLite's errors as CONFLICT_EXISTS, FATAL_CORRUPT or UNAVAILABLE_STORAGE
 */
export function guard<T>({ name, conflict }: SqliteFile, action: () => T, path?: string): T {
  try {
    return action();
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    const code = Number((cause as { errcode?: number }).errcode) & 0xff;
    if (code === constraint) throw new AttestryError("CONFLICT_EXISTS", conflict, { cause });
    if (corrupt.has(code))
      throw new AttestryError("FATAL_CORRUPT", `${name} is damaged. Restore it from a backup.`, { cause });
    throw new AttestryError("UNAVAILABLE_STORAGE", path && cannotBeUsed(path), { cause });
  }
}
