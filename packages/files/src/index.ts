/** `@attestry/files`: atomic writes, durable folders, private files, and migrations of SQLite files. It throws the system's errors. */

export { makeFolder, syncFolder, syncFolderSync } from "./durable-folder.ts";
export { renameFile, renameFileSync } from "./file-in-use.ts";
export { checkPrivate, type Exposure, exposureOf, protect } from "./private-files.ts";
export { migrateSqlite, readSqliteVersion } from "./sqlite-helpers.ts";
export { isOnWindowsShare } from "./windows-share.ts";
export { type AtomicOptions, writeAtomically, writeAtomicallySync } from "./write-atomically.ts";
