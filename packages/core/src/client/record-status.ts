/**
 * Asks a notary what it knows about an entry beyond the given proof: later statements, a more complete proof, and
 * whether the issuer is still enrolled.
 */

import { type AttestryError, isAttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { anchorsOf } from "../statement/proof-anchors.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import type { ConnectedNotary } from "./check-notary.ts";
import {
  fetchLaterStatements,
  type LaterStatementsResult,
  sendNewerCheckpoint,
  type VerifiedProof,
} from "./fetch-later-statements.ts";
import { findInherited } from "./find-inherited.ts";
import { findRevocation, type NotaryEntryStatus, signedResponseBasis, type Withdrawal } from "./notary-entry-status.ts";
import { showsTrustedKeys } from "./trusted-log.ts";
import type { ResponseBasis } from "./unsigned-answers.ts";

/** Asks the notary of the proof's log. Does not throw on a bad answer. */
export async function fetchNotaryEntryStatus(
  verified: VerifiedProof | undefined,
  connection: ConnectedNotary,
  isTrusted: boolean,
): Promise<NotaryEntryStatus> {
  const answer = await askNotary(verified, connection, isTrusted);
  const { origin, gaps } = connection.status;
  const gap = gaps?.at(-1);
  const entry = verified?.report.entry;
  if (gap === undefined || entry === undefined || !["reached", "behind"].includes(answer.contact)) return answer;
  return entry.origin !== origin || entry.index < gap.index ? { ...answer, gap } : answer;
}

async function askNotary(
  verified: VerifiedProof | undefined,
  connection: ConnectedNotary,
  isTrusted: boolean,
): Promise<NotaryEntryStatus> {
  const kind = connection.mirror === undefined ? "notary" : "mirror";
  const serverLabel = `The ${kind} at ${connection.url}`;
  const otherKeys = {
    contact: "other_keys",
    failureReason: `${serverLabel} shows other keys than the ones trusted for this log.`,
  } as const;
  if (!isTrusted) return otherKeys;
  if (verified === undefined) return { contact: "another_log" };
  if (verified.proof.receipts.length === 0)
    return { contact: "not_asked", failureReason: "The proof names no log to ask." };
  const { notary, status } = connection;
  await sendNewerCheckpoint(notary, status, verified.proof);
  const [laterResult, enrolment] = await Promise.all([
    isUnchanged(verified, connection).then(async (unchanged) =>
      unchanged ? noLaterStatements : fetchLaterStatements(notary, status, verified),
    ),
    fetchEnrollment(verified.proof, connection),
  ]);
  if (laterResult.kind === "other_keys") return otherKeys;
  if (laterResult.kind === "another_log") {
    const reason = `${serverLabel} serves another log (${status.origin}).`;
    return { contact: "another_log", failureReason: reason, ...(await searchOtherLog(verified.proof, connection)) };
  }
  if (laterResult.kind === "told" && (laterResult.gap ?? enrolment.error) === undefined)
    return confirmCompleteness(laterResult, enrolment.issuerRevocation, connection, verified);
  const { issuerRevocation: revocation } = enrolment;
  const withdrawal = revocation && {
    issuerRevocation: revocation,
    issuersBasis: (await findResponseBasis(connection, verified)).issuersBasis,
  };
  if (laterResult.kind === "absent")
    return {
      contact: "reached",
      failureReason: `${serverLabel} does not have this entry.`,
      lostIndex: laterResult.proven,
      ...withdrawal,
    };
  const laterStatements = laterResult.kind === "told" ? laterResult : undefined;
  const gap = laterResult.kind === "failed" ? laterResult.error : (laterStatements?.gap ?? enrolment.error);
  const isBehind = gap?.code === "UNAVAILABLE_LOG" && (laterStatements !== undefined || kind === "mirror");
  const partialStatus = laterStatements && {
    proof: laterStatements.proof,
    laterOptions: { later: laterStatements.later },
  };
  return { contact: isBehind ? "behind" : "unreachable", failureReason: gap?.message, ...partialStatus, ...withdrawal };
}

/**
 * Decides whether the notary's list of later statements counts as complete. It does if the log's key signed the answer,
 * or if a status proof confirms it.
 */
async function confirmCompleteness(
  { proof, later }: Extract<LaterStatementsResult, { kind: "told" }> | typeof noLaterStatements,
  revocation: Withdrawal | undefined,
  connection: ConnectedNotary,
  verified: VerifiedProof,
): Promise<NotaryEntryStatus> {
  const { maxStatusAge } = verified.trust;
  const isSigned = connection.answers?.areSigned === true;
  const index = proof === undefined ? verified.report.entry?.index : parseProofFile(proof).receipts[0]?.index;
  const needsStatusProof = !isSigned || (proof !== undefined && maxStatusAge !== undefined);
  const { failureReason: statusFailure, status } = needsStatusProof
    ? await fetchStatusProof(connection, index ?? 0, maxStatusAge ?? 0)
    : {};
  const { issuersBasis, laterIssuer, ...basis } = isSigned
    ? signedResponseBasis
    : await findResponseBasis(connection, verified, status);
  const laterOptions = { later: [...later], ...(status && { status }) };
  const base = { proof, laterOptions, issuerRevocation: revocation, issuersBasis };
  if (later.some((laterProof) => laterIssuer !== undefined && issuerOf(laterProof) === laterIssuer))
    return { contact: "reached", ...base };
  const uncertaintyReason = isSigned ? undefined : (statusFailure ?? basis.failureReason);
  if (uncertaintyReason !== undefined) return { contact: "behind", failureReason: uncertaintyReason, ...base };
  const kind = connection.mirror === undefined ? "notary" : "mirror";
  const askedForLater = `the ${kind} at ${connection.url}, at tree size ${connection.status.treeSize}`;
  return {
    contact: "reached",
    failureReason: statusFailure,
    ...base,
    laterOptions: { ...laterOptions, askedForLater },
  };
}

async function findResponseBasis(
  connection: ConnectedNotary,
  verified: VerifiedProof,
  status?: Uint8Array,
): Promise<ResponseBasis> {
  if (connection.answers?.areSigned) return signedResponseBasis;
  return (await import("./unsigned-answers.ts")).checkUnsignedAnswers(connection, verified, status);
}

function issuerOf(proof: Uint8Array): string | undefined {
  return ifValid(() => parseProofFile(proof).statement.issuer); // `verify` reports the defect
}

async function fetchStatusProof(
  { notary }: ConnectedNotary,
  index: number,
  maxStatusAge: number,
): Promise<{ readonly status?: Uint8Array; readonly failureReason?: string }> {
  try {
    // Ask for half the allowed age, to leave room for transit time and clock differences.
    return { status: await notary.statusProof(index, Math.max(10, Math.floor(maxStatusAge / 2))) };
  } catch (error) {
    if (isAttestryError(error)) return { failureReason: `The notary gave no status proof: ${error.message}` };
    throw error;
  }
}

/**
 * Looks for the statement in the notary's log, which differs from the proof's. That log may be a successor that the
 * trust file or pins do not confirm. Finding nothing there proves nothing, but a revocation there must be reported.
 */
async function searchOtherLog(
  proof: ProofFile,
  { notary, status }: ConnectedNotary,
): Promise<Partial<NotaryEntryStatus>> {
  try {
    const successorProof = await findInherited(notary, status, proof);
    return successorProof
      ? { successorProof, laterOptions: { laterElsewhere: parseProofFile(successorProof).later } }
      : {};
  } catch (error) {
    if (isAttestryError(error)) return { contact: "unreachable", failureReason: error.message };
    throw error;
  }
}

const noLaterStatements = { kind: "told", proof: undefined, later: [], gap: undefined } as const;

/** Whether the proof is complete and the notary has nothing to add, so that the notary's own proof is not needed. */
async function isUnchanged({ proof, report, trust }: VerifiedProof, connection: ConnectedNotary): Promise<boolean> {
  const { verdict, entry } = report;
  if (verdict !== "verified" || proof.later.length > 0 || entry?.origin !== connection.status.origin) return false;
  if (!showsTrustedKeys(connection.status, trust)) return false;
  if (report.lateConfirmation !== undefined) return false; // the notary may have earlier evidence
  const wouldCountAnchor = trust.ledgers.length + trust.timeStampRoots.length > 0;
  if (wouldCountAnchor && anchorsOf(proof).length === 0) return false;
  return (await connection.isUnchanged?.(entry)) ?? false;
}

async function fetchEnrollment(
  proof: ProofFile,
  notary: ConnectedNotary,
): Promise<{ readonly issuerRevocation?: Withdrawal | undefined; readonly error?: AttestryError }> {
  try {
    return { issuerRevocation: findRevocation(proof, await notary.issuers()) };
  } catch (error) {
    if (isAttestryError(error)) return { error };
    throw error;
  }
}
