/** Read-only connections and the files of SQLite databases. The log's writer thread loads this, so it stays small. */

export { openReadOnly } from "../db/sqlite/read-only.ts";
export { fileSizeOf, listWriteAheadFiles } from "../db/sqlite/wal-files.ts";
