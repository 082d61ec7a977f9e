/**
 * A database on SQL Server 2016 or newer, Azure SQL Database or Azure SQL Managed Instance, shared by all stores of a
 * process. Everything is in the schema `attestry`.
 */
import { AttestryError } from "@attestry/core";
import { type Connection, closedDatabase, type Database, type Querier, type Row } from "../shared/database.ts";
import { type ConnectSqlServer, loadDriver, type SqlServerConnection, type SqlValue } from "./driver.ts";
import { errors, isDeadConnection, isUndone, translateError, translateOpenError } from "./errors.ts";
import { retryDuringFailover } from "./failover.ts";
import { createPool, type Pool } from "./pool.ts";
import { parseSqlServerUrl } from "./settings.ts";

/** Maximum connections per process. It is low enough that several processes fit even the smallest cloud server. */
const poolSize = 8;
/** Milliseconds. Connecting may take longer than with a local server: a token may have to be fetched first. */
const timeouts = { connect: 15_000, request: 20_000 };
const lockTimeout = 3000;
const failoverTimeout = 60_000;

/**
 * Connects, and checks that the server's settings make commits durable. `data.sqlError` of its errors is
 * SQL Server's number, if there is one.
 * @param connect replaces the installed driver's function for connecting; only tests pass it
 * @throws USAGE when the address, the user, the driver or the server's settings cannot be used; UNAVAILABLE_STORAGE
 */
export async function openDatabase(url: string, connect?: ConnectSqlServer): Promise<Database> {
  const settings = parseSqlServerUrl(url);
  const open = connect ?? (await loadDriver());
  const closing = new AbortController();
  const failover = { host: settings.host, patience: failoverTimeout, signal: closing.signal };
  const pool = createPool({
    connect: retryDuringFailover(async () => prepare(await open({ ...settings, timeouts })), failover),
    size: poolSize,
    patience: timeouts.connect,
    idle: 30_000,
  });
  const close = (): Promise<void> => {
    closing.abort();
    return pool.close();
  };
  const database = share({ ...pool, close }, { hands: 0 });
  try {
    await checkServer(pool);
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * Set once on each new connection: a failed statement rolls back its transaction, and the lock time-out is shorter than
 * the client's request time-out. No other setting persists, since `run` resets any that a statement sets.
 */
const sessionSettings: string = `SET XACT_ABORT ON; SET LOCK_TIMEOUT ${lockTimeout}; SET TRANSACTION ISOLATION LEVEL READ COMMITTED`;

async function prepare(connection: SqlServerConnection): Promise<SqlServerConnection> {
  try {
    await connection.batch(sessionSettings);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

// The database is looked up by name, because on Azure SQL Database DB_ID() differs from the id in sys.databases.
export const readServer = `
  SELECT CAST(SERVERPROPERTY('ProductMajorVersion') AS int), CAST(SERVERPROPERTY('EngineEdition') AS int),
    CAST(delayed_durability AS int)
  FROM sys.databases WHERE name = DB_NAME()`;

const azureEditions = [5, 8]; // Azure's version numbers say nothing about features
const forced = 2;

async function checkServer(pool: Pool): Promise<void> {
  const row = await readFirst(pool).catch((error) => {
    throw translateOpenError(error);
  });
  const [version, edition, durability] = row ?? [];
  if (!azureEditions.includes(Number(edition)) && Number(version) < 13) {
    throw new AttestryError("USAGE", "SQL Server 2016 or newer is required.");
  }
  if (durability === forced) {
    const message = "The database may lose committed data: set its DELAYED_DURABILITY to ALLOWED or DISABLED.";
    throw new AttestryError("USAGE", message);
  }
}

async function readFirst(pool: Pool): Promise<Row | undefined> {
  const connection = await pool.take();
  try {
    return (await connection.run(readServer, [])).rows[0];
  } finally {
    pool.give(connection, connection.isOpen);
  }
}

const begin = "BEGIN TRANSACTION";
const commit = "COMMIT TRANSACTION";
export const rollback = "IF @@TRANCOUNT > 0 ROLLBACK TRANSACTION";

/** Maximum attempts for a transaction when the server rolls it back as a deadlock victim. */
const maxRuns = 5;
/**
 * Maximum retries of one read after it meets a dead connection. After a server's restart, all idle connections are
 * dead.
 */
const maxDead = 8;

function share(pool: Pool, count: { hands: number }): Database {
  let open = true;
  count.hands += 1;

  async function translated<T>(act: () => Promise<T>, runs: number = maxRuns): Promise<T> {
    for (let left = runs - 1; ; left--) {
      if (!open) throw closedDatabase();
      try {
        return await act();
      } catch (error) {
        if (left > 0 && isUndone(error)) continue;
        throw translateError(error);
      }
    }
  }

  /** A connection is not reused after any error: its state is unknown. */
  async function withConnection<T>(use: (connection: SqlServerConnection) => Promise<T>): Promise<T> {
    const connection = await pool.take();
    try {
      const result = await use(connection);
      pool.give(connection, true);
      return result;
    } catch (error) {
      pool.give(connection, false);
      throw error;
    }
  }

  const ask = (text: string, values?: readonly unknown[]): Promise<Row[]> =>
    withConnection((connection) => askOn(connection, text, values));

  async function askAgain(text: string, values?: readonly unknown[]): Promise<Row[]> {
    for (let left = maxDead; ; left--) {
      try {
        return await ask(text, values);
      } catch (error) {
        if (left === 0 || !isDeadConnection(error)) throw error;
      }
    }
  }

  const querierOf = (connection: SqlServerConnection): Querier => ({
    query: (text, values) => askOn(connection, text, values),
  });

  return {
    kind: "sqlserver",
    errors,
    async lend(): Promise<Connection> {
      if (!open) throw closedDatabase();
      const connection = await pool.take();
      return {
        run: (text, values) => connection.run(text, values as readonly SqlValue[]),
        batch: (text) => connection.batch(text),
        begin: () => connection.batch(begin),
        commit: () => connection.batch(commit),
        rollBack: () => connection.batch(rollback),
        release: (isGood) => pool.give(connection, isGood),
      };
    },
    query: (text, values) => translated(() => ask(text, values)),
    read: (text, values) => translated(() => askAgain(text, values)),
    session: (use) => translated(() => withConnection((connection) => use(querierOf(connection))), 1),
    transaction: (use) =>
      translated(() =>
        withConnection(async (connection) => {
          await connection.batch(begin);
          try {
            const result = await use(querierOf(connection));
            await connection.batch(commit);
            return result;
          } catch (error) {
            // On a broken connection the server rolls back by itself; after a deadlock there is no transaction left.
            await connection.batch(rollback).catch(() => {}); // harmless: clean-up
            throw error;
          }
        }),
      ),
    share: () => share(pool, count),
    async close(): Promise<void> {
      if (!open) return;
      open = false;
      count.hands -= 1;
      if (count.hands === 0) await pool.close();
    },
  };
}

async function askOn(connection: SqlServerConnection, text: string, values: readonly unknown[] = []): Promise<Row[]> {
  return (await connection.run(text, values as readonly SqlValue[])).rows;
}
