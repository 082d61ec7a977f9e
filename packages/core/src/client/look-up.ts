/** Picks the author's entry among all entries of the same content, which anybody can register again. */
import type { Report } from "../verify/report.ts";
import type { EntrySummary } from "./api-types.ts";
import { collectEntries } from "./find.ts";
import type { NotaryClient } from "./notary-client.ts";

/** The result of verifying one entry's proof. */
export interface Judgement<Answer> {
  readonly answer: Answer;
  /**
   * `stands`: proven and valid. `withdrawn`: proven, and revoked or superseded since. `open`: not proven, or not
   * trusted.
   */
  readonly standing: "stands" | "withdrawn" | "open";
  readonly report: Pick<Report, "statement" | "entry" | "later"> | undefined;
}

export interface LookUp<Answer> {
  /** Absent when the notary has no entry of the content, or too many to go through. */
  readonly answer?: Answer;
  /** Other issuers with valid entries, when the author's is withdrawn. */
  readonly others: readonly string[];
  /** The first few of the author's other entries that were withdrawn, if one of their entries is valid. */
  readonly withdrawn: readonly Answer[];
  readonly tooMany: boolean;
}

type Judge<Answer> = (index: number) => Promise<Judgement<Answer>>;

const nothing = { others: [], withdrawn: [], tooMany: false };

/** How many of the author's other entries are verified at most. */
const maxBeside = 16;

/** The most entries with the same hash that are read; no genuine record has as many. */
export const maxLookedUp = 1024;

/**
 * Finds the entry that counts for the content with this hash. The issuer of the earliest proven entry is the author. If
 * that entry is withdrawn, only a later entry of the same issuer can replace it.
 * @throws as `NotaryClient.find`, NOT_FOUND
 */
export async function lookUp<Answer>(
  notary: Pick<NotaryClient, "find" | "proofFile">,
  digest: Uint8Array,
  judgeProof: (proof: Uint8Array) => Promise<Judgement<Answer>>,
): Promise<LookUp<Answer>> {
  const { entries, more } = await collectEntries(notary, { digest }, maxLookedUp);
  if (more) return { ...nothing, tooMany: true };
  const judge: Judge<Answer> = async (index) => {
    const judged = await judgeProof(await notary.proofFile(index));
    // A revocation has the same content hash, but does not vouch for the content.
    const revokes = judged.report?.statement?.relation?.kind === "revokes";
    return revokes && judged.standing === "stands" ? { ...judged, standing: "withdrawn" } : judged;
  };
  const inOrder = entries.toSorted((a, b) => a.index - b.index);
  let open: Judgement<Answer> | undefined;
  for (const [at, { index }] of inOrder.entries()) {
    const first = await judge(index);
    if (first.standing === "withdrawn") return replace(first, inOrder.slice(at + 1), judge);
    if (first.standing === "stands") {
      const beside = inOrder.slice(at + 1).filter(({ issuer }) => issuer === first.report?.statement?.issuer);
      return { ...nothing, answer: first.answer, withdrawn: await findWithdrawn(beside, judge) };
    }
    open ??= first;
  }
  return { ...nothing, ...(open && { answer: open.answer }) };
}

/**
 * Finds the withdrawn entries among these, for a warning: an issuer who registered a file twice and revoked one entry
 * may have meant to revoke both.
 */
async function findWithdrawn<Answer>(entries: readonly EntrySummary[], judge: Judge<Answer>): Promise<Answer[]> {
  const judged = await Promise.all(entries.slice(0, maxBeside).map(({ index }) => judge(index)));
  return judged.flatMap(({ standing, report, answer }) =>
    standing === "withdrawn" && (report?.later ?? []).length > 0 ? [answer] : [],
  );
}

async function replace<Answer>(
  { answer, report }: Judgement<Answer>,
  rest: readonly EntrySummary[],
  judge: Judge<Answer>,
): Promise<LookUp<Answer>> {
  const author = report?.statement?.issuer;
  const since = Math.max(0, ...(report?.later ?? []).map(({ index }) => index));
  const others = new Set<string>();
  for (const { index, issuer } of rest) {
    if (issuer === author ? index < since : others.has(issuer)) continue;
    const next = await judge(index);
    if (next.standing !== "stands") continue;
    const who = next.report?.statement?.issuer ?? issuer;
    if (who !== author) others.add(who);
    else if (index >= since) return { ...nothing, answer: next.answer };
  }
  return { ...nothing, answer, others: [...others] };
}
