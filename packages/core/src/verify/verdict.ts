/**
 * The only place that turns the results of checks into a verdict. An unknown result never counts as a pass, and an
 * unreachable server is never reported as a forgery.
 */
import type { Relation } from "../statement/statement-claims.ts";
import { needsNewerVerifier } from "./run-check.ts";
import type { Check, CheckName, LaterStatement, Report, Verdict } from "./verify-report.ts";

/** The conditions are tested in order, and the first that applies gives the verdict. */
export function verdictOf(
  checks: readonly Check[],
  laterStatements: readonly LaterStatement[],
  hasUnprovenLater: boolean,
  relation: Relation | undefined,
): Verdict {
  if (checks.some(isFatalFailure)) return "invalid";
  if (checks.some(isUntrusted)) return "untrusted";
  if (checks.some(({ name, status }) => name === "content" && status === "fail")) return "altered";
  if (laterStatements.some(({ kind }) => kind === "revokes")) return "revoked";
  if (laterStatements.length > 0) return "superseded";
  if (hasUnprovenLater || checks.some(isUnresolved)) return "incomplete";
  // A revocation has the same content hash as the statement that it revokes, so its proof must not give `verified`.
  return relation?.kind === "revokes" ? "revoked" : "verified";
}

/** A paper whose proof shows that a court has struck it is revoked, even if no later statement says so. */
export function withStrike(verdict: Verdict, isStruck: boolean): Verdict {
  return isStruck && (verdict === "verified" || verdict === "incomplete") ? "revoked" : verdict;
}

/** Whether the check makes the proof invalid, regardless of the trust file. */
export function isFatalFailure({ name, status, code }: Check): boolean {
  return status === "fail" && essentialChecks.includes(name) && !untrustedCodes.includes(code ?? "");
}

/** Whether the check failed only because no trusted party vouches for the log, the issuer or a ledger's block. */
function isUntrusted(check: Check): boolean {
  const { name, status } = check;
  return status === "fail" && !isFatalFailure(check) && name !== "content" && name !== "later";
}

/** Whether the verdict needs this check, and its result is unknown. */
export function isUnresolved({ name, status, facts }: Check): boolean {
  // Hardware evidence, renewals and status proofs are needed only where the trust file asks for them.
  const isNotRequired = ["evidence", "renewal", "status"].includes(name) && facts?.["wanted"] === 0;
  return status === "unknown" && !optionalChecks.includes(name) && !isNotRequired;
}

/** Checks whose failure makes the proof invalid, regardless of the trust file. */
const essentialChecks: readonly CheckName[] = [
  "format",
  "issuer_key",
  "signature",
  "inclusion",
  "receipt",
  "checkpoint",
  "witnesses",
  "time",
  "not_before",
  "anchors",
  "time_stamps",
  "register",
  "source",
  "status",
];
/**
 * Error codes of essential checks that mean only that no trusted party vouches for the proof, for example because a key
 * has changed since. They give `untrusted`, not `invalid`.
 */
const untrustedCodes: readonly string[] = [
  "VERIFY_UNTRUSTED",
  "VERIFY_ANCHOR_LEDGER",
  "VERIFY_ANCHOR_HEADER",
  "VERIFY_ANCHOR_SEALS",
  "VERIFY_ANCHOR_MEMBERS",
];
/** Checks that may be `unknown` without making the verdict incomplete; the report still lists them. */
export const optionalChecks: readonly CheckName[] = ["not_before", "anchors", "time_stamps", "later"];

/** The first check that prevents a better verdict. */
export function findBlockingCheck({ verdict, checks }: Pick<Report, "verdict" | "checks">): Check | undefined {
  if (verdict === "invalid") return checks.find(isFatalFailure);
  if (verdict === "untrusted") return checks.find(isUntrusted);
  // A feature that is too new often leaves other checks unknown as well. Its own check is reported first, because only
  // a newer verifier can resolve those other checks.
  const unresolvedChecks = checks.filter(isUnresolved);
  return unresolvedChecks.find(needsNewerVerifier) ?? unresolvedChecks[0];
}
