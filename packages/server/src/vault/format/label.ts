/**
 * The parts of an object's label: AES-256-GCM with random nonces, under a key derived from the object's data key, so
 * that erasure destroys them too (docs/format/vault.md).
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import { AttestryError, concatBytes } from "@attestry/core";
import { tagLength } from "./geometry.ts";
import { dataKeyLength } from "./stream.ts";

const nonceLength = 12;

/** `nonce ‖ ciphertext ‖ tag` */
export function sealLabel(dataKey: Uint8Array, objectId: string, plaintext: Uint8Array): Uint8Array {
  const nonce = randomBytes(nonceLength);
  const cipher = createCipheriv("aes-256-gcm", labelKey(dataKey, objectId), nonce);
  return concatBytes(nonce, cipher.update(plaintext), cipher.final(), cipher.getAuthTag());
}

/** @throws FATAL_CORRUPT if the part was changed, or belongs to another object */
export function openLabel(dataKey: Uint8Array, objectId: string, sealed: Uint8Array): Uint8Array {
  try {
    const nonce = sealed.subarray(0, nonceLength);
    const decipher = createDecipheriv("aes-256-gcm", labelKey(dataKey, objectId), nonce, { authTagLength: tagLength });
    decipher.setAuthTag(sealed.subarray(-tagLength));
    return concatBytes(decipher.update(sealed.subarray(nonceLength, -tagLength)), decipher.final());
  } catch (cause) {
    throw new AttestryError("FATAL_CORRUPT", "The object's label is damaged. Its content does not depend on it.", {
      cause,
    });
  }
}

function labelKey(dataKey: Uint8Array, objectId: string): Uint8Array {
  return new Uint8Array(hkdfSync("sha256", dataKey, "", `attestry/vault-label ${objectId}`, dataKeyLength));
}
