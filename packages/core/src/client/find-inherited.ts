/** Finds a proof's statement in a log that may be the successor of the proof's log (docs/operate/restore.md). */
import { generationsOf, type KeyHistory } from "../log-keys/key-history.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { collectEntries, findProofAtIndexes } from "./find-entries.ts";
import { keysOfReceipt } from "./known-logs.ts";
import type { NotaryClient } from "./notary-client.ts";

const maxSearchEntries = 16;

/**
 * The successor log's proof of the entry, not verified. An inherited entry has its old index. A lost one that was
 * resubmitted is searched for by hash, but only at a notary that lists the proof's keys.
 * @throws UNAVAILABLE_*, MALFORMED_*
 */
export async function findInherited(
  notary: NotaryClient,
  keyHistory: KeyHistory,
  { statement: { entry, digest, issuer, subject }, receipts }: ProofFile,
): Promise<Uint8Array | undefined> {
  const keys = receipts.map((receipt) => keysOfReceipt(receipt)?.receiptKey);
  const entries = generationsOf(keyHistory).some(({ receiptKey }) => keys.includes(receiptKey))
    ? (await collectEntries(notary, { digest, issuer, subject }, maxSearchEntries)).entries
    : [];
  return findProofAtIndexes(notary, entry, new Set([...receipts, ...entries].map((candidate) => candidate.index)));
}
