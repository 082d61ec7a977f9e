/** Direct SQL access to all of a notary's tables, as a database administrator has it. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import pg from "pg";
import { schemas } from "../../src/app/schemas.ts";
import { versionsTable } from "../../src/db/sql/kysely.ts";

export type Value = string | number | Buffer | null;
export type Row = Readonly<Record<string, Value>>;

export interface Table {
  /** As its schema calls it. */
  readonly name: string;
  readonly schema: string;
  readonly isShared: boolean;
  /** Each column's type in SQL. */
  readonly columns: Readonly<Record<string, string>>;
  readonly key: readonly string[];
  read(): Promise<Row[]>;
  /** Deletes and inserts in one transaction. @returns false when a constraint forbids it */
  replace(removed: readonly Row[], added: readonly Row[]): Promise<boolean>;
}

export interface Tables extends AsyncDisposable {
  readonly all: ReadonlyMap<string, Table>;
  /** The rows of each table. */
  read(): Promise<Map<string, Row[]>>;
}

type Query = (text: string, values?: readonly Value[]) => Promise<Row[]>;

const sqliteColumns = `SELECT t.name AS "table", c.name, lower(c.type) AS type, c.pk FROM sqlite_schema t, pragma_table_info(t.name) c
  WHERE t.type = 'table' AND t.name NOT GLOB 'sqlite_*' ORDER BY t.name, c.cid`;

const postgresColumns = `SELECT c.table_name AS "table", c.column_name AS name, c.data_type AS type, (SELECT count(*)
    FROM information_schema.key_column_usage k WHERE k.table_schema = 'attestry' AND k.table_name = c.table_name
    AND k.column_name = c.column_name AND k.position_in_unique_constraint IS NULL) AS pk
  FROM information_schema.columns c WHERE c.table_schema = 'attestry' ORDER BY 1, c.ordinal_position`;

/** @param database A PostgreSQL address with a superuser, who can bypass foreign keys. */
export async function openAllTables(data: string, database: string | undefined): Promise<Tables> {
  const opened = new AsyncDisposableStack();
  const tables: Table[] = [];
  for (const { file, isLocal } of schemas) {
    if (file === undefined || (database !== undefined && !isLocal)) continue;
    const connection = opened.use(new DatabaseSync(join(data, file.name), { timeout: 10_000 }));
    const query: Query = async (text, values = []) => {
      const rows = connection.prepare(text.replace(/\$\d+/g, "?")).all(...(values as SQLInputValue[]));
      const plain = ([name, value]: [string, unknown]) => [
        name,
        value instanceof Uint8Array ? Buffer.from(value) : value,
      ];
      return rows.map((row) => Object.fromEntries(Object.entries(row).map(plain)));
    };
    tables.push(...describe(query, await query(sqliteColumns), false));
  }
  if (database !== undefined) {
    const client = opened.adopt(new pg.Client(database), (one) => one.end());
    client.setTypeParser(pg.types.builtins.INT8, Number);
    await client.connect();
    await client.query("SET search_path = attestry; SET session_replication_role = replica");
    const query: Query = async (text, values = []) => (await client.query(text, [...values])).rows;
    tables.push(...describe(query, await query(postgresColumns), true));
  }
  return {
    all: new Map(tables.map((table) => [table.name, table])),
    async read() {
      const rows = new Map<string, Row[]>();
      for (const table of tables) rows.set(table.name, await table.read());
      return rows;
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}

function describe(query: Query, listed: readonly Row[], isShared: boolean): Table[] {
  const declared = schemas.flatMap(({ name: schema, tables }) =>
    Object.entries(tables).map(([name, { sharedName = name }]) => ({ name, schema, as: isShared ? sharedName : name })),
  );
  declared.push({ name: versionsTable, schema: versionsTable, as: versionsTable });
  return [...Map.groupBy(listed, (column) => String(column["table"]))].map(([stored, columns]) => {
    const { name, schema } = declared.find(({ as }) => as === stored) ?? assert.fail(`no schema has ${stored}`);
    const names = columns.map((column) => String(column["name"]));
    const primary = names.filter((_, at) => Number(columns[at]?.["pk"]) > 0);
    const key = primary.length > 0 ? primary : names;
    const quoted = (some: readonly string[]): string => some.map((column) => `"${column}"`).join();
    const remove = `DELETE FROM "${stored}" WHERE ${key.map((column, at) => `"${column}" = $${at + 1}`).join(" AND ")}`;
    const insert = `INSERT INTO "${stored}" (${quoted(names)}) ${isShared ? "OVERRIDING SYSTEM VALUE" : ""}
      VALUES (${names.map((_, at) => `$${at + 1}`)})`;
    const valuesOf = (row: Row, some: readonly string[]): Value[] => some.map((column) => row[column] ?? null);
    return {
      name,
      schema,
      isShared,
      key,
      columns: Object.fromEntries(columns.map((column) => [column["name"], column["type"]])),
      read: () => query(`SELECT * FROM "${stored}" ORDER BY ${quoted(key)}`),
      async replace(removed, added) {
        await query(isShared ? "BEGIN" : "BEGIN IMMEDIATE");
        try {
          for (const row of removed) await query(remove, valuesOf(row, key));
          for (const row of added) await query(insert, valuesOf(row, names));
        } catch (error) {
          await query("ROLLBACK");
          if (/constraint/.test(String(error))) return false;
          throw error;
        }
        await query("COMMIT");
        return true;
      },
    };
  });
}
