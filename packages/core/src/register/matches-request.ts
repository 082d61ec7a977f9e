/** Checks, before anybody signs, that a notary returned exactly the requested step. */

import { notifiedRecord } from "./decide-unexamined.ts";
import { commitStep } from "./ledger/ledger-commitment.ts";
import { assignedNumbersOf, withNumbers } from "./record-numbers.ts";
import type { Hash, RecordState } from "./record-state.ts";
import type { Rules } from "./register-rules.ts";
import { type Step, stepHash } from "./register-step.ts";

export interface StepRequest {
  readonly rules: Rules;
  /** The records as they were at the time of the request: the step's own, and others that it closes. */
  readonly record: RecordState | undefined;
  readonly others?: readonly RecordState[] | undefined;
  readonly draft: Step;
}

/**
 * Whether the stored step is the requested draft. The notary may add only the number and time of arrival, the numbers
 * of new records, and the ledger commitment, which is recomputed here.
 * @param buildsOn the step that this one builds on, as the notary says; used only if the applicant cannot see the
 * record
 */
export function matchesRequest(stored: Step, { draft, ...context }: StepRequest, buildsOn?: Hash): boolean {
  const step: Step = { ...stored, ledger: undefined };
  if (stepHash({ ...step, at: draft.at }) !== stepHash(withNumbers(draft, assignedNumbersOf(draft, stored))))
    return false;
  const { record } = withAssumedRecord({ ...context, draft }, buildsOn);
  return stepHash(commitStep({ ...context, record, step, now: stored.at.time })) === stepHash(stored);
}

/** An applicant who cannot see the record assumes that it is a hospital's report. */
export function withAssumedRecord(request: StepRequest, buildsOn?: Hash): StepRequest {
  const { rules, record, draft } = request;
  const rule = draft.version > 0 ? rules.steps[draft.name] : undefined;
  return { ...request, record: record ?? (rule && notifiedRecord(rules, rule, draft.record, buildsOn)) };
}
