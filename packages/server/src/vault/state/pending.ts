/** Events that wait in the catalogue for their log entry. Anybody with write access to the catalogue can add one. */
import {
  custodyContentType,
  equalBytes,
  isAttestryError,
  parseCustodyEvent,
  parseStatement,
  sha256,
} from "@attestry/core";
import type { CustodyRow } from "../catalogue/catalogue.ts";

/** Whether the row has an event of its object with the notary's statement about it. The log checks the signature. */
export function isOwnEvent(
  row: Omit<CustodyRow, "entryIndex">,
  isOwnKey: (thumbprint: Uint8Array) => boolean,
): boolean {
  try {
    const { key, contentType, digest } = parseStatement(row.statement);
    const { objectId, sequence } = parseCustodyEvent(row.event);
    const isOwn = isOwnKey(key.thumbprint) && contentType === custodyContentType;
    return isOwn && equalBytes(digest, sha256(row.event)) && objectId === row.objectId && sequence === row.sequence;
  } catch (error) {
    if (isAttestryError(error)) return false;
    throw error;
  }
}
