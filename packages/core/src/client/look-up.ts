/** Picks the author's entry among all entries of the same content, which anybody can register again. */
import { storedFileIssuer } from "../statement/reserved-claims.ts";
import type { Report } from "../verify/verify-report.ts";
import type { EntrySummary } from "./api-types.ts";
import { collectEntries } from "./find-entries.ts";
import type { NotaryClient } from "./notary-client.ts";
import { recordNumberOf } from "./record-number.ts";

/** The result of verifying one entry's proof. */
export interface Judgement<Result> {
  readonly answer: Result;
  /**
   * `stands`: proven and valid. `withdrawn`: proven, and revoked or superseded since. `open`: not proven, or not
   * trusted.
   */
  readonly standing: "stands" | "withdrawn" | "open";
  readonly report: Pick<Report, "statement" | "entry" | "later"> | undefined;
}

export interface LookUp<Result> {
  /** Absent when the notary has no entry of the content, or too many to go through. */
  readonly answer?: Result;
  /** Other issuers with valid entries, when the author's is withdrawn. */
  readonly others: readonly string[];
  /** The first few of the author's other entries that were withdrawn, if one of their entries is valid. */
  readonly withdrawn: readonly Result[];
  readonly tooMany: boolean;
}

type Judge<Result> = (index: number) => Promise<Judgement<Result>>;

const emptyLookUp = { others: [], withdrawn: [], tooMany: false };

/** How many of the author's other entries are verified at most. */
const maxOtherEntries = 16;

/** The most entries with the same hash that are read; no genuine record has as many. */
export const maxLookedUp = 1024;

/**
 * Finds the entry that counts for the content with this hash. The issuer of the earliest proven entry is the author. If
 * that entry is withdrawn, only an entry of the same issuer can replace it: one made after the withdrawal. A
 * revocation under one record number also leaves other numbers in force. Storing a file certifies nothing, so such an
 * entry counts only for whoever names it or has its proof.
 * @throws as `NotaryClient.find`, NOT_FOUND
 */
export async function lookUp<Result>(
  notary: Pick<NotaryClient, "find" | "proofFile">,
  digest: Uint8Array,
  judgeProof: (proof: Uint8Array) => Promise<Judgement<Result>>,
): Promise<LookUp<Result>> {
  const { entries, more: hasMore } = await collectEntries(notary, { digest }, maxLookedUp);
  if (hasMore) return { ...emptyLookUp, tooMany: true };
  const judge: Judge<Result> = async (index) => {
    const judgement = await judgeProof(await notary.proofFile(index));
    // A revocation has the same content hash, but does not vouch for the content.
    const revokes = judgement.report?.statement?.relation?.kind === "revokes";
    return revokes && judgement.standing === "stands" ? { ...judgement, standing: "withdrawn" } : judgement;
  };
  const sortedEntries = entries.filter(({ issuer }) => issuer !== storedFileIssuer).sort((a, b) => a.index - b.index);
  let firstUnproven: Judgement<Result> | undefined;
  for (const [position, { index }] of sortedEntries.entries()) {
    const judgement = await judge(index);
    if (judgement.standing === "withdrawn") return findReplacement(judgement, sortedEntries.slice(position + 1), judge);
    if (judgement.standing === "stands") {
      const sameIssuerEntries = sortedEntries
        .slice(position + 1)
        .filter(({ issuer }) => issuer === judgement.report?.statement?.issuer);
      return { ...emptyLookUp, answer: judgement.answer, withdrawn: await findWithdrawn(sameIssuerEntries, judge) };
    }
    firstUnproven ??= judgement;
  }
  return { ...emptyLookUp, ...(firstUnproven && { answer: firstUnproven.answer }) };
}

/**
 * Finds the withdrawn entries among these, for a warning: an issuer who registered a file twice and revoked one entry
 * may have meant to revoke both.
 */
async function findWithdrawn<Result>(entries: readonly EntrySummary[], judge: Judge<Result>): Promise<Result[]> {
  const judgements = await Promise.all(entries.slice(0, maxOtherEntries).map(({ index }) => judge(index)));
  return judgements.flatMap(({ standing, report, answer }) =>
    standing === "withdrawn" && (report?.later ?? []).length > 0 ? [answer] : [],
  );
}

/**
 * The issuer's newest entry of this content before that index that may have been revoked, or replaced by other content.
 * The caller must verify the entry, since a mirror lists no statuses.
 */
export async function findWithdrawnBefore(
  notary: Pick<NotaryClient, "find">,
  { digest, issuer }: { readonly digest: Uint8Array; readonly issuer: string },
  beforeIndex: number,
): Promise<number | undefined> {
  const { entries } = await collectEntries(notary, { digest, issuer }, maxOtherEntries);
  const amended = entries.flatMap(({ relation }) => (relation?.kind === "supersedes" ? [relation.target] : []));
  return entries.find(
    ({ index, leafHash, relation, inForce }) =>
      index < beforeIndex && !inForce && relation?.kind !== "revokes" && !amended.includes(leafHash),
  )?.index;
}

async function findReplacement<Result>(
  { answer, report }: Judgement<Result>,
  laterEntries: readonly EntrySummary[],
  judge: Judge<Result>,
): Promise<LookUp<Result>> {
  const author = report?.statement?.issuer;
  const withdrawalIndex = Math.max(0, ...(report?.later ?? []).map(({ index }) => index));
  const isRevoked = report?.later.every(({ kind }) => kind === "revokes");
  const revokedNumber = isRevoked && report?.statement && recordNumberOf(report.statement);
  const isWithdrawnToo = (index: number, subject: string): boolean =>
    index < withdrawalIndex && (!revokedNumber || [undefined, revokedNumber].includes(recordNumberOf({ subject })));

  const others = new Set<string>();
  for (const { index, issuer, subject } of laterEntries) {
    if (issuer === author ? isWithdrawnToo(index, subject) : others.has(issuer)) continue;
    const next = await judge(index);
    if (next.standing !== "stands") continue;
    const signed = next.report?.statement ?? { issuer, subject };
    if (signed.issuer !== author) others.add(signed.issuer);
    else if (!isWithdrawnToo(index, signed.subject))
      return { ...emptyLookUp, answer: next.answer, withdrawn: index < withdrawalIndex ? [answer] : [] };
  }
  return { ...emptyLookUp, answer, others: [...others] };
}
