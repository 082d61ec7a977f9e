/**
 * Items: values that each have a fact in the log (`item-facts.ts`), and are stored as rows of one or more tables. A
 * feature declares each kind once. Reading and writing (here), the check against the log (`item-prover.ts`), and the
 * audit and the repair (`item-collections.ts`) follow from that.
 */

import {
  type AnyTables,
  addMissingRows,
  type DatabaseSchema,
  putRows,
  runPrepared,
  type Sql,
  splitIntoBatches,
} from "@attestry/platform/internal/db";
import { type AnyRow, checkWidths, findOversized, type SchemaWidths } from "@attestry/platform/internal/sql";
import { sql } from "kysely";
import { restoreColumnNames } from "./stored-rows.ts";

export interface ItemDefinition<Value, DB = AnyTables> {
  /**
   * What the ids identify, such as "record". If this is not set, the ids are found in the rows and through
   * `references`.
   */
  readonly idKinds?: readonly string[];
  /** The one or two tables that the value is read from. */
  readonly tables: readonly (ItemTable | OwnedTable<Value, DB>)[];
  /** Tables that lead to the item. */
  readonly indexes?: readonly OwnedTable<Value, DB>[];
  /** The value that an item's rows in `tables` make. The rows are not checked yet, so it must not throw. */
  parse?(rows: readonly AnyRow[], secondTableRows: readonly AnyRow[]): Value | undefined;
  /** In place of `parse`, for a value that takes a query of its own. */
  read?(connection: Sql<DB>, register: string, ids: readonly string[]): Promise<Map<string, Value>>;
  /** The ids of other items that the value leads to, by kind. */
  references?(value: Value): Readonly<Record<string, readonly string[]>>;
  /** Runs in the transaction that has written the item's rows. */
  afterWrite?(connection: Sql<DB>, id: string, value: Value): Promise<void>;
}

/** How an item's rows are found in a table. Its column `register` has the item's register. */
export interface ItemTable {
  readonly table: string;
  /** The column with the item's id. Without one, a register has one such item, whose id is empty. */
  readonly idColumn?: string;
  readonly hasNumericId?: true;
  /** Set if the ids of all registers differ, and the table is indexed by the id alone. It need not have `register`. */
  readonly hasGlobalId?: true;
  /** A column that is 0 in the item's rows. It is the condition of a partial index. */
  readonly zeroColumn?: string;
}

/** A table whose rows follow from the values of one kind. */
export interface OwnedTable<Value, DB = AnyTables> extends ItemTable {
  readonly key: readonly [string, ...string[]];
  rows(value: NonNullable<Value>, register: string, id: string): readonly AnyRow[];
  /** Set if a new value removes no rows. */
  readonly isAppendOnly?: true;
  /** Whether a stored row that the present value does not require was written for an earlier value. */
  isFromEarlierValue?(connection: Sql<DB>, row: AnyRow): Promise<boolean>;
  /** The column by which the table is searched, if no index has `idColumn`. */
  readonly lookupColumn?: string;
}

export function ownedTablesOf<Value, DB>({ tables, indexes = [] }: ItemDefinition<Value, DB>): OwnedTable<Value, DB>[] {
  return [...tables, ...indexes].filter((table): table is OwnedTable<Value, DB> => "rows" in table);
}

export const itemIdOf = ({ idColumn }: ItemTable, row: AnyRow): string =>
  idColumn === undefined ? "" : String(row[idColumn]);

const toUntyped = <DB>(connection: Sql<DB>): Sql<AnyTables> => connection as unknown as Sql<AnyTables>;

/** Splits the ids into lists that fit one SQL statement. */
function splitIds({ dialect }: Sql<AnyTables>, { hasNumericId }: ItemTable, ids: readonly unknown[]): unknown[][] {
  return splitIntoBatches(dialect, hasNumericId ? ids.map(Number) : ids);
}

/** The WHERE condition for the rows with these ids. */
function conditionOf({ hasGlobalId, zeroColumn, idColumn }: ItemTable, register: string, ids: readonly unknown[]) {
  const conditions = hasGlobalId ? [] : [sql`${sql.ref("register")} = ${register}`];
  if (zeroColumn !== undefined) conditions.push(sql`${sql.ref(zeroColumn)} = 0`);
  if (idColumn !== undefined) conditions.push(sql`${sql.ref(idColumn)} in (${sql.join(ids)})`);
  return sql<boolean>`${sql.join(conditions, sql` and `)}`;
}

/** The rows with these ids, as they are stored. */
export async function findByIds<DB>(
  connection: Sql<DB>,
  itemTable: ItemTable,
  register: string,
  ids: readonly unknown[],
): Promise<AnyRow[]> {
  const tables = toUntyped(connection);
  const { table, hasGlobalId, zeroColumn, idColumn } = itemTable;
  const name = `items ${table} ${hasGlobalId} ${zeroColumn} ${idColumn}`;
  const pages = splitIds(tables, itemTable, ids).map((idChunk) =>
    runPrepared(tables, name, [register, ...idChunk], ([register, ...ids]) =>
      tables.db
        .selectFrom(table)
        .selectAll()
        .where(conditionOf(itemTable, register, ids)),
    ),
  );
  return (await Promise.all(pages)).flat().filter((row) => (row["register"] ?? register) === register);
}

/** The stored values by id. Nothing is checked yet. */
export async function readItems<Value, DB>(
  connection: Sql<DB>,
  schema: DatabaseSchema,
  item: ItemDefinition<Value, DB>,
  register: string,
  ids: readonly string[],
): Promise<Map<string, Value>> {
  const values = new Map<string, Value>();
  if (ids.length === 0) return values;
  if (item.read !== undefined) return item.read(connection, register, ids);
  const groups: Map<string, AnyRow[]>[] = [];
  for (const itemTable of item.tables) {
    const rows = restoreColumnNames(
      { schema, table: itemTable.table },
      await findByIds(connection, itemTable, register, ids),
    );
    groups.push(Map.groupBy(rows, (row) => itemIdOf(itemTable, row)));
  }
  for (const id of ids) {
    const value = item.parse?.(groups[0]?.get(id) ?? [], groups[1]?.get(id) ?? []);
    if (value !== undefined) values.set(id, value);
  }
  return values;
}

/**
 * @throws MALFORMED_REQUEST if the value's rows have a text that is too wide for its column, unless the previous
 *   value's rows had that text already
 */
export function checkItemFits<Value, DB>(
  widths: SchemaWidths,
  item: ItemDefinition<Value, DB>,
  { register, id, value }: { readonly register: string; readonly id: string; readonly value: Value },
  previousValue: Value | undefined,
): void {
  if (value === undefined || value === null) return;
  for (const { table, rows } of ownedTablesOf(item))
    for (const row of rows(value, register, id))
      if (findOversized(widths, table, row) !== undefined)
        checkWidths(widths, table, row, previousValue ? rows(previousValue, register, id) : []);
}

/**
 * Replaces the items' rows, within a transaction, with the same few statements for any number of items.
 * @param values by id; undefined for an item that has ended
 * @param isNew whether an item can have no rows yet
 */
export async function writeItems<Value, DB>(
  connection: Sql<DB>,
  item: ItemDefinition<Value, DB>,
  register: string,
  values: ReadonlyMap<string, Value>,
  isNew: (value: Value) => boolean = () => false,
): Promise<void> {
  for (const itemTable of ownedTablesOf(item)) {
    const isOneRow = itemTable.key.every((column) => column === "register" || column === itemTable.idColumn);
    const rows: AnyRow[] = [];
    const replacedIds: string[] = [];
    for (const [id, value] of values) {
      const isRemoved = value === undefined || value === null;
      if (!isRemoved) rows.push(...itemTable.rows(value, register, id));
      if (isRemoved || !(isOneRow || itemTable.isAppendOnly || isNew(value))) replacedIds.push(id);
    }
    for (const idChunk of splitIds(toUntyped(connection), itemTable, replacedIds))
      await toUntyped(connection)
        .db.deleteFrom(itemTable.table)
        .where(conditionOf(itemTable, register, idChunk))
        .execute();
    const hasOnlyKey = Object.keys(rows[0] ?? {}).length <= itemTable.key.length;
    await (hasOnlyKey ? addMissingRows : putRows)(toUntyped(connection), itemTable.table, itemTable.key, rows);
  }
  if (item.afterWrite !== undefined) for (const [id, value] of values) await item.afterWrite(connection, id, value);
}
