/**
 * What a notary knows about a record beyond its proof: later statements, a more complete proof, and whether the issuer
 * is still enrolled.
 */
import { encodeBase64Url } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { type AttestryError, isAttestryError } from "../errors.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import type { Since, VerifyOptions } from "../verify/options.ts";
import type { EnrolledIssuer } from "./api-types.ts";
import { askLater, showNewer, showsTrustedKeys, type Verified } from "./ask-later.ts";
import type { CheckedNotary, ReachedNotary } from "./check-notary.ts";
import { findInherited } from "./find-inherited.ts";

/**
 * The result of contacting the notary. `another_log`: the proof is of a log that the notary does not serve. `behind`:
 * the notary may lack entries that concern the answer.
 */
export type NotaryContact = "reached" | "unreachable" | "behind" | "another_log" | "other_keys" | "not_asked";

/** Since when (ISO 8601) and why the notary accepts an issuer no longer; the reason is the administrator's. */
export interface Withdrawal {
  readonly at: string;
  readonly reason: string;
}

export interface RecordStatus {
  readonly contact: NotaryContact;
  /** Why the notary could not answer some questions, as a sentence. */
  readonly why?: string | undefined;
  /** The notary's current proof of the entry. */
  readonly proof?: Uint8Array | undefined;
  /** For `verify`. */
  readonly later?: Pick<VerifyOptions, Since> | undefined;
  /** Another log's proof of the same statement. */
  readonly inherited?: Uint8Array | undefined;
  /** Index of the proven entry, when the notary has none or another there. */
  readonly lost?: number | undefined;
  readonly ended?: Withdrawal | undefined;
}

/** Asks the notary of the proof's log. Does not throw on a bad answer. */
export async function askRecordStatus(
  verified: Verified | undefined,
  { reached, isTrusted }: CheckedNotary,
): Promise<RecordStatus> {
  if (reached === undefined) return { contact: "not_asked" };
  if ("error" in reached) return { contact: "unreachable", why: reached.error.message };
  const kind = reached.mirror === undefined ? "notary" : "mirror";
  const who = `The ${kind} at ${reached.url}`;
  const otherKeys = {
    contact: "other_keys",
    why: `${who} shows other keys than the ones trusted for this log.`,
  } as const;
  if (!isTrusted) return otherKeys;
  if (verified === undefined) return { contact: "another_log" };
  if (verified.proof.receipts.length === 0) return { contact: "not_asked", why: "The proof names no log to ask." };
  const { notary, status } = reached;
  await showNewer(notary, status, verified.proof);
  const [news, enrolment] = await Promise.all([
    isUnchanged(verified, reached).then(async (is) => (is ? nothingNew : askLater(notary, status, verified))),
    askEnrolment(verified.proof, reached),
  ]);
  const { ended } = enrolment;
  switch (news.kind) {
    case "told": {
      const { proof, later } = news;
      const gap = news.gap ?? enrolment.gap;
      const contact = gap?.code === "UNAVAILABLE_LOG" ? "behind" : "unreachable";
      if (gap !== undefined) return { contact, why: gap.message, proof, later: { later }, ended };
      const askedForLater = `the ${kind} at ${reached.url}, at tree size ${status.treeSize}`;
      const { maxStatusAge } = verified.trust;
      const isWanted = proof !== undefined && (maxStatusAge !== undefined || kind === "mirror");
      const { why, ...proved } = isWanted ? await askStatus(reached, proof, maxStatusAge ?? 0) : {};
      // Anybody can run a mirror, so its word that there is nothing later counts only with the log's proof.
      if (kind === "mirror" && why !== undefined) return { contact: "behind", why, proof, later: { later }, ended };
      return { contact: "reached", why, proof, later: { later, askedForLater, ...proved }, ended };
    }
    case "absent":
      return { contact: "reached", why: `${who} does not have this entry.`, lost: news.proven, ended };
    case "another_log":
      return {
        contact: "another_log",
        why: `${who} serves another log (${status.origin}).`,
        ...(await askOtherLog(verified.proof, reached)),
      };
    case "other_keys":
      return otherKeys;
    default: {
      const isStale = kind === "mirror" && news.error.code === "UNAVAILABLE_LOG";
      return { contact: isStale ? "behind" : "unreachable", why: news.error.message, ended };
    }
  }
}

/** @param current the notary's proof of the entry */
async function askStatus(
  { notary }: ReachedNotary,
  current: Uint8Array,
  maxStatusAge: number,
): Promise<{ readonly status?: Uint8Array; readonly why?: string }> {
  try {
    // Ask for half the allowed age, to leave room for transit time and clock differences.
    const maxAge = Math.max(10, Math.floor(maxStatusAge / 2));
    return { status: await notary.statusProof(parseProofFile(current).receipts[0]?.index ?? 0, maxAge) };
  } catch (error) {
    if (isAttestryError(error)) return { why: `The notary gave no status proof: ${error.message}` };
    throw error;
  }
}

/**
 * The notary's log may be a successor that the trust file or pins do not confirm. Finding nothing there proves nothing,
 * but a revocation there must be reported.
 */
async function askOtherLog(proof: ProofFile, { notary, status }: ReachedNotary): Promise<Partial<RecordStatus>> {
  try {
    const inherited = await findInherited(notary, status, proof);
    return inherited ? { inherited, later: { laterElsewhere: parseProofFile(inherited).later } } : {};
  } catch (error) {
    if (isAttestryError(error)) return { contact: "unreachable", why: error.message };
    throw error;
  }
}

const nothingNew = { kind: "told", proof: undefined, later: [], gap: undefined } as const;

/** Whether a proof lacks nothing, and the notary has nothing to add: then the notary's own proof is not needed. */
async function isUnchanged({ proof, report, trust }: Verified, reached: ReachedNotary): Promise<boolean> {
  const { verdict, entry } = report;
  if (verdict !== "verified" || proof.later.length > 0 || entry?.origin !== reached.status.origin) return false;
  if (!showsTrustedKeys(reached.status, trust)) return false;
  return (await reached.isUnchanged?.(entry)) ?? false;
}

/** Whether the notary has withdrawn the enrollment of the issuer's key, or of a certificate in its chain. */
async function askEnrolment(
  { statement, evidence }: ProofFile,
  notary: ReachedNotary,
): Promise<{ readonly ended?: Withdrawal; readonly gap?: AttestryError }> {
  try {
    const own = [statement.key.thumbprint, ...(evidence.chain ?? []).map(sha256)].map(encodeBase64Url);
    const ended = (await notary.issuers()).find(
      (issuer): issuer is EnrolledIssuer & { revokedAt: string } =>
        issuer.revokedAt !== undefined && own.includes(issuer.thumbprint),
    );
    return ended === undefined ? {} : { ended: { at: ended.revokedAt, reason: ended.reason ?? "" } };
  } catch (gap) {
    if (isAttestryError(gap)) return { gap };
    throw gap;
  }
}
