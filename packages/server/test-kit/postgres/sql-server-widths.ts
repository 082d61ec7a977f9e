/** Makes PostgreSQL as strict about the lengths of text as SQL Server is. */

import { openDatabase } from "../../../platform/src/db/postgres/postgres-database.ts";
import { prepareTables } from "../../../platform/src/db/shared/shared-tables.ts";
import { readWidths } from "../../../platform/src/db/sql/column-widths.ts";
import { columnWidths } from "../../../platform/src/db/sql/dialect.ts";
import type { TestPostgres } from "../../../platform/test-kit/postgres/server.ts";
import { sharedSchemas } from "../../src/app/all-schemas.ts";

/** The limited text columns, by their names in a shared database. */
export async function listTextColumns(): Promise<{ table: string; column: string; width: number }[]> {
  const columns = await Array.fromAsync(sharedSchemas, async (schema) =>
    [...(await readWidths(schema))].flatMap(([name, widths]) => {
      const { sharedName: table = name, sharedColumns = {} } = schema.tables[name] ?? {};
      return [...widths].map(([column, width]) => ({ table, column: sharedColumns[column] ?? column, width }));
    }),
  );
  return columns.flat().filter(({ width }) => width !== columnWidths.digest);
}

/** A new database with all tables, which refuses a text of more code points than its column's width. */
export async function createNarrowDatabase(server: TestPostgres): Promise<string> {
  const url = await server.createDatabase();
  await using resources = new AsyncDisposableStack();
  const database = resources.adopt(await openDatabase(url), (resource) => resource.close());
  for (const schema of sharedSchemas) await prepareTables(database, schema);
  const statements = (await listTextColumns()).map(
    ({ table, column, width }) => `ALTER TABLE attestry.${table} ALTER "${column}" TYPE varchar(${width}) COLLATE "C"`,
  );
  await server.sql(url, statements.join("; "));
  return url;
}

/**
 * The columns with a value that SQL Server would have refused. It counts a character beyond U+FFFF as two
 * (Transact-SQL, "nchar and nvarchar"), and PostgreSQL as one.
 */
export async function listOverfullColumns(server: TestPostgres, url: string): Promise<string[]> {
  const queries = (await listTextColumns()).map(
    ({ table, column, width }) => `SELECT '${table}.${column}' FROM attestry.${table}
      WHERE length(regexp_replace("${column}", '[\\U00010000-\\U0010FFFF]', '..', 'g')) > ${width}`,
  );
  return (await server.sql(url, queries.join(" UNION "))).map(([name]) => String(name));
}
