/** Whether a record is in force: the members `valid` and `expires` of a rule file. */
import { isDay } from "./field-rules.ts";
import type { Rules } from "./register-rules.ts";
import { checkStates, refuseRules } from "./rule-schemas.ts";

/** The state that a record is shown with after its last day. */
export const expiredState = "expired";

/** The legal force of a record. It is `provisional` for a birth that is only declared, or an order that is stayed. */
export type LegalForce = "full" | "provisional" | "none";

/**
 * Without `valid`, a record is in full force in the states that have holders. If the rules have no such states, it is in
 * full force in the state that imported records get.
 * @param state as the record is shown, so possibly `expiredState`
 */
export function legalForceOf(rules: Rules, state: string): LegalForce {
  const { valid, held, revoked, states, steps } = rules;
  if (revoked.includes(state) || !states.includes(state)) return "none";
  if (valid.length > 0) return valid.includes(state) ? "full" : "none";
  if (held.length > 0) return held.includes(state) ? "full" : "none";
  if (state === states.at(-1) && isFinalState(rules, state)) return "none";
  return state === (steps["take-over"]?.to ?? state) ? "full" : "provisional";
}

/** A record is neither opened nor certified in the state in which it ends. */
function isFinalState({ steps, certificates }: Rules, state: string): boolean {
  const certifyingSteps = Object.values(certificates).flatMap((certificate) => certificate.steps);
  if (certifyingSteps.some((step) => steps[step]?.from.includes(state))) return false;
  // An import may bring a record that has ended already.
  return !Object.entries(steps).some(
    ([name, { from, to }]) => to === state && from.includes("none") && !/^(take-over-|feed-entry to )/.test(name),
  );
}

/** Whether a record in this state expires after the day in the field `Rules.expires`. */
export function canExpire(rules: Rules, state: string): boolean {
  return rules.expires !== undefined && legalForceOf(rules, state) !== "none";
}

/**
 * @param lastDay the value of the field `Rules.expires`. One that cannot be read, or was erased, counts as past.
 * @param today in the agency's time zone, like 2026-12-25
 */
export function isExpiredOn(lastDay: string, today: string): boolean {
  return !isDay(lastDay) || lastDay < today;
}

/** @throws MALFORMED_RULES */
export function checkValidity({ valid, expires, states, revoked, fields }: Rules): void {
  checkStates(valid, "valid", states);
  const conflictingState = valid.find((state) => revoked.includes(state));
  if (conflictingState !== undefined) refuseRules("valid", `"${conflictingState}" is listed in "revoked" as well`);
  if (expires === undefined) return;
  if (fields[expires]?.type !== "date") refuseRules("expires", `"${expires}" is not a field of the type "date"`);
  if (states.includes(expiredState))
    refuseRules("states", `"${expiredState}" is what a record is after the day in "${expires}"; take it out`);
}
