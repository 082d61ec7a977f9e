/**
 * Judges a paper that has no entry of its own, but is a document of a registered step. The step names the paper's hash,
 * and the log has the step's, so the paper gets the verdict of the step.
 */
import { decodeBase64Url, encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { ifValid } from "../../fallback.ts";
import { fieldDigest } from "../../register/field-digest.ts";
import { recordSubject, stepContentType } from "../../register/record-subject.ts";
import { parseStep } from "../../register/register-step.ts";
import { parseRegisteredStep } from "../../register/registered-step.ts";
import { closedSubject } from "../../statement/header-labels.ts";
import { describeIssuer } from "../../verify/issued-by.ts";
import type { PaperStep } from "../api-types.ts";
import { incompleteResult, judge } from "./judge-proof.ts";
import type { JudgeContext, JudgeResult } from "./judge-types.ts";
import { isGenuine } from "./verdict-precedence.ts";

/** The most steps that are checked. */
const maxSteps = 8;

/** @param reportedSteps the steps that the notary names: at least one */
export async function judgeStepDocument(
  reportedSteps: readonly PaperStep[],
  digest: Uint8Array,
  context: JudgeContext,
): Promise<JudgeResult> {
  const steps = reportedSteps.slice(0, maxSteps);
  const results: JudgeResult[] = [];
  for (const step of steps) if (step.step !== undefined) results.push(await judgeStep(step, digest, context));
  if (results.length === 0) return { ...incompleteResult("step_unproven", "reached"), behindSteps: steps };
  const bestResult = results.find(({ verdict }) => verdict === "verified") ?? (results[0] as JudgeResult);
  const behindSteps = results.flatMap((result) => (result.verdict === bestResult.verdict && result.behindSteps) || []);
  // The proof covers the step's hash, not the document's.
  return {
    ...bestResult,
    proof: undefined,
    sourceProof: bestResult.proof,
    ...(behindSteps.length > 0 && { behindSteps }),
  };
}

async function judgeStep(reportedStep: PaperStep, digest: Uint8Array, context: JudgeContext): Promise<JudgeResult> {
  const damagedResult = incompleteResult(
    "damaged_copy",
    "reached",
    "The change that it names does not have this document.",
  );
  const bytes = ifValid(() => decodeBase64Url(String(reportedStep.step)));
  const registeredStep = bytes && ifValid(() => parseRegisteredStep(bytes));
  const step = registeredStep && ifValid(() => parseStep(registeredStep.step));
  const hash = encodeHex(digest);
  const { salt } = reportedStep;
  const instrumentDigest = salt === undefined ? hash : ifValid(() => fieldDigest(decodeBase64Url(salt), "scan", hash));
  if (!bytes || !registeredStep || !step?.instruments.includes(instrumentDigest ?? "")) return damagedResult;
  if (!Number.isSafeInteger(reportedStep.entryIndex) || reportedStep.entryIndex < 0) return damagedResult;
  const query = { digest: sha256(bytes), record: reportedStep.entryIndex, isOfEntry: true };
  const result = await judge(query, { ...context, rehash: undefined });
  const statement = result.report?.statement;
  if (result.report === undefined || statement === undefined)
    return result.verdict === "not_found" ? damagedResult : result;
  if (result.verdict === "untrusted") return result;
  // Only the notary can use these subjects; `verify` has checked that.
  const isOfRecord = [closedSubject, recordSubject(step.register, step.record)].includes(statement.subject);
  if (!isGenuine(result) || statement.contentType !== stepContentType || !isOfRecord) return damagedResult;
  const registeredAt = new Date(registeredStep.entered * 1000).toISOString().replace(".000", "");
  // The notary knows the agency's time zone, which moves the day by one at most.
  const isDayPlausible =
    Math.abs(Date.parse(`${reportedStep.day}T12:00Z`) / 1000 - registeredStep.entered) <= 26 * 3600;
  const { register, record, name, at: position } = step;
  const provenFields = { register, record, name, application: position.number, registeredAt };
  // The notary has signed the step. The paper is the parties', and must not pass for one that the agency issued.
  const { issuedBy: registeredBy, ...stepReport } = result.report;
  const firstLine = registeredBy === undefined ? "" : `${describeIssuer(registeredBy)}. `;
  const report = { ...stepReport, summary: stepReport.summary.replace(firstLine, "") };
  return {
    ...result,
    report,
    registeredBy,
    behindSteps: [
      { ...reportedStep, ...provenFields, day: isDayPlausible ? reportedStep.day : registeredAt.slice(0, 10) },
    ],
  };
}
