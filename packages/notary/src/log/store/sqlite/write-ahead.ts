/**
 * The write-ahead file of an embedded log (https://sqlite.org/wal.html). SQLite clears it by itself unless a reader
 * uses an old snapshot. One long reader, or overlapping ones without a gap, would let it grow until the disk is full.
 */
import type { DatabaseSync } from "node:sqlite";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { fileSizeOf } from "@attestry/platform/internal/sqlite";

/** The file's maximum size, as a multiple of `journal_size_limit` (64 MiB): 1 GiB. */
const maxSizeFactor = 16;
/** Milliseconds to wait for readers. */
const readerTimeoutMs = 100;
const busyTimeoutMs = 5000;

export interface WriteAheadGuard {
  /**
   * Clears the file when it has grown too large. Returns the file's size if clearing failed and the size is over the
   * maximum; otherwise undefined.
   */
  clear(): number | undefined;
}

export function createWriteAheadGuard(db: DatabaseSync, folder: string): WriteAheadGuard {
  const path = `${logDatabasePath(folder)}-wal`;
  const sizeLimitQuery = db.prepare("PRAGMA journal_size_limit");
  let retryAtBytes = 0; // after a failed attempt: the file size at which clearing is tried again

  return {
    clear(): number | undefined {
      const size = fileSizeOf(path);
      const sizeLimit = Number(sizeLimitQuery.get()?.["journal_size_limit"]);
      if (size <= 2 * sizeLimit) retryAtBytes = 0;
      if (size <= Math.max(2 * sizeLimit, retryAtBytes)) return undefined;
      db.exec(`PRAGMA busy_timeout = ${readerTimeoutMs}`);
      const checkpointResult = db.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get();
      db.exec(`PRAGMA busy_timeout = ${busyTimeoutMs}`);
      if (checkpointResult?.["busy"] === 0) return undefined;
      retryAtBytes = Math.min(size + sizeLimit, maxSizeFactor * sizeLimit);
      return size > maxSizeFactor * sizeLimit ? size : undefined;
    },
  };
}
