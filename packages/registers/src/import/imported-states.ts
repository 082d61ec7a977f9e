/** Chooses the step that opens an imported record, by the state that the office's table gives it. */
import type { OldRecord } from "@attestry/core/client";
import { expiredState, isExpiredOn, legalForceOf, otherImportedStates } from "@attestry/core/internal/register";
import { isDay, type Rules } from "@attestry/core/register";
import { importStepName } from "../store/state/imported-step.ts";

/**
 * Undefined if the rules import no record in that state.
 * @param today in the agency's time zone
 */
export function findImportStep(
  rules: Rules,
  state: string,
  fields: Readonly<Record<string, string>>,
  today: string,
): string | undefined {
  const usualState = rules.steps[importStepName]?.to;
  if (state === usualState) return importStepName;
  const word = state.trim().toLowerCase();
  const lastDay = fields[rules.expires ?? ""]?.trim() ?? "";
  // A record that has only passed its last day can still be extended, so it is imported in the usual state. An expired
  // record without such a day would seem to be in force in that state, so it is imported as ended, or not at all.
  if (word === usualState || (word === expiredState && isDay(lastDay) && lastDay < today)) return importStepName;
  const otherState = word === expiredState ? "ended" : word;
  return otherImportedStates(rules).includes(otherState) ? `${importStepName}-${otherState}` : undefined;
}

/** The state that the register gives an imported record: "ended" for "vacated". Undefined if it would refuse the record. */
export function findImportedState(rules: Rules, { state, fields = {} }: OldRecord, today: string): string | undefined {
  const stepName = state === undefined ? importStepName : findImportStep(rules, state, fields, today);
  return stepName && rules.steps[stepName]?.to;
}

export function isImportedInForce(rules: Rules, record: OldRecord, today: string): boolean {
  const lastDay = record.fields?.[rules.expires ?? ""]?.trim();
  const hasExpired = lastDay !== undefined && isExpiredOn(lastDay, today);
  return !hasExpired && legalForceOf(rules, findImportedState(rules, record, today) ?? "") === "full";
}
