/** Building queries, migrating and comparing tables, for every kind of database. */

export { openTables } from "../db/open-tables.ts";
export { hasRunningNotary, maxBeatAgeMs, type ProgramVersions, readLastBeatTime } from "../db/shared/older-notaries.ts";
export { checkMayMigrate, createSharedTables, openSharedTables, prepareTables } from "../db/shared/shared-tables.ts";
export { createVersionWatch } from "../db/shared/version-watch.ts";
export {
  checkWidths,
  describeOversized,
  findOversized,
  isTooWideError,
  type OversizedValue,
  readWidths,
  type SchemaWidths,
} from "../db/sql/column-widths.ts";
export {
  type AnyRow,
  alignRows,
  differingColumns,
  type KeyedTable,
  readPages,
  readRowPairs,
  readRowsInKeyOrder,
} from "../db/sql/compare-tables.ts";
export { versionsTable } from "../db/sql/create-kysely.ts";
export { columnWidths, type Dialect, limitRows, withoutIndex } from "../db/sql/dialect.ts";
export { checkVersion, migrate, readVersion } from "../db/sql/migrate.ts";
export { createMigrator } from "../db/sql/migrator.ts";
export { countRows, deleteRows, hasRows, selectMax, selectRows, updateRows } from "../db/sql/simple-queries.ts";
export { createSqliteTables, openSqliteTables } from "../db/sqlite/sqlite-tables.ts";
