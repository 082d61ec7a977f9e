/**
 * Remembers in this browser that a passkey has asked for alerts by mail. The notary cannot tell, since it stores nothing
 * until the address is confirmed. The address is not kept here either.
 */

import { msPerDay } from "@attestry/core/internal/units";
import { readStored, writeStored } from "../../../storage.ts";
import { passSigners } from "../pass.ts";

const storageKey = "attestry.unconfirmed";
/** Milliseconds for which the link in the mail is valid. */
const linkTtlMs = msPerDay;

/** Whether the signer of the current pass has asked here, so recently that the link still works. */
export function awaitsConfirmation(): boolean {
  const [expiresAtMs, ...signers] = (readStored(storageKey) ?? "").split(" ");
  return Number(expiresAtMs) > Date.now() && passSigners().some((party) => signers.includes(party));
}

export function setAwaitsConfirmation(awaits: boolean): void {
  if (awaits) writeStored(storageKey, [Date.now() + linkTtlMs, ...passSigners()].join(" "));
  else if (awaitsConfirmation()) writeStored(storageKey, undefined);
}
