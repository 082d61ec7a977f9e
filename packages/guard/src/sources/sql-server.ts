/** SQL Server 2016 and later, and Azure SQL, as a source. It needs SELECT, and a database that allows snapshots. */
import { type AttestryError, isAttestryError } from "@attestry/core";
import type { Column } from "@attestry/core/row";
import { usage } from "../settings.ts";
import { type Choose, pathOf, type Relation, type Row, type Snapshot, type Table, unreadable } from "./source.ts";

/** A session of the driver. Its errors have SQL Server's `number`, and no password. */
export interface SqlServerSession {
  /** Runs statements with the text parameters @1, @2, … */
  run(text: string, values: readonly string[]): Promise<{ readonly rows: readonly (readonly unknown[])[] }>;
  /** Runs statements whose settings and open transactions stay in effect for the session. */
  batch(text: string): Promise<unknown>;
  /** A query's rows, in batches of at most `most`; the server waits while a batch is used. */
  stream(text: string, most: number): AsyncIterable<readonly (readonly unknown[])[]>;
  close(): void;
}

type Query = (text: string, ...values: string[]) => Promise<Row[]>;

export async function openSqlServer(connect: () => Promise<SqlServerSession>, choose: Choose): Promise<Snapshot> {
  const session = await connect().catch(fail);
  const query: Query = async (text, ...values) => (await session.run(text, values).catch(fail)).rows as Row[];
  try {
    const [[state] = []] = await query(
      "SELECT snapshot_isolation_state_desc FROM sys.databases WHERE name = DB_NAME()",
    );
    if (state !== "ON") {
      const cure = "Its owner allows that once: ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON";
      throw usage(`The database does not allow snapshots, and without one a scan would make writers wait. ${cure}`);
    }
    const tables: Table[] = [];
    for (const relation of choose(await list(query))) tables.push(await describe(query, relation));
    const time = Date.now();
    const begin = "SET LOCK_TIMEOUT 5000; SET DEADLOCK_PRIORITY LOW; SET TEXTSIZE 2147483647;";
    await session.batch(`${begin} SET TRANSACTION ISOLATION LEVEL SNAPSHOT; BEGIN TRANSACTION`).catch(fail);
    const from = ({ schema = "dbo", name }: Table): string => `FROM ${bracket(schema)}.${bracket(name)}`;
    const select = (layout: Table): string => `SELECT ${layout.columns.map(asText).join(", ")} ${from(layout)}`;
    return {
      time,
      tables,
      definitions: [],
      async *rows(layout, most) {
        try {
          for await (const batch of session.stream(select(layout), Math.min(most, 500))) yield batch as Row[];
        } catch (error) {
          fail(error);
        }
      },
      find(layout, key) {
        const columns = layout.key.map((name) => layout.columns.find((column) => column.name === name) as Column);
        const tests = columns.map((column, at) => `${bracket(column.name)} = ${fromText(column, `@${at + 1}`)}`);
        return query(`${select(layout)} WHERE ${tests.join(" AND ")}`, ...key);
      },
      async count(table, column) {
        const counted = column === undefined ? "*" : bracket(column);
        return Number((await query(`SELECT CONVERT(nvarchar(20), COUNT_BIG(${counted})) ${from(table)}`))[0]?.[0]);
      },
      async match(table, name, value) {
        const column = table.columns.find((one) => one.name === name) as Column;
        const text = `${asText(column)} COLLATE Latin1_General_BIN2`;
        const where = `WHERE ${bracket(name)} = ${fromText(column, "@1")} GROUP BY ${text}, DATALENGTH(${bracket(name)})`;
        const found = await query(`SELECT ${text}, CONVERT(nvarchar(20), COUNT_BIG(*)) ${from(table)} ${where}`, value);
        return found.map(([one, rows]) => ({ text: one as string, rows: Number(rows) }));
      },
      close: async () => session.close(),
    };
  } catch (error) {
    session.close();
    throw error;
  }
}

async function list(query: Query): Promise<Relation[]> {
  const found = (await query(
    `SELECT CONVERT(nvarchar(20), object_id), SCHEMA_NAME(schema_id), name, RTRIM(type) FROM sys.objects
     WHERE type IN ('U', 'V') ORDER BY 2, 3`,
  )) as [string, string, string, string][];
  return found.map(([id, schema, name, type]) => ({
    id,
    schema,
    name,
    isInDefaultSchema: schema === "dbo",
    isView: type === "V",
  }));
}

async function describe(query: Query, relation: Relation): Promise<Table> {
  const id = relation.id as string;
  await checkRowSecurity(query, id, pathOf(relation));
  const listed = (await query(
    `SELECT c.name, COALESCE(TYPE_NAME(c.system_type_id), TYPE_NAME(c.user_type_id), N'') +
       CONCAT(N'(', c.max_length, N',', c.precision, N',', c.scale, N')'), CONVERT(nvarchar(20), k.key_ordinal),
       CONVERT(nvarchar(1), c.is_masked)
     FROM sys.columns c
     LEFT JOIN sys.indexes i ON i.object_id = c.object_id AND i.is_primary_key = 1
     LEFT JOIN sys.index_columns k ON k.object_id = i.object_id AND k.index_id = i.index_id AND k.column_id = c.column_id
     WHERE c.object_id = @1 ORDER BY c.column_id`,
    id,
  )) as [string, string, string | null, string][];
  if (listed.some((column) => column[3] === "1") && !(await hasPermission(query, "UNMASK")))
    throw usage(
      `The table ${pathOf(relation)} has masked columns, whose changes would not show. GRANT UNMASK to the login.`,
    );
  const key = listed.filter(([, , at]) => Number(at) > 0).sort((a, b) => Number(a[2]) - Number(b[2]));
  const columns = listed.map(([column, type]) => ({ name: column, type }));
  const keyNames = key.map(([column]) => column);
  return { ...relation, key: keyNames, columns, definitions: [] };
}

/**
 * Refuses a table with a row security filter, which silently hides rows from any login. Detecting such a filter needs
 * the permission VIEW DEFINITION.
 */
async function checkRowSecurity(query: Query, id: string, table: string): Promise<void> {
  if (!(await hasPermission(query, "VIEW DEFINITION")))
    throw usage("The login cannot tell whether row security hides rows from it. GRANT VIEW DEFINITION to it.");
  const policies = await query(
    `SELECT p.name FROM sys.security_predicates f JOIN sys.security_policies p ON p.object_id = f.object_id
     WHERE f.target_object_id = @1 AND f.predicate_type = 0 AND p.is_enabled = 1`,
    id,
  );
  if (policies.length === 0) return;
  const cure = "Guard an export or a copy without the policy.";
  throw usage(
    `The table ${table} has row security (${policies[0]?.[0]}), which could hide rows from the guard. ${cure}`,
  );
}

async function hasPermission(query: Query, permission: string): Promise<boolean> {
  const text = "SELECT CONVERT(nvarchar(1), HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', @1))";
  return (await query(text, permission))[0]?.[0] === "1";
}

function bracket(name: string): string {
  return `[${name.replaceAll("]", "]]")}]`;
}

const bytes = /^(binary|varbinary|image|timestamp|geometry|geography|hierarchyid)\(/;
/** For each type, a style number for CONVERT that loses no precision and does not depend on the session's language. */
const styles: readonly (readonly [RegExp, number])[] = [
  [/^(date|time|datetime|datetime2|smalldatetime|datetimeoffset)\(/, 126],
  [/^(float|real)\(/, 3],
  [/^(money|smallmoney)\(/, 2],
];

/** The server converts each value, because the driver's numbers and dates would lose digits. */
function asText({ name, type }: Column): string {
  if (bytes.test(type)) return `CONVERT(nvarchar(max), CONVERT(varbinary(max), ${bracket(name)}), 1)`;
  const style = styles.find(([types]) => types.test(type))?.[1];
  return `CONVERT(nvarchar(max), ${bracket(name)}${style === undefined ? "" : `, ${style}`})`;
}

/** The SQL for a text parameter. The server converts it to the column's type implicitly, unless that is binary. */
function fromText({ type }: Column, parameter: string): string {
  return bytes.test(type) ? `CONVERT(varbinary(900), ${parameter}, 1)` : parameter;
}

function fail(cause: unknown): never {
  throw isAttestryError(cause) ? cause : translate(cause as Error);
}

function translate(cause: Error & { readonly number?: number; readonly code?: string }): AttestryError {
  if (cause.code === "ELOGIN")
    return usage("SQL Server refuses the login. Check the database, the user, and SQLCMDPASSWORD or --password-file.");
  if (cause.number === 229 || cause.number === 230) return usage(`${cause.message} The login needs SELECT on it.`);
  if (cause.number !== undefined) return unreadable(cause.message, cause);
  return unreadable(`the connection to SQL Server failed or was lost (${cause.message}).`, cause);
}
