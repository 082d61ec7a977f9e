/** Adds the ledger's commitment to a step that has just arrived. */
import { commitStep, type Hash, ledgerRecord, notifiedRecord, type Rules, type Step } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { Evaluator } from "./evaluator.ts";

export interface CommittedStep {
  readonly step: Step;
  /** The hash that an applicant who cannot see the record needs to check the commitment. */
  readonly buildsOn?: Hash;
}

/**
 * Adds to the step its commitment to the record's state, which a ledger checks. If the sender may not see the record,
 * the commitment assumes the state that the sender claims: that the record is new, or that a hospital has reported the
 * birth. A wrong claim is refused only once an official signs. So the response does not reveal which record numbers
 * have a hospital's report.
 */
export async function addCommitment(
  context: ReadContext,
  evaluator: Evaluator,
  { rules, step, canSeeRecords }: { readonly rules: Rules; readonly step: Step; readonly canSeeRecords: boolean },
): Promise<CommittedStep> {
  if (rules.ledger === undefined) return { step };
  const rule = rules.steps[step.name];
  const assumedRecord = rule && notifiedRecord(rules, rule, step.record);
  if (canSeeRecords || rule === undefined || (step.version > 0 && assumedRecord === undefined))
    return { step: commitStep(await evaluator.buildDecisionInput(step, [])) };
  const baseInput = { rules, step, now: step.at.time };
  if (step.version === 0) return { step: commitStep({ ...baseInput, record: undefined }) };
  const storedRecord = await evaluator.readRecord(step.record).catch(skipMismatch(undefined));
  const buildsOn =
    storedRecord?.version === 1 && storedRecord.state === assumedRecord?.state
      ? ledgerRecord(rules, storedRecord).made
      : (await context.loadSecrets()).decoyHashOf(`${step.register} ${step.record}`);
  return {
    step: commitStep({ ...baseInput, record: notifiedRecord(rules, rule, step.record, buildsOn) }),
    buildsOn,
  };
}
