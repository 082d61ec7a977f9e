/**
 * Seals the rows of applications that no concerned party has signed. These are not in the log, since anybody can make
 * one. Their numbers still decide their later priority, so the rows must not be forgeable. A seal is valid for as long
 * as such an application is stored.
 */
import { concatBytes, encodeUtf8, type PublicKey, type Signer, verifySignature } from "@attestry/core";
import type { Application } from "../store.ts";
import { digestOf } from "./facts.ts";

/** Seconds that an unsigned application is stored. */
export const longestUnsigned: number = 24 * 3600;

export function sealApplication(application: Application, signer: Signer): Promise<Uint8Array> {
  return signer.sign(toBeSigned(application));
}

/**
 * @param seal in base64
 * @param keys the notary's own public keys
 */
export async function isSealed(application: Application, seal: string, keys: readonly PublicKey[]): Promise<boolean> {
  const signed = toBeSigned(application);
  return (
    await Promise.all(keys.map((key) => verifySignature(key, signed, Buffer.from(String(seal), "base64"))))
  ).includes(true);
}

function toBeSigned(application: Application): Uint8Array {
  return concatBytes(encodeUtf8("attestry received application 1\n"), digestOf(application));
}
