/** The rows of a collection as they are stored. Nothing that is read here is checked yet. */

import { encodeHex, sha256 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  type AnyTables,
  type DatabaseSchema,
  type Sql,
  type Storage,
  storedTableNameOf,
  type Tables,
} from "@attestry/platform/internal/db";
import { type AnyRow, openTables, selectRows } from "@attestry/platform/internal/sql";
import type { CollectionDeclaration, TablesOf } from "./collection.ts";

type TableRef = Pick<CollectionDeclaration<object>, "schema" | "table" | "key">;

/**
 * Opens each schema's tables at their first use, until `resources` is disposed.
 * @param storageOf where that schema's tables are
 */
export function createTablesOpener(
  resources: AsyncDisposableStack,
  storageOf: (schema: DatabaseSchema) => Storage,
  { readOnly }: { readonly readOnly: boolean },
): TablesOf {
  const cache = new Map<DatabaseSchema, Promise<unknown>>();
  async function open(schema: DatabaseSchema): Promise<unknown> {
    const storage = storageOf(schema);
    if (!storage.isShared && schema.file === undefined) return undefined;
    const tables = await openTables(storage, schema, { readOnly }).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    return resources.adopt(tables, (resource) => resource?.close());
  }
  return <DB>(schema: DatabaseSchema<DB>) => {
    if (!cache.has(schema)) cache.set(schema, open(schema));
    return cache.get(schema) as Promise<Tables<DB> | undefined>;
  };
}

/** The tables, if they have this one. */
export async function findTablesWith(
  tablesOf: TablesOf | undefined,
  { schema, table }: TableRef,
): Promise<Tables<AnyTables> | undefined> {
  const tables = await tablesOf?.(schema);
  if (tables === undefined || !schema.tables[table]?.isOptional) return tables;
  const { rows } = await tables.dialect.findTable(storedTableNameOf(schema, tables.dialect, table)).execute(tables.db);
  return rows.length > 0 ? tables : undefined;
}

/** The row's key or, if it lacks a part of that, all its columns. */
export function rowKeyOf({ key }: TableRef, row: object): AnyRow {
  const pairs = key.map((column) => [column, Reflect.get(row, column)]);
  return pairs.every(([, value]) => value !== undefined) ? Object.fromEntries(pairs) : { ...row };
}

/** Equal for equal keys. */
export function serializeKey(key: AnyRow): string {
  const values = Object.keys(key)
    .sort()
    .map((column) => key[column]);
  return JSON.stringify(values.map((value) => (value instanceof Uint8Array ? encodeHex(value) : value)));
}

/** The rows with that row's key: several if a unique index was dropped. */
export async function findRows(
  connection: Sql<AnyTables> | undefined,
  tableRef: TableRef,
  row: object,
): Promise<AnyRow[]> {
  return restoreColumnNames(
    tableRef,
    connection === undefined ? [] : await selectRows(connection, tableRef.table, rowKeyOf(tableRef, row)),
  );
}

/** Gives the columns that a shared database names differently their usual names. */
export function restoreColumnNames({ schema, table }: Omit<TableRef, "key">, rows: AnyRow[]): AnyRow[] {
  for (const [column, sharedName] of Object.entries(schema.tables[table]?.sharedColumns ?? {}))
    for (const row of rows) {
      if (sharedName in row) row[column] = row[sharedName];
      delete row[sharedName];
    }
  return rows;
}

export function withoutSecrets(
  { secretColumns = [] }: Pick<CollectionDeclaration<object>, "secretColumns">,
  row: object,
): AnyRow {
  const redacted = Object.entries(row).map(([column, value]) => {
    const isSecret = secretColumns.includes(column) && value instanceof Uint8Array;
    return [column, isSecret ? sha256(value) : value];
  });
  return Object.fromEntries(redacted);
}
