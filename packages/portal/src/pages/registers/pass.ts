/** The pass by which the notary recognizes a party in this tab. It is signed with their passkey, and expires. */
import { encodePass, passHash, passSeconds } from "@attestry/core/register";
import { notary } from "../../api.ts";
import { signAsOwner } from "./passkeys.ts";

const storageKey = "attestry.pass";

/** Undefined if there is none, or it is about to expire. */
export function currentPass(): string | undefined {
  try {
    const [until, pass] = (sessionStorage.getItem(storageKey) ?? "").split(" ");
    return Number(until) > Date.now() / 1000 + 60 ? pass : undefined;
  } catch {
    return undefined; // the browser allows no storage
  }
}

/**
 * Signs a pass with the user's passkey, and stores it for this tab.
 * @throws USAGE if they decline, UNAVAILABLE_SERVER
 */
export async function signPass(): Promise<void> {
  const { origin } = await notary.status();
  const until = Math.floor(Date.now() / 1000) + passSeconds;
  sessionStorage.setItem(storageKey, `${until} ${encodePass(until, await signAsOwner(passHash(origin, until)))}`);
}

export function forgetPass(): void {
  sessionStorage.removeItem(storageKey);
}
