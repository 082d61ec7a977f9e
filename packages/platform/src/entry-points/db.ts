/** Opening a database, shared databases, and the types of schemas. Loads no SQL library. */

export {
  describeForeignCode,
  findForeignCode,
  permissionErrorCodes,
  removeForeignCode,
  replacesTable,
} from "../db/planted-objects.ts";
export type { RepairOutcome, SaveEvidence } from "../db/repair-result.ts";
export { currentStorage, hasSchemaFile, removeSchemaFile } from "../db/schema-files.ts";
export { lockedReason } from "../db/shared/refusal-error.ts";
export type { GrantRoles, RightRow, RightSource, RightsSql } from "../db/shared/rights-sql.ts";
export {
  type Database,
  type DatabaseErrors,
  openWithNewHandle,
  type PositionalRow,
  type Querier,
  type SqlStatement,
} from "../db/shared/shared-database.ts";
export { watchSilentSessions } from "../db/shared/silent-sessions.ts";
export { type HeldLock, type LockName, tryLock } from "../db/shared/transaction-lock.ts";
export { createWriteGroup, type GroupedWrite } from "../db/shared/write-group.ts";
export { runPrepared } from "../db/sql/prepared-query.ts";
export {
  type AnyTables,
  type DatabaseSchema,
  type Migration,
  type Migrator,
  type OpenTablesOptions,
  type Sql,
  storedTableNameOf,
  type TableOptions,
  type TableShape,
  type Tables,
} from "../db/sql/schema-types.ts";
export { addMissingRows, insertRows, putRows, splitIntoBatches } from "../db/sql/write-rows.ts";
export { checkPages } from "../db/sqlite/check-pages.ts";
export { lockFolder, toStorageError, withStorageErrors } from "../db/sqlite/folder-lock-and-errors.ts";
export { openPageTracker, type PageTracker } from "../db/sqlite/page-tracker.ts";
export { emptyWalOnThread } from "../db/sqlite/start-bulk-thread.ts";
export { createStorage, openSharedDatabase, openStorage, type Storage } from "../db/storage.ts";
