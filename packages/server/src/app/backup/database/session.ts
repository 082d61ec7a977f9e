/** One connection to a shared database, for a transaction that reads or writes all its tables. */
import { AttestryError } from "@attestry/core";
import { isDatabaseUrl } from "../../../db/postgres/settings.ts";
import type { Row, Statement } from "../../../db/shared/database.ts";
import type { SqlValue } from "../../../db/sqlserver/driver.ts";
import { type Dialect, postgres, sqlServer } from "./statements.ts";

/** Disposing of it rolls back uncommitted changes. Errors: UNAVAILABLE_STORAGE, USAGE. */
export interface Session extends AsyncDisposable {
  readonly dialect: Dialect;
  run(statement: Statement): Promise<Row[]>;
  /** Until the commit, every table is read as it is when this resolves. Writers do not wait. */
  beginSnapshot(): Promise<void>;
  beginWriting(): Promise<void>;
  commit(): Promise<void>;
}

interface Connection {
  run(statement: Statement): Promise<Row[]>;
  batch(text: string): Promise<unknown>;
}

export async function openSession(url: string): Promise<Session> {
  await using opening = new AsyncDisposableStack();
  const [dialect, connect] = isDatabaseUrl(url) ? [postgres, connectPostgres] : [sqlServer, connectSqlServer];
  const connection = await connect(url, opening);
  const batch = (text: string) => async (): Promise<void> => void (await connection.batch(text).catch(refused));
  const opened = opening.move();
  return {
    dialect,
    run: (statement) => connection.run(statement).catch(refused),
    beginSnapshot: batch(dialect.beginSnapshot),
    beginWriting: batch(dialect.beginWriting),
    commit: batch("COMMIT TRANSACTION"),
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}

/** SQL Server's error when snapshot isolation is off. */
const noSnapshots = 3952;

/** Only the operator sees the database server's message. */
function refused(cause: Error & { readonly number?: number }): never {
  if (cause.number !== noSnapshots)
    throw new AttestryError("UNAVAILABLE_STORAGE", `The database refused: ${cause.message}`, { cause });
  const message =
    "A backup needs snapshot isolation. Enable it: ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON";
  throw new AttestryError("USAGE", message, { cause });
}

async function connectPostgres(url: string, opening: AsyncDisposableStack): Promise<Connection> {
  const { openDatabase } = await import("../../../db/postgres/database.ts");
  const database = opening.adopt(await openDatabase(url), (one) => one.close());
  const client = opening.adopt(await database.connect(), (one) => one.release(true));
  return {
    run: async ({ text, values }) => (await client.query({ text, values: [...values], rowMode: "array" })).rows,
    batch: (text) => client.query(text),
  };
}

async function connectSqlServer(url: string, opening: AsyncDisposableStack): Promise<Connection> {
  const { openDatabase } = await import("../../../db/sqlserver/database.ts");
  const database = opening.adopt(await openDatabase(url), (one) => one.close());
  const connection = opening.adopt(await database.connect(), (one) => database.release(one, false));
  return {
    run: async ({ text, values }) => (await connection.run(text, values as SqlValue[])).rows,
    batch: (text) => connection.batch(text),
  };
}
