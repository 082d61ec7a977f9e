/**
 * Steps that a clerk or conveyancer takes for people without a key, on a signed paper or a power of attorney
 * (docs/format/register.md). The step's ground replaces the approval of those people alone.
 */
import type { Missing, Signing } from "./needs.ts";
import { refuse } from "./reasons.ts";
import { isByName } from "./record.ts";
import type { StepRule } from "./rules.ts";
import { partiesIn } from "./verbs.ts";

/** Whether somebody acts in this step for the parties that are known only by name. */
export function isRepresented({ ground, replaces, checks }: StepRule): boolean {
  return ground !== undefined && !replaces && checks.includes("by name");
}

/** @throws Refused if the history would say that somebody was represented, although everybody has a key */
export function checkRepresented({ rules, rule, step, losers }: Signing): void {
  if (!isRepresented(rule) || rules.held.length === 0 || [...losers, ...partiesIn(step.change)].some(isByName)) return;
  refuse("PARTY", `Everybody in this change has a key and approves it personally. Do not use "${step.name}".`);
}

/** Those who lose or gain by such a step, have a key, and have not approved yet. */
export function findUnrepresented({ rule, losers, takers, signed }: Signing): Missing[] {
  if (!isRepresented(rule)) return [];
  const concerned = [
    ...[...losers].map((party) => ({ as: "losers", party })),
    ...[...takers].map((party) => ({ as: "taker", party })),
  ];
  return concerned.filter(({ party }) => !isByName(party) && !signed.has(party));
}
