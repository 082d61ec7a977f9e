/**
 * A connection pool for one PostgreSQL database (`pg` 8, loaded on demand), shared by all stores of a process.
 * Everything is in the schema `attestry`. Rows are arrays, with numbers and bytes already parsed from text.
 */
import { AttestryError } from "@attestry/core";
import type { ClientBase, Pool, PoolConfig, QueryArrayConfig, QueryConfig } from "pg";
import { loadAddOn } from "../../system/add-ons.ts";
import { createDatabaseHandle } from "../shared/database-handle.ts";
import {
  type Connection,
  type Database,
  type DatabaseOptions,
  defaultSilenceLimitMs,
  type PositionalRow,
  type StatementResult,
} from "../shared/shared-database.ts";
import { checkOwnSessions } from "./check-own-sessions.ts";
import { postgresErrors, translateOpenError } from "./postgres-errors.ts";
import { type DatabaseSettings, parseDatabaseUrl } from "./postgres-url.ts";

/** Connections per process, at most. Few enough that even the smallest cloud database can serve several processes. */
const poolSize = 8;
/**
 * In milliseconds. The client's time-out (`query`) is longer than the server's (`statement`), so when the client's
 * expires, the connection is dead.
 */
const timeoutsMs = { connect: 5000, lock: 3000, statement: 15_000, query: 20_000 };
/** They are sent as statements, because a pooler such as PgBouncer refuses or drops them as startup parameters. */
const sessionSettings = [
  "search_path = attestry",
  "synchronous_commit = on", // a commit returns once it is durable, whatever the server's default is
  "client_min_messages = warning",
  `lock_timeout = ${timeoutsMs.lock}`,
  `statement_timeout = ${timeoutsMs.statement}`,
  // The server drops a client whose machine has not answered for 20 seconds, even in the middle of a statement.
  "tcp_keepalives_idle = 10",
  "tcp_keepalives_interval = 5",
  "tcp_keepalives_count = 2",
  "tcp_user_timeout = 20000",
];

/**
 * Connects, and checks that the server's settings make commits durable. `data.sqlState` of its errors is
 * PostgreSQL's code, if there is one.
 * @throws USAGE when the address, the user or the server's settings cannot be used; UNAVAILABLE_STORAGE when it cannot
 *   be reached
 */
export async function openDatabase(url: string, options: DatabaseOptions = {}): Promise<Database> {
  const settings = parseDatabaseUrl(url);
  const pg = loadAddOn<typeof import("pg")>("postgres", "pg");
  const pool = new pg.Pool(toPoolConfig(settings, options.silenceLimitMs));
  pool.on("error", ignore); // a connection that breaks while idle is replaced; the next query reports the error
  const connections = { acquire: (timeoutMs?: number) => acquireConnection(pool, timeoutMs), close: () => pool.end() };
  const database = createDatabaseHandle({
    kind: "postgres",
    errors: postgresErrors,
    maxAttempts: 1,
    maxDeadConnectionRetries: 3,
    ...connections,
    ...options,
  });
  try {
    await checkServer(pool);
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

function toPoolConfig(
  { host, port, user, password, database, tls }: DatabaseSettings,
  silenceLimitMs = defaultSilenceLimitMs,
): PoolConfig {
  return {
    host,
    port,
    database,
    ...(user === undefined ? {} : { user }),
    ...(password === undefined ? {} : { password }),
    // `host` is what the certificate is checked against. The driver passes it on by itself only for a host name, not
    // for an IP address.
    ssl: tls === false ? false : { ...tls, host, rejectUnauthorized: true },
    application_name: "attestry",
    max: poolSize,
    keepAlive: true,
    idleTimeoutMillis: 30_000,
    connectionTimeoutMillis: timeoutsMs.connect,
    query_timeout: timeoutsMs.query,
    onConnect: (client) => applySessionSettings(client, silenceLimitMs),
    types: { getTypeParser: getParserForType as NonNullable<PoolConfig["types"]>["getTypeParser"] },
  };
}

/** The pool hands a connection out only after this has succeeded. */
function applySessionSettings(client: ClientBase, silenceLimitMs: number): Promise<unknown> {
  // Without a listener, a connection that breaks between two queries would end the process. It is added this early
  // because the server can end a connection in the same packet that accepts it, before `pool.connect` has resolved.
  client.on("error", ignore).on("notice", recordStandbyWarning);
  const settings = [...sessionSettings, `idle_in_transaction_session_timeout = ${silenceLimitMs}`];
  const text = settings.map((setting) => `SET ${setting}`).join("; ");
  const query: QueryConfig & { query_timeout: number } = { text, query_timeout: timeoutsMs.connect };
  return client.query(query);
}

async function checkServer(pool: Pool): Promise<void> {
  try {
    await checkOwnSessions(pool);
    const { rows } = await pool.query<{ fsync: string; pages: string; commit: string; version: number }>(
      `SELECT current_setting('fsync') AS fsync, current_setting('full_page_writes') AS pages,
        current_setting('synchronous_commit') AS commit, current_setting('server_version_num')::int AS version`,
    );
    const [row] = rows;
    if (row === undefined || row.version < 130_000) {
      throw new AttestryError("USAGE", "PostgreSQL 13 or newer is required.");
    }
    if (row.fsync === "on" && row.pages === "on" && row.commit !== "off") return;
    const message = "The server may lose committed data: set fsync, full_page_writes and synchronous_commit to on.";
    throw new AttestryError("USAGE", message);
  } catch (error) {
    throw translateOpenError(error);
  }
}

async function acquireConnection(pool: Pool, timeoutMs = timeoutsMs.query): Promise<Connection> {
  const client = await pool.connect();
  const run = (text: string, values: readonly unknown[]): Promise<StatementResult> =>
    send(client, { text, values: [...values], rowMode: "array", query_timeout: timeoutMs });
  return {
    run,
    query: (text, values) => queryPrepared(client, text, values),
    runBatch: (text) => client.query(text),
    begin: () => run("BEGIN", []),
    commit: () => run("COMMIT", []),
    rollBack: () => run("ROLLBACK", []),
    release: (isReusable) => client.release(!isReusable),
  };
}

const ignore = (): void => {};

/** Connections whose last commit is durable on the server, but perhaps not on its standby. */
const unconfirmedClients = new WeakSet<ClientBase>();

/**
 * PostgreSQL answers a commit with success and a warning when its wait for the synchronous standby was cancelled
 * (src/backend/replication/syncrep.c). The warning is recognized by the name of the function that issued it, because
 * its text may be translated.
 */
function recordStandbyWarning(this: ClientBase, { routine }: { readonly routine?: string | undefined }): void {
  if (routine === "SyncRepWaitForLSN") unconfirmedClients.add(this);
}

const statementNames = new Map<string, string>();

async function queryPrepared(
  client: ClientBase,
  text: string,
  values: readonly unknown[] = [],
): Promise<PositionalRow[]> {
  const name = statementNames.get(text) ?? `a${statementNames.size}`;
  statementNames.set(text, name);
  return (await send(client, { name, text, values: [...values], rowMode: "array" })).rows;
}

async function send(
  client: ClientBase,
  query: QueryArrayConfig & { query_timeout?: number },
): Promise<StatementResult> {
  const { rows, fields, rowCount } = await client.query(query);
  if (!unconfirmedClients.has(client))
    return { rows, columns: fields.map(({ name }) => name), affectedRows: rowCount ?? 0 };
  throw new AttestryError("UNAVAILABLE_STORAGE", "The database's standby did not confirm what was written.");
}

const int8Oid = 20;
const byteaOid = 17;
const integerOids = new Set([21, 23, 26]);

/**
 * Returns the function that parses a PostgreSQL type from the text that the server sends. Values of other types stay
 * text.
 */
function getParserForType(oid: number): (text: string) => unknown {
  if (oid === byteaOid) return parseBytes;
  if (oid === int8Oid) return parseInteger;
  if (integerOids.has(oid)) return Number;
  if (oid === 16) return (text) => text === "t";
  return (text) => text;
}

/** Parses a `byteaOid` value: `\x` and hexadecimal digits (`bytea_output` = hex, the default). */
function parseBytes(text: string): Uint8Array {
  const { buffer, byteOffset, length } = Buffer.from(text.slice(2), "hex");
  return new Uint8Array(buffer, byteOffset, length);
}

function parseInteger(text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value)) return value;
  throw new AttestryError("FATAL_CORRUPT", "The database has a number that no version of this program writes.");
}
