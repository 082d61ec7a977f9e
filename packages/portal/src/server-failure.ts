/** Converts a 5xx response into the error that a page shows. */
import { AttestryError } from "@attestry/core";

/**
 * Returns the notary's own code if its stored data differs from its log or its storage refuses writes, since then its
 * operator must act. Any other failure is UNAVAILABLE_SERVER.
 */
export async function serverFailure(response: Response): Promise<AttestryError> {
  const problem: { readonly code?: unknown } | null = await response.json().catch(() => null); // harmless: reported
  const known = (["UNAVAILABLE_MISMATCH", "UNAVAILABLE_STORAGE"] as const).find((code) => code === problem?.code);
  return new AttestryError(known ?? "UNAVAILABLE_SERVER");
}
