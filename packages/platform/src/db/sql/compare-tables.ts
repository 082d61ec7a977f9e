/** Makes a table equal to another of the same columns, page by page, so that memory does not depend on their size. */
import { equalBytes } from "@attestry/core";
import type { SaveEvidence } from "../repair-result.ts";
import { limitRows } from "./dialect.ts";
import type { AnyTables, Sql } from "./schema-types.ts";
import { deleteRows } from "./simple-queries.ts";
import { insertRows } from "./write-rows.ts";

export type AnyRow = Record<string, unknown>;

/** A table, and the columns of its primary key, which hold numbers or bytes. */
export interface KeyedTable {
  readonly table: string;
  readonly key: readonly [string, ...string[]];
  /** Only the rows with these values. */
  readonly where?: AnyRow;
}

const pageSize = 1024;

/** All rows, in the order of their keys. */
export async function* readRowsInKeyOrder(tables: Sql<AnyTables>, keyedTable: KeyedTable): AsyncGenerator<AnyRow> {
  for await (const page of readPages(tables, keyedTable)) yield* page;
}

/** As `readRowsInKeyOrder`, a page at a time. */
export async function* readPages({ db, dialect }: Sql<AnyTables>, keyedTable: KeyedTable): AsyncGenerator<AnyRow[]> {
  const { table, key, where = {} } = keyedTable;
  let baseQuery = db.selectFrom(table).selectAll();
  for (const column of key) baseQuery = baseQuery.orderBy(column);
  for (const [column, value] of Object.entries(where)) baseQuery = baseQuery.where(column, "=", value);
  // One query for each length of the common prefix, the longest first: each is a range of the index.
  function queriesAfter(row: AnyRow): (typeof baseQuery)[] {
    const rangeQueries = key.map((column, index) => {
      let query = baseQuery.where(column, ">", row[column]);
      for (const prefixColumn of key.slice(0, index)) query = query.where(prefixColumn, "=", row[prefixColumn]);
      return query;
    });
    return rangeQueries.reverse();
  }
  for (let queries = [baseQuery]; ;) {
    const page: AnyRow[] = [];
    for (const query of queries)
      if (page.length < pageSize) page.push(...(await limitRows(dialect, query, pageSize - page.length).execute()));
    if (page.length > 0) yield page;
    if (page.length < pageSize) return;
    queries = queriesAfter(page.at(-1) as AnyRow);
  }
}

/** The rows of two copies of a table, paired by their keys. One of each pair may be missing. */
export async function* readRowPairs(
  firstTables: Sql<AnyTables>,
  secondTables: Sql<AnyTables> | undefined,
  keyedTable: KeyedTable,
): AsyncGenerator<readonly [AnyRow | undefined, AnyRow | undefined]> {
  const left = readRowsInKeyOrder(firstTables, keyedTable);
  const right = secondTables && readRowsInKeyOrder(secondTables, keyedTable);
  const readNextRow = async (rows: typeof right): Promise<AnyRow | undefined> => (await rows?.next())?.value;
  let first = await readNextRow(left);
  let second = await readNextRow(right);
  while (first !== undefined || second !== undefined) {
    let order: number;
    if (first === undefined) order = 1;
    else if (second === undefined) order = -1;
    else order = compareKeys(keyedTable, first, second);
    yield [order <= 0 ? first : undefined, order >= 0 ? second : undefined];
    if (order <= 0) first = await readNextRow(left);
    if (order >= 0) second = await readNextRow(right);
  }
}

/**
 * The columns of `values` in which the row has something else. A column that the row lacks, as before a migration, is
 * null.
 */
export function differingColumns(row: object, values: object): string[] {
  return Object.entries(values).flatMap(([column, value]) => {
    const stored: unknown = Reflect.get(row, column) ?? null;
    const areBytes = stored instanceof Uint8Array && value instanceof Uint8Array;
    return (areBytes ? equalBytes(stored, value) : stored === (value ?? null)) ? [] : [column];
  });
}

function compareKeys({ key }: KeyedTable, rowA: AnyRow, rowB: AnyRow): number {
  const comparisons = key.map((column) => {
    const a = rowA[column];
    const b = rowB[column];
    return a instanceof Uint8Array && b instanceof Uint8Array ? Buffer.compare(a, b) : Number(a) - Number(b);
  });
  return comparisons.find((sign) => sign !== 0) ?? 0;
}

export interface AlignRowsOptions extends KeyedTable {
  readonly saveEvidence: SaveEvidence;
  /** Whether to keep a row that the model table lacks. */
  shouldKeep?(row: AnyRow): boolean;
}

/**
 * Deletes, replaces and inserts rows until the table equals the model table. Call it in a transaction.
 * @returns the number of changed rows
 */
export async function alignRows(
  tables: Sql<AnyTables>,
  modelTables: Sql<AnyTables>,
  options: AlignRowsOptions,
): Promise<number> {
  const { table, key, saveEvidence, shouldKeep } = options;
  const rowsToDelete: AnyRow[] = [];
  const rowsToInsert: AnyRow[] = [];
  async function flushChanges(): Promise<void> {
    await Promise.all(rowsToDelete.map((row) => saveEvidence(table, row)));
    for (const row of rowsToDelete.splice(0))
      await deleteRows(tables, table, Object.fromEntries(key.map((column) => [column, row[column]])));
    await insertRows(tables, table, rowsToInsert.splice(0));
  }
  let changedRowCount = 0;
  for await (const [stored, modelRow] of readRowPairs(tables, modelTables, options)) {
    if (stored !== undefined) {
      const isKept = modelRow === undefined ? shouldKeep?.(stored) : differingColumns(stored, modelRow).length === 0;
      if (isKept) continue;
    }
    if (stored !== undefined) rowsToDelete.push(stored);
    if (modelRow !== undefined) rowsToInsert.push(modelRow);
    if (++changedRowCount % pageSize === 0) await flushChanges();
  }
  await flushChanges();
  return changedRowCount;
}
