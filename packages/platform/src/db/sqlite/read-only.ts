/**
 * Opens a SQLite file for reading, also in a read-only snapshot or on a full disk. A reader usually creates two files
 * beside it, `-wal` and `-shm` (https://sqlite.org/wal.html#read_only_databases).
 */
import { accessSync, constants, statSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";

// READONLY, IOERR, FULL, CANTOPEN (https://sqlite.org/rescode.html).
const cannotCreateCodes = new Set([8, 10, 13, 14]);

/** Never changes the database. @throws SQLite's errors */
export function openReadOnly(path: string): DatabaseSync {
  try {
    return open(path);
  } catch (error) {
    if (!cannotCreateCodes.has(Number((error as { errcode?: number }).errcode) & 0xff)) throw error;
    // The two files cannot be created. A running writer would have created them, so none runs and no lock is needed.
    const { href } = pathToFileURL(path);
    if (!statSync(`${path}-wal`, { throwIfNoEntry: false })?.size) return open(`${href}?immutable=1`);
    // The `-wal` file holds transactions, which `immutable` would ignore. Exclusive mode reads them without a `-shm`
    // file, but SQLite then acts as the owner of `-wal`. So it is used only where SQLite cannot delete that file.
    if (process.platform === "win32" || isWritable(dirname(path))) throw error;
    return open(`${href}?vfs=unix-none`, "PRAGMA locking_mode = EXCLUSIVE;");
  }
}

function open(location: string, settings = ""): DatabaseSync {
  const database = new DatabaseSync(location, { readOnly: true, timeout: 5000 });
  try {
    database.exec(`${settings} PRAGMA user_version`); // the first read opens the write-ahead file
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false; // harmless: probe
  }
}
