/** SQL Server 2016 and later, and Azure SQL, as a source. It needs SELECT, and a database that allows snapshots. */
import { type AttestryError, isAttestryError } from "@attestry/core";
import type { Column } from "@attestry/core/row";
import { usageError } from "../guard-settings.ts";
import {
  type ChooseRelations,
  createTableFault,
  type Row,
  type Snapshot,
  type SourceTable,
  unreadableSourceError,
  type ValueLabeler,
} from "./snapshot.ts";
import { readSqlServerCatalogue, type SqlServerQuery } from "./sql-server-catalogue.ts";

/** A session of the driver. Its errors have SQL Server's `number`, and no password. */
export interface SqlServerSession {
  /** Runs statements with the text parameters @1, @2, … */
  run(text: string, values: readonly string[]): Promise<{ readonly rows: readonly (readonly unknown[])[] }>;
  /** Runs statements whose settings and open transactions stay in effect for the session. */
  batch(text: string): Promise<unknown>;
  /** A query's rows, in batches of at most `batchSize`; the server waits while a batch is used. */
  stream(text: string, batchSize: number): AsyncIterable<readonly (readonly unknown[])[]>;
  close(): void;
}

export async function openSqlServer(
  connect: () => Promise<SqlServerSession>,
  chooseRelations: ChooseRelations,
): Promise<Snapshot> {
  const session = await connect().catch(throwTranslated);
  const query = createQuery(session);
  try {
    // The broker's id stays through a backup and a failover, as the objects' ids do, and is new in an imported copy.
    const [[state, broker] = []] = await query(
      "SELECT snapshot_isolation_state_desc, CONVERT(nvarchar(36), service_broker_guid) FROM sys.databases WHERE name = DB_NAME()",
    );
    if (state !== "ON") {
      const hint = "Its owner allows that once: ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON";
      throw usageError(
        `The database does not allow snapshots, and without one a scan would make writers wait. ${hint}`,
      );
    }
    const catalogue = await readSqlServerCatalogue(query);
    const id = broker ?? undefined;
    const tables = chooseRelations(catalogue.relations, id).map(catalogue.describe);
    const time = Date.now();
    const sessionSettingsSql = "SET LOCK_TIMEOUT 5000; SET DEADLOCK_PRIORITY LOW; SET TEXTSIZE 2147483647;";
    await session
      .batch(`${sessionSettingsSql} SET TRANSACTION ISOLATION LEVEL SNAPSHOT; BEGIN TRANSACTION`)
      .catch(throwTranslated);
    const fromClause = ({ schema = "dbo", name }: SourceTable): string =>
      `FROM ${quoteIdentifier(schema)}.${quoteIdentifier(name)}`;
    const selectSql = (table: SourceTable): string =>
      `SELECT ${table.columns.map(toTextSql).join(", ")} ${fromClause(table)}`;
    return {
      time,
      tables,
      id,
      definitions: catalogue.relatedDefinitions(tables),
      async *readRows(table, batchSize) {
        try {
          for await (const batch of session.stream(selectSql(table), Math.min(batchSize, 500))) yield batch as Row[];
        } catch (error) {
          throwTranslated(error);
        }
      },
      findRows(table, key) {
        const columns = table.key.map((name) => columnOf(table, name));
        const conditions = columns.map(
          (column, index) => `${quoteIdentifier(column.name)} = ${fromTextSql(column, `@${index + 1}`)}`,
        );
        return query(`${selectSql(table)} WHERE ${conditions.join(" AND ")}`, ...key);
      },
      async countRows(table, column) {
        const countExpression = column === undefined ? "*" : quoteIdentifier(column);
        return Number(
          (await query(`SELECT CONVERT(nvarchar(20), COUNT_BIG(${countExpression})) ${fromClause(table)}`))[0]?.[0],
        );
      },
      async countMatchingValues(table, name, value) {
        const column = columnOf(table, name);
        const text = `${toTextSql(column)} COLLATE Latin1_General_BIN2`;
        const where = `WHERE ${equalsParameterSql(column)} GROUP BY ${text}, DATALENGTH(${quoteIdentifier(name)})`;
        const counts = await query(
          `SELECT ${text}, CONVERT(nvarchar(20), COUNT_BIG(*)) ${fromClause(table)} ${where}`,
          value,
        );
        return counts.map(([matchedText, rows]) => ({ text: matchedText as string, rowCount: Number(rows) }));
      },
      async readEquality(table, name) {
        const column = columnOf(table, name);
        return /^(n?(var)?char|datetimeoffset)\(/.test(column.type) ? createLabeler(connect, table, name) : undefined;
      },
      close: async () => session.close(),
    };
  } catch (error) {
    session.close();
    throw error;
  }
}

const columnOf = ({ columns }: SourceTable, name: string): Column =>
  columns.find((column) => column.name === name) as Column;

function createQuery(session: SqlServerSession): SqlServerQuery {
  return async (text, ...values) => (await session.run(text, values).catch(throwTranslated)).rows as Row[];
}

/** For a column of text, which is compared by its collation, or of times with offsets. */
function createLabeler(connect: () => Promise<SqlServerSession>, table: SourceTable, column: string): ValueLabeler {
  return async (texts) => {
    const session = await connect().catch(throwTranslated);
    const query = createQuery(session);
    try {
      const [[collation] = []] = await query(
        "SELECT collation_name FROM sys.columns WHERE object_id = @1 AND name = @2",
        String(table.id),
        column,
      );
      if (collation === undefined || /\W/.test(collation ?? "")) throw createTableFault(`${column} was altered.`);
      const value = collation === null ? "TRY_CONVERT(datetimeoffset, [value])" : `[value] COLLATE ${collation}`;
      const rank = `CONVERT(nvarchar(20), DENSE_RANK() OVER (ORDER BY ${value}))`;
      const rows = await query(`SELECT ${rank} FROM OPENJSON(@1) ORDER BY CONVERT(int, [key])`, JSON.stringify(texts));
      return rows.map(([label]) => label as string);
    } finally {
      session.close();
    }
  };
}

function quoteIdentifier(name: string): string {
  return `[${name.replaceAll("]", "]]")}]`;
}

const binaryTypePattern = /^(binary|varbinary|image|timestamp|geometry|geography|hierarchyid)\(/;
/** For each type, a style number for CONVERT that loses no precision and does not depend on the session's language. */
const convertStyles: readonly (readonly [RegExp, number])[] = [
  [/^(date|time|datetime|datetime2|smalldatetime|datetimeoffset)\(/, 126],
  [/^(float|real)\(/, 3],
  [/^(money|smallmoney)\(/, 2],
];

/** The server converts each value, because the driver's numbers and dates would lose digits. */
function toTextSql({ name, type }: Column): string {
  if (binaryTypePattern.test(type))
    return `CONVERT(nvarchar(max), CONVERT(varbinary(max), ${quoteIdentifier(name)}), 1)`;
  const style = convertStyles.find(([types]) => types.test(type))?.[1];
  return `CONVERT(nvarchar(max), ${quoteIdentifier(name)}${style === undefined ? "" : `, ${style}`})`;
}

/** The SQL for a text parameter. The server converts it to the column's type implicitly, unless that is binary. */
function fromTextSql({ type }: Column, parameter: string): string {
  return binaryTypePattern.test(type) ? `CONVERT(varbinary(900), ${parameter}, 1)` : parameter;
}

/** The SQL for `column = @1`. A value that the type does not have matches nothing: an error would end the snapshot. */
function equalsParameterSql(column: Column): string {
  const [, type = "", digits] = /^(\w*)\(-?\d+,(\d+,\d+)\)$/.exec(column.type) ?? [];
  if (type.endsWith("char")) return `${quoteIdentifier(column.name)} = @1`;
  if (binaryTypePattern.test(column.type) || /^(n?text|xml|sql_variant|)$/.test(type))
    return `${toTextSql(column)} = @1`;
  return `${quoteIdentifier(column.name)} = TRY_CONVERT(${type}${/^(decimal|numeric)$/.test(type) ? `(${digits})` : ""}, @1)`;
}

function throwTranslated(cause: unknown): never {
  throw isAttestryError(cause) ? cause : translateError(cause as Error);
}

function translateError(cause: Error & { readonly number?: number; readonly code?: string }): AttestryError {
  if (cause.code === "ELOGIN")
    return usageError(
      "SQL Server refuses the login. Check the database, the user, and SQLCMDPASSWORD or --password-file.",
    );
  if (cause.number === 229 || cause.number === 230)
    return createTableFault(`${cause.message} The login needs SELECT on it.`);
  // These end a statement, and leave the transaction open: a missing object or column, a broken view, a lock.
  if ([207, 208, 1222, 4413].includes(cause.number ?? 0)) return createTableFault(cause.message, cause);
  if (cause.number !== undefined) return unreadableSourceError(cause.message, cause);
  return unreadableSourceError(`the connection to SQL Server failed or was lost (${cause.message}).`, cause);
}
