/**
 * A step's ledger commitment: added when the step is lodged, and checked against the current record when it is decided.
 */
import { applyStep } from "../apply-change.ts";
import { isSameAddress } from "../ledger-address.ts";
import type { RecordState } from "../record-state.ts";
import { refuseStep, unlessRefused } from "../refusal-reasons.ts";
import type { Rules, StepRule } from "../register-rules.ts";
import type { Step } from "../register-step.ts";
import type { AppliedStep } from "../step-outcome.ts";
import { ledgerChange, ledgerChangeHash } from "./ledger-change.ts";

/**
 * The step to sign when the register is on a ledger. It is returned unchanged if there is no ledger, if the keeper is
 * importing a record, or if the step cannot succeed.
 */
export function commitStep(input: {
  readonly rules: Rules;
  readonly record: RecordState | undefined;
  readonly others?: readonly RecordState[] | undefined;
  readonly step: Step;
  readonly now: number;
}): Step {
  const { rules, step, others = [] } = input;
  const rule = rules.steps[step.name];
  if (rules.ledger === undefined || rule === undefined || isImportStep(rule)) return step;
  const change = unlessRefused(() => {
    const outcome = applyStep({ ...input, others, rule });
    return ledgerChangeHash(ledgerChange({ rules, rule, step, outcome }));
  });
  return change === undefined ? step : { ...step, ledger: { ...rules.ledger, change } };
}

/** @throws Refused if the step is for another ledger, or for another state of the record on it */
export function checkCommitment(context: AppliedStep): void {
  const { rules, rule, step } = context;
  if (step.ledger === undefined && (rules.ledger === undefined || isImportStep(rule))) return;
  if (step.ledger === undefined || !isSameAddress(step.ledger, rules.ledger))
    refuseStep(
      "RULES",
      "The register's steps go through a ledger, but the application was made for another one, or for none.",
    );
  if (step.ledger.change !== ledgerChangeHash(ledgerChange(context)))
    refuseStep("VERSION", "The record's state on the ledger is not what was signed. Make the application again.");
}

/**
 * Whether the step imports a record from an older register. Such a step needs no commitment: the ledger adopts the
 * record from the notary before its first step there.
 */
export function isImportStep({ from, needs }: StepRule): boolean {
  return from.includes("none") && needs.every((need) => need.join() === "keeper");
}
