/** Direct SQL access to all of a notary's tables, as a database administrator has it. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout } from "node:timers/promises";
import pg from "pg";
import { versionsTable } from "../../../platform/src/db/sql/create-kysely.ts";
import { allSchemas } from "../../src/app/all-schemas.ts";

export type Value = string | number | Buffer | null;
export type Row = Readonly<Record<string, Value>>;

export interface Table {
  /** The table's name in its schema. */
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

type Statement = readonly [text: string, values: readonly Value[]];

interface Connection {
  query(text: string): Promise<Row[]>;
  /** Runs all of the statements, or none. */
  transact(statements: readonly Statement[]): Promise<void>;
}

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
  for (const { file } of allSchemas) {
    if (file === undefined || database !== undefined) continue;
    const sqlite = sqliteConnection(opened.use(new DatabaseSync(join(data, file.name))));
    tables.push(...describe(sqlite, await sqlite.query(sqliteColumns), false));
  }
  if (database !== undefined) {
    const client = opened.adopt(new pg.Client(database), (one) => one.end());
    client.setTypeParser(pg.types.builtins.INT8, Number);
    await client.connect();
    await client.query("SET search_path = attestry; SET session_replication_role = replica");
    const postgres = postgresConnection(client);
    tables.push(...describe(postgres, await postgres.query(postgresColumns), true));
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

/**
 * The notary runs on this thread, and keeps a transaction open until the event loop's next turn. So SQLite must not
 * block while it waits for that lock, and this side must not yield while it has the lock itself.
 */
function sqliteConnection(database: DatabaseSync): Connection {
  async function whenFree<T>(use: () => T): Promise<T> {
    for (; ; await setTimeout(1)) {
      try {
        return use();
      } catch (error) {
        if (!/database is locked/.test(String(error))) throw error;
      }
    }
  }
  function transact(statements: readonly Statement[]): void {
    database.exec("BEGIN IMMEDIATE");
    try {
      for (const [text, values] of statements)
        database.prepare(text.replace(/\$\d+/g, "?")).run(...values.map(bindable));
      database.exec("COMMIT");
    } finally {
      if (database.isTransaction) database.exec("ROLLBACK");
    }
  }
  // `node:sqlite` binds null for an empty array that has no memory behind it.
  const bindable = (value: Value) =>
    Buffer.isBuffer(value) ? Buffer.concat([value, Buffer.of(0)]).subarray(0, -1) : value;
  const plain = ([name, value]: [string, unknown]) => [name, value instanceof Uint8Array ? Buffer.from(value) : value];
  const query = (text: string): Row[] =>
    database
      .prepare(text)
      .all()
      .map((row) => Object.fromEntries(Object.entries(row).map(plain)));
  return { query: (text) => whenFree(() => query(text)), transact: (all) => whenFree(() => transact(all)) };
}

function postgresConnection(client: pg.Client): Connection {
  return {
    query: async (text) => (await client.query(text)).rows,
    async transact(statements) {
      await client.query("BEGIN");
      try {
        for (const [text, values] of statements) await client.query(text, [...values]);
      } finally {
        await client.query("COMMIT"); // after an error this rolls back
      }
    },
  };
}

function describe({ query, transact }: Connection, listed: readonly Row[], isShared: boolean): Table[] {
  const declared = allSchemas.flatMap(({ name: schema, tables }) =>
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
        try {
          await transact([
            ...removed.map((row): Statement => [remove, valuesOf(row, key)]),
            ...added.map((row): Statement => [insert, valuesOf(row, names)]),
          ]);
          return true;
        } catch (error) {
          if (/constraint/.test(String(error))) return false;
          throw error;
        }
      },
    };
  });
}
