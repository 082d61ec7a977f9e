/** Asks the server by content, so that a file that was moved is not stored twice, and an erased file not again. */
import { AttestryError, encodeHex } from "@attestry/core";
import type { EarlierUploads, VaultClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";

/** A server before 0.7.0 cannot be asked. The journal then still knows the files that have not moved. */
export function fetchEarlierUploads(vault: VaultClient, digest: Uint8Array): Promise<EarlierUploads> {
  return vault
    .findEarlierUploads(encodeHex(digest))
    .catch(fallbackIf(hasCode("NOT_FOUND"), { objects: [], isErased: false }));
}

export function erasedError(path: string): AttestryError {
  const message = `${path} was not stored, because a stored file with the same content was erased. If the content should be stored again, add --force.`;
  return new AttestryError("POLICY_ERASED", message, { data: { path } });
}
