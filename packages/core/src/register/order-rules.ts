/** What the steps of a court's register of orders mean for an order's papers (docs/format/standing.md#court-orders). */

import { refuseStep } from "./refusal-reasons.ts";
import { serviceKind } from "./register-kind.ts";
import { allows, type Rules, type StepRule } from "./register-rules.ts";
import type { Step } from "./register-step.ts";

/** The field with the day on which the order was served. */
export const servedOnField = "served-on";

/** The steps that end an order, bring it back, or correct a clerical error in it. */
export const orderSteps = {
  vacate: "set-aside",
  satisfy: "satisfy",
  expire: "expire",
  reinstate: "reinstate",
  correctSlip: "correct-slip",
} as const;

/** The fields that identify an order, as its certified copy prints them. */
export const captionFields: readonly string[] = [
  "court",
  "case-number",
  "petitioner",
  "respondent",
  "judge",
  "order-type",
  "entered-on",
];

/** Whether an order in this state has ended. That a judge may reinstate it does not make it merely suspended. */
export function isEndedOrderState(rules: Rules, state: string): boolean {
  return rules.kind === "court" && state === rules.steps[orderSteps.vacate]?.to;
}

/** Whether the step takes back the service that is on record. A feed's step, which may set any field, does not. */
export function withdrawsService(rule: StepRule | undefined): boolean {
  return rule?.change.includes(`end ${serviceKind}`) === true && !rule.change.includes("set");
}

/**
 * Whether the step's document is the order itself, or changes the order's terms. A document that stays, ends,
 * reinstates or seals the order does neither.
 */
export function statesTerms(rules: Rules, rule: StepRule | undefined): boolean {
  if (rule === undefined || rule === rules.steps[orderSteps.reinstate]) return false;
  return rule.change.length === 0 || allows(rule, "set", "text") || allows(rule, "set", rules.expires);
}

/** Whether the step can change the order's last day, and nothing else. */
export function isExtension({ kind, expires }: Rules, rule: StepRule | undefined): boolean {
  return kind === "court" && rule?.change.join() === `set ${expires}`;
}

/**
 * The entry that a step of an order adds or ends, if that is all that it can do with entries. Forms and commands fill
 * it in, since there is nothing to choose.
 */
export function impliedEntryOf(
  rules: Rules,
  { change }: StepRule,
): { readonly verb: "add" | "end"; readonly kind: string } | undefined {
  const [only, second] = change.filter((allowed) => !allowed.startsWith("set ") && allowed !== "link");
  const [, verb, kind] = /^(add|end) (.+)$/.exec(only ?? "") ?? [];
  if (second !== undefined || kind === undefined || rules.kind !== "court") return undefined;
  return { verb: verb === "add" ? "add" : "end", kind };
}

/** An extension without a day would leave the order to expire. @throws Refused */
export function checkExtension(rules: Rules, rule: StepRule, { change }: Step): void {
  if (change.length === 0 && isExtension(rules, rule))
    refuseStep("CHANGE", `An extension must set the new last day, "${rules.expires}".`);
}
