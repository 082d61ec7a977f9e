/** Whether an entry is in force, for lists. It speaks of the entry alone: only the judge gives a verdict on a file. */
import { encodeBase64Url, type Statement, sha256 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { reservedSignerOf } from "@attestry/core/internal/owners";
import type { FoundEntry } from "./find-entries.ts";
import type { Freshness } from "./freshness.ts";
import type { Issuer } from "./issuers/issuer-store.ts";
import type { Issuers } from "./issuers/issuers.ts";
import type { NotaryKeys } from "./notary-keys.ts";
import type { ProvedEntries } from "./proved-entries.ts";

/**
 * `revocation`: the entry revokes another entry. `unknown`: the log may lack a later statement, or the entry's signer
 * was not entitled to sign the entry.
 */
export const entryStatuses = ["in_force", "superseded", "revoked", "revocation", "issuer_revoked", "unknown"] as const;
export type EntryStatus = (typeof entryStatuses)[number];

export interface EntryStatusDeps {
  readonly entries: ProvedEntries;
  readonly freshness: Freshness;
  readonly issuers: Pick<Issuers, "readChain">;
  listIssuers(): Promise<readonly Pick<Issuer, "id" | "revoked">[]>;
  notaryKeys(): NotaryKeys;
}

/** The most later statements that are read for one entry. Those of its own issuer come first. */
const maxLaterStatements = 16;

const isDamage = hasCode("FATAL_CORRUPT", "UNAVAILABLE_MISMATCH");

/** A damaged list of issuers makes a status `unknown`. @throws as `Entries.read` */
export async function readStatuses(deps: EntryStatusDeps, foundEntries: readonly FoundEntry[]): Promise<EntryStatus[]> {
  if (foundEntries.length === 0) return [];
  const { entries, freshness, issuers, notaryKeys } = deps;
  const behindReason = await freshness.checkBehind();
  const enrolledIssuers = await deps.listIssuers().catch(fallbackIf(isDamage, undefined));
  const revokedIssuers = (enrolledIssuers ?? []).filter((enrollment) => enrollment.revoked !== undefined);

  async function readEndingRelations(statement: Statement): Promise<Statement["relation"][]> {
    const indexes = (await entries.findLaterEntries(statement)).slice(0, maxLaterStatements);
    const laterStatements = await Promise.all(indexes.map(async (index) => (await entries.read(index)).statement));
    const mayEnd = ({ issuer, key }: Statement): boolean =>
      issuer === statement.issuer || (notaryKeys().has(key) && notaryKeys().has(statement.key));
    return laterStatements.filter(mayEnd).map(({ relation }) => relation);
  }

  async function isIssuerRevoked({ statement: { key, signedChain }, registeredAt }: FoundEntry): Promise<boolean> {
    const revokedEarlier = revokedIssuers.filter(
      (enrollment) => (enrollment.revoked?.at ?? registeredAt) < registeredAt,
    );
    if (revokedEarlier.length === 0) return false;
    const chain = key.kind === "kid" ? [] : (signedChain ?? (await issuers.readChain(key.thumbprint)) ?? []);
    const ids = [key.thumbprint, ...chain.map(sha256)].map(encodeBase64Url);
    return revokedEarlier.some(({ id }) => ids.includes(id));
  }

  async function statusOf(entry: FoundEntry): Promise<EntryStatus> {
    const { statement } = entry;
    if (statement.relation?.kind === "revokes") return "revocation";
    const relations = await readEndingRelations(statement);
    if (relations.length > 0)
      return relations.some((relation) => relation?.kind === "revokes") ? "revoked" : "superseded";
    if (await isIssuerRevoked(entry)) return "issuer_revoked";
    const isUnentitled = reservedSignerOf(statement) === "notary" && !notaryKeys().has(statement.key);
    if (isUnentitled || enrolledIssuers === undefined) return "unknown";
    const unknownReason = behindReason ?? (await freshness.findUnknownReason(entry));
    return unknownReason === undefined ? "in_force" : "unknown";
  }

  const statuses: EntryStatus[] = [];
  for (const entry of foundEntries) statuses.push(await statusOf(entry));
  return statuses;
}
