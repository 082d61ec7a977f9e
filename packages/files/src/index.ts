/** `@attestry/files`: atomic writes, durable folders, and migrations of SQLite files. It imports only Node, and throws the system's errors. */
export { type AtomicOptions, writeAtomically, writeAtomicallySync } from "./atomic.ts";
export { makeFolder, syncFolder, syncFolderSync } from "./folder.ts";
export { migrateSqlite, readSqliteVersion } from "./sqlite.ts";
