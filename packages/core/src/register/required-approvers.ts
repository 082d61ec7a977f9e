/** Finds who must approve a step because of a right in its records, whether or not anybody has signed. */
import { applyStep } from "./apply-change.ts";
import { findLosersOfStep } from "./find-losers.ts";
import type { RecordEntry, RecordState, RegisterParty } from "./record-state.ts";
import { unlessRefused } from "./refusal-reasons.ts";
import { blocksStep, type Rules } from "./register-rules.ts";
import type { Step } from "./register-step.ts";
import { isRepresented } from "./representation.ts";
import type { StepOutcome } from "./step-outcome.ts";

/**
 * The step's effect on these records. It checks no approval, so it says nothing about whether the step is allowed.
 * @param now seconds of Unix time
 * @returns undefined if the change does not fit the records
 */
export function previewOutcome(
  rules: Rules,
  step: Step,
  records: readonly RecordState[],
  now: number,
): StepOutcome | undefined {
  const rule = rules.steps[step.name];
  const record = records.find(({ number }) => number === step.record);
  const others = records.filter((candidate) => candidate !== record);
  return rule && unlessRefused(() => applyStep({ rules, rule, record, others, step, now }));
}

/** The parties of these records whose approval the step's rule asks for, or whose entry blocks it until they approve. */
export function findRequiredApprovers(rules: Rules, step: Step, records: readonly RecordState[]): Set<RegisterParty> {
  const rule = rules.steps[step.name];
  const outcome = previewOutcome(rules, step, records, step.at.time);
  if (rule === undefined || outcome === undefined) return new Set();
  const needs = new Set([...rule.needs.flat(), ...(isRepresented(rule) ? ["losers"] : [])]);
  const needsApproval = ({ kind }: RecordEntry): boolean =>
    needs.has(kind) || (rules.entries[kind]?.unless === "holder" && blocksStep(rules, kind, step.name));
  const rights = [
    ...(needs.has("owner") ? outcome.before.flatMap(({ holders }) => holders) : []),
    ...(needs.has("holder") ? outcome.ended : []),
    ...outcome.before.flatMap(({ entries }) => entries.filter(needsApproval)),
  ];
  const losers = needs.has("losers") ? findLosersOfStep(rule, outcome, rules) : [];
  return new Set([...losers, ...rights.flatMap(({ party }) => party ?? [])]);
}
