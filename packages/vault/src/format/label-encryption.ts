/**
 * The parts of an object's label: AES-256-GCM with random nonces, under a key derived from the object's data key, so
 * that erasure destroys them too (docs/format/vault.md).
 */

import { hkdfSync } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import { dataKeyLength } from "./segment-stream.ts";

/** `nonce ‖ ciphertext ‖ tag` */
export function encryptLabel(dataKey: Uint8Array, objectId: string, plaintext: Uint8Array): Uint8Array {
  return encrypt(deriveLabelKey(dataKey, objectId), plaintext);
}

/** @throws FATAL_CORRUPT if the part was changed, or belongs to another object */
export function decryptLabel(dataKey: Uint8Array, objectId: string, ciphertext: Uint8Array): Uint8Array {
  const plaintext = decrypt(deriveLabelKey(dataKey, objectId), ciphertext);
  if (plaintext !== undefined) return plaintext;
  throw new AttestryError("FATAL_CORRUPT", "The object's label is damaged. Its content does not depend on it.");
}

function deriveLabelKey(dataKey: Uint8Array, objectId: string): Uint8Array {
  return new Uint8Array(hkdfSync("sha256", dataKey, "", `attestry/vault-label ${objectId}`, dataKeyLength));
}
