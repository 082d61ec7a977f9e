/** The pass by which the notary recognizes a party in this tab. It is signed with their passkey, and expires. */

import { AttestryError } from "@attestry/core";
import { encodePass, partyOf, passHash, passSeconds, type RegisterParty } from "@attestry/core/register";
import { clearPass, passSessionKey, passStorageKey, readCurrentPass } from "../../current-pass.ts";
import { notary } from "../../notary-api.ts";
import { signWithAnyPasskey } from "../../passkeys.ts";
import { fetchSession } from "../../session.ts";
import { sessionState } from "../../session-events.ts";
import { readTabSecret, writeTabSecret } from "../../tab-secrets.ts";

export { clearPass, readCurrentPass };

/**
 * Signs a pass with the user's passkey, and stores it for this tab. If somebody is signed in, it ends with their session.
 * @throws USAGE if they decline, UNAVAILABLE_SERVER
 */
export async function signPass(): Promise<void> {
  const { origin } = await notary.status();
  const csrf = sessionState.latest?.session.csrf ?? (await fetchSession()).csrf;
  const expiresAt = Math.floor(Date.now() / 1000) + passSeconds;
  const approvals = await signWithAnyPasskey(passHash(origin, expiresAt));
  const signers = approvals.map(({ key }) => partyOf(key));
  const stored = [expiresAt, encodePass(expiresAt, approvals), ...signers].join(" ");
  if (!writeTabSecret(passSessionKey, csrf) || !writeTabSecret(passStorageKey, stored))
    throw new AttestryError("FATAL_INTERNAL", "The browser does not let this page store anything.");
}

/** Whose the current pass is. For a passkey that this browser does not know, there are two candidates. */
export function passSigners(): RegisterParty[] {
  return readCurrentPass() === undefined ? [] : (readTabSecret(passStorageKey) ?? "").split(" ").slice(2);
}
