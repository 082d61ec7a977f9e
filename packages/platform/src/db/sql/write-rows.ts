/** Writes many rows with few statements, in forms that all three databases accept. Call them within a transaction. */
import type { ExpressionBuilder, Kysely } from "kysely";
import type { Dialect } from "./dialect.ts";
import { ManyRows } from "./many-rows.ts";
import { compileOnce } from "./prepared-query.ts";
import type { AnyTables, Sql } from "./schema-types.ts";

type Row = Record<string, unknown>;
type KeyColumns<Of> = readonly (keyof Of & string)[];

/**
 * The most rows in one statement. 1,000 is T-SQL's limit for VALUES. SQLite gets fewer, because it keeps short
 * statements prepared, and long ones are no faster there.
 */
const maxRowsPerStatement = { sqlite: 64, postgres: 1000, sqlserver: 1000 };

/** Splits items into lists that fit one statement. @param parametersPerItem how many parameters each item needs */
export function splitIntoBatches<T>(
  { name, maxParameters }: Dialect,
  items: readonly T[],
  parametersPerItem = 1,
): T[][] {
  const batchSize = Math.min(maxRowsPerStatement[name], Math.floor((maxParameters - 10) / parametersPerItem));
  const batches: T[][] = [];
  for (let start = 0; start < items.length; start += batchSize) batches.push(items.slice(start, start + batchSize));
  return batches;
}

/** @throws CONFLICT_EXISTS when a key exists */
export function insertRows<DB, T extends keyof DB & string>(
  tx: Sql<DB>,
  table: T,
  rows: readonly DB[T][],
): Promise<void> {
  return insert(tx, table, rows as readonly Row[]);
}

/**
 * Inserts rows, or replaces those with the same key. If several given rows have the same key, the last one is stored.
 */
export async function putRows<DB, T extends keyof DB & string>(
  tx: Sql<DB>,
  table: T,
  key: KeyColumns<DB[T]>,
  inputRows: readonly DB[T][],
): Promise<void> {
  // SQLite accepts the same key twice in one statement; the other databases do not.
  const rows =
    tx.dialect.name === "sqlite"
      ? (inputRows as readonly Row[])
      : [...indexByKey(key, inputRows as readonly Row[]).values()];
  if (tx.dialect.name === "sqlserver") {
    for (const batch of splitIntoBatches(tx.dialect, rows, keyWeight(key)))
      await untypedDb(tx)
        .deleteFrom(table as string)
        .where(hasKeyOf(key, batch))
        .execute();
    return insert(tx, table, rows);
  }
  return insert(tx, table, rows, { replaceBy: key });
}

/**
 * Inserts the rows whose key does not exist. It needs no right to change the table.
 * @throws CONFLICT_EXISTS on SQL Server, when another process inserts the same key at the same time
 */
export async function addMissingRows<DB, T extends keyof DB & string>(
  tx: Sql<DB>,
  table: T,
  key: KeyColumns<DB[T]>,
  inputRows: readonly DB[T][],
): Promise<void> {
  const rows = inputRows as readonly Row[];
  if (tx.dialect.name !== "sqlserver") return insert(tx, table, rows, "ignore");
  const missingRows = indexByKey(key, rows);
  for (const batch of splitIntoBatches(tx.dialect, rows, keyWeight(key))) {
    const existingRows = await untypedDb(tx)
      .selectFrom(table as string)
      .select([...key] as string[])
      .where(hasKeyOf(key, batch))
      .execute();
    for (const existingKey of indexByKey(key, existingRows).keys()) missingRows.delete(existingKey);
  }
  return insert(tx, table, [...missingRows.values()]);
}

type OnConflict = "fail" | "ignore" | { readonly replaceBy: readonly string[] };

async function insert<DB>(
  tx: Sql<DB>,
  table: string,
  rows: readonly Row[],
  onConflict: OnConflict = "fail",
): Promise<void> {
  const [firstRow] = rows;
  if (firstRow === undefined) return;
  const columns = Object.keys(firstRow);
  const queryOf = (batch: readonly Row[]) => {
    const query = untypedDb(tx).insertInto(table).values(batch);
    if (onConflict === "fail") return query;
    if (onConflict === "ignore") return query.onConflict((conflict) => conflict.doNothing());
    const valueColumns = columns.filter((column) => !onConflict.replaceBy.includes(column));
    return query.onConflict((conflict) =>
      conflict
        .columns(onConflict.replaceBy)
        .doUpdateSet(({ ref }) =>
          Object.fromEntries(valueColumns.map((column) => [column, ref(`excluded.${column}`)])),
        ),
    );
  };
  const leavesDefaults = rows.length === 1 && Object.values(firstRow).includes(undefined);
  if (tx.dialect.name === "sqlite" && tx.db.isTransaction && !leavesDefaults) {
    // SQLite is faster with one statement per row. For a statement of several rows it copies each page that changes, so
    // that it can undo the statement.
    const singleRowQuery = compileOnce(`insert ${table} ${columns} ${JSON.stringify(onConflict)}`, () =>
      queryOf([Object.fromEntries(columns.map((column) => [column, 0]))]),
    );
    const values = new ManyRows(rows.map((row) => columns.map((column) => row[column] ?? null)));
    await tx.db.executeQuery({ ...singleRowQuery, parameters: [values] });
  } else for (const batch of splitIntoBatches(tx.dialect, rows, columns.length)) await queryOf(batch).execute();
}

const untypedDb = <DB>({ db }: Sql<DB>): Kysely<AnyTables> => db as unknown as Kysely<AnyTables>;

/**
 * How many parameters to count per row when rows are matched by key. The count is inflated to keep the OR list short,
 * since the query compiler nests its terms.
 */
const keyWeight = (key: readonly string[]): number => 4 * key.length;

function hasKeyOf(key: readonly string[], rows: readonly Row[]) {
  return (eb: ExpressionBuilder<AnyTables, string>) =>
    eb.or(rows.map((row) => eb.and(key.map((column) => eb(column, "=", row[column])))));
}

function indexByKey(key: readonly string[], rows: readonly Row[]): Map<string, Row> {
  const toComparable = (value: unknown): unknown =>
    value instanceof Uint8Array ? Buffer.from(value).toString("hex") : value;
  return new Map(rows.map((row) => [JSON.stringify(key.map((column) => toComparable(row[column]))), row]));
}
