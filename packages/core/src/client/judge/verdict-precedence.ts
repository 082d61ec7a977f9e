/** How a finding about content, or about something in it, bears on a verdict (docs/format/verification.md). */
import { storedFileIssuer } from "../../statement/reserved-claims.ts";
import type { Check, Verdict } from "../../verify/verify-report.ts";
import type { JudgeResult } from "./judge-types.ts";

/** Where two verdicts meet, the earlier one here decides. */
const precedence: readonly Verdict[] = [
  "invalid",
  "untrusted",
  "altered",
  "not_found",
  "revoked",
  "superseded",
  "issuer_revoked",
  "incomplete",
  "verified",
];

export function isWorse(a: Verdict, b: Verdict): boolean {
  return precedence.indexOf(a) < precedence.indexOf(b);
}

/** Whether the content is what a trusted issuer registered, whether or not it is still in force. */
export function isGenuine({ verdict, report }: JudgeResult): boolean {
  return report !== undefined && isWorse("not_found", verdict);
}

/** Whether the content is genuine, and no longer in force. */
export function isWithdrawn({ verdict }: JudgeResult): boolean {
  return verdict === "revoked" || verdict === "superseded" || verdict === "issuer_revoked";
}

/** Whether the entry says only that somebody stored the content, which may be a forgery that is kept as evidence. */
export function isOnlyStored({ report }: JudgeResult): boolean {
  return report?.statement?.issuer === storedFileIssuer;
}

export const emptyResultDetails: Pick<JudgeResult, "others" | "withdrawn" | "warnings"> = {
  others: [],
  withdrawn: [],
  warnings: [],
};

/** Downgrades the result to that verdict. A verdict is never raised. */
export function downgrade(result: JudgeResult, verdict: Verdict, summary?: string): JudgeResult {
  if (!isWorse(verdict, result.verdict)) return result;
  if (result.report === undefined) return { ...result, verdict, outcome: verdict };
  const { currentAsOf, ...report } = result.report;
  return { ...result, verdict, outcome: verdict, report: { ...report, verdict, summary: summary ?? report.summary } };
}

export function withoutCurrentAsOf(result: JudgeResult): JudgeResult {
  if (result.report === undefined) return result;
  const { currentAsOf, ...report } = result.report;
  return { ...result, report };
}

/** Adds a check that `verify()` cannot make, since it needs the content. @param verdict the best that it allows */
export function withCheck(result: JudgeResult, check: Check, verdict: Verdict): JudgeResult {
  // Without a proof there is no report to add to. Only a failure says more than that the proof is missing.
  if (result.report === undefined)
    return check.status === "fail" && isWorse(verdict, result.verdict)
      ? { ...downgrade(result, verdict), reason: check }
      : result;
  const extended = { ...result, report: { ...result.report, checks: [...result.report.checks, check] } };
  return isWorse(verdict, result.verdict) ? { ...downgrade(extended, verdict, check.detail), reason: check } : extended;
}

/** The result for content that carries its own proof, and cannot be read. */
export function unreadableResult(summary: string, { message, code }: { message: string; code: string }): JudgeResult {
  const check: Check = { name: "format", status: "fail", detail: message, trust: "mathematics", code };
  const report = { verdict: "invalid", summary, checks: [check], later: [] } as const;
  return { verdict: "invalid", outcome: "invalid", contact: "not_asked", report, reason: check, ...emptyResultDetails };
}
