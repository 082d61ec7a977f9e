/**
 * Maps PostgreSQL's errors to ours (SQLSTATE codes: PostgreSQL 18, appendix A). Only the cause's code and message are
 * kept: the driver attaches its client to errors, and the client has the password.
 */
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core";
import { createRefusalError, type RefusalReason } from "../shared/refusal-error.ts";
import { missingPrivilegeMessage } from "../shared/rights-sql.ts";
import type { DatabaseErrors } from "../shared/shared-database.ts";
import { createUnreachableError, withConnectionAdvice } from "../shared/unreachable-error.ts";
import { createTooWideError } from "../sql/column-widths.ts";

const messages = {
  FATAL_CORRUPT: "The database's content is damaged. Run attestry audit, then restore a backup.",
  FATAL_INTERNAL: "The database failed unexpectedly.",
} as const satisfies Partial<Record<ErrorCode, string>>;

const refusalReasonByState: Readonly<Record<string, RefusalReason>> = {
  "53100": "full",
  "42501": "denied",
  "55P03": "locked",
  "25006": "read-only",
};

/** A value is wider than its column, or than an index allows. */
const tooWideStates = ["22001", "54000"];

export const postgresErrors: DatabaseErrors = {
  translate: translateError,
  translateOpen: translateOpenError,
  isDuplicate: (error) => sqlStateOf(error) === "23505",
  isDeadlockVictim: (error) => sqlStateOf(error) === "40P01",
  isDeadConnection,
};

/**
 * Converts a query's error to UNAVAILABLE_STORAGE, FATAL_CORRUPT or FATAL_INTERNAL. Our own errors are returned
 * unchanged.
 */
function translateError(error: unknown): AttestryError {
  if (isAttestryError(error)) return error;
  const sqlState = sqlStateOf(error);
  const code = codeFor(sqlState);
  const cause = toPlainCause(error);
  const data = sqlState ? { sqlState } : {};
  const reason = refusalReasonByState[sqlState ?? ""];
  if (reason !== undefined) return createRefusalError(reason, cause, data);
  if (tooWideStates.includes(sqlState ?? "")) return createTooWideError(cause, data);
  if (code === "UNAVAILABLE_STORAGE") return createUnreachableError(cause, data);
  return new AttestryError(code, messages[code], { cause, data });
}

/**
 * Converts an error from opening the database. If the operator can correct it, the result is USAGE and says what to do.
 */
export function translateOpenError(error: unknown): AttestryError {
  if (isAttestryError(error) && error.data["sqlState"] === undefined) return withConnectionAdvice(error);
  const sqlState = sqlStateOf(error) ?? "";
  let hint: string | undefined;
  if (sqlState.startsWith("28")) {
    hint = "The database refuses this user or password. Set them in the address, or the password in PGPASSWORD.";
    // This code is also for a client that the server's rules do not admit, such as one from another network.
    if (sqlState === "28000") hint = `${hint} ${describeConnectionFailure(error) ?? ""}`.trim();
  } else if (sqlState === "3D000") {
    hint = "The server has no such database. Create it, then start again.";
  } else if (sqlState === "42501" || sqlState === "3F000") {
    hint = missingPrivilegeMessage; // a schema without permission is reported as missing
  } else if (isTlsError(error)) {
    hint = "The server's TLS certificate cannot be verified. Name the authority that issued it: sslrootcert=FILE.";
  }
  if (hint === undefined) return withConnectionAdvice(translateError(error), describeConnectionFailure(error));
  return new AttestryError("USAGE", hint, { cause: toPlainCause(error), data: sqlState ? { sqlState } : {} });
}

/** Undefined if neither the server nor a pooler accepted the connection. */
function describeConnectionFailure(error: unknown): string | undefined {
  if (!(error instanceof Error) || isAttestryError(error)) return undefined;
  if (sqlStateOf(error) !== undefined) return `It says: ${error.message}.`;
  if (error.message !== "Query read timeout") return undefined;
  return "It accepted a connection, and then did not answer. Behind PgBouncer, raise pool_size to 24 for each notary.";
}

/** Whether a statement may have been carried out although it failed: only a refusal by the server is definite. */
export function mayHaveExecuted(error: AttestryError): boolean {
  if (error.code !== "UNAVAILABLE_STORAGE" && error.code !== "FATAL_INTERNAL") return false;
  const { sqlState } = error.data;
  return typeof sqlState !== "string" || /^(08|57P|58|XX)/.test(sqlState);
}

/** Whether the connection was closed, as opposed to an unreachable or slow server. */
function isDeadConnection(error: unknown): boolean {
  const { code, message } = (error ?? {}) as { code?: unknown; message?: unknown };
  return (
    /^(ECONNRESET|EPIPE|57P01|57P02)$/.test(String(code)) ||
    /^Connection terminated unexp|not queryable/.test(String(message))
  );
}

function sqlStateOf(error: unknown): string | undefined {
  const code = isAttestryError(error) ? error.data["sqlState"] : (error as { code?: unknown } | null)?.code;
  return typeof code === "string" && /^[0-9A-Z]{5}$/.test(code) && !/^E[A-Z]{4}$/.test(code) ? code : undefined;
}

// SQLSTATE codes that mean "unavailable": a lost connection, no resources or a full disk, a server that is stopping,
// starting or timed out, locks, and a failover to a read-only copy.
const unavailableStates = /^(08|28|40|53|57|58030|55|25006|42501|3D000)/;
// SQLSTATE codes that mean "corrupt": broken pages and indexes; missing files, tables and columns; and rows that
// violate a constraint that this program respects.
const corruptStates = /^(XX001|XX002|58P01|42P01|42703|3F000|23)/;

function codeFor(sqlState: string | undefined): keyof typeof messages | "UNAVAILABLE_STORAGE" {
  if (sqlState === undefined || unavailableStates.test(sqlState)) return "UNAVAILABLE_STORAGE";
  return corruptStates.test(sqlState) ? "FATAL_CORRUPT" : "FATAL_INTERNAL";
}

function isTlsError(error: unknown): boolean {
  const { code, message } = (error ?? {}) as { code?: unknown; message?: unknown };
  return /CERT|^ERR_TLS|^ERR_SSL|^UNABLE_TO/.test(String(code)) || /does not support SSL/.test(String(message));
}

function toPlainCause(error: unknown): Error {
  if (!(error instanceof Error)) return new Error("an unknown error");
  const code = (error as NodeJS.ErrnoException).code;
  return new Error([code, error.message].filter(Boolean).join(": "));
}
