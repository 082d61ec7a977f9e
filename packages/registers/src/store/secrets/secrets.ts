/**
 * Names and other personal data of a register: encrypted, each under the salted hash that stands for it in the log.
 * Erasing a value removes the personal data and leaves the history provable.
 */

import { createHmac, randomBytes } from "node:crypto";
import { decodeHex, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { Hash, RecordState } from "@attestry/core/register";
import { createThreadPool } from "@attestry/files/internal/threads";
import { type PackedValues, unpackValues } from "@attestry/platform/internal/system";
import type { EncryptedSecret, RegisterStore, StoredApplication } from "../register-store.ts";
import { readSecrets } from "../tables/secret-queries.ts";
import {
  createValueCipher,
  deriveKey,
  type EncryptedValue,
  type NewValue,
  type ValueCipher,
  type ValueOpening,
} from "./value-cipher.ts";

export type { ValueOpening } from "./value-cipher.ts";

/** The value behind a hash that was looked up; undefined if it was erased or never known. @throws FATAL_CORRUPT */
export type OpeningLookup = (digest: Hash) => ValueOpening | undefined;

export interface Secrets extends Omit<ValueCipher, "encryptAs" | "decryptValue"> {
  /** Does what `encryptValue` does for each of many values, on another thread. */
  encryptMany(values: readonly NewValue[]): Promise<EncryptedValue[]>;
  /**
   * Encrypts the name of a party that is known by its key.
   * @param tag see `Opening.tag`; random by default
   */
  encryptName(party: Hash, name: string, tag?: Uint8Array): EncryptedSecret;
  /**
   * Looks up the values behind these hashes.
   * @param application An application whose values are included.
   * @param records The records that contain the hashes. If given, a value that they should have must not be missing.
   */
  decryptAll(
    digests: Iterable<Hash>,
    application?: Pick<StoredApplication, "register" | "number">,
    records?: readonly RecordState[],
  ): Promise<OpeningLookup>;
  /**
   * The 24-byte secret that signs the alerts to a follower. It is derived from the registers' key, and is stored only
   * when that key is replaced.
   */
  webhookSecretOf(id: string): Promise<Uint8Array>;
  /**
   * The id of a stored document's message. A document always gets the same one, and it looks random. The log has such
   * ids, so their key outlasts a replacement of the registers' key.
   * @throws FATAL_CORRUPT
   */
  messageIdOf(document: string): Hash;
}

/** The operations needed to rotate the key. */
export interface KeyedSecrets extends Secrets {
  /** @throws FATAL_CORRUPT */
  decryptValue(digest: Uint8Array, ciphertext: Uint8Array): ValueOpening;
  readonly encryptAs: ValueCipher["encryptAs"];
  encryptWebhookSecret(id: string, secret: Uint8Array): EncryptedSecret;
  /** The key of `messageIdOf`, encrypted for those secrets. @throws FATAL_CORRUPT */
  encryptIdKeyFor(next: Pick<KeyedSecrets, "encryptAs">): EncryptedSecret;
}

/**
 * The digest under which a follower's secret is stored. It is shorter than a hash, so that no step can refer to it and
 * thereby reveal the secret as a value.
 */
const webhookSecretDigestOf = (id: string): Uint8Array => sha256(encodeUtf8(`follow ${id}`)).subarray(0, 20);

const noSalt = new Uint8Array();

/** The digest under which the key of `messageIdOf` is stored. It is short for the same reason. */
const idKeyDigest = sha256(encodeUtf8("key of ids")).subarray(0, 20);

/** Undefined until the registers' key is replaced. */
export async function readEncryptedIdKey(store: RegisterStore): Promise<Uint8Array | undefined> {
  const digest = encodeHex(idKeyDigest);
  return (await readSecrets(store, [digest])).get(digest);
}

/** @param encryptedIdKey from `readEncryptedIdKey` */
export function createSecrets(store: RegisterStore, dataKey: Uint8Array, encryptedIdKey?: Uint8Array): KeyedSecrets {
  const cipher = createValueCipher(dataKey);
  const { encryptAs } = cipher;
  const module = new URL("./sealing-thread.ts", import.meta.url);
  const thread = createThreadPool<readonly NewValue[], PackedValues<unknown>>(module, {
    workerData: dataKey,
    resourceLimits: { maxYoungGenerationSizeMb: 8 },
  });
  const decryptValue: KeyedSecrets["decryptValue"] = (digest, ciphertext) =>
    cipher.decryptValue(digest, ciphertext, store.location);

  const decryptAll: Secrets["decryptAll"] = async (digests, application) => {
    const ciphertexts = await readSecrets(store, [...new Set(digests)], application);
    return (hash) => {
      const ciphertext = ciphertexts.get(hash);
      return ciphertext && decryptValue(decodeHex(hash), ciphertext);
    };
  };

  // Decrypted on first use, so that an audit and a repair can run if it is damaged.
  let idKey = encryptedIdKey === undefined ? deriveKey(dataKey, "register documents") : undefined;
  function getIdKey(): Uint8Array {
    idKey ??= decodeHex(decryptValue(idKeyDigest, encryptedIdKey ?? new Uint8Array()).value);
    return idKey;
  }

  return {
    ...cipher,
    messageIdOf: (document) => createHmac("sha256", getIdKey()).update(document).digest("hex"),
    encryptIdKeyFor: (next) =>
      next.encryptAs(idKeyDigest, { salt: noSalt, field: "secret", value: encodeHex(getIdKey()) }),
    async encryptMany(values) {
      const parts = unpackValues(await thread.run(values));
      return values.map((_, index) => {
        const [hash, digest, ciphertext, lookUp] = parts.slice(4 * index, 4 * index + 4);
        return { digest: hash, secret: { digest, sealed: ciphertext, lookUp } } as EncryptedValue;
      });
    },
    encryptName: (party, name, tag = new Uint8Array(randomBytes(16))) => ({
      ...encryptAs(decodeHex(party), { salt: noSalt, field: "name", value: name, tag }),
      tag,
    }),
    decryptAll,
    decryptValue,
    async webhookSecretOf(id) {
      const digest = encodeHex(webhookSecretDigestOf(id));
      const storedSecret = (await decryptAll([digest]))(digest);
      return storedSecret === undefined
        ? deriveKey(dataKey, `webhook ${id}`).subarray(0, 24)
        : decodeHex(storedSecret.value);
    },
    encryptWebhookSecret: (id, secret) =>
      encryptAs(webhookSecretDigestOf(id), { salt: noSalt, field: "secret", value: encodeHex(secret) }),
  };
}
