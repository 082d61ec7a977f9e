/** `@attestry/files`: atomic writes, durable folders, private files, and migrations of SQLite files. It throws the system's errors. */
export { type AtomicOptions, writeAtomically, writeAtomicallySync } from "./atomic.ts";
export { makeFolder, syncFolder, syncFolderSync } from "./folder.ts";
export { renameFile, renameFileSync } from "./held.ts";
export { checkPrivate, type Exposure, exposureOf, protect } from "./private.ts";
export { migrateSqlite, readSqliteVersion } from "./sqlite.ts";
