/** The signatures of officials whose removal waits for the ledger. As owners or applicants, they sign as before. */
import { AttestryError } from "@attestry/core";
import { type RegisterParty, recordsOf, type Step, type WrittenApproval } from "@attestry/core/register";
import { isOfficial, isRecordParty, namesAnyParty } from "../records/audience/viewer-grants.ts";
import { listRemovals } from "../store/state/agreed-rules.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { signersOf } from "./approvals.ts";

/** The removed officials who have no other part in the step. */
async function listRemovedSigners(context: ReadContext, step: Step): Promise<RegisterParty[]> {
  const removals = await listRemovals(context, step.register);
  if (removals.length === 0) return [];
  const { rules } = context.ruleBook.current(step.register);
  const records = await context.reader.readRecords(step.register, recordsOf(step));
  const hasPart = (parties: RegisterParty[]): boolean =>
    isOfficial(rules, { parties, removals }) || namesAnyParty(step, parties) || isRecordParty({ parties }, records);
  return removals.map(({ party }) => party).filter((party) => !hasPart([party]));
}

/** @throws POLICY_FORBIDDEN */
export async function checkNotRemoved(context: ReadContext, step: Step, party: RegisterParty): Promise<void> {
  if ((await listRemovedSigners(context, step)).includes(party))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "The officers have removed this key from office. Another official must approve.",
    );
}

/** The ledger and the record's history would otherwise credit the step to a removed official who signed earlier. */
export async function withoutRemovedSigners(
  context: ReadContext,
  step: Step,
  approvals: readonly WrittenApproval[],
): Promise<readonly WrittenApproval[]> {
  const removed = await listRemovedSigners(context, step);
  return approvals.filter((approval) => signersOf([approval]).every((party) => !removed.includes(party)));
}
