/**
 * The unfinished last segment of an upload between two requests. It grows as bytes arrive, so it cannot be encrypted
 * with the object's stream, whose nonces are counters: it uses AES-256-GCM with its own key (HKDF, RFC 5869 §2) and
 * random nonces (NIST SP 800-38D §8.2.2).
 */

import { createSecretKey, hkdfSync, type KeyObject } from "node:crypto";
import { AttestryError, encodeUtf8 } from "@attestry/core";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import { dataKeyLength } from "./segment-stream.ts";

/**
 * `nonce ‖ ciphertext ‖ tag`: 28 bytes longer than the plaintext, and different each time.
 * @param start offset in the object's plaintext at which the tail starts; needed again for decryption
 */
export function encryptTailBytes(
  dataKey: Uint8Array,
  objectId: string,
  start: number,
  plaintext: Uint8Array,
): Uint8Array {
  return encrypt(deriveTailKey(dataKey, objectId), plaintext, encodeOffset(start));
}

/**
 * Decrypts a tail that was encrypted with this key, for this object and offset.
 * @throws FATAL_CORRUPT for anything else
 */
export function decryptTailBytes(dataKey: Uint8Array, objectId: string, start: number, tail: Uint8Array): Uint8Array {
  const plaintext = decrypt(deriveTailKey(dataKey, objectId), tail, encodeOffset(start));
  if (plaintext !== undefined) return plaintext;
  throw new AttestryError("FATAL_CORRUPT", "The end of the upload is damaged. Start the upload again.");
}

function deriveTailKey(dataKey: Uint8Array, objectId: string): KeyObject {
  const info = encodeUtf8(`attestry/vault-tail ${objectId}`);
  return createSecretKey(new Uint8Array(hkdfSync("sha256", dataKey, new Uint8Array(0), info, dataKeyLength)));
}

function encodeOffset(start: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(start));
  return bytes;
}
