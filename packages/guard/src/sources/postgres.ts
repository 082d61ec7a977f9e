/** PostgreSQL 13 and later as a source. The guard's login needs only the SELECT privilege. */
import { type TableSettings, usage } from "../settings.ts";
import { openSession, type PostgresConnection } from "./postgres-session.ts";
import {
  batchLength,
  type Layout,
  layoutOf,
  lengthOf,
  noSuchTable,
  quoteName,
  type Row,
  type Snapshot,
  unreadable,
} from "./source.ts";

export interface Relation {
  readonly id: number;
  /** The table's quoted name, with its schema. */
  readonly sql: string;
  /** `pg_class.relkind`. */
  readonly kind: string;
}

export async function openPostgres(
  connect: () => Promise<PostgresConnection>,
  tables: readonly TableSettings[],
): Promise<Snapshot> {
  const session = await openSession(connect);
  try {
    const relations: Relation[] = [];
    for (const { name } of tables) relations.push(await findRelation(session, name));
    await session.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
    // Takes the lock that SELECT would take, but before the snapshot. Otherwise a table that is rewritten after the
    // snapshot would look empty (PostgreSQL's manual, §13.6).
    for (const { sql, kind } of relations)
      if ("rpv".includes(kind)) await session.query(`LOCK TABLE ${sql} IN ACCESS SHARE MODE`);
    const time = Date.now();
    const [[snapshot, position]] = (await session.query(markQuery)) as [[string, string]];
    const layouts: Layout[] = [];
    for (const [at, table] of tables.entries()) layouts.push(await describe(session, table, relations[at] as Relation));
    const select = (layout: Layout): string => {
      const names = layout.columns.map(({ name }) => quoteName(name));
      return `SELECT ${names.join(", ")} FROM ${relations[layouts.indexOf(layout)]?.sql}`;
    };
    return {
      time,
      layouts,
      mark: { snapshot, position, relations: relations.map(({ id }) => id) },
      rows: (layout, most) => givingWay(session, fetchAll(session, select(layout), most)),
      find(layout, key) {
        const tests = layout.key.map((name, at) => `${quoteName(name)} = $${at + 1}`);
        return session.query(`${select(layout)} WHERE ${tests.join(" AND ")}`, key);
      },
      close: session.close,
    };
  } catch (error) {
    await session.close();
    throw error;
  }
}

/**
 * Reads the snapshot and the write-ahead log's position. A standby has no such position, so it can be scanned but not
 * streamed.
 */
const markQuery = `SELECT pg_current_snapshot(),
  CASE WHEN pg_is_in_recovery() THEN '0/0' ELSE pg_current_wal_insert_lsn() END`;

/**
 * Finds a table by `SCHEMA.TABLE` or by its bare name. If several schemas have that name, `public` is chosen. The
 * search path is ignored.
 */
export async function findRelation(session: PostgresConnection, name: string): Promise<Relation> {
  const found = (await session.query(
    `SELECT c.oid, nspname, relname, relkind FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
     WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't'
       AND $1::text IN (relname::text, nspname || '.' || relname)`,
    [name],
  )) as [string, string, string, string][];
  const chosen = found.length === 1 ? found[0] : found.find(([, schema]) => schema === "public");
  if (found.length === 0) throw noSuchTable(name);
  if (chosen === undefined)
    throw usage(`Several schemas have a table ${name}. Name one: --table ${found[0]?.[1]}.${name}`);
  const [id, schema, table, kind] = chosen;
  return { id: Number(id), sql: `${quoteName(schema)}.${quoteName(table)}`, kind };
}

async function describe(session: PostgresConnection, table: TableSettings, { id, sql }: Relation): Promise<Layout> {
  const [[isHidden] = []] = await session.query("SELECT row_security_active($1::oid)", [id]);
  if (isHidden === "t") {
    const cure = "Let the guard's login see all rows: ALTER ROLE … BYPASSRLS";
    throw usage(`The table ${sql} has row security, which could hide rows from the guard. ${cure}`);
  }
  const found = (await session.query(
    `SELECT attname, format_type(atttypid, atttypmod), array_position(conkey, attnum)
     FROM pg_attribute LEFT JOIN pg_constraint ON conrelid = attrelid AND contype = 'p'
     WHERE attrelid = $1 AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
    [id],
  )) as [string, string, string | null][];
  const key = found.filter(([, , at]) => at !== null).sort((a, b) => Number(a[2]) - Number(b[2]));
  const columns = found.map(([name, type]) => ({ name, type }));
  const keyNames = key.map(([name]) => name);
  return layoutOf(table, columns, keyNames);
}

/**
 * Yields a query's rows through a cursor, inside a transaction. Each batch is fetched while the previous one is used.
 */
export async function* fetchAll(
  session: PostgresConnection,
  query: string,
  most: number,
  values: readonly unknown[] = [],
): AsyncGenerator<readonly Row[]> {
  await session.query(`DECLARE guarded NO SCROLL CURSOR FOR ${query}`, values);
  const fetch = (count: number): Promise<Row[]> => {
    const rows = session.query(`FETCH ${count} FROM guarded`);
    rows.catch(() => {}); // harmless: awaited elsewhere; the query may fail before it is awaited
    return rows;
  };
  for (let next = fetch(1), batch = await next; batch.length > 0; batch = await next) {
    const length = batch.reduce((sum, row) => sum + lengthOf(row), 0);
    next = fetch(Math.min(most, 4 * batch.length, Math.ceil((batchLength * batch.length) / length)));
    yield batch;
  }
  await session.query("CLOSE guarded");
}

/**
 * Aborts the scan when another session waits for the scan's table lock. Only TRUNCATE and changes of a table's
 * definition wait for that lock, but every writer would then queue behind them.
 */
async function* givingWay(
  session: PostgresConnection,
  batches: AsyncIterable<readonly Row[]>,
): AsyncGenerator<readonly Row[]> {
  const query = "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
  let asked = performance.now();
  for await (const batch of batches) {
    yield batch;
    if (performance.now() - asked < 200) continue;
    asked = performance.now();
    if ((await session.query(query)).length > 0)
      throw unreadable("another session wants to alter or truncate a table, so the scan gave way. Scan again.");
  }
}
