/** Converts a 5xx response into the error that a page shows. */
import { AttestryError } from "@attestry/core";

/** A notary that refuses data which differs from its log is not "unreachable": only a repair helps, not another try. */
export async function serverFailure(response: Response): Promise<AttestryError> {
  const problem: { readonly code?: unknown } | null = await response.json().catch(() => null);
  return new AttestryError(problem?.code === "UNAVAILABLE_MISMATCH" ? "UNAVAILABLE_MISMATCH" : "UNAVAILABLE_SERVER");
}
