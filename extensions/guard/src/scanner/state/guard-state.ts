/**
 * A guard's folder and its SQLite database. The database is not trusted: its content is used only after its hashes
 * have been checked against the guard's newest statement in the log.
 */

import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { makeFolder, readSqliteVersion } from "@attestry/files";
import { lockFile, sqliteFaultOf } from "@attestry/files/internal/sqlite";
import { checkGuardName, type GuardSettings } from "../guard-settings.ts";
import { upgradeState } from "./upgrade-state.ts";

export interface GuardState {
  readonly db: DatabaseSync;
  readonly folder: string;
  /** A private folder for temporary files. */
  readonly scratch: string;
  /** Reads the stored settings. */
  settings(): GuardSettings;
  /** A JSON value that is stored under a name. */
  read<T>(name: string): T | undefined;
  write(name: string, value: unknown): void;
  close(): void;
}

/** A version of a row, or of a bucket, is valid for the scans from `since` up to, but not including, `until`. */
const schema = `
  CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
  CREATE TABLE scans (number INTEGER PRIMARY KEY, document TEXT NOT NULL, report TEXT NOT NULL, tables TEXT NOT NULL,
    statement BLOB NOT NULL, entry INTEGER) STRICT;
  CREATE TABLE tables (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE) STRICT;
  CREATE TABLE rows (tbl INTEGER, key TEXT, text TEXT NOT NULL, since INTEGER NOT NULL, cells BLOB NOT NULL, kept TEXT,
    PRIMARY KEY (tbl, key)) STRICT, WITHOUT ROWID;
  CREATE TABLE earlier (tbl INTEGER, key TEXT, text TEXT NOT NULL, since INTEGER, cells BLOB NOT NULL, kept TEXT,
    until INTEGER NOT NULL, PRIMARY KEY (tbl, key, since)) STRICT, WITHOUT ROWID;
  CREATE TABLE buckets (tbl INTEGER, until INTEGER, prefix TEXT, since INTEGER NOT NULL, hash BLOB NOT NULL,
    PRIMARY KEY (tbl, until, prefix)) STRICT, WITHOUT ROWID;
  CREATE TABLE changes (scan INTEGER, seq INTEGER, tbl TEXT NOT NULL, key TEXT NOT NULL, kind TEXT NOT NULL,
    columns TEXT NOT NULL, reasons TEXT NOT NULL, otherwise TEXT, xid INTEGER, PRIMARY KEY (scan, seq)) STRICT, WITHOUT ROWID;
  CREATE TABLE used_vouchers (id INTEGER PRIMARY KEY) STRICT;
  PRAGMA user_version = 1;`;

/** @param dataFolder the data folder @throws USAGE for a wrong name */
export function guardFolderOf(dataFolder: string, name: string): string {
  checkGuardName(name);
  return join(dataFolder, "guards", name);
}

export function hasGuardState(folder: string): boolean {
  return existsSync(join(folder, "state.db"));
}

/** The error for a stored state that does not match the log. */
export function stateMismatchError(detail: string): AttestryError {
  const hint =
    "Restore the guard's folder from its newest backup, or begin anew, which is logged: attestry guard add … --restart";
  return new AttestryError("VERIFY_AUDIT", `The guard's own state differs from the log: ${detail}. ${hint}`);
}

/** Opens the state in today's form, and creates it if there is none. @throws FATAL_VERSION */
export function openGuardState(folder: string): GuardState {
  const scratchFolder = join(folder, "scratch");
  makeFolder(scratchFolder, 0o700);
  const db = new DatabaseSync(join(folder, "state.db"), { timeout: 5000 });
  try {
    db.exec(`PRAGMA page_size = 16384; PRAGMA journal_mode = WAL; PRAGMA synchronous = EXTRA; PRAGMA fullfsync = ON;
      PRAGMA secure_delete = FAST; PRAGMA journal_size_limit = 16777216; PRAGMA cache_size = -8192; PRAGMA temp_store = MEMORY`);
    if (readSqliteVersion(db) === 0) db.exec(`BEGIN IMMEDIATE; ${schema} COMMIT`);
    upgradeState(db);
  } catch (error) {
    db.close();
    throw isBusy(error) ? scanInProgressError() : translateStorageError(error, folder);
  }
  function read<T>(name: string): T | undefined {
    const row = db.prepare("SELECT value FROM meta WHERE name = ?").get(name);
    return row && (JSON.parse(row["value"] as string) ?? undefined);
  }
  return {
    db,
    folder,
    scratch: scratchFolder,
    read,
    settings(): GuardSettings {
      const settings = read<GuardSettings>("settings");
      if (settings === undefined) throw stateMismatchError("it has no settings");
      return settings;
    },
    write: (name, value) => void db.prepare("REPLACE INTO meta VALUES (?, ?)").run(name, JSON.stringify(value ?? null)),
    close: () => db.close(),
  };
}

const isBusy = (error: unknown): boolean => sqliteFaultOf(error) === "busy";

function scanInProgressError(): AttestryError {
  return new AttestryError("CONFLICT_LOCKED", "Another process is scanning for this guard. Wait until it is done.");
}

/**
 * Chooses how the next transactions are made atomic. A write-ahead log (`WAL`) lets others read meanwhile, but writes
 * everything twice. A rollback journal (`DELETE`) writes new pages once. While another process has the state open, the
 * choice stays as it is.
 */
export function setJournalMode({ db }: GuardState, mode: "WAL" | "DELETE"): void {
  try {
    db.exec(`PRAGMA journal_mode = ${mode}`);
  } catch (error) {
    if (!isBusy(error)) throw error;
  }
}

/** Turns a failure of the guard's own storage into an error that says what to do. */
function translateStorageError(cause: unknown, folder: string): unknown {
  const fault = sqliteFaultOf(cause);
  if (fault === "damaged") return stateMismatchError("state.db is damaged");
  if (fault !== "disk" && !hasCode("ENOSPC", "EDQUOT")(cause)) return cause;
  const message = `${folder} cannot be written: its disk is full, or fails. Make room; nothing was lost.`;
  return new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
}

/** Runs `work` while no other process changes this guard. The system frees the lock when a process dies. */
export async function withGuardLock<T>(folder: string, work: () => Promise<T>): Promise<T> {
  makeFolder(folder, 0o700);
  let lock: DatabaseSync | undefined;
  try {
    lock = lockFile(join(folder, "lock"), 5000);
    return await work();
  } catch (cause) {
    throw lock === undefined && isBusy(cause) ? scanInProgressError() : translateStorageError(cause, folder);
  } finally {
    lock?.close();
  }
}

/** Removes what a process that was killed left in the scratch folder. */
export function clearScratch({ scratch }: GuardState): void {
  rmSync(scratch, { recursive: true, force: true });
  makeFolder(scratch, 0o700);
}
