/** Finds out whether a signer of a recorded paper has withdrawn it (docs/format/standing.md). */
import { decodeHex, parseThumbprintUri } from "@attestry/core";
import type { RecordStanding } from "@attestry/core/client";
import type { Hash } from "@attestry/core/register";
import { type FoundEntry, findAllEntries, findNewestEntry } from "@attestry/notary/internal/log";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { ReadContext } from "../../store/state/register-context.ts";

/** The most entries of one paper that are read. No genuine paper is registered this often. */
const maxEntries = 256;

/**
 * A signer disputes the paper if none of their entries of it is in force.
 * @param hiddenSince for a paper with closed parts: the log entry of its recording. Only signers from before that count,
 *   and none is named, so that nobody can confirm a guess at a closed part by registering and revoking it.
 */
export async function findDispute(
  { entryFinder, issuer, earlierIssuers }: ReadContext,
  paperHash: Hash,
  hiddenSince?: number,
): Promise<Pick<RecordStanding, "disputed" | "incomplete">> {
  const query = { digest: decodeHex(paperHash), beforeIndex: hiddenSince };
  const ownNames = [issuer.name, ...earlierIssuers.map((earlier) => earlier.issuer)];
  const found = await findAllEntries(entryFinder, query, maxEntries);
  const entries = found.filter(
    ({ statement }) => statement.relation?.kind !== "revokes" && !ownNames.includes(statement.issuer),
  );
  const statuses = await entryFinder.statusesOf(entries);
  const statusOf = (entry: FoundEntry) => statuses[entries.indexOf(entry)];
  for (const [signer, own] of Map.groupBy(entries, ({ statement }) => statement.issuer)) {
    const withdrawn = own.find((entry) => statusOf(entry) === "revoked" || statusOf(entry) === "superseded");
    if (withdrawn === undefined || own.some((entry) => statusOf(entry) === "in_force")) continue;
    const reason = statusOf(withdrawn) === "revoked" ? "revoked" : "replaced";
    if (hiddenSince !== undefined) return { disputed: { reason } };
    const withdrawal = await findNewestEntry(entryFinder, { relatesTo: withdrawn.leafHash, issuer: signer });
    const { issuedAt, relation } = withdrawal?.statement ?? {};
    const details = { ...(issuedAt && { at: toIsoTime(issuedAt) }), ...(relation && { note: relation.reason }) };
    return { disputed: { reason, ...details, ...(parseThumbprintUri(signer) === undefined && { by: signer }) } };
  }
  const isInDoubt = hiddenSince === undefined && found.length === maxEntries;
  return isInDoubt || statuses.includes("unknown") ? { incomplete: true } : {};
}
