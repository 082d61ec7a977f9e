/** PostgreSQL 13 and later as a source. The guard's login needs only the SELECT privilege, on tables or on columns. */

import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { describeTables } from "./postgres-catalogue.ts";
import { readPostgresEquality } from "./postgres-equality.ts";
import { beginSnapshot, type PostgresRelation, quoteQualifiedName } from "./postgres-locks.ts";
import {
  fetchBatches,
  openSession,
  type PostgresConnection,
  type PostgresSession,
  rollBackAndThrow,
  rollbackSavepointSql,
  sqlStateOf,
  withSavepoint,
} from "./postgres-session.ts";
import {
  type ChooseRelations,
  contentPlaceholders,
  isTableFault,
  quoteName,
  type Row,
  type Snapshot,
  type SourceColumn,
  type SourceTable,
  textOfBytes,
  unreadableSourceError,
} from "./snapshot.ts";

export async function openPostgres(
  connect: () => Promise<PostgresConnection>,
  chooseRelations: ChooseRelations,
): Promise<Snapshot> {
  const session = await openSession(connect);
  try {
    await session.begin();
    const id = await readDatabaseId(session);
    await session.end();
    const lagMs = await readReplicaLagMs(session);
    const relations = await beginSnapshot(session, (allRelations) => chooseRelations(allRelations, id));
    const time = Date.now() - lagMs;
    const [[xidSnapshot, walPosition]] = (await session.query(positionQuery)) as [[string, string]];
    return {
      time,
      id,
      ...(await describeTables(session, relations)),
      streamPosition: { xidSnapshot, walPosition, query: session.query },
      ...createReaders(session, relations),
      readEquality: (table, column) => readPostgresEquality(session, connect, table, column),
      close: session.close,
    };
  } catch (error) {
    await session.close();
    throw error;
  }
}

/** A standby has no position in the write-ahead log, so it can be scanned but not streamed. */
const positionQuery = `SELECT pg_current_snapshot(),
  CASE WHEN pg_is_in_recovery() THEN '0/0' ELSE pg_current_wal_insert_lsn() END`;

/** The database's object id, and the cluster's identifier if the login may read it. */
async function readDatabaseId(session: PostgresSession): Promise<string> {
  const [[database] = []] = await session.query("SELECT oid FROM pg_database WHERE datname = current_database()");
  const queryClusterId = (): Promise<Row[]> => session.query("SELECT system_identifier FROM pg_control_system()");
  const [[cluster] = []] = await withSavepoint(session, queryClusterId).catch(fallbackIf(isTableFault, []));
  return `${cluster ?? ""}/${database}`;
}

/**
 * Milliseconds by which a standby may be behind. One that is connected and has replayed what it received is not,
 * however long ago the primary last wrote.
 */
async function readReplicaLagMs(session: PostgresSession): Promise<number> {
  const [[isStandby, receivedLsn] = []] = await session.query("SELECT pg_is_in_recovery(), pg_last_wal_receive_lsn()");
  if (isStandby !== "t") return 0;
  const isCurrentQuery = "SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn FROM pg_stat_wal_receiver";
  if (await waitFor(async () => (await session.query(isCurrentQuery, [receivedLsn]))[0]?.[0] === "t", 1000, 50))
    return 0;
  const queryAgeSeconds = async (time: string): Promise<string | null | undefined> =>
    (await session.query(`SELECT extract(epoch FROM now() - ${time})`))[0]?.[0];
  const ageSeconds =
    (await queryAgeSeconds("pg_last_xact_replay_timestamp()")) ??
    (await queryAgeSeconds("(pg_control_checkpoint()).checkpoint_time"));
  return Math.max(0, Math.round(1000 * Number(ageSeconds)));
}

function createReaders(
  session: PostgresSession,
  relations: readonly PostgresRelation[],
): Pick<Snapshot, "readRows" | "findRows" | "countRows" | "countMatchingValues"> {
  const relationsById = new Map(relations.map((relation) => [relation.id, relation]));
  const runQuery = (text: string, values?: readonly string[]): Promise<Row[]> =>
    withSavepoint(session, () => session.query(text, values));
  // The driver would read bytes that are not UTF-8 as U+FFFD, so text that may have them is sent in hexadecimal.
  const losslessSql = (value: string): string =>
    session.isSqlAscii
      ? `CASE num_nulls(${value}) WHEN 0 THEN encode(convert_to(format('%s', ${value}), 'SQL_ASCII'), 'hex') END`
      : value;
  const decode = (text: string | null): string | null =>
    session.isSqlAscii && text !== null ? textOfBytes(Buffer.from(text, "hex")) : text;
  const decodeAll = (rows: readonly Row[]): readonly Row[] =>
    session.isSqlAscii ? rows.map((row) => row.map(decode)) : rows;
  const expressionOf = ({ name, contentOf }: SourceColumn): string =>
    contentOf === undefined ? `t.${quoteName(name)}` : largeObjectHashSql(`t.${quoteName(contentOf)}::oid`);

  function selectSql(table: SourceTable, conditions: readonly string[] = []): string {
    // A partition that is attached after the snapshot would show its rows, although the catalogue lacks it.
    const ids = [table, ...(table.partitions ?? [])].map(({ id }) => id);
    const { kind, mayReadAll } = relationsById.get(table.id as string) as PostgresRelation;
    const allConditions =
      kind === "p" && mayReadAll ? [...conditions, `t.tableoid = ANY ('{${ids.join()}}'::oid[])`] : conditions;
    const where = allConditions.length === 0 ? "" : ` WHERE ${allConditions.join(" AND ")}`;
    return `SELECT ${table.columns.map(expressionOf).map(losslessSql).join(", ")} FROM ${quoteQualifiedName(table)} t${where}`;
  }

  let lastLockCheckAt = performance.now();
  /** Only TRUNCATE and changes of a definition wait for the scan's locks, but every writer would queue behind them. */
  async function abortIfBlocking(): Promise<void> {
    if (performance.now() - lastLockCheckAt < 200) return;
    const query = "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
    // If the transaction has failed, the batch that is being fetched tells why.
    if ((await session.query(query).catch(fallbackIf((error) => sqlStateOf(error) === "25P02", []))).length > 0)
      throw unreadableSourceError(
        "another session wants to alter or truncate a table, so the scan gave way. Scan again.",
      );
    lastLockCheckAt = performance.now();
  }

  return {
    async *readRows(table, batchSize) {
      await session.query("SAVEPOINT attempt");
      try {
        for await (const batch of fetchBatches(session, selectSql(table), batchSize)) {
          yield decodeAll(batch);
          await abortIfBlocking();
        }
      } catch (error) {
        await rollBackAndThrow(session, error);
      }
      await session.query(rollbackSavepointSql);
      await abortIfBlocking();
    },
    async findRows(table, key) {
      const conditions = table.key.map((name, index) => `t.${quoteName(name)} = $${index + 1}`);
      return decodeAll(await runQuery(selectSql(table, conditions), key));
    },
    async countRows(table, column) {
      await abortIfBlocking();
      const countExpression = column === undefined ? "*" : quoteName(column);
      return Number((await runQuery(`SELECT count(${countExpression}) FROM ${quoteQualifiedName(table)}`))[0]?.[0]);
    },
    async countMatchingValues(table, column, value) {
      await abortIfBlocking();
      const { type } = table.columns.find(({ name }) => name === column) as SourceColumn;
      // Arrays are compared by their type's own equality, which "=" finds only in a schema on the search path.
      const countTexts = (expression: string, rows: number, from: string): Promise<Row[]> =>
        runQuery(
          `SELECT ${losslessSql(`format('%s', ${expression})`)} COLLATE "C", ${rows} * count(*) FROM ${from} t
           WHERE ARRAY[${expression}] = $1 GROUP BY 1`,
          [`{"${value.replace(/["\\]/g, "\\$&")}"}`],
        );
      const literal = `'${value.replaceAll("'", "''")}'`;
      const literalRows = await countTexts("t.value", 0, `(SELECT ${literal}::${type} AS value)`);
      const columnRows = await countTexts(`t.${quoteName(column)}`, 1, quoteQualifiedName(table));
      const counts = new Map(
        [...literalRows, ...columnRows].map(([text = null, rows]) => [decode(text) as string, Number(rows)]),
      );
      return [...counts].map(([text, rowCount]) => ({ text, rowCount }));
    },
  };
}

/** How much of a large object is in the server's memory at a time. */
const chunkBytes = 16 * 1024 * 1024;

/** The SQL for the hash of a large object's content (docs/format/guard.md). */
function largeObjectHashSql(id: string): string {
  const mayRead = `current_setting('lo_compat_privileges')::bool OR current_setting('is_superuser')::bool OR EXISTS (
    SELECT FROM aclexplode(coalesce(lomacl, acldefault('L', lomowner)))
    WHERE privilege_type = 'SELECT' AND CASE grantee WHEN 0 THEN true ELSE pg_has_role(grantee, 'USAGE') END)`;
  const hash = `WITH RECURSIVE pieces(next, hash) AS (
      SELECT ${chunkBytes}::int8, sha256(lo_get(m.oid, 0, ${chunkBytes})) UNION ALL
      SELECT next + ${chunkBytes}, sha256(hash || lo_get(m.oid, next, ${chunkBytes})) FROM pieces WHERE lo_get(m.oid, next, 1) <> '')
    SELECT encode(hash, 'hex') FROM pieces ORDER BY next DESC LIMIT 1`;
  return `CASE WHEN ${id} IS NOT NULL THEN coalesce((SELECT CASE WHEN ${mayRead} THEN (${hash})
    ELSE '${contentPlaceholders.unreadable}' END FROM pg_largeobject_metadata m WHERE m.oid = ${id}), '${contentPlaceholders.missing}') END`;
}
