/** Turns a report into a result: adds what only the notary knows, such as that the issuer was revoked. */

import { parseProofFile } from "../../statement/proof-file.ts";
import { formatZonedTime } from "../../text/time-zone.ts";
import { maxClockSkewSeconds } from "../../verify/check-not-before.ts";
import { needsNewerVerifier } from "../../verify/run-check.ts";
import { isUnresolved } from "../../verify/verdict.ts";
import type { Check, Report } from "../../verify/verify-report.ts";
import type { NotaryEntryStatus, Withdrawal } from "../notary-entry-status.ts";
import type { JudgeOutcome, JudgeResult } from "./judge-types.ts";
import { downgrade, isWorse } from "./verdict-precedence.ts";

interface ResultInputs extends Pick<NotaryEntryStatus, "issuerRevocation" | "issuersBasis"> {
  readonly hasFile: boolean;
  /** Whether the proof is the one that the user gave, so that the server cannot have chosen a late one. */
  readonly isUserProof: boolean;
}

type ResultDetails = Omit<JudgeResult, "verdict" | "outcome"> & { readonly proof: Uint8Array };

export function buildResult(
  report: Report,
  details: ResultDetails,
  { hasFile, issuerRevocation, issuersBasis, isUserProof }: ResultInputs,
): JudgeResult {
  const base = {
    ...details,
    reason: findBlockingCheck(report),
    ended: issuersBasis === "nothing" ? undefined : issuerRevocation,
  };
  const result = { ...base, report, verdict: report.verdict, outcome: outcomeOf(report, details, hasFile) };
  // A revocation has the hash of what it revokes, so its own proof never shows a record in force.
  if (result.outcome === "registered" && report.statement?.relation?.kind === "revokes")
    return downgrade(result, "revoked");
  if (
    issuerRevocation === undefined ||
    !passesOtherChecks(report, hasFile) ||
    wasRegisteredBefore(report, issuerRevocation)
  )
    return result;
  const isProven =
    issuersBasis === "notary" ||
    (issuersBasis === "root" && (isUserProof || rulesOutEarlierProof(details.proof, report, issuerRevocation)));
  if (!isProven) {
    const doubtfulReport = withIssuerInDoubt(report, issuerRevocation);
    return {
      ...details,
      verdict: "incomplete",
      outcome: "incomplete",
      obstacle: "issuer_in_doubt",
      report: doubtfulReport,
    };
  }
  const summary = `It was signed and registered, but the notary has not accepted its signer since ${formatZonedTime(issuerRevocation.at)}: ${issuerRevocation.reason}. Ask the agency before you rely on it.`;
  return downgrade({ ...result, ...(!hasFile && { reason: undefined }) }, "issuer_revoked", summary);
}

/** A redacted file is no better than its recording, whose device may have been revoked. */
export function withSourceVerdict(
  result: JudgeResult,
  { issuerRevocation, issuersBasis }: NotaryEntryStatus,
): JudgeResult {
  const { report, proof } = result;
  if (report?.source === undefined || proof === undefined || issuerRevocation === undefined) return result;
  const source = buildResult(
    report.source,
    { ...result, proof },
    { hasFile: false, issuerRevocation, issuersBasis, isUserProof: true },
  );
  const isDecisive = source.verdict === "issuer_revoked" || source.obstacle === "issuer_in_doubt";
  if (!isDecisive || source.report === undefined || !isWorse(source.verdict, result.verdict)) return result;
  const withSourceStatus = {
    ...result,
    ended: source.ended,
    obstacle: source.obstacle,
    report: { ...report, source: source.report },
  };
  return downgrade(
    withSourceStatus,
    source.verdict,
    `It was made from a recording that does not verify. ${source.report.summary}`,
  );
}

function outcomeOf(report: Report, { ownEntry }: ResultDetails, hasFile: boolean): JudgeOutcome {
  const { verdict } = report;
  if (verdict === "altered" && ownEntry !== undefined) return "other_file";
  return verdict === "incomplete" && !hasFile && findUnresolvedCheck(report) === undefined ? "registered" : verdict;
}

/**
 * Whether nothing else speaks against the entry. One that was registered after its issuer was revoked gets no status
 * proof, which a trust file may require.
 */
function passesOtherChecks({ verdict, checks }: Report, hasFile: boolean): boolean {
  const isExcused = ({ name }: Check): boolean => name === "status" || (name === "content" && !hasFile);
  return verdict === "verified" || (verdict === "incomplete" && checks.filter(isUnresolved).every(isExcused));
}

/** The first failed or undecided check other than the content check. */
function findUnresolvedCheck({ checks }: Report): Check | undefined {
  return checks.find((check) => check.name !== "content" && (check.status === "fail" || isUnresolved(check)));
}

/** Whether a more complete proof could not change the verdict. */
export function isFinalVerdict(report: Report): boolean {
  const { verdict } = report;
  return verdict === "revoked" || verdict === "superseded" || findUnresolvedCheck(report) === undefined;
}

function findBlockingCheck({ verdict, checks }: Report): Check | undefined {
  if (verdict === "verified") return undefined;
  const failedCheck = checks.find(({ name, status }) => status === "fail" && name !== "content" && name !== "later");
  const unresolvedChecks = checks.filter(isUnresolved);
  return failedCheck ?? unresolvedChecks.find(needsNewerVerifier) ?? unresolvedChecks[0];
}

/**
 * Whether the entry was registered while its issuer was still enrolled. The log's own clock is good enough here,
 * because the end of the enrollment is also the log's claim.
 */
function wasRegisteredBefore({ registeredAt, notAfter }: Report, { at: revokedAt }: Withdrawal): boolean {
  const registeredTime = Math.min(registeredAt ?? Number.POSITIVE_INFINITY, notAfter?.time ?? Number.POSITIVE_INFINITY);
  return registeredTime <= Date.parse(revokedAt) / 1000;
}

/**
 * For a proof whose time is after the revocation: whether it is certain that no earlier proof exists. An entry is in
 * every head from its registration on, and a mirror may have omitted the first such head. That is ruled out if the
 * entry is the last one of a head in the proof, or if the issuer dated the statement after the revocation.
 */
function rulesOutEarlierProof(proof: Uint8Array, { entry }: Report, { at: revokedAt }: Withdrawal): boolean {
  const { statement, receipts } = parseProofFile(proof);
  const isFirstHead = receipts.some(({ size, claims }) => claims.iss === entry?.origin && size - 1 === entry?.index);
  return isFirstHead || (statement.issuedAt ?? 0) > Date.parse(revokedAt) / 1000 + maxClockSkewSeconds;
}

/**
 * The report for when the server claims that the entry's issuer was revoked, but the revocation or the entry's time is
 * not proven.
 */
function withIssuerInDoubt(report: Report, { at: revokedAt }: Withdrawal): Report {
  const detail = `The server says that its signer is revoked since ${formatZonedTime(revokedAt)}, but does not prove that this applies to the entry. Ask the agency's own server.`;
  const check: Check = { name: "status", status: "unknown", detail, trust: "nothing", facts: { wanted: 1 } };
  const { currentAsOf, ...rest } = report;
  const checks = [...report.checks.filter(({ name }) => name !== "status"), check];
  return { ...rest, verdict: "incomplete", summary: detail, checks };
}
