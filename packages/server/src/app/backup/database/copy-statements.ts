/**
 * The statements that copy whole tables, for PostgreSQL and SQL Server. Names are not escaped, so they must come from
 * this program's schema.
 */
import type { PositionalRow, SqlStatement } from "@attestry/platform/internal/db";

export interface CopyDialect {
  /** The statement that begins a snapshot transaction. The snapshot is taken at the transaction's first read. */
  readonly beginSnapshotSql: string;
  readonly beginWritingSql: string;
  readonly listTablesSql: string;
  /** The prefix of a parameter's number. */
  readonly parameterPrefix: "$" | "@";
  /** Maximum parameters per statement. */
  readonly maxParameters: number;
  /** The condition for rows whose key comes after the parameters. */
  afterKeyCondition(key: readonly string[]): string;
}

const disableIdleTimeout = "SET LOCAL idle_in_transaction_session_timeout = 0";

export const postgresDialect: CopyDialect = {
  beginSnapshotSql: `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; ${disableIdleTimeout}; SELECT id FROM attestry.log`,
  beginWritingSql: `BEGIN; ${disableIdleTimeout}`,
  listTablesSql: "SELECT tablename FROM pg_tables WHERE schemaname = 'attestry'",
  parameterPrefix: "$",
  maxParameters: 30_000,
  afterKeyCondition: (key) => `(${key}) > (${key.map((_, index) => `$${index + 1}`)})`,
};

export const sqlServerDialect: CopyDialect = {
  beginSnapshotSql: "SET TRANSACTION ISOLATION LEVEL SNAPSHOT; BEGIN TRANSACTION; SELECT id FROM attestry.log",
  beginWritingSql: "BEGIN TRANSACTION",
  listTablesSql: "SELECT name FROM sys.tables WHERE schema_id = SCHEMA_ID(N'attestry')",
  parameterPrefix: "@",
  maxParameters: 2000,
  afterKeyCondition(key) {
    const conditionsUpTo = (last: number): string[] =>
      key.slice(0, last + 1).map((column, index) => `${column} ${index === last ? ">" : "="} @${index + 1}`);
    return key.map((_, last) => `(${conditionsUpTo(last).join(" AND ")})`).join(" OR ");
  },
};

/** Maximum rows per statement: T-SQL's limit for VALUES. */
export const maxRowsPerStatement = 1000;

export const quoteNames = (names: readonly string[]): string[] => names.map((name) => `"${name}"`);

export interface CopiedTableShape {
  readonly name: string;
  readonly columns: readonly string[];
  readonly keyColumns: readonly string[];
}

/** The rows after `lastRow`, in the order of the key. */
export function buildPageQuery(
  dialect: CopyDialect,
  { name, columns, keyColumns }: CopiedTableShape,
  lastRow: PositionalRow | undefined,
): SqlStatement {
  const where = lastRow === undefined ? "" : ` WHERE ${dialect.afterKeyCondition(quoteNames(keyColumns))}`;
  return {
    text: `SELECT ${quoteNames(columns)} FROM attestry."${name}"${where} ORDER BY ${quoteNames(keyColumns)} OFFSET 0 ROWS FETCH NEXT ${maxRowsPerStatement} ROWS ONLY`,
    values: lastRow === undefined ? [] : keyColumns.map((column) => lastRow[columns.indexOf(column)]),
  };
}

export function buildInsert(
  { parameterPrefix }: CopyDialect,
  { name, columns }: Omit<CopiedTableShape, "keyColumns">,
  rows: readonly PositionalRow[],
): SqlStatement {
  const valueLists = rows.map(
    (_, row) => `(${columns.map((_, index) => parameterPrefix + (row * columns.length + index + 1))})`,
  );
  return { text: `INSERT INTO attestry."${name}" (${quoteNames(columns)}) VALUES ${valueLists}`, values: rows.flat() };
}
