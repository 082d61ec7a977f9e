/**
 * Steps that a clerk or conveyancer takes for people without a key, on a signed paper or a power of attorney
 * (docs/format/register.md). The `ground` in the step's rule replaces the approval of those people only; parties with a
 * key must still approve.
 *
 * These are ordinary steps. Signing on somebody's behalf would be a new kind of approval, which neither the format nor
 * the ledger's contract has.
 */

import { partiesIn } from "./change-verbs.ts";
import { isByName } from "./record-state.ts";
import { refuseStep } from "./refusal-reasons.ts";
import type { Rules, StepRule } from "./register-rules.ts";
import type { ApprovalContext, Missing } from "./required-approvals.ts";

/** Whether, in this step, a representative acts for the parties that are known only by name. */
export function isRepresented({ ground, replaces, checks }: StepRule): boolean {
  return ground !== undefined && !replaces && checks.includes("by name");
}

/** The offices that take part in the steps in which somebody acts for parties without a key. */
export function representingOffices({ steps, officials }: Rules): string[] {
  const needs = Object.values(steps).flatMap((rule) => (isRepresented(rule) ? rule.needs.flat() : []));
  return [...new Set(needs)].filter((role) => role in officials);
}

/**
 * Whether a share may go to somebody who is known only by name: a representative acts for them, or the step needs no
 * approval of its recipients, as in an inheritance.
 */
export function mayNameTaker(rule: StepRule): boolean {
  const isToApplicant = rule.replaces || rule.checks.includes("leaves joint") || rule.checks.includes("survivors");
  return isRepresented(rule) || (rule.ground !== undefined && !isToApplicant && !rule.needs.flat().includes("taker"));
}

/**
 * Refuses a step by a representative if every party has a key, since the history would then falsely say that somebody
 * was represented.
 * @throws Refused
 */
export function checkRepresented({ rules, rule, step, losers }: ApprovalContext): void {
  if (!isRepresented(rule) || rules.held.length === 0 || [...losers, ...partiesIn(step.change)].some(isByName)) return;
  refuseStep("PARTY", `Everybody in this change has a key and approves it personally. Do not use "${step.name}".`);
}

/** For a step by a representative: the parties who lose or gain by it, have a key, and have not approved yet. */
export function findUnrepresentedParties({ rule, outcome, losers, transferees, signers }: ApprovalContext): Missing[] {
  if (!isRepresented(rule)) return [];
  const dividedHolders = outcome.opened.length === 0 ? [] : outcome.before.flatMap(({ holders }) => holders);
  const affectedParties = [
    ...dividedHolders.flatMap(({ party }) => (losers.has(party) ? [] : { as: "owner", party })),
    ...[...losers].map((party) => ({ as: "losers", party })),
    ...[...transferees].map((party) => ({ as: "taker", party })),
  ];
  return affectedParties.filter(({ party }) => !isByName(party) && !signers.has(party));
}
