/** Chooses the step that opens an imported record, by the state that the office's table gives it. */
import { expiredState, otherImportedStates } from "@attestry/core/internal/register";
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
  const otherStates = otherImportedStates(rules);
  if (otherStates.length === 0) return undefined;
  const word = state.trim().toLowerCase();
  const lastDay = fields[rules.expires ?? ""]?.trim() ?? "";
  // An order that has only passed its last day can still be extended, so it is imported in the usual state. An expired
  // order without such a day would seem to be in force in that state, so it is imported as ended.
  if (word === usualState || (word === expiredState && isDay(lastDay) && lastDay < today)) return importStepName;
  const otherState = word === expiredState ? "ended" : word;
  return otherStates.includes(otherState) ? `${importStepName}-${otherState}` : undefined;
}
