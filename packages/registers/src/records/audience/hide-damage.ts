/**
 * An error about damaged data would reveal that the data exists, so to those who may not see it, it must look the same
 * as absence. While a register is damaged, they are therefore never told that something is absent from it.
 */

import {
  isGranted,
  isPublicRegister,
  type RecordState,
  type Rules,
  recordsOf,
  type Step,
} from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";

type ReaderContext = Pick<ReadContext, "reader">;

/**
 * Reads the step's records to find out who has a right in them. Never use the result to decide the step. In a register
 * that is not public, a damaged record is left out, so nobody has a right in it.
 */
export function readRecordsForRights({ reader }: ReaderContext, rules: Rules, step: Step): Promise<RecordState[]> {
  const records = recordsOf(step);
  return isPublicRegister(rules)
    ? reader.readRecords(rules.register, records)
    : reader.readIntactRecords(rules.register, records);
}

/**
 * The records for `mayCheckAgainstRecords`, which needs none in a public register. Empty if any of them is damaged:
 * checking the step would then fail, and so reveal that record.
 */
export async function readRecordsForAccessCheck(
  { reader }: ReaderContext,
  rules: Rules,
  step: Step,
): Promise<RecordState[]> {
  return isPublicRegister(rules) ? [] : reader.readRecords(rules.register, recordsOf(step)).catch(skipMismatch([]));
}

/**
 * Whether a damaged item may be one that this viewer could otherwise see. It does not depend on the item that they ask
 * for, so a hidden record and an unused number still get the same answer.
 */
export function mayHideDamage(
  { issuer, ruleBook }: ReadContext,
  register: string,
  { roles, hasKey }: Pick<Viewer, "roles"> & { readonly hasKey: boolean },
): boolean {
  if (!issuer.notaryState.log.mismatches.has({ part: "registers", register })) return false;
  const { rules } = ruleBook.current(register);
  const roleGrants = roles.flatMap((role) => rules.visibility[role]);
  if (isPublicRegister(rules) || (isGranted(roleGrants, "record") && isGranted(roleGrants, "application")))
    return false;
  return hasKey || roleGrants.length > 0 || rules.visibility.public.length > 0;
}
