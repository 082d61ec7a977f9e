/**
 * The SQL Server of the tests: the one whose database ATTESTRY_TEST_SQLSERVER names, as `sqlserver://USER:PASSWORD@HOST/NAMEtest`. None
 * can be started here, so without it the tests are skipped and say so.
 */

import { openDatabase } from "../../../platform/src/db/sqlserver/sqlserver-database.ts";
import { parseSqlServerUrl } from "../../../platform/src/db/sqlserver/sqlserver-url.ts";
import { isLoopback } from "../../../platform/src/system/loopback.ts";
import { sharedSchemas } from "../../src/app/all-schemas.ts";

export interface TestSqlServer {
  /** Why tests cannot run here. */
  readonly skip: string | undefined;
  /** Its port on this machine, so that tests can put a proxy in front of it. */
  readonly port: number | undefined;
  /** The address of the database, emptied of our tables. Its previous user must have finished. */
  emptyDatabase(): Promise<string>;
  /** Runs statements as its administrator. */
  sql(...texts: string[]): Promise<void>;
}

const skip =
  "not run against a real SQL Server: set ATTESTRY_TEST_SQLSERVER=sqlserver://USER:PASSWORD@HOST/NAMEtest to an empty database";

/** @throws If the configured address is unusable; that is an error, not a reason to skip. */
export function sqlServerForTests(): TestSqlServer {
  const url = process.env["ATTESTRY_TEST_SQLSERVER"];
  if (url === undefined || url === "") {
    const never = (): Promise<never> => Promise.reject(new Error(skip));
    return { skip, port: undefined, emptyDatabase: never, sql: never };
  }
  const { database, host, port, tls } = parseSqlServerUrl(url);
  // The tests empty this database repeatedly, so its name must mark it as one for tests.
  if (!database.endsWith("test"))
    throw new Error(`the database ${database} is not one for tests: its name must end in "test"`);
  const sql = async (...texts: string[]): Promise<void> => {
    await using opened = new AsyncDisposableStack();
    const database = opened.adopt(await openDatabase(url), (one) => one.close());
    for (const text of texts) await database.query(text);
  };
  return {
    skip: undefined,
    port: isLoopback(host) && tls === false ? port : undefined,
    sql,
    async emptyDatabase(): Promise<string> {
      await sql(...emptying);
      return url;
    },
  };
}

/** In reverse order of declaration, since a table may refer to an earlier one. */
const tables = sharedSchemas
  .flatMap((schema) => Object.entries(schema.tables).map(([name, { sharedName = name }]) => sharedName))
  .concat("part")
  .reverse();
const emptying = [
  ...tables.map((table) => `DROP TABLE IF EXISTS attestry.${table}`),
  "DROP TYPE IF EXISTS attestry.list",
];
