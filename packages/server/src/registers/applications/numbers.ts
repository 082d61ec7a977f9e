/** Assigns the numbers of the records that an application opens. */
import { placeholdersOf, proposeNumbers, type Rules, type Step, withNumbers } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";

/**
 * Replaces the step's placeholders with new record numbers. It skips numbers that an existing record has, or that a
 * pending application asks for.
 */
export async function assignNumbers({ reader }: ReadContext, rules: Rules, step: Step): Promise<Step> {
  if (placeholdersOf(step).length === 0) return step;
  for (let attempt = 0; ; attempt++) {
    const numbers = proposeNumbers(rules.numbers, step, attempt);
    const proposed = [...numbers.values()];
    const used = [await reader.readRecords(step.register, proposed), await reader.listWaiting(step.register, proposed)];
    if (used.flat().length === 0) return withNumbers(step, numbers);
  }
}
