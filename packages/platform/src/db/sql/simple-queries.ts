/** The plain statements on any table, by the values of its columns, so that a feature writes only its real queries. */
import type { Compilable, ExpressionBuilder, Kysely } from "kysely";
import { limitRows } from "./dialect.ts";
import { runPrepared } from "./prepared-query.ts";
import type { AnyTables, Sql } from "./schema-types.ts";

type TableName<DB> = keyof DB & string;
type RowValues<DB, T extends TableName<DB>> = Partial<DB[T]>;

const untypedDb = <DB>({ db }: Sql<DB>): Kysely<AnyTables> => db as unknown as Kysely<AnyTables>;

const matchValues = (values: object) => (eb: ExpressionBuilder<AnyTables, string>) =>
  eb.and(Object.entries(values).map(([column, value]) => eb(column, "=", value)));

function selectMatching<DB>(tables: Sql<DB>, table: string, values: object | undefined) {
  const query = untypedDb(tables).selectFrom(table);
  return values === undefined ? query : query.where(matchValues(values));
}

/** @param name of the statement, without its conditions */
function runMatching<DB, Row>(
  tables: Sql<DB>,
  name: string,
  values: object | undefined,
  build: (values: object | undefined) => Compilable<Row>,
): Promise<Row[]> {
  const columns = Object.keys(values ?? {});
  return runPrepared(tables, `${name} ${columns}`, Object.values(values ?? {}), (parameters) =>
    build(values && Object.fromEntries(columns.map((column, index) => [column, parameters[index]]))),
  );
}

/** The rows with these values, or all, in any order. */
export function selectRows<DB, T extends TableName<DB>>(
  tables: Sql<DB>,
  table: T,
  values?: RowValues<DB, T>,
): Promise<DB[T][]> {
  return runMatching(tables, `select ${table}`, values, (values) =>
    selectMatching(tables, table, values).selectAll(),
  ) as Promise<DB[T][]>;
}

export async function hasRows<DB>(tables: Sql<DB>, table: TableName<DB>): Promise<boolean> {
  return (
    (await limitRows(tables.dialect, selectMatching(tables, table, undefined).selectAll(), 1).execute()).length > 0
  );
}

export async function countRows<DB, T extends TableName<DB>>(
  tables: Sql<DB>,
  table: T,
  values?: RowValues<DB, T>,
): Promise<number> {
  const query = selectMatching(tables, table, values).select(({ fn }) => fn.countAll<number>().as("count"));
  return (await query.executeTakeFirstOrThrow()).count;
}

/** The highest number in a column; 0 if no row has these values. */
export async function selectMax<DB, T extends TableName<DB>>(
  tables: Sql<DB>,
  table: T,
  column: keyof DB[T] & string,
  values?: RowValues<DB, T>,
): Promise<number> {
  const [row] = await runMatching(tables, `max ${table} ${column}`, values, (values) =>
    selectMatching(tables, table, values).select(({ fn }) => fn.max<number | null>(column as string).as("last")),
  );
  return row?.last ?? 0;
}

/** Sets columns of the rows with these values. Returns how many rows there were. */
export async function updateRows<DB, T extends TableName<DB>>(
  tables: Sql<DB>,
  table: T,
  values: RowValues<DB, T>,
  changes: RowValues<DB, T>,
): Promise<number> {
  const update = untypedDb(tables)
    .updateTable(table as string)
    .set(changes as object);
  return Number((await update.where(matchValues(values)).executeTakeFirst()).numUpdatedRows);
}

/** Returns how many rows there were. */
export async function deleteRows<DB, T extends TableName<DB>>(
  tables: Sql<DB>,
  table: T,
  values: RowValues<DB, T>,
): Promise<number> {
  const query = untypedDb(tables).deleteFrom(table as string);
  return Number((await query.where(matchValues(values)).executeTakeFirst()).numDeletedRows);
}
