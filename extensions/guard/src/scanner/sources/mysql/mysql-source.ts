/** MySQL 8 and MariaDB 10.5, or later ones, as a source. It needs SELECT; with SHOW VIEW it also reads views' texts. */
import { usageError } from "../../guard-settings.ts";
import { batchesOf, countMatches } from "../row-batches.ts";
import {
  type ChooseRelations,
  createFaultyTable,
  createTableFault,
  isTableFault,
  type Row,
  type Snapshot,
  type SourceTable,
  unreadableSourceError,
} from "../snapshot.ts";
import { type MysqlTable, readMysqlCatalogue } from "./mysql-catalogue.ts";
import { createMysqlLabeler } from "./mysql-equality.ts";
import { createQuery, isDenied, type MysqlQuery, type MysqlSession, translateMysqlError } from "./mysql-session.ts";
import {
  createTextReader,
  equalsSql,
  type MysqlColumn,
  mayEqualSql,
  quoteIdentifier,
  selectExpressionOf,
} from "./mysql-values.ts";

const beginStatements = [
  // Whatever the server's administrator has set for new sessions must not change or hide a value.
  "SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = '', sql_select_limit = 18446744073709551615, sql_big_selects = 1",
  "SET lock_wait_timeout = 5, net_write_timeout = 1800",
  "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
  "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY",
  "SAVEPOINT unlocked",
];
/** Gives up the lock on the definition of the table that was read, for which ALTER TABLE and writers behind it wait. */
const unlockStatement = "ROLLBACK TO SAVEPOINT unlocked";

/** The catalogue does not name a column on which the login has no grant at all. */
const ungrantedColumn = { name: "(columns without a grant)", type: "", dataType: "", charset: null, isWithheld: true };

export async function openMysql(
  connect: () => Promise<MysqlSession>,
  chooseRelations: ChooseRelations,
): Promise<Snapshot> {
  const session = await connect().catch((error: unknown) => Promise.reject(translateMysqlError(error)));
  const query = createQuery(session);
  try {
    const time = Date.now() - (await readReplicaLagMs(query));
    for (const statement of beginStatements) await query(statement);
    const catalogue = await readMysqlCatalogue(query);
    const tablesByName = new Map<string, MysqlTable>();
    const tables: SourceTable[] = [];
    for (const relation of chooseRelations(catalogue.relations)) {
      tablesByName.set(relation.name, catalogue.describe(relation));
      tables.push(await probeAccess(query, tablesByName.get(relation.name) as MysqlTable));
    }
    const close = async (): Promise<void> => session.close();
    return {
      time,
      tables,
      definitions: catalogue.relatedDefinitions(tables),
      ...createReaders(session, tablesByName),
      async readEquality({ name }, column) {
        const table = tablesByName.get(name);
        const charset = table?.columns.find((candidate) => candidate.name === column)?.charset;
        const collation = table?.collations.get(column);
        return charset && collation ? createMysqlLabeler(connect, name, { charset, collation }) : undefined;
      },
      close,
    };
  } catch (error) {
    session.close();
    throw translateMysqlError(error);
  }
}

/** Finds out whether the login may read all of a table, some of it, or nothing. */
async function probeAccess(query: MysqlQuery, table: MysqlTable): Promise<SourceTable> {
  try {
    await query(`SELECT * FROM ${quoteIdentifier(table.name)} LIMIT 0`);
    return table;
  } catch (error) {
    const readableCount = table.columns.filter(({ isWithheld }) => !isWithheld).length;
    if (isDenied(error) && readableCount > 0)
      return readableCount < table.columns.length ? table : { ...table, columns: [...table.columns, ungrantedColumn] };
    const fault = translateMysqlError(error, table.name);
    if (!isTableFault(fault)) throw fault;
    return createFaultyTable(table, fault);
  } finally {
    await query(unlockStatement);
  }
}

/** By how many milliseconds a replica is behind. @throws USAGE, UNAVAILABLE_STORAGE if that is unknown */
async function readReplicaLagMs(query: MysqlQuery): Promise<number> {
  const channels = await query<"seconds_behind_source" | "seconds_behind_master">("SHOW REPLICA STATUS").catch(
    async (error: unknown) => {
      if (!isDenied(error)) throw error;
      if (/^(0|OFF)$/.test(`${(await query<"it">("SELECT @@read_only AS it"))[0]?.it}`)) return [];
      const hint = "GRANT REPLICATION CLIENT (on MariaDB: REPLICA MONITOR) ON *.* to it.";
      throw usageError(`The server is read-only, and the login cannot tell whether it is a replica that lags. ${hint}`);
    },
  );
  const lags = channels.map((channel) => channel.seconds_behind_source ?? channel.seconds_behind_master ?? null);
  if (lags.includes(null))
    throw unreadableSourceError("it is a replica that has stopped, so the age of its rows is unknown.");
  return 1000 * Math.max(0, ...lags.map(Number));
}

function createReaders(
  session: MysqlSession,
  tablesByName: ReadonlyMap<string, MysqlTable>,
): Pick<Snapshot, "readRows" | "findRows" | "countRows" | "countMatchingValues"> {
  const query = createQuery(session);
  function columnOf(table: SourceTable, name: string): MysqlColumn {
    const column = tablesByName.get(table.name)?.columns.find((candidate) => candidate.name === name);
    if (column !== undefined) return column;
    throw createTableFault(`The login sees no column ${name} in the table ${table.name}. GRANT SELECT on it.`);
  }

  async function* read(
    { name }: SourceTable,
    selectList: string,
    where: string,
  ): AsyncGenerator<readonly (Buffer | null)[]> {
    // With its rows buffered, a table is unlocked as soon as the server has read it, however slow the guard is.
    const hint = tablesByName.get(name)?.blocksWriters ? "SQL_BUFFER_RESULT" : "";
    try {
      yield* session.stream(`SELECT ${hint} ${selectList} FROM ${quoteIdentifier(name)} WHERE ${where}`);
    } catch (error) {
      throw translateMysqlError(error, name);
    } finally {
      await query(unlockStatement).catch((error: unknown) => Promise.reject(translateMysqlError(error)));
    }
  }

  async function* select(
    table: SourceTable,
    where = "TRUE",
    names = table.columns.map(({ name }) => name),
  ): AsyncGenerator<Row> {
    const columns = names.map((name) => columnOf(table, name));
    const textReaders = columns.map(createTextReader);
    for await (const row of read(table, columns.map(selectExpressionOf).join(", "), where))
      yield textReaders.map((toText, index) => toText(row[index] ?? null));
  }

  return {
    readRows: (table, batchSize) => batchesOf(select(table), batchSize),
    findRows(table, key) {
      const conditions = table.key.map((name, index) => mayEqualSql(columnOf(table, name), key[index] ?? ""));
      return Array.fromAsync(select(table, ["TRUE", ...conditions].join(" AND ")));
    },
    async countRows(table, column) {
      const [row] = await Array.fromAsync(
        read(table, `count(${column === undefined ? "*" : quoteIdentifier(column)})`, "TRUE"),
      );
      return Number(String(row?.[0]));
    },
    countMatchingValues: async (table, column, value) =>
      countMatches(select(table, equalsSql(columnOf(table, column), value), [column])),
  };
}
