/** Finds a document's other entries: it may be registered more than once, and a revocation concerns all of them. */
import {
  AttestryError,
  decodeHex,
  encodeHex,
  equalBytes,
  leafHash,
  parseProofFile,
  type Statement,
} from "@attestry/core";
import { collectEntries, maxLookedUp, type NotaryClient } from "@attestry/core/client";

export interface OtherEntry {
  readonly index: number;
  readonly statement: Statement;
}

/**
 * The same issuer's other entries of this content that were neither revoked nor superseded.
 * @param filter narrows the search
 * @throws USAGE when there are too many, and as `NotaryClient.find`
 */
export async function findOtherEntries(
  notary: NotaryClient,
  statement: Statement,
  filter: { readonly subject?: string } = {},
): Promise<OtherEntry[]> {
  const { digest, issuer, entry } = statement;
  const { entries, more: hasMore } = await collectEntries(notary, { digest, issuer, ...filter }, maxLookedUp);
  if (hasMore)
    throw new AttestryError("USAGE", `The notary has more than ${maxLookedUp} entries of this content. Add --only.`);
  const withdrawnHashes = new Set(entries.flatMap(({ relation }) => (relation === undefined ? [] : [relation.target])));
  const ownLeafHash = encodeHex(leafHash(entry));
  const candidates = entries.filter(
    ({ leafHash: entryLeafHash, relation }) =>
      entryLeafHash !== ownLeafHash && relation?.kind !== "revokes" && !withdrawnHashes.has(entryLeafHash),
  );
  const otherEntries: OtherEntry[] = [];
  for (const { index, leafHash: entryLeafHash } of candidates.toSorted((a, b) => a.index - b.index)) {
    const { statement: otherStatement } = parseProofFile(await notary.proofFile(index));
    // a revocation cannot be undone, so check the statement itself and not just the notary's summary
    const isSame = equalBytes(otherStatement.digest, digest) && otherStatement.issuer === issuer;
    if (isSame && equalBytes(leafHash(otherStatement.entry), decodeHex(entryLeafHash)))
      otherEntries.push({ index, statement: otherStatement });
  }
  return otherEntries;
}
