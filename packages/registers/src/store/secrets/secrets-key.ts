/** The key that encrypts names and values: stored with them, and wrapped by the newest key of `keys/registers.keyring`. */
import { existsSync } from "node:fs";
import { AttestryError, equalBytes } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { hasRows, selectRows } from "@attestry/platform/internal/sql";
import { type FeatureKeyring, type SharedKeyrings, wrapperIdOf } from "@attestry/vault/internal/keys";
import { newDataKey } from "@attestry/vault/internal/objects";
import { openLocalKeyring } from "@attestry/vault/internal/vault";
import type { RegisterStore } from "../register-store.ts";
import { putWrappedKey, readWrappedKey, replaceKey } from "../tables/secret-queries.ts";
import { createSecrets, type KeyedSecrets, readEncryptedIdKey, type Secrets } from "./secrets.ts";

export interface RegistersLocation {
  readonly folder: DataFolder;
  /** The keyring's passphrase. If omitted, one is generated and stored next to the keyring. */
  readonly passphrase?: string | undefined;
  /** Set on a shared database, for a program that may change the keyring. */
  readonly sharedKeyrings?: SharedKeyrings | undefined;
}

export interface SecretsKey {
  /** Opens the key on first use, or creates it. @throws USAGE_FILE, USAGE_PASSPHRASE, UNAVAILABLE_KEYS */
  loadSecrets(): Promise<Secrets>;
  /**
   * Checks that the key is still the stored one. Data encrypted with a replaced key could never be read again.
   * @throws UNAVAILABLE_KEYS if the key was replaced; `secrets` then throws too
   */
  checkCurrent(): Promise<void>;
}

interface LoadedKey {
  readonly keyring: FeatureKeyring;
  readonly wrappedKey: Uint8Array;
  readonly secrets: KeyedSecrets;
}

/** The name under which the key is wrapped. */
const wrapContext = "registers";

export function createSecretsKey(location: RegistersLocation, store: RegisterStore): SecretsKey {
  let loading: Promise<LoadedKey> | undefined;
  let replacedError: AttestryError | undefined;
  return {
    async loadSecrets() {
      if (replacedError !== undefined) throw replacedError;
      loading ??= loadKey(location, store).catch((error: unknown) => {
        loading = undefined;
        throw error;
      });
      return (await loading).secrets;
    },
    async checkCurrent() {
      const loadedWrappedKey = (await loading?.catch(() => undefined))?.wrappedKey; // harmless: awaited elsewhere
      if (
        loadedWrappedKey === undefined ||
        equalBytes(loadedWrappedKey, (await readWrappedKey(store)) ?? loadedWrappedKey)
      )
        return;
      const reason = "The key of the registers was replaced. Restart the notary.";
      replacedError = new AttestryError("UNAVAILABLE_KEYS", reason, { data: { reason } });
      throw replacedError;
    },
  };
}

/**
 * Encrypts everything again under a new key, in one transaction. Until the transaction has ended, the keyring holds
 * both the old and the new wrapping key, so the stored key can be unwrapped after an interruption at any point.
 * @returns the number of secrets
 * @throws as `SecretsKey.secrets` and the store
 */
export async function replaceSecretsKey(location: RegistersLocation, store: RegisterStore): Promise<number> {
  const replace = async (): Promise<{ keyring: FeatureKeyring; count: number }> => {
    const { keyring, secrets: oldSecrets } = await loadKey(location, store);
    const dataKey = newDataKey();
    const newSecrets = createSecrets(store, dataKey);
    const webhookSecrets = [];
    for (const { id } of await selectRows(store, "follows"))
      webhookSecrets.push(newSecrets.encryptWebhookSecret(id, await oldSecrets.webhookSecretOf(id)));
    await keyring.addKey();
    const count = await replaceKey(store, {
      wrappedKey: await keyring.wrap(dataKey, wrapContext),
      reencrypt: (digest, ciphertext) => newSecrets.encryptAs(digest, oldSecrets.decryptValue(digest, ciphertext)),
      extraSecrets: [...webhookSecrets, oldSecrets.encryptIdKeyFor(newSecrets)],
    });
    return { keyring, count };
  };
  const { keyring, count } = await store.durably(() => store.withWriteLock(replace, async () => {}));
  await store.purge();
  await keyring.retire(new Set());
  return count;
}

/** Opens the key. It has its own keyring, because the vault's keyring drops keys that the vault no longer needs. */
async function loadKey(
  { folder, passphrase, sharedKeyrings }: RegistersLocation,
  store: RegisterStore,
  wrappedCopy?: Uint8Array,
): Promise<LoadedKey> {
  const path = folder.registersKeyring;
  // Read first, since another notary may store a key and values meanwhile.
  const hasValues = (await hasRows(store, "secrets")) || (await hasRows(store, "applied_secrets"));
  const storedKey = wrappedCopy ?? (await readWrappedKey(store));
  if (storedKey === undefined && hasValues) {
    const message = "The key of the registers' names is missing from the database. Run attestry repair --from BACKUP.";
    throw new AttestryError("UNAVAILABLE_KEYS", message); // a new key would make the old names look forged
  }
  await sharedKeyrings?.refresh();
  const hint = store.isShared
    ? "Start a notary that has the key: it shares the key with the others."
    : "Restore it from a backup, with registers.passphrase if that is beside it.";
  if (!existsSync(path) && storedKey !== undefined) {
    const message = `The registers' keyring ${path} is missing, and names are encrypted with it. ${hint}`;
    throw new AttestryError("USAGE_FILE", message, { data: { path } });
  }
  const keyringFolder = { ...folder, vaultKeyring: path, vaultPassphrase: folder.registersPassphrase };
  const keyring = await (sharedKeyrings?.open("registers") ?? openLocalKeyring(keyringFolder, passphrase));
  const wrappedKey = storedKey ?? (await putWrappedKey(store, await keyring.wrap(newDataKey(), wrapContext)));
  const position = keyring.keys.findIndex(({ id }) => id === wrapperIdOf(wrappedKey));
  if (position < 0)
    throw new AttestryError("UNAVAILABLE_KEYS", `The registers' keyring lacks the key of their names. ${hint}`);
  const secrets = createSecrets(store, await keyring.unwrap(wrappedKey, wrapContext), await readEncryptedIdKey(store));
  // The folder of a notary that missed a replacement may bring the replaced key back.
  if (sharedKeyrings !== undefined && position > 0) await keyring.retire(new Set([wrapperIdOf(wrappedKey)]));
  return { keyring, wrappedKey, secrets };
}

/**
 * For programs that only read. If no key is stored, returns undefined and creates none.
 * @param wrappedCopy a wrapped key to use in place of the stored one
 * @throws as `SecretsKey.secrets`
 */
export async function loadExistingSecrets(
  location: RegistersLocation,
  store: RegisterStore,
  wrappedCopy?: Uint8Array,
): Promise<KeyedSecrets | undefined> {
  return (wrappedCopy ?? (await readWrappedKey(store))) === undefined
    ? undefined
    : (await loadKey(location, store, wrappedCopy)).secrets;
}
