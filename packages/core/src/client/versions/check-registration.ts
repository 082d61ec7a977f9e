/** Decides whether an issuer may register a file: withdrawn content stays withdrawn, and an entry has one successor. */
import { decodeHex, encodeHex } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import type { Statement } from "../../statement/statement.ts";
import type { EntrySummary } from "../api-types.ts";
import { maxLookedUp } from "../look-up.ts";
import { type EntrySource, hasEnded, leafHashHexOf, mayBeInForce } from "./entry-source.ts";

/** The most revocations and replacements of one entry that are read. */
export const maxEndings = 16;

/**
 * A statement that the log already has always passes, so a request whose answer was lost can be repeated.
 * @throws CONFLICT_EXISTS for a second successor; POLICY_WITHDRAWN
 */
export async function checkMayRegister(source: EntrySource, statement: Statement): Promise<void> {
  const { digest, issuer, relation } = statement;
  if (relation?.kind === "revokes") return;

  const endings = relation === undefined ? [] : await source.list({ relatesTo: relation.target, issuer }, maxEndings);
  checkOneSuccessor(endings, digest);

  await checkNotWithdrawn(source, statement);
}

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
      ? "Notarize the new file with --force and its record number"
      : "Replace the newest version";
  const message = `The earlier file was already ${describeEnding(ending)}, so nothing was registered. ${remedy}.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/**
 * Content is withdrawn if its issuer has revoked or replaced it, and has no entry of it left in force. A sealed copy
 * follows its original, unless the original was never registered.
 * @throws POLICY_WITHDRAWN
 */
async function checkNotWithdrawn(source: EntrySource, statement: Statement): Promise<void> {
  const { digest, original, issuer } = statement;
  const ownEntries = await listDeciding(source, digest, issuer);
  if (ownEntries.some(({ leafHash }) => leafHash === leafHashHexOf(statement))) return;

  const originalEntries = original === undefined ? [] : await listDeciding(source, original, issuer);
  const entries = originalEntries.length > 0 ? originalEntries : ownEntries;
  if (entries.length === 0 || entries.some(mayBeInForce)) return;

  const ended = entries.find(hasEnded);
  const endings = ended ? await source.list({ relatesTo: decodeHex(ended.leafHash), issuer }, maxEndings) : entries;
  const ending = endings.at(-1);
  const fate = ending === undefined ? "revoked or replaced" : describeEnding(ending);
  throw new AttestryError("POLICY_WITHDRAWN", `This content was ${fate}, so it was not registered again.`);
}

/** The issuer's entries of the content. If the newest one may be in force, that entry decides, and no others are read. */
async function listDeciding(source: EntrySource, digest: Uint8Array, issuer: string): Promise<readonly EntrySummary[]> {
  const newest = await source.list({ digest, issuer }, 1);
  return newest.every(mayBeInForce) ? newest : source.list({ digest, issuer }, maxLookedUp);
}

/** For example: revoked by entry 5 (issued in error). */
function describeEnding({ index, relation }: EntrySummary): string {
  return `${relation?.kind === "revokes" ? "revoked" : "replaced"} by entry ${index} (${relation?.reason})`;
}
