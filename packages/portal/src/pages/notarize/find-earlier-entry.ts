/** Looks for an existing log entry with the same content as a file that was just signed. */
import { encodeHex, leafHash, parseStatement } from "@attestry/core";
import { collectEntries, type EntrySummary, maxLookedUp, type NotaryClient } from "@attestry/core/client";
import { hasEnded } from "@attestry/core/internal/versions";
import type { SignedEntry } from "./journal.ts";

/**
 * The best match: prefers the same issuer, then the same record number, then the newest entry. Undefined when there is
 * none, or when the statement itself is in the log and only its answer was lost. The signer's own
 * withdrawn entries are no match: the notary refuses their content, and the user is then asked about that.
 */
export async function findEarlierEntry(
  notary: Pick<NotaryClient, "find">,
  signedEntry: SignedEntry,
): Promise<EntrySummary | undefined> {
  const { digest, issuer, subject, entry } = parseStatement(signedEntry.statement);
  const { entries } = await collectEntries(notary, { digest }, maxLookedUp);
  const ownLeafHash = encodeHex(leafHash(entry));
  if (entries.some((summary) => summary.leafHash === ownLeafHash)) return undefined;
  const matchScoreOf = (summary: EntrySummary): number =>
    2 * Number(summary.issuer === issuer) + Number(summary.subject === subject);
  return entries
    .filter(({ relation }) => relation?.kind !== "revokes")
    .filter((summary) => summary.issuer !== issuer || !hasEnded(summary))
    .sort((a, b) => matchScoreOf(b) - matchScoreOf(a))[0];
}
