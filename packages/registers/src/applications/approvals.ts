import { decodeBase64Url, parseCoseKey } from "@attestry/core";
import { liftsOf, partyOf, type RegisterParty, readApproval, type WrittenApproval } from "@attestry/core/register";
import { createBoundedCache } from "@attestry/platform/internal/system";
import type { StoredApplication } from "../store/register-store.ts";
import { isPending } from "../store/state/application-state.ts";

/** Approvals as input to the engine: who signed, and which blocking entries they waive for the step. */
export interface ApprovalInput {
  readonly approvals: readonly RegisterParty[];
  readonly lifts?: ReadonlyMap<RegisterParty, readonly string[]> | undefined;
  /** Who signed before the application was overtaken. Their approvals no longer count. */
  readonly formerSigners?: readonly RegisterParty[];
  /** Whether the application has entered the queue. It then stays there, even without any approval that counts. */
  readonly isQueued?: boolean;
}

type SignedApplication = Pick<StoredApplication, "approvals" | "notes">;

export function toApprovalInput(application: SignedApplication & Pick<StoredApplication, "state">): ApprovalInput {
  const { approvals } = application;
  const formerSigners = formerSignersOf(application);
  const isLifting = approvals.some(({ lifts }) => lifts !== undefined);
  return {
    approvals: signersOf(approvals),
    formerSigners,
    isQueued: isPending(application) || formerSigners.length > 0,
    ...(isLifting && { lifts: liftsOf(approvals.map(readApproval)) }),
  };
}

/** Everybody who has signed the application, including those who must approve it again. */
export function allSignersOf(application: SignedApplication): RegisterParty[] {
  return [...signersOf(application.approvals), ...formerSignersOf(application)];
}

function formerSignersOf({ notes = [] }: SignedApplication): RegisterParty[] {
  return notes.flatMap((note) => (note.kind === "overtaken" ? note.signers : []));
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
