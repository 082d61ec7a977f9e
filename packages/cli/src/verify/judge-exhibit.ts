/** Calls core's `judgeContent`, and turns its result into a report. */

import type { Verdict } from "@attestry/core";
import { type Exhibit, type JudgeContext, type JudgedContent, judgeContent } from "@attestry/core/client/judge";
import { mayTrustBeOutdated } from "@attestry/core/internal/may-be-outdated";
import { describeResult, type FileReport, type ReportContext } from "@attestry/core/internal/report";
import type { ExitCode } from "../command.ts";
import { changedKeysWarning, type PinStore } from "../settings/pin-store.ts";
import type { ChosenNotary } from "./choose-notary.ts";
import { listLedgers } from "./describe-ledger.ts";

export type { FileReport };

export interface VerifyContext extends JudgeContext {
  readonly pins: PinStore;
  /** The notaries among which `askNotaries` chooses for each file. It then sets `reach`. */
  readonly notaries?: readonly ChosenNotary[] | undefined;
}

export const exitCodeByVerdict: Readonly<Record<Verdict, ExitCode>> = {
  verified: 0,
  altered: 1,
  not_found: 1,
  superseded: 1,
  revoked: 1,
  issuer_revoked: 1,
  untrusted: 1,
  invalid: 1,
  incomplete: 3,
};

/**
 * What a run's exit code answers. `reliable`: may I rely on this? `genuine`: is it unchanged, even if it has ended?
 * `in_force`: is it shown to be in force, which neither an offline run nor a stored file is excused from?
 */
export type Question = "reliable" | "genuine" | "in_force";

export function exitCodeOf(report: FileReport, question: Question): ExitCode {
  const { isReliable, isGenuine, verdict, standing } = report;
  const answers = { reliable: isReliable, genuine: isGenuine, in_force: isReliable && standing.state === "in_force" };
  if (answers[question]) return 0;

  const hasEnded = standing.state === "ended" || standing.state === "disputed";
  return exitCodeByVerdict[verdict] || (hasEnded ? 1 : 3);
}

/** The user may have been given a proof from a log that is not known here yet, so its keys are taken from the proof. */
export function judgeExhibit(exhibit: Exhibit, context: VerifyContext): Promise<JudgedContent> {
  return judgeContent(exhibit, { ...context, takesKeysOfProofs: true });
}

export async function buildReport(
  judgement: JudgedContent,
  { reach, pins, trust, isNotaryNamed }: VerifyContext,
  location: Pick<ReportContext, "proofSource" | "expectedProofPath">,
): Promise<FileReport> {
  const describeChangedKeys: ReportContext["describeChangedKeys"] = (pin) => changedKeysWarning(pin, pins.path);
  const connection = await reach?.();
  const report = describeResult(judgement, { ...location, connection, describeChangedKeys });
  if (connection === undefined || "error" in connection) return report;
  if (report.verdict === "untrusted" && judgement.contact === "another_log" && isNotaryNamed && trust === undefined) {
    const remedy = "If the document is from another agency, use that agency's trust file (--trust).";
    return { ...report, summary: [report.summary, judgement.why, remedy].join(" ") };
  }
  const isOwnNotary = judgement.contact === "reached" && connection.mirror === undefined;
  const fullReport = isOwnNotary ? { ...report, notaryLedgers: listLedgers(connection.status) } : report;
  if (trust === undefined || connection.mirror !== undefined || !mayTrustBeOutdated(judgement)) return fullReport;
  return (await import("../trust/outdated-trust.ts")).withOutdatedTrust(fullReport, trust, connection);
}
