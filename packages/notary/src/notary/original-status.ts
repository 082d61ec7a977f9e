/** A redacted copy falls with its original, of which the log's proof of the copy has only the hash and the subject. */
import { equalBytes } from "@attestry/core";
import { findAllEntries } from "../log/find-entries.ts";
import type { Notary } from "./notary.ts";

/** The most entries of one subject among which the original is looked for. */
const maxCandidates = 200;

/** Whether the entry is a redacted copy whose original is known to be revoked or replaced, or to have a refused signer. */
export async function isOriginalWithdrawn(
  notary: Pick<Notary, "entry" | "find" | "statusesOf">,
  index: number,
): Promise<boolean> {
  const { redaction } = (await notary.entry(index)).statement;
  if (redaction === undefined) return false;
  const candidates = await findAllEntries(notary, { subject: redaction.subject, beforeIndex: index }, maxCandidates);
  const [status] = await notary.statusesOf(candidates.filter(({ leafHash }) => equalBytes(leafHash, redaction.source)));
  return status === "revoked" || status === "superseded" || status === "issuer_revoked";
}
