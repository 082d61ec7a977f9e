/** What a step says of its ledger: put in when it is lodged, and held against the record as it is when it is decided. */
import { carryOut } from "../change.ts";
import type { Outcome } from "../outcome.ts";
import { Refused, refuse } from "../reasons.ts";
import type { RecordState } from "../record.ts";
import type { Rules, StepRule } from "../rules.ts";
import type { Step } from "../step.ts";
import { isSameAddress } from "./address.ts";
import { ledgerChange, ledgerChangeHash } from "./change.ts";

/**
 * The step as everybody is to sign it where the register is on a ledger. Where it is not, where the keeper takes a record over, and where
 * nothing can come of the step, it stays as it is.
 */
export function commitStep(lodged: {
  readonly rules: Rules;
  readonly record: RecordState | undefined;
  readonly others?: readonly RecordState[] | undefined;
  readonly step: Step;
  readonly now: number;
}): Step {
  const { rules, step, others = [] } = lodged;
  const rule = rules.steps[step.name];
  if (rules.ledger === undefined || rule === undefined || isTakingOver(rule)) return step;
  try {
    const outcome = carryOut({ ...lodged, others, rule });
    const change = ledgerChangeHash(ledgerChange({ rules, rule, step, outcome }));
    return { ...step, ledger: { ...rules.ledger, change } };
  } catch (error) {
    if (error instanceof Refused) return step;
    throw error;
  }
}

/** @throws Refused where the step is for another ledger, or for another state of the record there */
export function checkCommitment(context: {
  readonly rules: Rules;
  readonly rule: StepRule;
  readonly step: Step;
  readonly outcome: Outcome;
}): void {
  const { rules, rule, step } = context;
  if (step.ledger === undefined && (rules.ledger === undefined || isTakingOver(rule))) return;
  if (step.ledger === undefined || !isSameAddress(step.ledger, rules.ledger))
    refuse(
      "RULES",
      "The register's steps go over a ledger, and the application was made for another one, or for none.",
    );
  if (step.ledger.change !== ledgerChangeHash(ledgerChange(context)))
    refuse("VERSION", "What the ledger has of the record is not what was signed. Make the application again.");
}

/** A ledger takes records of an older register over as the notary has them, before the first step there. */
export function isTakingOver({ from, needs }: StepRule): boolean {
  return from.includes("none") && needs.every((need) => need.join() === "keeper");
}
