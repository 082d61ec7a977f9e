/**
 * A staff member's passkey: it signs them in, and is their key in the registers. So there is no second key to link to
 * their account.
 */
import { createStaffClient, type SignWithPasskey, type StaffClient } from "@attestry/core/internal/staff-client";
import { type RegisterParty, writeApproval } from "@attestry/core/register";
import { clearPass } from "./current-pass.ts";
import { createPasskey, rememberPasskey, signWithAnyPasskey, signWithPasskey } from "./passkeys.ts";
import { fetchAs, type Session } from "./session.ts";

export function createStaffClientFor(session: Session): StaffClient {
  return createStaffClient({ url: location.origin, fetch: fetchAs(session) });
}

/** Signs with any passkey of the person, or with a new one that gets this name. @throws USAGE when they decline */
export async function createPasskeySigner(name?: string): Promise<SignWithPasskey> {
  if (name === undefined) return async (hash) => (await signWithAnyPasskey(hash)).map(writeApproval);
  const { party } = await createPasskey(name);
  return async (hash) => [writeApproval(await signWithPasskey(hash, new Set([party])))];
}

/** @throws USAGE when the person declines; POLICY_FORBIDDEN for a passkey that is not of the staff; POLICY_SIGN_IN */
export async function signIn(session: Session): Promise<void> {
  rememberPasskey(await createStaffClientFor(session).signIn(await createPasskeySigner()));
  clearPass(); // it may be an earlier visitor's, and would count in place of the session
}

/** @throws as `signWithPasskey` and `StaffClient.accept` */
export async function acceptInvitation(
  session: Session,
  secret: string,
  name: string,
  party: RegisterParty,
): Promise<void> {
  await createStaffClientFor(session).acceptInvitation(secret, name, async (hash) => [
    writeApproval(await signWithPasskey(hash, new Set([party]))),
  ]);
  clearPass();
}
