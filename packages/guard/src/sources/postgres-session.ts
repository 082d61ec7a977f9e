/** A read-only session with PostgreSQL, in which the text of a value depends on no setting of the server or the role. */
import { type AttestryError, isAttestryError } from "@attestry/core";
import { usage } from "../settings.ts";
import { type Row, unreadable } from "./source.ts";

/** A connection of the driver, whose type parsers are off. Its errors have PostgreSQL's `code`, and no password. */
export interface PostgresConnection {
  query(text: string, values?: readonly unknown[]): Promise<Row[]>;
  close(): Promise<void>;
}

const settings = [
  "default_transaction_read_only = on",
  "client_encoding = 'UTF8'",
  "TimeZone = 'UTC'",
  "DateStyle = 'ISO, YMD'",
  "IntervalStyle = 'postgres'",
  "extra_float_digits = 3",
  "bytea_output = 'hex'",
  "lc_monetary = 'C'",
  "search_path = pg_catalog",
  "quote_all_identifiers = off",
  "row_security = off", // a policy that would hide rows is then an error
  "lock_timeout = '5s'",
  // A guard that hangs must not hold its snapshot for ever, since that stops VACUUM from removing dead rows.
  "idle_in_transaction_session_timeout = '10min'",
];

/** The session's errors are `AttestryError`s, whose `cause` is the driver's. */
export async function openSession(connect: () => Promise<PostgresConnection>): Promise<PostgresConnection> {
  const fail = (error: unknown): never => {
    throw translate(error);
  };
  const connection = await connect().catch(fail);
  let closing: Promise<void> | undefined;
  const session: PostgresConnection = {
    query: (text, values) => connection.query(text, values).catch(fail),
    close: () => (closing ??= connection.close().catch(() => {})), // harmless: clean-up
  };
  try {
    await session.query(settings.map((setting) => `SET ${setting}`).join("; "));
    return session;
  } catch (error) {
    await session.close();
    throw error;
  }
}

/** PostgreSQL's code of a session's error (its manual's Appendix A). */
export function sqlStateOf(error: unknown): unknown {
  return ((error as Error).cause as { code?: unknown } | undefined)?.code;
}

function translate(cause: unknown): AttestryError {
  if (isAttestryError(cause)) return cause;
  const { code = "", message } = cause as { code?: string; message: string };
  if (code.startsWith("28") || /password must be a string/.test(message))
    return usage("PostgreSQL refuses the login. Check the user, and the password in PGPASSWORD or --password-file.");
  if (code === "3D000") return usage(`PostgreSQL says: ${message}.`);
  if (code === "42501") return usage(`PostgreSQL says: ${message}. The login needs SELECT on the guarded tables.`);
  if (code === "55P03") return unreadable("a table is locked, as during a change of its definition. Try again later.");
  if (/^[0-9A-Z]{5}$/.test(code) && !/^(08|57P|EPIPE)/.test(code)) return unreadable(`${message}.`, cause);
  return unreadable(`the connection to PostgreSQL failed or was lost (${message || code}).`, cause);
}
