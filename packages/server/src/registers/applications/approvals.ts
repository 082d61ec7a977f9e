import { liftsOf, type Party, partyOf, readApproval, type WrittenApproval } from "@attestry/core/register";

/** Approvals as input to the engine: who signed, and which blocking entries they waive for the step. */
export interface Signed {
  readonly approvals: readonly Party[];
  readonly lifts?: ReadonlyMap<Party, readonly string[]> | undefined;
}

export function signedBy(approvals: readonly WrittenApproval[]): Signed {
  const isLifting = approvals.some(({ lifts }) => lifts !== undefined);
  return { approvals: signersOf(approvals), ...(isLifting && { lifts: liftsOf(approvals.map(readApproval)) }) };
}

export function signersOf(approvals: readonly WrittenApproval[]): Party[] {
  return approvals.map((approval) => partyOf(readApproval(approval).key));
}
