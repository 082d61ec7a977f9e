/**
 * Asks a notary what it knows about an entry beyond the given proof: later statements, a more complete proof, and
 * whether the issuer is still enrolled.
 */

import { encodeBase64Url } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { type AttestryError, isAttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import type { Since, VerifyOptions } from "../verify/options.ts";
import type { EnrolledIssuer } from "./api-types.ts";
import { askLater, type News, showNewer, showsTrustedKeys, type Verified } from "./ask-later.ts";
import type { CheckedNotary, ReachedNotary } from "./check-notary.ts";
import { findInherited } from "./find-inherited.ts";
import type { Backing, IssuersBasis } from "./unsigned-answers.ts";

/**
 * The result of contacting the notary. `another_log`: the proof is of a log that the notary does not serve. `behind`:
 * the notary may lack entries that concern the answer.
 */
export type NotaryContact = "reached" | "unreachable" | "behind" | "another_log" | "other_keys" | "not_asked";

/** Since when (ISO 8601) and why an issuer is revoked. The reason is the one that the administrator gave. */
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
  /** The later statements and the status proof, as options for `verify`. */
  readonly later?: Pick<VerifyOptions, Since> | undefined;
  /** Another log's proof of the same statement. */
  readonly inherited?: Uint8Array | undefined;
  /** Index of the proven entry, if the notary has no entry or a different one at that index. */
  readonly lost?: number | undefined;
  readonly ended?: Withdrawal | undefined;
  /** The evidence for the list of revoked issuers from which `ended` was taken. */
  readonly issuers?: IssuersBasis | undefined;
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
  if (news.kind === "other_keys") return otherKeys;
  if (news.kind === "another_log") {
    const why = `${who} serves another log (${status.origin}).`;
    return { contact: "another_log", why, ...(await askOtherLog(verified.proof, reached)) };
  }
  if (news.kind === "told" && (news.gap ?? enrolment.gap) === undefined)
    return confirm(news, enrolment.ended, reached, verified);
  const { ended } = enrolment;
  const withdrawal = ended && { ended, issuers: (await findBacking(reached, verified)).issuers };
  if (news.kind === "absent")
    return { contact: "reached", why: `${who} does not have this entry.`, lost: news.proven, ...withdrawal };
  const told = news.kind === "told" ? news : undefined;
  const gap = news.kind === "failed" ? news.error : (told?.gap ?? enrolment.gap);
  const isBehind = gap?.code === "UNAVAILABLE_LOG" && (told !== undefined || kind === "mirror");
  const known = told && { proof: told.proof, later: { later: told.later } };
  return { contact: isBehind ? "behind" : "unreachable", why: gap?.message, ...known, ...withdrawal };
}

/**
 * Decides whether the notary's list of later statements counts as complete. It does if the log's key signed the answer,
 * or if a status proof confirms it.
 */
async function confirm(
  { proof, later }: Extract<News, { kind: "told" }> | typeof nothingNew,
  ended: Withdrawal | undefined,
  reached: ReachedNotary,
  verified: Verified,
): Promise<RecordStatus> {
  const { maxStatusAge } = verified.trust;
  const isSigned = reached.answers?.areSigned === true;
  const index = proof === undefined ? verified.report.entry?.index : parseProofFile(proof).receipts[0]?.index;
  const isWanted = !isSigned || (proof !== undefined && maxStatusAge !== undefined);
  const { why, status } = isWanted ? await askStatus(reached, index ?? 0, maxStatusAge ?? 0) : {};
  const { issuers, laterBy, ...backing } = isSigned ? ownWord : await findBacking(reached, verified, status);
  const since = { later: [...later], ...(status && { status }) };
  const told = { proof, later: since, ended, issuers };
  if (later.some((one) => laterBy !== undefined && issuerOf(one) === laterBy)) return { contact: "reached", ...told };
  const doubt = isSigned ? undefined : (why ?? backing.why);
  if (doubt !== undefined) return { contact: "behind", why: doubt, ...told };
  const kind = reached.mirror === undefined ? "notary" : "mirror";
  const askedForLater = `the ${kind} at ${reached.url}, at tree size ${reached.status.treeSize}`;
  return { contact: "reached", why, ...told, later: { ...since, askedForLater } };
}

const ownWord: Backing = { issuers: "notary" };

async function findBacking(reached: ReachedNotary, verified: Verified, status?: Uint8Array): Promise<Backing> {
  if (reached.answers?.areSigned) return ownWord;
  return (await import("./unsigned-answers.ts")).checkUnsigned(reached, verified, status);
}

function issuerOf(proof: Uint8Array): string | undefined {
  return ifValid(() => parseProofFile(proof).statement.issuer); // `verify` reports the defect
}

async function askStatus(
  { notary }: ReachedNotary,
  index: number,
  maxStatusAge: number,
): Promise<{ readonly status?: Uint8Array; readonly why?: string }> {
  try {
    // Ask for half the allowed age, to leave room for transit time and clock differences.
    return { status: await notary.statusProof(index, Math.max(10, Math.floor(maxStatusAge / 2))) };
  } catch (error) {
    if (isAttestryError(error)) return { why: `The notary gave no status proof: ${error.message}` };
    throw error;
  }
}

/**
 * Looks for the statement in the notary's log, which differs from the proof's. That log may be a successor that the
 * trust file or pins do not confirm. Finding nothing there proves nothing, but a revocation there must be reported.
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

/** Whether the proof is complete and the notary has nothing to add, so that the notary's own proof is not needed. */
async function isUnchanged({ proof, report, trust }: Verified, reached: ReachedNotary): Promise<boolean> {
  const { verdict, entry } = report;
  if (verdict !== "verified" || proof.later.length > 0 || entry?.origin !== reached.status.origin) return false;
  if (!showsTrustedKeys(reached.status, trust)) return false;
  return (await reached.isUnchanged?.(entry)) ?? false;
}

async function askEnrolment(
  proof: ProofFile,
  notary: ReachedNotary,
): Promise<{ readonly ended?: Withdrawal | undefined; readonly gap?: AttestryError }> {
  try {
    return { ended: endOf(proof, await notary.issuers()) };
  } catch (gap) {
    if (isAttestryError(gap)) return { gap };
    throw gap;
  }
}

type Enrollment = Pick<EnrolledIssuer, "thumbprint" | "revokedAt" | "reason">;

/** Whether the notary has withdrawn the enrollment of the issuer's key, or of a certificate in its chain. */
function endOf({ statement, evidence }: ProofFile, issuers: readonly Enrollment[]): Withdrawal | undefined {
  const own = [statement.key.thumbprint, ...(evidence.chain ?? []).map(sha256)].map(encodeBase64Url);
  const ended = issuers.find(({ revokedAt, thumbprint }) => revokedAt !== undefined && own.includes(thumbprint));
  return ended?.revokedAt === undefined ? undefined : { at: ended.revokedAt, reason: ended.reason ?? "" };
}

/** What the notary would answer about a proof that it has just made, which carries its later statements. */
export function ownStatus(proof: ProofFile, issuers: readonly Enrollment[]): RecordStatus {
  const told = { ...ownWord, ended: endOf(proof, issuers) };
  if (proof.evidence.laterUnknown !== undefined) return { ...told, contact: "behind" };
  return { ...told, contact: "reached", later: { askedForLater: "the log itself" } };
}
