/**
 * A read-only session with PostgreSQL, in which the text of a value depends on no setting of the server or the role.
 * Every statement runs in a transaction, and every setting ends with it. So nothing stays on a connection that a pool,
 * such as PgBouncer, gives to the application next.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { usageError } from "../guard-settings.ts";
import { createTableFault, maxBatchChars, type Row, rowLengthOf, unreadableSourceError } from "./snapshot.ts";

/** A connection of the driver, whose type parsers are off. Its errors have PostgreSQL's `code`, and no password. */
export interface PostgresConnection {
  query(text: string, values?: readonly unknown[]): Promise<Row[]>;
  close(): Promise<void>;
}

/** A query outside `begin` and `end` gets a transaction of its own. Errors have the driver's as their `cause`. */
export interface PostgresSession extends PostgresConnection {
  /** Whether the database's encoding is SQL_ASCII, in which text may be any bytes. */
  readonly isSqlAscii: boolean;
  /** The transaction's snapshot is taken by its first query; LOCK does not count as one. */
  begin(): Promise<void>;
  end(): Promise<void>;
}

const sessionSettings = [
  "TimeZone = 'UTC'",
  "DateStyle = 'ISO, YMD'",
  "IntervalStyle = 'postgres'",
  "extra_float_digits = 3",
  "bytea_output = 'hex'",
  "lc_monetary = 'C'",
  "search_path = pg_catalog",
  "quote_all_identifiers = off",
  "standard_conforming_strings = on",
  "jit = off",
  "row_security = off", // a policy that would hide rows is then an error
  "lock_timeout = '500ms'", // below deadlock_timeout, after which the server might end the other transaction
  // A guard that hangs must not hold its snapshot for ever, since that stops VACUUM from removing dead rows.
  "idle_in_transaction_session_timeout = '10min'",
];

export async function openSession(connect: () => Promise<PostgresConnection>): Promise<PostgresSession> {
  const fail = (error: unknown): never => {
    throw translateError(error);
  };
  const connection = await connect().catch(fail);
  let isInTransaction = false;
  let runningQueries = 0;
  let closing: Promise<void> | undefined;
  function send(text: string, values?: readonly unknown[]): Promise<Row[]> {
    runningQueries += 1;
    return connection
      .query(text, values)
      .catch(fail)
      .finally(() => runningQueries--);
  }
  async function end(): Promise<void> {
    if (!isInTransaction) return;
    isInTransaction = false;
    await send("ROLLBACK");
  }
  async function disconnect(): Promise<void> {
    // A pool keeps a connection that is handed back between transactions, and drops any other.
    if (runningQueries === 0) await end().catch(() => {}); // harmless: clean-up
    await connection.close().catch(() => {}); // harmless: clean-up
  }
  const close = (): Promise<void> => (closing ??= disconnect());
  try {
    const isSqlAscii = (await send("SHOW server_encoding"))[0]?.[0] === "SQL_ASCII";
    const setStatements = [...sessionSettings, `client_encoding = '${isSqlAscii ? "SQL_ASCII" : "UTF8"}'`].map(
      (setting) => `SET LOCAL ${setting}`,
    );
    const begin = async (): Promise<void> => {
      isInTransaction = true;
      await send(`BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; ${setStatements.join("; ")}`);
    };
    const query: PostgresSession["query"] = async (text, values) => {
      if (isInTransaction) return send(text, values);
      await begin();
      try {
        return await send(text, values);
      } finally {
        await end().catch(() => {}); // harmless: clean-up
      }
    };
    return { isSqlAscii, begin, end, query, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Ends a savepoint, and frees the locks that were taken since. */
export const rollbackSavepointSql = "ROLLBACK TO attempt; RELEASE attempt";

/**
 * Runs `work` in the open transaction, which stays usable if it fails.
 * @param successSql the statement to run if it succeeds
 * @throws `createTableFault`, unless the failure concerns the whole session
 */
export async function withSavepoint<T>(
  session: PostgresSession,
  work: () => Promise<T>,
  successSql: string = rollbackSavepointSql,
): Promise<T> {
  await session.query("SAVEPOINT attempt");
  const result = await work().catch((error: unknown) => rollBackAndThrow(session, error));
  await session.query(successSql);
  return result;
}

/** Returns to the savepoint after a failure, and throws it as `withSavepoint` does. */
export async function rollBackAndThrow(session: PostgresSession, error: unknown): Promise<never> {
  const code = String(sqlStateOf(error));
  // These classes are of the connection, the transaction, the server's resources and its operator.
  if (!/^[0-9A-Z]{5}$/.test(code) || /^(08|25|40|53|57P|EPIPE)/.test(code)) throw error;
  await session.query(rollbackSavepointSql);
  const { cause } = error as { cause: Error };
  const message =
    code === "55P03" ? "It is locked, as during a change of its definition" : `PostgreSQL says: ${cause.message}`;
  throw createTableFault(`${message}.`, cause);
}

/** Yields a query's rows through a cursor, inside a transaction. Each batch is fetched while the previous one is used. */
export async function* fetchBatches(
  session: PostgresConnection,
  query: string,
  maxBatchSize: number,
  values: readonly unknown[] = [],
): AsyncGenerator<readonly Row[]> {
  await session.query(`DECLARE guarded NO SCROLL CURSOR FOR ${query}`, values);
  const fetch = (count: number): Promise<Row[]> => {
    const rows = session.query(`FETCH ${count} FROM guarded`);
    rows.catch(() => {}); // harmless: awaited elsewhere; the query may fail before it is awaited
    return rows;
  };
  let requestedRows = 1;
  let next: Promise<Row[]> | undefined = fetch(requestedRows);
  while (next !== undefined) {
    const batch: Row[] = await next;
    const isLast = batch.length < requestedRows;
    const length = batch.reduce((sum, row) => sum + rowLengthOf(row), 0);
    requestedRows = Math.min(maxBatchSize, 4 * batch.length, Math.ceil((maxBatchChars * batch.length) / length));
    next = isLast ? undefined : fetch(requestedRows);
    if (batch.length > 0) yield batch;
  }
  await session.query("CLOSE guarded");
}

/** PostgreSQL's code of a session's error (its manual's Appendix A). */
export function sqlStateOf(error: unknown): unknown {
  return ((error as Error).cause as { code?: unknown } | undefined)?.code;
}

function translateError(cause: unknown): AttestryError {
  if (isAttestryError(cause)) return cause;
  const { code = "", message } = cause as { code?: string; message: string };
  if (code.startsWith("28") || /password must be a string/.test(message))
    return usageError(
      "PostgreSQL refuses the login. Check the user, and the password in PGPASSWORD or --password-file.",
    );
  if (code === "3D000") return usageError(`PostgreSQL says: ${message}.`);
  if (code === "42501") return new AttestryError("USAGE", `PostgreSQL says: ${message}.`, { cause });
  if (code === "55P03")
    return unreadableSourceError("a table is locked, as during a change of its definition. Try again later.", cause);
  if (/^[0-9A-Z]{5}$/.test(code) && !/^(08|57P|EPIPE)/.test(code)) return unreadableSourceError(`${message}.`, cause);
  return unreadableSourceError(`the connection to PostgreSQL failed or was lost (${message || code}).`, cause);
}
