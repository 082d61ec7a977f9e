/** The witness's state: the latest checkpoint that it cosigned of each log. One SQLite file, every write synced. */
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError, type KeyHistory } from "@attestry/core";
import { cannotBeUsed, folderInUse } from "../db/sqlite/database.ts";

export interface WitnessedHead {
  readonly size: number;
  readonly rootHash: Uint8Array;
  /** The checkpoint with the log's signatures and this witness's own. */
  readonly note: string;
}

export interface WitnessState {
  /** Of which it has a head or keys. */
  origins(): string[];
  read(origin: string): WitnessedHead | undefined;
  /**
   * Replaces the log's head atomically if the stored size is `oldSize` (0: none yet). True: the new head is durable.
   * False: the stored size differs, and nothing was changed.
   */
  advance(origin: string, oldSize: number, head: WitnessedHead): boolean;
  /** The log's keys according to the last key changes that the witness took. */
  readKeys(origin: string): KeyHistory | undefined;
  /** Durable when it returns. */
  putKeys(history: KeyHistory): void;
  close(): void;
}

/**
 * Opens the file, or creates it. @throws CONFLICT_LOCKED when another process has it open, FATAL_CORRUPT,
 * UNAVAILABLE_STORAGE
 */
export function openWitnessState(path: string): WitnessState {
  const database = guarded(() => open(path), path);
  const statements = guarded(() => ({
    read: database.prepare("SELECT size, root_hash, note FROM heads WHERE origin = ?"),
    origins: database.prepare("SELECT origin FROM heads UNION SELECT origin FROM log_keys"),
    readKeys: database.prepare("SELECT history FROM log_keys WHERE origin = ?"),
    putKeys: database.prepare("INSERT OR REPLACE INTO log_keys (origin, history) VALUES (?, ?)"),
    // One statement is one transaction, so comparison and write are atomic.
    advance: database.prepare(`
      INSERT INTO heads (origin, size, root_hash, note) SELECT :origin, :size, :root, :note
      WHERE coalesce((SELECT size FROM heads WHERE origin = :origin), 0) = :old
        AND coalesce((SELECT size <> :size OR root_hash = :root FROM heads WHERE origin = :origin), 1)
      ON CONFLICT (origin) DO UPDATE SET size = excluded.size, root_hash = excluded.root_hash, note = excluded.note`),
  }));
  return {
    origins: () => guarded(() => statements.origins.all()).map((row) => row["origin"] as string),

    read(origin: string): WitnessedHead | undefined {
      const row = guarded(() => statements.read.get(origin));
      if (row === undefined) return undefined;
      return {
        size: row["size"] as number,
        rootHash: row["root_hash"] as Uint8Array,
        note: row["note"] as string,
      };
    },

    advance(origin: string, oldSize: number, { size, rootHash, note }: WitnessedHead): boolean {
      const values = { origin, old: oldSize, size, root: rootHash, note };
      return guarded(() => statements.advance.run(values)).changes === 1;
    },

    readKeys(origin: string): KeyHistory | undefined {
      const row = guarded(() => statements.readKeys.get(origin));
      return row && (JSON.parse(row["history"] as string) as KeyHistory);
    },

    putKeys: (history) => void guarded(() => statements.putKeys.run(history.origin, JSON.stringify(history))),

    close: () => database.close(),
  };
}

function open(path: string): DatabaseSync {
  const database = new DatabaseSync(path, { timeout: 0 });
  // Exclusive: two witnesses on one file would each trust their own cache.
  database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;");
  database.exec(`BEGIN EXCLUSIVE;
    CREATE TABLE IF NOT EXISTS heads (
      origin TEXT PRIMARY KEY, size INTEGER NOT NULL, root_hash BLOB NOT NULL, note TEXT NOT NULL
    ) STRICT;
    CREATE TABLE IF NOT EXISTS log_keys (origin TEXT PRIMARY KEY, history TEXT NOT NULL) STRICT;
    COMMIT;`);
  return database;
}

/** @param path named in the error, at the start */
function guarded<T>(action: () => T, path?: string): T {
  try {
    return action();
  } catch (cause) {
    const code = Number((cause as { errcode?: number }).errcode) & 0xff; // https://sqlite.org/rescode.html
    if ((code === 5 || code === 6) && path !== undefined) throw folderInUse(dirname(path), cause);
    if (code === 5 || code === 6) throw new AttestryError("CONFLICT_LOCKED", undefined, { cause });
    if (code === 11 || code === 26) {
      throw new AttestryError("FATAL_CORRUPT", "The witness's state is damaged. Restore it from a backup.", { cause });
    }
    throw new AttestryError("UNAVAILABLE_STORAGE", path && cannotBeUsed(path), { cause });
  }
}
