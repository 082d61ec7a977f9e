/** The error for a database that cannot be reached. */
import { AttestryError } from "@attestry/core";
import { describeTlsError } from "@attestry/core/internal/tls-error";

const unreachableMarker = "unreachable";

/** @param data the server's own code, if there is one */
export function createUnreachableError(cause: Error, data: AttestryError["data"]): AttestryError {
  const message = "The database cannot be reached, or refuses temporarily. No partial write occurred.";
  return new AttestryError("UNAVAILABLE_STORAGE", message, { cause, data: { ...data, storage: unreachableMarker } });
}

/**
 * Adds the system's error code and advice for the operator to the error for an unreachable database. Other errors are
 * unchanged.
 */
export function withConnectionAdvice(
  error: AttestryError,
  hint = "Check that its server is running, and the host and port in the address.",
): AttestryError {
  if (error.data["storage"] !== unreachableMarker) return error;
  const { code, cause, data } = error;
  const tlsProblem = describeTlsError(cause);
  if (tlsProblem !== undefined) return new AttestryError(code, `The database ${tlsProblem}`, { cause, data });
  const [reason] = /^E[A-Z_]{3,}\b/.exec(cause instanceof Error ? cause.message : "") ?? [];
  const problem = `The database cannot be reached, or refuses temporarily${reason === undefined ? "" : ` (${reason})`}.`;
  return new AttestryError(code, `${problem} ${hint}`, { cause, data });
}
