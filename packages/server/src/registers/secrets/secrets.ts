/**
 * Names and other personal data of a register: encrypted, each under the salted hash that stands for it in the log.
 * Erasing a value removes the personal data and leaves the history provable.
 */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomFillSync } from "node:crypto";
import {
  AttestryError,
  type CborValue,
  concatBytes,
  decodeCbor,
  decodeHex,
  encodeCbor,
  encodeHex,
  encodeUtf8,
  sha256,
} from "@attestry/core";
import { type Hash, hashOfValue, isNameField, type RecordState } from "@attestry/core/register";
import { isLikenessField } from "../fields/likeness.ts";
import { cellOf } from "../fields/map-cells.ts";
import { isOutlineField, isPlaceField } from "../fields/places.ts";
import { withPlainLetters } from "../fields/words.ts";
import type { Application, RegisterStore, Secret } from "../store.ts";

/** A value and its hash's salt. */
export interface Opening {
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

/** The value behind a hash that was looked up; undefined if it was erased or never known. @throws FATAL_CORRUPT */
export type Openings = (digest: Hash) => Opening | undefined;

export interface Secrets {
  /** Encrypts a value under a new hash. The caller stores the secret together with the hash. */
  seal(field: string, value: string): { readonly digest: Hash; readonly secret: Secret };
  /**
   * Encrypts a value whose hash was computed elsewhere.
   * @throws MALFORMED_STEP
   */
  sealOpening(opening: Opening): { readonly digest: Hash; readonly secret: Secret };
  /**
   * Encrypts the name of a party that is known by its key.
   * @param tag see `Opening.tag`; random by default
   */
  sealName(party: Hash, name: string, tag?: Uint8Array): Secret;
  /**
   * Looks up the values behind these hashes.
   * @param of An application whose values are included.
   * @param records The records that contain the hashes. If given, a value that they should have must not be missing.
   */
  open(
    digests: Iterable<Hash>,
    of?: Pick<Application, "register" | "number">,
    records?: readonly RecordState[],
  ): Promise<Openings>;
  /**
   * The 24-byte secret that signs the alerts to a follower. It is derived from the registers' key, and is stored only
   * when that key is replaced.
   */
  followSecret(id: string): Promise<Uint8Array>;
  /** The search key of a name or place, independent of case, accents and punctuation. */
  lookUpOf(name: string): Uint8Array;
  /** The name's current search key (`lookUpOf`), and those that earlier versions stored for it. */
  lookUpsOf(name: string): readonly Uint8Array[];
  /** The search key of the outlines in a square of the index map. */
  lookUpOfCell(cell: string): Uint8Array;
}

/** The operations needed to rotate the key. */
export interface KeyedSecrets extends Secrets {
  /** @throws FATAL_CORRUPT */
  unseal(digest: Uint8Array, sealed: Uint8Array): Opening;
  /** Encrypts a value under the given digest, without checking the digest. */
  sealAs(digest: Uint8Array, opening: Opening): Secret;
  sealFollowSecret(id: string, secret: Uint8Array): Secret;
}

/** Shorter than a hash, so that no step can refer to it and thereby reveal the secret as a value. */
const followDigest = (id: string): Uint8Array => sha256(encodeUtf8(`follow ${id}`)).subarray(0, 20);

const noSalt = new Uint8Array();

export function createSecrets(store: RegisterStore, dataKey: Uint8Array): KeyedSecrets {
  const derive = (use: string): Uint8Array => new Uint8Array(hkdfSync("sha256", dataKey, "", `attestry ${use}`, 32));
  const [sealing, finding] = [derive("register values"), derive("register names")];
  const keyed = (text: string): Uint8Array => createHmac("sha256", finding).update(text).digest();
  const lookUpOf = (name: string): Uint8Array => keyed(lettersOf(name));

  const random = createRandom();

  function sealAs(digest: Uint8Array, { salt, field, value, tag }: Opening): Secret {
    const nonce = random(12);
    const cipher = createCipheriv("aes-256-gcm", sealing, nonce).setAAD(digest);
    const text = cipher.update(encodeCbor(tag === undefined ? [salt, field, value] : [salt, field, value, tag]));
    const sealed = concatBytes(nonce, text, cipher.final(), cipher.getAuthTag());
    const isPartysName = salt.length === 0 && field === "name";
    return { digest, sealed, lookUp: isPartysName ? lookUpOf(value) : findableBy(field, value) };
  }

  /** Only these fields are searchable. */
  function findableBy(field: string, value: string): Uint8Array | undefined {
    if (isNameField(field) || isPlaceField(field)) return lookUpOf(value);
    const cell = isOutlineField(field) ? cellOf(value) : undefined;
    if (cell !== undefined) return keyed(cell);
    return isLikenessField(field) ? keyed(plainName(`${field} ${value}`)) : undefined;
  }

  const sealOpening: Secrets["sealOpening"] = (opening) => {
    const digest = hashOfValue(opening.salt, opening.field, opening.value);
    return { digest, secret: sealAs(decodeHex(digest), opening) };
  };

  const unseal: KeyedSecrets["unseal"] = (digest, sealed) => openSealed(sealing, digest, sealed, store.location);

  const open: Secrets["open"] = async (digests, of) => {
    const found = await store.readSecrets([...new Set(digests)], of);
    return (hash) => {
      const sealed = found.get(hash);
      return sealed && unseal(decodeHex(hash), sealed);
    };
  };

  return {
    lookUpOf,
    lookUpOfCell: keyed,
    lookUpsOf: (name) => [lookUpOf(name), keyed(plainName(name))],
    sealOpening,
    seal: (field, value) => sealOpening({ salt: random(16), field, value }),
    sealName: (party, name, tag = random(16)) => ({
      ...sealAs(decodeHex(party), { salt: noSalt, field: "name", value: name, tag }),
      tag,
    }),
    open,
    unseal,
    sealAs,
    async followSecret(id) {
      const digest = encodeHex(followDigest(id));
      const stored = (await open([digest]))(digest);
      return stored === undefined ? derive(`webhook ${id}`).subarray(0, 24) : decodeHex(stored.value);
    },
    sealFollowSecret: (id, secret) =>
      sealAs(followDigest(id), { salt: noSalt, field: "secret", value: encodeHex(secret) }),
  };
}

/** Random bytes from a pool: one call per value would take longer than the encryption. */
function createRandom(): (length: number) => Uint8Array {
  const pool = new Uint8Array(8192);
  let at = pool.length;
  return (length) => {
    if (at + length > pool.length) {
      randomFillSync(pool);
      at = 0;
    }
    at += length;
    return pool.slice(at - length, at);
  };
}

/** @param location Where the secret was stored. */
function openSealed(key: Uint8Array, digest: Uint8Array, sealed: Uint8Array, location: string): Opening {
  try {
    const decipher = createDecipheriv("aes-256-gcm", key, sealed.subarray(0, 12), { authTagLength: 16 }).setAAD(digest);
    decipher.setAuthTag(sealed.subarray(-16));
    const text = concatBytes(decipher.update(sealed.subarray(12, -16)), decipher.final());
    const [salt, field, value, tag] = decodeCbor(text) as [Uint8Array, string, string, Uint8Array?] & CborValue;
    return tag === undefined ? { salt, field, value } : { salt, field, value, tag };
  } catch (cause) {
    const message = `A stored name or value of a register is damaged. Restore ${location} from a backup.`;
    throw new AttestryError("FATAL_CORRUPT", message, { cause });
  }
}

/** Normalizes a name for searching: "Łukasz O’Neill-Weiß" becomes "lukaszoneillweiss". */
function lettersOf(name: string): string {
  if (/^[ -~]*$/.test(name)) return name.toLowerCase().replace(/[^a-z0-9]+/g, "");
  return withPlainLetters(plainName(name).replace(/[^\p{L}\p{N}]+/gu, ""));
}

function plainName(name: string): string {
  return name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/[\p{P}\s]+/gu, " ")
    .trim()
    .toLowerCase();
}
