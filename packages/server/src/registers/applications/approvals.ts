import { liftsOf, type Party, partyOf, readApproval } from "@attestry/core/register";
import type { KeptApproval } from "../store.ts";

/** Approvals as input to the engine: who signed, and which blocking entries they waive for the step. */
export interface Signed {
  readonly approvals: readonly Party[];
  readonly lifts?: ReadonlyMap<Party, readonly string[]> | undefined;
}

export function signedBy(approvals: readonly KeptApproval[]): Signed {
  const isLifting = approvals.some(({ lifts }) => lifts !== undefined);
  return { approvals: partiesOf(approvals), ...(isLifting && { lifts: liftsOf(approvals.map(readApproval)) }) };
}

/** The signer. */
export function partiesOf(approvals: readonly KeptApproval[]): Party[] {
  return approvals.map((approval) => partyOf(readApproval(approval).key));
}
