/**
 * Maps SQL Server's errors to ours (numbers: "Database Engine events and errors"; for Azure SQL "Troubleshoot
 * connectivity"). Of the original error only the number and message are kept, without any row values that the message
 * quotes.
 */
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core";
import { createRefusalError, type RefusalReason } from "../shared/refusal-error.ts";
import { missingPrivilegeMessage } from "../shared/rights-sql.ts";
import type { DatabaseErrors } from "../shared/shared-database.ts";
import { createUnreachableError, withConnectionAdvice } from "../shared/unreachable-error.ts";
import { createTooWideError } from "../sql/column-widths.ts";
import type { ConnectionError } from "./sqlserver-driver.ts";

const messages = {
  FATAL_CORRUPT: "The database's content is damaged. Run attestry audit, then restore a backup.",
  FATAL_INTERNAL: "The database failed unexpectedly.",
} as const satisfies Partial<Record<ErrorCode, string>>;

// Errors that indicate damage: violated constraints (unique, not null, check), which this program never violates
// itself; missing tables and columns; unreadable pages.
const corruptNumbers = new Set([2627, 2601, 547, 515, 207, 208, 605, 823, 824, 825]);

// Errors of the program itself: syntax, types, arguments. Errors in neither of these two sets may be temporary.
const internalNumbers = new Set([102, 105, 137, 156, 201, 206, 245, 257, 402, 529, 8114, 8144, 8178]);

/** A value is wider than its column, or than an index allows. */
const tooWideNumbers = [1946, 2628, 8152];

// 40544 and 40552 are Azure SQL's limits of size and of log space. 334: OUTPUT is refused on a table that has a trigger.
const refusalNumbers: Readonly<Record<RefusalReason, readonly number[]>> = {
  "log-full": [9002, 40552],
  full: [1101, 1105, 40544],
  denied: [229, 230, 262, 297, 300, 916, 1088, 2760, 15247],
  locked: [1222],
  "read-only": [3906],
  trigger: [334],
};

function refusalReasonOf(sqlError: number | undefined): RefusalReason | undefined {
  return (Object.keys(refusalNumbers) as RefusalReason[]).find((reason) =>
    refusalNumbers[reason].includes(sqlError ?? 0),
  );
}

/** The victim of a deadlock, and a snapshot conflict: the transaction was rolled back, and may be run again. */
const deadlockNumbers = new Set([1205, 3960]);

// Definite refusals: the whole statement was rolled back (SET XACT_ABORT ON), and the session continues.
const definiteNumbers = new Set([
  ...corruptNumbers,
  ...internalNumbers,
  ...deadlockNumbers,
  ...tooWideNumbers,
  ...[229, 262, 334, 1101, 1105, 1204, 1222, 3906, 9002],
]);

export const sqlServerErrors: DatabaseErrors = {
  translate: translateError,
  translateOpen: translateOpenError,
  isDuplicate,
  isDeadlockVictim,
  isDeadConnection,
};

/**
 * Converts a query's error to UNAVAILABLE_STORAGE, FATAL_CORRUPT or FATAL_INTERNAL. Our own errors are returned
 * unchanged.
 */
export function translateError(error: unknown): AttestryError {
  if (isAttestryError(error)) return error;
  const sqlError = sqlErrorNumberOf(error);
  const code = codeFor(error, sqlError);
  const cause = toPlainCause(error);
  const data = dataOf(sqlError);
  const reason = refusalReasonOf(sqlError);
  if (reason !== undefined) return createRefusalError(reason, cause, data);
  if (tooWideNumbers.includes(sqlError ?? 0)) return createTooWideError(cause, data);
  if (code === "UNAVAILABLE_STORAGE") return createUnreachableError(cause, data);
  return new AttestryError(code, messages[code], { cause, data });
}

function codeFor(error: unknown, sqlError: number | undefined): keyof typeof messages | "UNAVAILABLE_STORAGE" {
  if (error instanceof TypeError) return "FATAL_INTERNAL"; // an invalid parameter
  if (sqlError === undefined) return "UNAVAILABLE_STORAGE";
  if (corruptNumbers.has(sqlError)) return "FATAL_CORRUPT";
  return internalNumbers.has(sqlError) ? "FATAL_INTERNAL" : "UNAVAILABLE_STORAGE";
}

/**
 * Converts an error from opening the database. If the operator can correct it, the result is USAGE and says what to do.
 */
export function translateOpenError(error: unknown): AttestryError {
  if (isAttestryError(error) && error.data["sqlError"] === undefined) return withConnectionAdvice(error);
  const sqlError = sqlErrorNumberOf(error);
  const hint = hintFor(error, sqlError);
  return hint === undefined
    ? withConnectionAdvice(translateError(error))
    : new AttestryError("USAGE", hint, { cause: toPlainCause(error), data: dataOf(sqlError) });
}

function hintFor(error: unknown, sqlError: number | undefined): string | undefined {
  const { code } = (error ?? {}) as ConnectionError;
  if (code === "EENCRYPT") return "The server does not support this encryption. Try encrypt=strict.";
  if (isTlsError(error)) {
    return "The server's TLS certificate cannot be verified. Name the authority that issued it: sslrootcert=FILE.";
  }
  if (sqlError === undefined) {
    return code === "EFEDAUTH" || error instanceof AggregateError
      ? "Entra ID returned no token for the database. docs/reference/deployment.md#azure-credentials lists where this program's identity is read from."
      : undefined;
  }
  if (sqlError === 18452)
    return "The server does not accept this Windows login. Check its domain and password. Only NTLM works, without Extended Protection; otherwise use a SQL login.";
  if ([18456, 18470, 18487, 18488].includes(sqlError)) {
    return "The database refuses this user or password. Set them in the address, or the password in SQLCMDPASSWORD.";
  }
  if ([4060, 911].includes(sqlError))
    return "The server has no such database for this user. Create it, then start again.";
  if (sqlError === 40615) return "The server's firewall blocks this machine. Add a rule for its address.";
  return refusalReasonOf(sqlError) === "denied" ? missingPrivilegeMessage : undefined;
}

/** Whether a failed statement may nevertheless have been executed, or may still be running. */
export function mayHaveExecuted(error: AttestryError): boolean {
  if (error.code !== "UNAVAILABLE_STORAGE" && error.code !== "FATAL_INTERNAL") return false;
  const { sqlError } = error.data;
  return typeof sqlError !== "number" || !definiteNumbers.has(sqlError);
}

/** Whether the server rolled the transaction back in favour of another, so that it should be run again. */
function isDeadlockVictim(error: unknown): boolean {
  return deadlockNumbers.has(sqlErrorNumberOf(error) ?? 0);
}

/** Whether an error says that a row exists already. */
function isDuplicate(error: unknown): boolean {
  return [2627, 2601].includes(sqlErrorNumberOf(error) ?? 0);
}

/** Whether the connection was closed or the database is failing over, as opposed to an unreachable or slow server. */
function isDeadConnection(error: unknown): boolean {
  if (isAttestryError(error)) return false; // no connection was available
  const { code } = (error ?? {}) as ConnectionError;
  // 596: the session was killed. 6005: the server is shutting down.
  return (
    /^(ECLOSE|ESOCKET|ECONNRESET|EPIPE|EINVALIDSTATE)$/.test(String(code)) ||
    [596, 6005].includes(sqlErrorNumberOf(error) ?? 0) ||
    isFailingOver(error)
  );
}

/** Whether Azure SQL is moving the database to another machine, or is too busy ("Transient fault error codes"). */
export function isFailingOver(error: unknown): boolean {
  return [615, 926, 4221, 40197, 40613, 40501, 49918, 49919, 49920].includes(sqlErrorNumberOf(error) ?? 0);
}

export function sqlErrorNumberOf(error: unknown): number | undefined {
  const number = isAttestryError(error) ? error.data["sqlError"] : (error as ConnectionError | null)?.number;
  return typeof number === "number" ? number : undefined;
}

function dataOf(sqlError: number | undefined): { sqlError?: number } {
  return sqlError === undefined ? {} : { sqlError };
}

function isTlsError(error: unknown): boolean {
  for (let cause = error, depth = 0; cause instanceof Error && depth < 5; cause = cause.cause, depth++) {
    const code = String((cause as NodeJS.ErrnoException).code);
    if (/CERT|^ERR_TLS|^ERR_SSL|^UNABLE_TO|^SELF_SIGNED/.test(code)) return true;
  }
  return false;
}

function toPlainCause(error: unknown): Error {
  if (!(error instanceof Error)) return new Error("an unknown error");
  if (isAttestryError(error)) return error;
  const { number, code, message } = error as ConnectionError;
  const [messageWithoutValues] = message.split(/The duplicate key value|Truncated value/);
  return new Error([number ?? code, messageWithoutValues].filter(Boolean).join(": "));
}
