/** Assigns the numbers of the records that an application opens. */
import { randomInt } from "node:crypto";
import { placeholdersOf, proposeNumbers, type Rules, type Step, withNumbers } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

/**
 * Replaces the step's placeholders with new record numbers. It skips numbers that an existing record has, or that a
 * pending application asks for.
 * @param hidesExistingRecords true if the applicant must not learn which records exist. The number then ends in random digits,
 *   so that it does not show whether another was skipped.
 */
export async function assignNumbers(
  { reader, timeZone }: ReadContext,
  rules: Rules,
  step: Step,
  hidesExistingRecords: boolean,
): Promise<Step> {
  if (placeholdersOf(step).length === 0) return step;
  for (let attempt = 0; ; attempt++) {
    const numbers = proposeNumbers(
      rules.numbers,
      step,
      hidesExistingRecords ? randomInt(1000, 10_000) : attempt,
      timeZone,
    );
    const proposed = [...numbers.values()];
    const existingRecords = await reader.readRecords(step.register, proposed);
    const waitingApplications = await reader.listWaiting(step.register, proposed);
    if (existingRecords.length === 0 && waitingApplications.length === 0) return withNumbers(step, numbers);
  }
}
