/** The differences between SQLite, PostgreSQL and SQL Server, so that statements can be written once. */
import { type RawBuilder, type SelectQueryBuilder, sql } from "kysely";

/**
 * - `id`, `name`, `key`, `text`: text up to its `columnWidths`, compared by its code points. SQL Server allows 450
 * characters in a primary key, and 850 in another index.
 * - `long`: text of any length; `bytes`: bytes of any length. Neither can be part of a key or an index.
 * - `digest`: at most 32 bytes.
 * - `serial`: the table's key, which the database numbers in ascending order, perhaps with gaps.
 */
export type ColumnType = "id" | "name" | "key" | "text" | "long" | "integer" | "bytes" | "digest" | "serial";

/**
 * The longest value of each limited type. Text is counted as SQL Server and `String.length` do, in UTF-16 code units, so
 * an emoji takes two; a digest in bytes. Only SQL Server enforces these, so `column-widths.ts` does for all.
 */
export const columnWidths = { id: 64, name: 128, key: 160, text: 512, digest: 32 } as const;

export interface Dialect {
  readonly name: "sqlite" | "postgres" | "sqlserver";
  readonly sqlTypes: Readonly<Record<ColumnType, string>>;
  /** The most parameters of one statement. */
  readonly maxParameters: number;
  /** The highest character: an upper bound for prefix searches. */
  readonly lastCharacter: string;
  /** Whether texts that differ only in trailing spaces count as equal. */
  readonly ignoresTrailingSpaces: boolean;
  /** The value stored in an `emptyForNull` column to mean "no value". SQL Server accepts no untyped null for bytes. */
  readonly nullBytesValue: Uint8Array | null;
  /** A query that returns one row if the table exists. @param table its name in this database */
  findTable(table: string): RawBuilder<unknown>;
  /** @param table its name in this database */
  listIndexes(table: string): RawBuilder<{ name: string }>;
}

export const sqlite: Dialect = {
  name: "sqlite",
  sqlTypes: {
    id: "text",
    name: "text",
    key: "text",
    text: "text",
    long: "text",
    integer: "integer",
    bytes: "blob",
    digest: "blob",
    serial: "integer primary key autoincrement",
  },
  maxParameters: 30_000,
  lastCharacter: "\u{10ffff}",
  ignoresTrailingSpaces: false,
  nullBytesValue: null,
  findTable: (table) => sql`select 1 as found from sqlite_schema where type = 'table' and name = ${table}`,
  listIndexes: (table) => sql`select name from pragma_index_list(${table})`,
};

const bytewiseTextType = 'text collate "C"';

export const postgres: Dialect = {
  name: "postgres",
  sqlTypes: {
    id: bytewiseTextType,
    name: bytewiseTextType,
    key: bytewiseTextType,
    text: bytewiseTextType,
    long: "text",
    integer: "bigint",
    bytes: "bytea",
    digest: "bytea",
    serial: "bigint generated always as identity primary key",
  },
  maxParameters: 30_000,
  lastCharacter: "\u{10ffff}",
  ignoresTrailingSpaces: false,
  nullBytesValue: new Uint8Array(),
  // `to_regclass` is not used, because its cache can miss a table that another session created while this one waited
  // for a lock.
  findTable: (table) => sql`select 1 as found from pg_tables where schemaname = 'attestry' and tablename = ${table}`,
  listIndexes: (table) =>
    sql`select indexname as name from pg_indexes where schemaname = 'attestry' and tablename = ${table}`,
};

/** A Unicode column type, because the driver sends text as Unicode and SQL Server uses no index if the types differ. */
const unicodeTextType = (length: number): string => `nvarchar(${length}) collate Latin1_General_100_BIN2`;

export const sqlServer: Dialect = {
  name: "sqlserver",
  sqlTypes: {
    id: unicodeTextType(columnWidths.id),
    name: unicodeTextType(columnWidths.name),
    key: unicodeTextType(columnWidths.key),
    text: unicodeTextType(columnWidths.text),
    long: "nvarchar(max)",
    integer: "bigint",
    bytes: "varbinary(max)",
    digest: `varbinary(${columnWidths.digest})`,
    serial: "bigint identity primary key",
  },
  maxParameters: 2000,
  lastCharacter: "\uffff", // text is compared by its UTF-16 code units
  ignoresTrailingSpaces: true,
  nullBytesValue: new Uint8Array(),
  findTable: (table) => sql`select 1 as found where object_id(${`attestry.${table}`}) is not null`,
  listIndexes: (table) => sql`select name from sys.indexes where object_id = object_id(${`attestry.${table}`})`,
};

/** Limits a query to its first rows. */
export function limitRows<DB, TB extends keyof DB, O>(
  { name }: Dialect,
  query: SelectQueryBuilder<DB, TB, O>,
  count: number,
): SelectQueryBuilder<DB, TB, O> {
  return name === "sqlserver" ? query.top(count) : query.limit(count);
}

/** A column whose indexes SQLite must not use: it has no statistics, and sometimes prefers a bad one. */
export function withoutIndex<T>({ name }: Dialect, column: string): RawBuilder<T> {
  return name === "sqlite" ? sql<T>`+${sql.ref(column)}` : sql.ref<T>(column);
}
