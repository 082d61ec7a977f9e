/** AES-256-GCM with a random nonce (NIST SP 800-38D §8.2.2), stored as `nonce ‖ ciphertext ‖ tag`. */
import { createCipheriv, createDecipheriv, type KeyObject, randomBytes } from "node:crypto";
import { concatBytes } from "@attestry/core";

type AesKey = KeyObject | Uint8Array;

const nonceLength = 12;
const tagLength = 16;
const emptyAssociatedData: Uint8Array = new Uint8Array();

/** How much longer than its plaintext the result of `encrypt` is. */
export const encryptionOverheadBytes: number = nonceLength + tagLength;

/**
 * @param associatedData is authenticated but not stored, and is needed again to decrypt
 * @param random the source of the nonce
 */
export function encrypt(
  key: AesKey,
  plaintext: Uint8Array,
  associatedData: Uint8Array = emptyAssociatedData,
  random: (length: number) => Uint8Array = randomBytes,
): Uint8Array {
  const nonce = random(nonceLength);
  const cipher = createCipheriv("aes-256-gcm", key, nonce).setAAD(associatedData);
  return concatBytes(nonce, cipher.update(plaintext), cipher.final(), cipher.getAuthTag());
}

/** Undefined unless `encrypt` made these bytes with this key and associated data. */
export function decrypt(
  key: AesKey,
  ciphertext: Uint8Array,
  associatedData: Uint8Array = emptyAssociatedData,
): Uint8Array | undefined {
  if (!(ciphertext instanceof Uint8Array) || ciphertext.length < encryptionOverheadBytes) return undefined; // a damaged row may have any type
  const decipher = createDecipheriv("aes-256-gcm", key, ciphertext.subarray(0, nonceLength), {
    authTagLength: tagLength,
  });
  decipher.setAAD(associatedData).setAuthTag(ciphertext.subarray(-tagLength));
  const plaintext = decipher.update(ciphertext.subarray(nonceLength, -tagLength));
  try {
    decipher.final();
  } catch {
    return undefined; // harmless: probe
  }
  return new Uint8Array(plaintext.buffer, plaintext.byteOffset, plaintext.length);
}
