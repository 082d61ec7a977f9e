/**
 * The `KeyWrapper` whose key-encryption keys are in a file, encrypted with a passphrase. Only the newest key wraps, but
 * every key can unwrap, so a rotation is: `addKey`, re-wrap every data key, `retire`. Wrapping uses AES-256-GCM with
 * random nonces (NIST SP 800-38D §8.2.2), which is safe for up to 2^32 wrappings with one key (§8.3).
 */

import { createSecretKey, type KeyObject, randomBytes } from "node:crypto";
import { AttestryError, concatBytes } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import {
  decrypt,
  encrypt,
  normalizePassphrase,
  type PassphraseOrigin,
  passphraseFormsOf,
} from "@attestry/platform/internal/keys";
import { readPrivateFile, replacePrivateFile, writePrivateFile } from "@attestry/platform/internal/system";
import {
  checkDataKey,
  damagedWrapping,
  encodeContext,
  encodeWrapped,
  type KeyWrapper,
  missingKey,
  parseWrapped,
} from "./key-wrapper.ts";
import {
  decryptKeyring,
  deriveKeyringKey,
  type EncryptedKeyring,
  encryptKeyring,
  type KdfParams,
  type KeyName,
  keyLength,
  newKdfParams,
  parseKeyring,
} from "./keyring-file.ts";

/**
 * Changes are durable when they resolve; if they reject, the keyring in memory is unchanged. Only one process at a time
 * may make changes.
 */
export interface Keyring extends KeyWrapper {
  /** Oldest first; the last one is the current one. */
  readonly keys: readonly KeyName[];
  /**
   * Creates a new key, which becomes the current one.
   * @throws CONFLICT_FILE_CHANGED when another process changed the file since it was opened, UNAVAILABLE_STORAGE,
   *   USAGE_FILE
   */
  addKey(): Promise<KeyName>;
  /**
   * Deletes each key that `inUse` does not name, except the newest, and returns their names. Data keys wrapped with
   * them are lost, so `inUse` must have the ids of all stored wrapped keys.
   * @throws as `addKey`
   */
  retire(inUse: ReadonlySet<string>): Promise<readonly KeyName[]>;
  /**
   * Encrypts the same keys with another passphrase. Copies of the old file still open with the old passphrase: after a
   * theft, create a new key too.
   * @throws as `addKey`, and USAGE_PASSPHRASE when it is empty
   */
  changePassphrase(passphrase: string): Promise<void>;
  /** The keys with their secrets, for the other notaries of a database. */
  exportKeys(): ExportedKey[];
  /** Makes these the keyring's keys. There must be at least one. @throws as `addKey` */
  replaceKeys(keys: readonly ExportedKey[]): Promise<void>;
}

export interface ExportedKey extends KeyName {
  /** In base64. */
  readonly secret: string;
}

interface KeyringKey extends KeyName {
  readonly secret: KeyObject;
}

/** A keyring in memory, and the last known text of the file. */
interface KeyringState {
  readonly keys: readonly KeyringKey[];
  readonly kdf: KdfParams;
  readonly fileKey: KeyObject;
  readonly text: string;
}

/**
 * Creates a keyring in a new file, by default with one new key.
 * @throws CONFLICT_EXISTS, USAGE_PASSPHRASE (empty), UNAVAILABLE_STORAGE, USAGE_FILE
 */
export async function createKeyring(
  path: string,
  passphrase: string,
  origin?: PassphraseOrigin,
  keys: readonly ExportedKey[] = [createExportedKey()],
): Promise<Keyring> {
  const kdf = newKdfParams(origin);
  const initialState = encryptState(
    keys.map(importKey),
    kdf,
    await deriveKeyringKey(kdf, normalizePassphrase(passphrase)),
  );
  await writePrivateFile(path, initialState.text);
  return keyringOf(path, initialState);
}

/**
 * Opens a keyring.
 * @throws NOT_FOUND, USAGE_PASSPHRASE (wrong), FATAL_CORRUPT (damaged), FATAL_VERSION, USAGE_FILE (others can read it)
 */
export async function openKeyring(path: string, passphrase: string): Promise<Keyring> {
  const text = await readPrivateFile(path);
  const file = parseKeyring(text, path);
  const { fileKey, bytes } = await decryptWithAnyForm(file, passphraseFormsOf(passphrase));
  const keys = file.names.map((name, index) => ({
    ...name,
    secret: createSecretKey(bytes.subarray(index * keyLength, (index + 1) * keyLength)),
  }));
  bytes.fill(0);
  return keyringOf(path, { keys, kdf: file.kdf, fileKey, text });
}

/** Decrypts with the first form of the passphrase that works. */
async function decryptWithAnyForm(
  file: EncryptedKeyring,
  [form = "", ...otherForms]: readonly string[],
): Promise<{ fileKey: KeyObject; bytes: Uint8Array }> {
  const fileKey = await deriveKeyringKey(file.kdf, form);
  try {
    return { fileKey, bytes: decryptKeyring(file, fileKey) };
  } catch (error) {
    if (otherForms.length === 0) throw error;
    return decryptWithAnyForm(file, otherForms);
  }
}

function newKey(): KeyringKey {
  const created = new Date().toISOString().replace(/\.\d+Z$/, "Z");
  return { id: `local:${randomBytes(8).toString("hex")}`, created, secret: createSecretKey(randomBytes(keyLength)) };
}

/** A new key, which is in no keyring yet. */
export function createExportedKey(): ExportedKey {
  return exportKey(newKey());
}

function exportKey({ id, created, secret }: KeyringKey): ExportedKey {
  return { id, created, secret: secret.export().toString("base64") };
}

function importKey({ id, created, secret }: ExportedKey): KeyringKey {
  return { id, created, secret: createSecretKey(secret, "base64") };
}

function encryptState(keys: readonly KeyringKey[], kdf: KdfParams, fileKey: KeyObject): KeyringState {
  const bytes = concatBytes(...keys.map(({ secret }) => secret.export()));
  const text = encryptKeyring(keys, bytes, kdf, fileKey);
  bytes.fill(0);
  return { keys, kdf, fileKey, text };
}

function keyringOf(path: string, initialState: KeyringState): Keyring {
  let state = initialState;
  const lock = createLock();
  const newestKey = () => state.keys.at(-1) as KeyringKey;

  /** Changes run one by one, each based on the previous one's result. */
  function change<T>(computeChange: (before: KeyringState) => Promise<readonly [KeyringState, T]>): Promise<T> {
    return lock.run(async () => {
      const [newState, result] = await computeChange(state);
      await replaceIfUnchanged(path, state.text, newState.text);
      state = newState;
      return result;
    });
  }

  return {
    get id() {
      return newestKey().id;
    },
    get keys() {
      return state.keys.map(({ id, created }) => ({ id, created }));
    },
    wrap: async (dataKey, context) => wrapWithKey(newestKey(), checkDataKey(dataKey), context),
    async unwrap(wrapped, context) {
      const { id, body } = parseWrapped(wrapped);
      const key = state.keys.find((candidate) => candidate.id === id);
      if (key === undefined) throw missingKey(id);
      return unwrapWithKey(key, body, context);
    },
    addKey: () =>
      change(async ({ keys, kdf, fileKey }) => {
        const key = newKey();
        return [encryptState([...keys, key], kdf, fileKey), { id: key.id, created: key.created }];
      }),
    retire: (inUse) =>
      change(async (previousState) => {
        const keptKeys = previousState.keys.filter((key) => key === newestKey() || inUse.has(key.id));
        const retiredKeys = previousState.keys
          .filter((key) => !keptKeys.includes(key))
          .map(({ id, created }) => ({ id, created }));
        return [encryptState(keptKeys, previousState.kdf, previousState.fileKey), retiredKeys];
      }),
    exportKeys: () => state.keys.map(exportKey),
    replaceKeys: (keys) =>
      change(async ({ kdf, fileKey }) => [encryptState(keys.map(importKey), kdf, fileKey), undefined]),
    changePassphrase: (passphrase) =>
      change(async ({ keys }) => {
        const kdf = newKdfParams();
        return [encryptState(keys, kdf, await deriveKeyringKey(kdf, normalizePassphrase(passphrase))), undefined];
      }),
  };
}

async function replaceIfUnchanged(path: string, expectedText: string, newText: string): Promise<void> {
  if ((await readPrivateFile(path)) !== expectedText) {
    throw new AttestryError("CONFLICT_FILE_CHANGED", `${path} was changed by another process. Restart to load it.`);
  }
  await replacePrivateFile(path, newText);
}

function wrapWithKey({ id, secret }: KeyringKey, dataKey: Uint8Array, context: string): Uint8Array {
  return encodeWrapped({ id, body: encrypt(secret, dataKey, encodeContext(context)) });
}

function unwrapWithKey({ secret }: KeyringKey, body: Uint8Array, context: string): Uint8Array {
  const dataKey = decrypt(secret, body, encodeContext(context));
  if (dataKey?.length !== keyLength) throw damagedWrapping();
  return dataKey;
}
