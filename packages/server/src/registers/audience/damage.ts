/**
 * An error about damaged data would reveal that the data exists, so a reader who may not see the data is told that it
 * does not exist.
 */
import { isPublicRegister, type RecordState, type Rules, recordsOf, type Step } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";

/**
 * Reads the step's records to find out who has a right in them. Never use the result to decide the step. In a register
 * that is not public, the result is empty if any of the records is damaged, so nobody has a right.
 */
export async function readRights(
  { reader }: Pick<ReadContext, "reader">,
  rules: Rules,
  step: Step,
): Promise<RecordState[]> {
  const read = reader.readRecords(rules.register, recordsOf(step));
  return isPublicRegister(rules) ? read : read.catch(skipMismatch([]));
}
