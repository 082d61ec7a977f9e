/**
 * The data folder's lock, and the mapping of SQLite's errors to ours (result codes:
 * https://www.sqlite.org/rescode.html).
 */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError, isAttestryError } from "@attestry/core";

/**
 * The locks that this process holds. They are referenced here because the garbage collector closes an unreferenced
 * connection, and releases its lock.
 */
const heldLocks = new Set<DatabaseSync>();

/**
 * Takes the folder's lock: an exclusive SQLite lock on a separate file, which the system releases when the process
 * ends, however it ends. Returns the function that releases it. Readers of the log do not need it.
 * @throws CONFLICT_LOCKED
 */
export function lockFolder(folder: string): () => void {
  return withStorageErrors(() => {
    const db = new DatabaseSync(join(folder, "lock"));
    try {
      db.exec("BEGIN EXCLUSIVE");
    } catch (cause) {
      db.close();
      if (sqliteResultCodeOf(cause) === 5) throw createFolderInUseError(folder, cause);
      throw cause;
    }
    heldLocks.add(db);
    return () => {
      heldLocks.delete(db);
      db.close();
    };
  }, folder);
}

export function createFolderInUseError(folder: string, cause: unknown): AttestryError {
  const message = `Another process is using the data folder ${folder}. Stop it, or name another folder: --data DIR.`;
  return new AttestryError("CONFLICT_LOCKED", message, { cause });
}

/**
 * @param folder named in storage errors; pass it only at start-up, when nobody but the operator sees those errors
 * @throws what `use` throws, SQLite's errors as UNAVAILABLE_STORAGE, FATAL_CORRUPT or FATAL_INTERNAL
 */
export function withStorageErrors<T>(use: () => T, folder?: string): T {
  try {
    return use();
  } catch (cause) {
    throw toStorageError(cause, folder);
  }
}

const messages = {
  UNAVAILABLE_STORAGE:
    "The log's storage refused the operation (disk full, or no permission). No partial write occurred.",
  FATAL_CORRUPT: "The log's files are damaged. Run attestry audit, then restore a backup.",
  FATAL_INTERNAL: "The log's storage failed unexpectedly.",
} as const;

/** Maps an error of SQLite, or of the files beside it, to one of ours; returns others unchanged. */
export function toStorageError(cause: unknown, folder?: string): unknown {
  const result = sqliteResultCodeOf(cause);
  if (isAttestryError(cause) || result === undefined) return cause;
  let code: keyof typeof messages = "FATAL_INTERNAL";
  if (corruptCodes.has(result) || corruptCodes.has(result & 0xff)) code = "FATAL_CORRUPT";
  else if (unavailableCodes.has(result & 0xff)) code = "UNAVAILABLE_STORAGE";
  const isAtStart = code === "UNAVAILABLE_STORAGE" && folder !== undefined;
  const message = isAtStart ? describeUnusable(`The data folder ${folder}`) : messages[code];
  const isFull = result === 13 || (cause as NodeJS.ErrnoException).code === "ENOSPC";
  return new AttestryError(code, message, { cause, data: { sqlite: result, ...(isFull && { storage: "full" }) } });
}

/** The error message for a folder or file that cannot be used at start-up. */
export function describeUnusable(subject: string): string {
  return `${subject} cannot be used (no permission, or the disk is full or read-only). Correct that, or name another folder: --data DIR.`;
}

// The result codes that mean "unavailable": PERM, BUSY, LOCKED, NOMEM, READONLY, IOERR, FULL, CANTOPEN.
const unavailableCodes = new Set([3, 5, 6, 7, 8, 10, 13, 14]);
// The result codes that mean "corrupt": ERROR (a table or column is missing); CORRUPT; CONSTRAINT (a row beyond the
// head); NOTADB; IOERR_SHORT_READ, _DATA and _CORRUPTFS.
const corruptCodes = new Set([1, 11, 19, 26, 522, 8202, 8458]);

function sqliteResultCodeOf(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("code" in error)) return undefined;
  if ("syscall" in error) return 10; // IOERR, for the files beside the database
  if (error.code === "ERR_OUT_OF_RANGE") return 11; // an integer that this program never writes
  if (error.code === "ERR_INVALID_STATE") return 21; // MISUSE: the store was closed
  return error.code === "ERR_SQLITE_ERROR" && "errcode" in error ? Number(error.errcode) : undefined;
}
