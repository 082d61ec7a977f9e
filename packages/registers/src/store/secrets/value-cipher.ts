/** Encrypts and decrypts one name or value, and computes its search key. It needs no store, so any thread can use it. */

import { createHmac, createSecretKey, hkdfSync, type KeyObject, randomFillSync } from "node:crypto";
import { AttestryError, type CborValue, decodeCbor, decodeHex, encodeCbor } from "@attestry/core";
import { type Hash, hashOfValue, isNameField } from "@attestry/core/register";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import { isComparedField } from "../../fields/duplicate-fields.ts";
import { cellOf } from "../../fields/map-cells.ts";
import { withAsciiLetters } from "../../fields/names/plain-letters.ts";
import { normalizeName } from "../../fields/normalize-name.ts";
import { isLocationField, isOutlineField } from "../../fields/place-fields.ts";
import type { EncryptedSecret } from "../register-store.ts";

/** A value and its hash's salt. */
export interface ValueOpening {
  /** 16 bytes; empty for the name of a party identified by a key, whose hash is not derived from the name. */
  readonly salt: Uint8Array;
  readonly field: string;
  readonly value: string;
  /**
   * Only for the name of a party identified by a key: 16 random bytes, which the log records to distinguish this name
   * from the party's earlier names.
   */
  readonly tag?: Uint8Array | undefined;
}

export type NewValue = Pick<ValueOpening, "field" | "value">;

/** An encrypted value, and the hash that stands for it. */
export interface EncryptedValue {
  readonly digest: Hash;
  readonly secret: EncryptedSecret;
}

export interface ValueCipher {
  /** Encrypts a value under a new hash. The caller stores the secret together with the hash. */
  encryptValue(field: string, value: string): EncryptedValue;
  /**
   * Encrypts a value whose hash was computed elsewhere.
   * @throws MALFORMED_STEP
   */
  encryptOpening(opening: ValueOpening): EncryptedValue;
  /** Encrypts a value under the given digest, without checking the digest. */
  encryptAs(digest: Uint8Array, opening: ValueOpening): EncryptedSecret;
  /**
   * @param location where the secret was stored, for the message
   * @throws FATAL_CORRUPT
   */
  decryptValue(digest: Uint8Array, ciphertext: Uint8Array, location: string): ValueOpening;
  /** The search key of a name or place, independent of case, accents and punctuation. */
  nameSearchKeyOf(name: string): Uint8Array;
  /**
   * The other key under which a name may be stored. It keeps the name's spaces and punctuation. Such keys are not replaced,
   * since only decrypting every value would show which rows have them.
   */
  spacedSearchKeyOf(name: string): Uint8Array;
  /** The search key of the outlines in a square of the index map. */
  cellSearchKeyOf(cell: string): Uint8Array;
  /** Encrypts the files of the search index. */
  readonly indexKey: KeyObject;
  /** A made-up hash for a missing item. An item always gets the same one, and it cannot be told from a real hash. */
  decoyHashOf(item: string): Hash;
}

/** Derives a 32-byte key for one purpose from the registers' key. */
export function deriveKey(dataKey: Uint8Array, purpose: string): Uint8Array {
  return new Uint8Array(hkdfSync("sha256", dataKey, "", `attestry ${purpose}`, 32));
}

export function createValueCipher(dataKey: Uint8Array): ValueCipher {
  const encryptionKey = createSecretKey(deriveKey(dataKey, "register values"));
  const hmacKey = createSecretKey(deriveKey(dataKey, "register names"));
  const hmacOf = (text: string): Uint8Array => createHmac("sha256", hmacKey).update(text).digest();
  const nameSearchKeyOf = (name: string): Uint8Array => hmacOf(toSearchLetters(name));

  const random = createRandom();

  function encryptAs(digest: Uint8Array, { salt, field, value, tag }: ValueOpening): EncryptedSecret {
    const plaintext = encodeCbor(tag === undefined ? [salt, field, value] : [salt, field, value, tag]);
    const ciphertext = encrypt(encryptionKey, plaintext, digest, random);
    const isPartysName = salt.length === 0 && field === "name";
    return { digest, sealed: ciphertext, lookUp: isPartysName ? nameSearchKeyOf(value) : searchKeyOf(field, value) };
  }

  /** Only these fields are searchable. */
  function searchKeyOf(field: string, value: string): Uint8Array | undefined {
    if (isNameField(field) || isLocationField(field)) return nameSearchKeyOf(value);
    const cell = isOutlineField(field) ? cellOf(value) : undefined;
    if (cell !== undefined) return hmacOf(cell);
    return isComparedField(field) ? hmacOf(normalizeName(`${field} ${value}`)) : undefined;
  }

  const encryptOpening: ValueCipher["encryptOpening"] = (opening) => {
    const digest = hashOfValue(opening.salt, opening.field, opening.value);
    return { digest, secret: encryptAs(decodeHex(digest), opening) };
  };

  return {
    encryptValue: (field, value) => encryptOpening({ salt: random(16), field, value }),
    encryptOpening,
    encryptAs,
    decryptValue: (digest, ciphertext, location) => decryptOpening(encryptionKey, digest, ciphertext, location),
    nameSearchKeyOf,
    spacedSearchKeyOf: (name) => hmacOf(normalizeName(name)),
    cellSearchKeyOf: hmacOf,
    // The number changes with the index's keys. Earlier files then cannot be opened, and are made again.
    indexKey: createSecretKey(deriveKey(dataKey, "register index 5")),
    decoyHashOf: (item) => createHmac("sha256", deriveKey(dataKey, "register decoys")).update(item).digest("hex"),
  };
}

/** Random bytes from a pool: one call per value would take longer than the encryption. */
function createRandom(): (length: number) => Uint8Array {
  const pool = new Uint8Array(8192);
  let offset = pool.length;
  return (length) => {
    if (offset + length > pool.length) {
      randomFillSync(pool);
      offset = 0;
    }
    offset += length;
    return pool.slice(offset - length, offset);
  };
}

function decryptOpening(key: KeyObject, digest: Uint8Array, ciphertext: Uint8Array, location: string): ValueOpening {
  const plaintext = decrypt(key, ciphertext, digest);
  if (plaintext === undefined) {
    const message = `A stored name or value of a register is damaged. Restore ${location} from a backup.`;
    throw new AttestryError("FATAL_CORRUPT", message);
  }
  const [salt, field, value, tag] = decodeCbor(plaintext) as [Uint8Array, string, string, Uint8Array?] & CborValue;
  return tag === undefined ? { salt, field, value } : { salt, field, value, tag };
}

/** Normalizes a name for searching: "Łukasz O’Neill-Weiß" becomes "lukaszoneillweiss". */
function toSearchLetters(name: string): string {
  if (/^[ -~]*$/.test(name)) return name.toLowerCase().replace(/[^a-z0-9]+/g, "");
  return withAsciiLetters(normalizeName(name).replace(/[^\p{L}\p{N}]+/gu, ""));
}
