/**
 * Judges one statement with a notary's help. It gathers the inputs of `verify()`: the given proof or the notary's, later
 * statements, the trust. An unreachable notary never weakens a given proof; it only leaves checks open.
 */

import { equalBytes } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { isAttestryError } from "../../errors.ts";
import { ifValid } from "../../fallback.ts";
import { isWhole } from "../../recording/recording.ts";
import { type ProofFile, withOpening } from "../../statement/proof-file.ts";
import { withInheritedReceipts } from "../../statement/receipt.ts";
import { storedFileIssuer } from "../../statement/reserved-claims.ts";
import type { Trust } from "../../trust/trust-file.ts";
import { withNoLaterStatements } from "../../verify/check-later-statements.ts";
import { verify } from "../../verify/verify.ts";
import { noCache } from "../../verify/verify-cache.ts";
import type { VerifyOptions } from "../../verify/verify-options.ts";
import type { Report } from "../../verify/verify-report.ts";
import { type CheckedNotary, type ConnectedNotary, checkNotary, type NotaryWarning } from "../check-notary.ts";
import type { VerifiedProof } from "../fetch-later-statements.ts";
import { keysOfReceipt } from "../known-logs.ts";
import { findWithdrawnBefore, type Judgement, lookUp } from "../look-up.ts";
import { type NotaryContact, type NotaryEntryStatus, statusFromLocalIssuers } from "../notary-entry-status.ts";
import { isInLog } from "../trusted-log.ts";
import { buildResult, isFinalVerdict, withSourceVerdict } from "./build-result.ts";
import { gatherTrust } from "./gather-trust.ts";
import type { JudgeContext, JudgeOutcome, JudgeResult, Obstacle, StatementQuery } from "./judge-types.ts";
import { emptyResultDetails, isWithdrawn } from "./verdict-precedence.ts";

/**
 * Verifies a hash by the given proof, or by the notary's; `judgeContent` also looks at the content. Does not throw on
 * bad input from a file, proof, notary or ledger.
 */
export async function judge(query: StatementQuery, context: JudgeContext): Promise<JudgeResult> {
  const notary = checkNotary(await context.reach?.(), context.pins, context.trust);
  const result =
    query.proof === undefined
      ? await judgeRecord(query, context, notary)
      : await judgeProof(query.proof, "file", query, context, notary);
  const mirror = notary.reached !== undefined && "status" in notary.reached ? notary.reached.mirror : undefined;
  const withdrawn = [...(await findEarlierWithdrawal(result, context, notary)), ...result.withdrawn];
  const warnings = [...notary.warnings, ...result.warnings];
  return { ...result, withdrawn, warnings, ...(mirror && { mirrorAsOf: mirror.asOf }) };
}

/** If valid content was revoked or replaced and then registered again, returns the report on the withdrawn entry. */
async function findEarlierWithdrawal(
  { outcome, contact, report }: JudgeResult,
  context: JudgeContext,
  notary: CheckedNotary,
): Promise<Report[]> {
  const { reached: connection } = notary;
  const { statement, entry, issuedBy } = report ?? {};
  if (standingByOutcome[outcome] !== "stands" || contact !== "reached" || (issuedBy?.role ?? "issuer") !== "issuer")
    return [];
  if (connection === undefined || "error" in connection || statement === undefined || entry === undefined) return [];
  if (entry.origin !== connection.status.origin || (await connection.mayHaveEarlier?.(entry.index)) === false)
    return [];

  try {
    const index = await findWithdrawnBefore(connection.notary, statement, entry.index);
    if (index === undefined) return [];
    const earlier = await judgeProof(await connection.notary.proofFile(index), "notary", {}, context, notary);
    const wasWithdrawnBefore = earlier.report?.later.some((later) => later.index < entry.index);
    return earlier.report !== undefined && wasWithdrawnBefore ? [earlier.report] : [];
  } catch (error) {
    if (isAttestryError(error)) return []; // optional: the verdict does not depend on it
    throw error;
  }
}

/** Fetches the proof from the notary and verifies it, for a caller who gave no proof. */
async function judgeRecord(query: StatementQuery, context: JudgeContext, notary: CheckedNotary): Promise<JudgeResult> {
  const { reached: connection, isTrusted } = notary;
  const { record, digest } = query;
  if (connection === undefined) return incompleteResult("not_asked", "not_asked");
  if ("error" in connection) return unreachableResult(connection.error.message);
  const judgeNotaryProof = (proof: Uint8Array): Promise<JudgeResult> =>
    judgeProof(proof, "notary", query, context, notary);
  // "Not found" counts only from a notary whose keys are trusted.
  const notFoundResult = (): JudgeResult => {
    const behind =
      connection.status.behind ?? connection.answers?.behind ?? describeStaleMirror(connection, notary.trust);
    if (!isTrusted) return incompleteResult("other_keys", "other_keys");
    if (behind !== undefined) return incompleteResult("behind", "behind", String(behind));
    return markIfUnsigned({ verdict: "not_found", outcome: "not_found", contact: "reached", ...emptyResultDetails });
  };
  const markIfUnsigned = (result: JudgeResult): JudgeResult =>
    connection.answers?.areSigned ? result : { ...result, isSearchUnsigned: true };
  try {
    if (typeof record === "number") return await judgeNotaryProof(await connection.notary.proofFile(record));
    const searchDigest = record ?? digest;
    if (searchDigest === undefined) return notFoundResult();
    const lookup = await lookUp(connection.notary, searchDigest, async (proof) =>
      toJudgement(await judgeNotaryProof(proof)),
    );
    if (lookup.tooMany) return incompleteResult("too_many", "reached");
    const { answer: result, others } = lookup;
    if (result === undefined) return notFoundResult();
    if (result.outcome === "invalid") return incompleteResult("damaged_copy", "reached", result.report?.summary);
    return markIfUnsigned({ ...result, others, withdrawn: lookup.withdrawn.flatMap(({ report }) => report ?? []) });
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return typeof record === "number" && error.code === "NOT_FOUND"
      ? notFoundResult()
      : unreachableResult(error.message);
  }
}

/** Says why, if a mirror is older than the trust file's `maxStatusAge`. Its "no such entry" then does not count. */
function describeStaleMirror(
  { mirror }: ConnectedNotary,
  { maxStatusAge = Number.POSITIVE_INFINITY }: Trust,
): string | undefined {
  const isTooOld = mirror !== undefined && Date.now() / 1000 - mirror.asOf > maxStatusAge;
  return isTooOld ? `The mirror is older than the ${maxStatusAge} seconds that the trust file allows.` : undefined;
}

export function incompleteResult(obstacle: Obstacle, contact: NotaryContact, reason?: string): JudgeResult {
  return { verdict: "incomplete", outcome: "incomplete", obstacle, contact, why: reason, ...emptyResultDetails };
}

export function unreachableResult(reason: string): JudgeResult {
  return { verdict: "incomplete", outcome: "unreachable", contact: "unreachable", why: reason, ...emptyResultDetails };
}

const standingByOutcome: { readonly [outcome in JudgeOutcome]?: Judgement<JudgeResult>["standing"] } = {
  verified: "stands",
  registered: "stands",
  issuer_revoked: "withdrawn",
  revoked: "withdrawn",
  superseded: "withdrawn",
};

function toJudgement(result: JudgeResult): Judgement<JudgeResult> {
  const outcome = result.obstacle === "issuer_in_doubt" ? "issuer_revoked" : result.outcome;
  return { answer: result, standing: standingByOutcome[outcome] ?? "open", report: result.report };
}

async function judgeProof(
  bytes: Uint8Array,
  proofFrom: "file" | "notary",
  { digest, segments, isOfEntry = digest === undefined }: StatementQuery,
  context: JudgeContext,
  notary: CheckedNotary,
): Promise<JudgeResult> {
  const proof = tryParseProof(bytes, context);
  const {
    trust,
    namedOrigins,
    warnings: trustWarnings,
    addLedgerAnswer,
  } = await gatherTrust(bytes, proof, context, notary);
  const baseOptions = {
    trust,
    segments,
    isOfEntry,
    rehash: context.rehash,
    cache: context.cache,
    now: context.now,
    ...(digest && { digest }),
  };
  const initialReport = await verify({ proof: bytes, ...baseOptions });
  const {
    contact,
    failureReason: reason,
    issuersBasis,
    lostIndex,
    gap,
    ...recordStatus
  } = proof !== undefined && context.ownIssuers !== undefined
    ? statusFromLocalIssuers(proof, context.ownIssuers)
    : await fetchNotaryEntryStatus(proof && { proof, report: initialReport, trust }, notary);
  const sourceStatus = await fetchSourceStatus(proof, initialReport, trust, notary);
  const verifyOptions = { ...baseOptions, ...recordStatus.laterOptions, source: sourceStatus?.laterOptions };
  let report =
    (recordStatus.proof ?? recordStatus.successorProof ?? verifyOptions.status) === undefined &&
    verifyOptions.source === undefined
      ? withNoLaterStatements(initialReport, verifyOptions.askedForLater)
      : await verify({ proof: bytes, ...verifyOptions });
  let bestProof = bytes;
  const opening = proof?.evidence.opening; // the notary's proofs lack it
  // The notary's proof can replace the given one only for a whole file: the notary has the statement, but cannot say
  // which parts of a file belong to a recording.
  const isWholeFile = proof?.source === undefined && (proof?.recording === undefined || isWhole(proof.recording));
  if (
    recordStatus.successorProof !== undefined &&
    proofFrom === "file" &&
    isWholeFile &&
    isOfUnknownLog(proof, report, trust)
  ) {
    // The proof's log is not trusted, but the notary's log succeeds it and has the same statement. So the notary's
    // proof is verified instead, as if the file had come without a proof.
    const result = await judgeProof(
      withOpening(recordStatus.successorProof, opening),
      "notary",
      { digest, segments, isOfEntry },
      context,
      notary,
    );
    // The notary may lack the later statements that the given proof carries, so it cannot put that paper in force.
    const mayReplace = proof?.later.length === 0 || isWithdrawn(result);
    if (mayReplace && result.report !== undefined && isFinalVerdict(result.report)) return result;
  }
  const notaryProof =
    recordStatus.proof ??
    (proof?.later.length === 0 ? findInheritingProof(recordStatus.successorProof, report, context) : undefined);
  const isOutdated = report.verdict === "untrusted" && isSignedByEarlierKeys(proof, notary);
  if ((report.verdict === "incomplete" || isOutdated) && notaryProof !== undefined && isWholeFile) {
    // The notary may have added what was missing, such as cosignatures, or the signatures of its new keys.
    const refreshedProof = withOpening(notaryProof, opening);
    const refreshedReport = await verify({ proof: refreshedProof, ...verifyOptions });
    if (isFinalVerdict(refreshedReport)) {
      report = refreshedReport;
      bestProof = refreshedProof;
    }
  }
  if (report.verdict === "incomplete" && !isWholeFile && proof !== undefined && notaryProof !== undefined) {
    const { completePartProof } = await import("./complete-part-proof.ts");
    const completed = completePartProof(proof, notaryProof, sourceStatus?.proof);
    const completedReport = completed && (await verify({ proof: completed, ...verifyOptions }));
    if (completed !== undefined && completedReport?.verdict === "verified") {
      report = completedReport;
      bestProof = completed;
    }
  }
  const isUserProof = proofFrom === "file" && bestProof === bytes;
  const anchored = isUserProof
    ? await verifyWithNewAnchors({ proof, report, notaryProof }, verifyOptions, context, notary)
    : undefined;
  report = anchored?.report ?? report;
  bestProof = anchored?.proof ?? bestProof;
  const warnings = anchored?.warnings ?? trustWarnings;
  if (lostIndex !== undefined) warnings.push({ kind: "entry_lost", index: lostIndex, url: notary.reached?.url ?? "" });
  const ownEntry = await findOwnEntry(report, digest, notary);
  const details = {
    ...emptyResultDetails,
    contact,
    why: reason,
    proofFrom,
    proof: bestProof,
    ownEntry,
    warnings,
    ...(gap && { gap }),
    ...(namedOrigins?.every((origin) => origin !== report.entry?.origin) && ({ isOfOtherNotary: true } as const)),
  };
  const result = buildResult(report, anchored ? { ...details, hasNewAnchor: true } : details, {
    hasFile: digest !== undefined,
    issuerRevocation: recordStatus.issuerRevocation,
    issuersBasis,
    isUserProof,
  });
  return sourceStatus === undefined ? (addLedgerAnswer?.(result) ?? result) : withSourceVerdict(result, sourceStatus);
}

/** An unknown successor's proof is of use only for the evidence that it has inherited from the given proof's log. */
function findInheritingProof(
  bytes: Uint8Array | undefined,
  { entry }: Report,
  context: JudgeContext,
): Uint8Array | undefined {
  const inherited =
    bytes && tryParseProof(bytes, context)?.receipts.flatMap(({ evidence }) => evidence.inherited ?? []);
  return inherited?.some(({ origin }) => origin === entry?.origin) ? bytes : undefined;
}

/** Undefined if the notary has no new anchor, or if that would change the verdict: it must not spoil a given proof. */
async function verifyWithNewAnchors(
  given: {
    readonly proof: ProofFile | undefined;
    readonly report: Report;
    readonly notaryProof: Uint8Array | undefined;
  },
  options: Omit<VerifyOptions, "proof">,
  context: JudgeContext,
  notary: CheckedNotary,
): Promise<{ readonly proof: Uint8Array; readonly report: Report; readonly warnings: NotaryWarning[] } | undefined> {
  if (given.proof === undefined || given.notaryProof === undefined || !isInLog(given.report)) return undefined;
  const proof = (await import("./add-new-anchors.ts")).addNewAnchors(given.proof, given.notaryProof);
  if (proof === undefined) return undefined;
  const { trust, warnings } = await gatherTrust(proof, tryParseProof(proof, context), context, notary);
  const report = await verify({ ...options, proof, trust });
  if (report.verdict === given.report.verdict) return { proof, report, warnings };
  return undefined;
}

/** Whether nothing vouches for any of the proof's logs, so that the notary's proof may replace it. */
function isOfUnknownLog(proof: ProofFile | undefined, { verdict }: Report, { logs }: Trust): boolean {
  if (proof === undefined || (verdict !== "untrusted" && verdict !== "verified")) return false;
  const vouchedLogs = logs.filter(({ isNamedByProof }) => !isNamedByProof);
  return !withInheritedReceipts(proof.receipts).some(({ claims }) =>
    vouchedLogs.some(({ origin }) => origin === claims.iss),
  );
}

function isSignedByEarlierKeys(proof: ProofFile | undefined, { reached: connection }: CheckedNotary): boolean {
  const earlierKeys = connection !== undefined && "status" in connection ? (connection.status.earlierKeys ?? []) : [];
  const keys = proof?.receipts.map((receipt) => keysOfReceipt(receipt)?.receiptKey) ?? [];
  return earlierKeys.some(({ receiptKey }) => keys.includes(receiptKey));
}

/** The code that asks is loaded on demand, since a page without a network never needs it. */
async function fetchNotaryEntryStatus(
  verified: VerifiedProof | undefined,
  { reached: connection, isTrusted }: CheckedNotary,
): Promise<NotaryEntryStatus> {
  if (connection === undefined) return { contact: "not_asked" };
  if ("error" in connection) return { contact: "unreachable", failureReason: connection.error.message };
  return (await import("../record-status.ts")).fetchNotaryEntryStatus(verified, connection, isTrusted);
}

/** What the notary knows about the recording that a redacted file was made from. */
async function fetchSourceStatus(
  proof: ProofFile | undefined,
  { source: report }: Report,
  trust: Trust,
  notary: CheckedNotary,
): Promise<NotaryEntryStatus | undefined> {
  if (proof?.source === undefined || report === undefined) return undefined;
  return fetchNotaryEntryStatus({ proof: proof.source.proof, report, trust }, notary);
}

/** Undefined for a damaged proof, which `verify` then reports. */
export function tryParseProof(bytes: Uint8Array, { cache = noCache }: JudgeContext): ProofFile | undefined {
  return ifValid(() => cache.parseProofFile(bytes));
}

/** Looks up the file's own entry, if the proof is for another file. */
async function findOwnEntry(
  { verdict }: Report,
  digest: Uint8Array | undefined,
  { reached: connection, isTrusted }: CheckedNotary,
): Promise<number | undefined> {
  if (verdict !== "altered" || digest === undefined || !isTrusted || connection === undefined || "error" in connection)
    return undefined;
  if (isHashOfEmpty(digest)) return undefined;
  try {
    const { entries } = await connection.notary.find({ digest, limit: 1 });
    // A mirror may also list files that were only stored.
    return entries.find(({ issuer }) => issuer !== storedFileIssuer)?.index;
  } catch (error) {
    if (isAttestryError(error)) return undefined; // optional: the verdict does not depend on it
    throw error;
  }
}

/** All empty files have one hash, and so has the start of every recording. A search would find a stranger's entry. */
export function isHashOfEmpty(digest: Uint8Array): boolean {
  return equalBytes(digest, sha256(new Uint8Array()));
}
