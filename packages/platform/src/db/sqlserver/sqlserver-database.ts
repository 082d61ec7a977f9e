/**
 * A database on SQL Server 2016 or newer, Azure SQL Database or Azure SQL Managed Instance, shared by all stores of a
 * process. Everything is in the schema `attestry`.
 */
import { AttestryError } from "@attestry/core";
import { createDatabaseHandle } from "../shared/database-handle.ts";
import type { Connection, Database, DatabaseOptions, PositionalRow } from "../shared/shared-database.ts";
import { withConnectionAdvice } from "../shared/unreachable-error.ts";
import { type ConnectionPool, createConnectionPool } from "./connection-pool.ts";
import { retryDuringFailover } from "./failover.ts";
import { type ConnectSqlServer, loadDriver, type SqlServerConnection, type SqlValue } from "./sqlserver-driver.ts";
import { sqlServerErrors, translateOpenError } from "./sqlserver-errors.ts";
import { parseSqlServerUrl, type SqlServerSettings } from "./sqlserver-url.ts";

/** Maximum connections per process. It is low enough that several processes fit even the smallest cloud server. */
const poolSize = 8;
/** Milliseconds. Connecting may take longer than with a local server: a token may have to be fetched first. */
const timeoutsMs = { connect: 15_000, request: 20_000 };
const lockTimeoutMs = 3000;
const failoverTimeoutMs = 60_000;

/**
 * Connects, and checks that the server's settings make commits durable. `data.sqlError` of its errors is
 * SQL Server's number, if there is one.
 * @param connect replaces the installed driver's function for connecting; only tests pass it
 * @throws USAGE when the address, the user, the driver or the server's settings cannot be used; UNAVAILABLE_STORAGE
 */
export async function openDatabase(
  url: string,
  connect?: ConnectSqlServer,
  options: DatabaseOptions = {},
): Promise<Database> {
  const settings = parseSqlServerUrl(url);
  const openConnection = connect ?? (await loadDriver());
  const closeController = new AbortController();
  const failover = { host: settings.host, timeoutMs: failoverTimeoutMs, signal: closeController.signal };
  const pool = createConnectionPool({
    connect: retryDuringFailover(
      async () => applySessionSettings(await openConnection({ ...settings, timeouts: timeoutsMs })),
      failover,
    ),
    maxConnections: poolSize,
    connectTimeoutMs: failoverTimeoutMs + timeoutsMs.connect + timeoutsMs.request,
    queueTimeoutMs: timeoutsMs.connect,
    idleTimeoutMs: 30_000,
  });
  const close = (): Promise<void> => {
    closeController.abort();
    return pool.close();
  };
  const database = createDatabaseHandle({
    kind: "sqlserver",
    errors: sqlServerErrors,
    maxAttempts: 5,
    maxDeadConnectionRetries: poolSize,
    acquire: () => acquireConnection(pool),
    close,
    ...options,
  });
  try {
    await checkServer(pool, settings);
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
const sessionSettings: string = `SET XACT_ABORT ON; SET LOCK_TIMEOUT ${lockTimeoutMs}; SET TRANSACTION ISOLATION LEVEL READ COMMITTED`;

async function applySessionSettings(connection: SqlServerConnection): Promise<SqlServerConnection> {
  try {
    await connection.batch(sessionSettings);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

// The database is looked up by name, because on Azure SQL Database DB_ID() differs from the id in sys.databases.
export const serverInfoQuery = `
  SELECT CAST(SERVERPROPERTY('ProductMajorVersion') AS int), CAST(SERVERPROPERTY('EngineEdition') AS int),
    CAST(delayed_durability AS int)
  FROM sys.databases WHERE name = DB_NAME()`;

const azureEditions = [5, 8]; // Azure's version numbers say nothing about features
const delayedDurabilityForced = 2;

const instanceHint =
  "Check the instance's name, that it has TCP/IP enabled, and that the service SQL Server Browser answers on UDP port 1434. Or write HOST:PORT in the address.";

async function checkServer(pool: ConnectionPool, { instance }: SqlServerSettings): Promise<void> {
  const row = await readServerInfo(pool).catch((error) => {
    const openError = translateOpenError(error);
    throw instance === undefined ? openError : withConnectionAdvice(openError, instanceHint);
  });
  const [version, edition, durability] = row ?? [];
  if (!azureEditions.includes(Number(edition)) && Number(version) < 13) {
    throw new AttestryError("USAGE", "SQL Server 2016 or newer is required.");
  }
  if (durability === delayedDurabilityForced) {
    const message = "The database may lose committed data: set its DELAYED_DURABILITY to ALLOWED or DISABLED.";
    throw new AttestryError("USAGE", message);
  }
}

async function readServerInfo(pool: ConnectionPool): Promise<PositionalRow | undefined> {
  const connection = await pool.acquire();
  try {
    return (await connection.run(serverInfoQuery, [])).rows[0];
  } finally {
    pool.release(connection, connection.isOpen);
  }
}

export const rollbackSql = "IF @@TRANCOUNT > 0 ROLLBACK TRANSACTION"; // after a deadlock there is no transaction left

async function acquireConnection(pool: ConnectionPool): Promise<Connection> {
  const connection = await pool.acquire();
  const run = (text: string, values: readonly unknown[] = []) => connection.run(text, values as readonly SqlValue[]);
  return {
    run,
    query: async (text, values) => (await run(text, values)).rows,
    runBatch: (text) => connection.batch(text),
    begin: () => connection.batch("BEGIN TRANSACTION"),
    commit: () => connection.batch("COMMIT TRANSACTION"),
    rollBack: () => connection.batch(rollbackSql),
    release: (isReusable) => pool.release(connection, isReusable),
  };
}
