/**
 * An error about damaged data would reveal that the data exists, so a reader who may not see the data is told that it
 * does not exist.
 */
import { isPublicRegister, type RecordState, type Rules, recordsOf, type Step } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";

type Reads = Pick<ReadContext, "reader">;

/**
 * Reads the step's records to find out who has a right in them. Never use the result to decide the step. In a register
 * that is not public, a damaged record is left out, so nobody has a right in it.
 */
export function readRights({ reader }: Reads, rules: Rules, step: Step): Promise<RecordState[]> {
  const records = recordsOf(step);
  return isPublicRegister(rules)
    ? reader.readRecords(rules.register, records)
    : reader.readIntact(rules.register, records);
}

/**
 * The records for `mayExamine`, which needs none in a public register. Empty if any of them is damaged: examining the
 * step would then fail, and so reveal that record.
 */
export async function readRightsToExamine({ reader }: Reads, rules: Rules, step: Step): Promise<RecordState[]> {
  return isPublicRegister(rules) ? [] : reader.readRecords(rules.register, recordsOf(step)).catch(skipMismatch([]));
}
