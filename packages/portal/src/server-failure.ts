/** Converts a 5xx response into the error that a page shows. */
import { AttestryError } from "@attestry/core";

/**
 * Returns UNAVAILABLE_MISMATCH if the notary says that its stored data differs from its log, and UNAVAILABLE_SERVER for
 * any other failure. The two are told apart because a mismatch needs a repair, and retrying does not help.
 */
export async function serverFailure(response: Response): Promise<AttestryError> {
  const problem: { readonly code?: unknown } | null = await response.json().catch(() => null);
  return new AttestryError(problem?.code === "UNAVAILABLE_MISMATCH" ? "UNAVAILABLE_MISMATCH" : "UNAVAILABLE_SERVER");
}
