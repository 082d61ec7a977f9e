/** An entry has at most one successor. The server enforces the rule, and clients check it before they sign anything. */
import { encodeHex } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import type { EntrySummary } from "../api-types.ts";

/**
 * An entry that was revoked or replaced cannot be replaced by other content.
 * @param endings the statements that revoke or replace the entry, newest first
 * @throws CONFLICT_EXISTS
 */
export function checkOneSuccessor(endings: readonly EntrySummary[], replacement: Uint8Array): void {
  const isSameReplacement = ({ relation, hash }: EntrySummary): boolean =>
    relation?.kind === "supersedes" && hash === encodeHex(replacement);
  const ending = endings.at(-1);
  if (ending === undefined || endings.some(isSameReplacement)) return;

  const remedy =
    ending.relation?.kind === "revokes"
      ? "Notarize the new file by itself, under the same record number"
      : "Replace the newest version";
  const message = `The earlier file was already ${describeEnding(ending)}, so nothing was registered. ${remedy}.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/** For example: revoked by entry 5 (issued in error). */
export function describeEnding({ index, relation }: EntrySummary): string {
  return `${relation?.kind === "revokes" ? "revoked" : "replaced"} by entry ${index} (${relation?.reason})`;
}
