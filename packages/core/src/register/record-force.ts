/** Says with one word whether a record holds, or why it does not (docs/format/standing.md). */

import type { EndReason, Force, PaperRecord } from "../statement/standing-marks.ts";
import { ordinaryStepsOf } from "./correction-steps.ts";
import { isEndedOrderState } from "./order-rules.ts";
import { expiredState, legalForceOf } from "./record-validity.ts";
import type { Rules } from "./register-rules.ts";
import { parseStepName } from "./step-meaning.ts";

/**
 * @param state as the record is shown, so possibly `expiredState`
 * @param stepName the step that led to the state, if the reader may know it
 */
export function forceOf(rules: Rules, state: string, stepName?: string): Force {
  const isFull = (candidate: string): boolean => legalForceOf(rules, candidate) === "full";
  if (isFull(state)) return "full";
  if (!rules.states.includes(state)) return state === expiredState ? "expired" : "closed";
  const entering = ordinaryStepsOf(rules).filter(([, { to }]) => to === state);
  const followsForce = entering.some(([, { from }]) => from.some(isFull));
  // A paper that was rejected at the counter never held, and so was not revoked.
  if (rules.revoked.includes(state)) return followsForce ? "revoked" : "closed";
  if (!isEndedOrderState(rules, state) && leadsTo(rules, state, isFull)) return followsForce ? "suspended" : "pending";
  const names = stepName === undefined ? entering.map(([name]) => name) : [stepName];
  const reasons = new Set(names.map(endReasonOfStep));
  return (reasons.size === 1 ? [...reasons][0] : undefined) ?? "closed";
}

/** What a paper that shows a record in this state says of its force. */
export function describeRecordForce(rules: Rules, state: string, stepName?: string): PaperRecord {
  return { force: forceOf(rules, state, stepName), ...(rules.kind === "recorder" && { isInstrument: true }) };
}

function leadsTo(rules: Rules, state: string, isGoal: (state: string) => boolean): boolean {
  const reached = new Set([state]);
  // A removed record returns only to where its former state leads, so a removal is no way out of that state.
  const ways = ordinaryStepsOf(rules).flatMap(([name, step]) =>
    parseStepName(name).feedKind === "removal" ? [] : step,
  );
  // The loop also visits the states that it adds.
  for (const current of reached)
    for (const { from, to } of ways) if (to !== undefined && from.includes(current)) reached.add(to);
  return [...reached].some(isGoal);
}

const reasonsByName: readonly (readonly [RegExp, EndReason])[] = [
  [/^(set-aside|vacate|take-over-vacated|feed-\w+ to vacated)\b/, "vacated"],
  [/^(release|satisfy|discharge|lift|unfreeze)\b/, "released"],
  [/^expire\b/, "expired"],
  [/^revoke\b/, "revoked"],
  [/^(replace|split|merge)\b/, "replaced"],
];

/** The word for what a step ends, by the step's name. */
export function endReasonOfStep(name: string): EndReason | undefined {
  return reasonsByName.find(([pattern]) => pattern.test(name))?.[1];
}
