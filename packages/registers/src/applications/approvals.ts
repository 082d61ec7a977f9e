import { decodeBase64Url, parseCoseKey } from "@attestry/core";
import { liftsOf, partyOf, type RegisterParty, readApproval, type WrittenApproval } from "@attestry/core/register";
import { createBoundedCache } from "@attestry/platform/internal/system";

/** Approvals as input to the engine: who signed, and which blocking entries they waive for the step. */
export interface ApprovalInput {
  readonly approvals: readonly RegisterParty[];
  readonly lifts?: ReadonlyMap<RegisterParty, readonly string[]> | undefined;
}

export function toApprovalInput(approvals: readonly WrittenApproval[]): ApprovalInput {
  const isLifting = approvals.some(({ lifts }) => lifts !== undefined);
  return { approvals: signersOf(approvals), ...(isLifting && { lifts: liftsOf(approvals.map(readApproval)) }) };
}

const maxCachedKeys = 1024;
/** By the encoded key. One decision asks for an application's signers several times. */
const partiesByKey = createBoundedCache<RegisterParty>(maxCachedKeys);

export function signersOf(approvals: readonly WrittenApproval[]): RegisterParty[] {
  return approvals.map(({ key }) => {
    const party = partiesByKey.get(key) ?? partyOf(parseCoseKey(decodeBase64Url(key)));
    partiesByKey.set(key, party);
    return party;
  });
}
