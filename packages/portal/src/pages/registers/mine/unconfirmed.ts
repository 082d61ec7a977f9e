/**
 * Remembers in this browser that a passkey has asked for alerts by mail. The notary cannot tell, since it stores nothing
 * until the address is confirmed. The address is not kept here either.
 */
import { passSigners } from "../pass.ts";

const storageKey = "attestry.unconfirmed";
/** Milliseconds for which the link in the mail is valid. */
const linkLifetime = 24 * 3_600_000;

/** Whether the signer of the current pass has asked here, so recently that the link still works. */
export function awaitsConfirmation(): boolean {
  try {
    const [until, ...signers] = (localStorage.getItem(storageKey) ?? "").split(" ");
    return Number(until) > Date.now() && passSigners().some((party) => signers.includes(party));
  } catch {
    return false; // harmless: optional; the browser allows no storage
  }
}

export function setAwaitsConfirmation(awaits: boolean): void {
  try {
    if (awaits) localStorage.setItem(storageKey, [Date.now() + linkLifetime, ...passSigners()].join(" "));
    else if (awaitsConfirmation()) localStorage.removeItem(storageKey);
  } catch {
    // harmless: optional; without storage, the page shows only confirmed addresses.
  }
}
