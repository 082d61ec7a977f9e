/** The statements of backups and moves on SQL Server. They are alike for all tables. */

import type { NamedStatement } from "../../../platform/test-kit/sqlserver/named-statement.ts";
import { buildInsert, buildPageQuery, sqlServerDialect } from "../../src/app/backup/database/copy-statements.ts";

const table = { name: "look_up", columns: ["run", "key", "idx"], keyColumns: ["run", "key", "idx"] };
const row = [0, new Uint8Array(8), 1];

export const backupStatements: readonly NamedStatement[] = [
  { name: "backup beginSnapshot", text: sqlServerDialect.beginSnapshotSql },
  { name: "backup listTables", text: sqlServerDialect.listTablesSql },
  { name: "backup next page", ...buildPageQuery(sqlServerDialect, table, row) },
  { name: "backup insertRows", ...buildInsert(sqlServerDialect, table, [row, row]) },
];
