/**
 * The key-encryption keys of a vault, as configured in `vault.json`: the current key store and earlier ones. Data keys
 * wrapped in an earlier key store can be unwrapped as long as it exists; a rotation re-wraps them.
 */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { resolve } from "node:path";
import { AttestryError, equalBytes, isAttestryError } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { readSecretFile } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { keyVaultPrefix, openAzureKeys } from "./azure-drivers.ts";
import { newDataKey } from "./format/segment-stream.ts";
import {
  combineUnwrappers,
  combineWrappers,
  type KeyWrapper,
  type RotatingKeys,
  type UnwrappingKeys,
} from "./keys/key-wrapper.ts";
import type { ExportedKey, Keyring } from "./keys/local-keyring.ts";
import type { SharedKeyrings } from "./keys/shared-keyrings.ts";
import { newObjectId } from "./objects/object-id.ts";
import { type KeysConfig, readVaultConfig } from "./vault-config.ts";

export interface KeysLocation {
  readonly folder: DataFolder;
  /** The keyring's passphrase; without it one is generated and stored beside the keyring. */
  readonly passphrase?: string | undefined;
  /** Set for a notary on a shared database. */
  readonly sharedKeyrings?: SharedKeyrings | undefined;
}

/**
 * Opens the current keys and tests that they can unwrap what they wrap. Also opens the earlier keys that stored objects
 * need.
 * @param neededIds ids of the keys that wrapped stored data keys
 * @throws USAGE when `vault.json` does not configure the key store of a needed key, USAGE_FILE when a needed keyring is
 * missing, and as the drivers
 */
export async function loadVaultKeys(
  location: KeysLocation,
  neededIds: readonly string[],
  logger: Logger,
): Promise<RotatingKeys> {
  const { folder } = location;
  const { current: config, earlier } = findKeyStores(folder, neededIds);
  const earlierStores = earlier.map((storeConfig) => openInBackground(storeConfig, location, logger));
  const current = await openKeyStore(config, location);
  await checkKeys(current, neededIds.some(createKeyIdMatcher(config)), logger);
  const { wrap, unwrap } = combineWrappers(current, ...earlierStores);
  const hasOldKeyring = config.kind !== "keyring" && existsSync(folder.vaultKeyring);
  return {
    get id() {
      return current.id;
    },
    wrap,
    unwrap,
    addKey: current.addKey,
    refresh: current.refresh,
    retire:
      current.retire === undefined && !hasOldKeyring
        ? undefined
        : async (inUse) => {
            await current.retire?.(inUse);
            if (hasOldKeyring && ![...inUse].some(createKeyIdMatcher({ kind: "keyring" })))
              await (location.sharedKeyrings?.retireAll("vault") ?? removeKeyring(folder));
          },
  };
}

/** The keys that `neededIds` names, for reading only. Creates none. @throws as `loadVaultKeys` */
export async function loadKeysToRead(
  location: KeysLocation,
  neededIds: readonly string[],
): Promise<Pick<KeyWrapper, "unwrap">> {
  const { current, earlier } = findKeyStores(location.folder, neededIds);
  const neededStores = [current, ...earlier].filter((storeConfig) => neededIds.some(createKeyIdMatcher(storeConfig)));
  return {
    unwrap: combineUnwrappers(
      await Promise.all(neededStores.map((storeConfig) => openKeyStore(storeConfig, location, true))),
    ),
  };
}

/** Whether `vault.json` configures a key store that may have the key. */
export function hasKeyStore(folder: DataFolder, id: string): boolean {
  const { keys, earlierKeys } = readVaultConfig(folder.vaultConfig);
  return [keys, ...earlierKeys, { kind: "keyring" } as const].some((storeConfig) =>
    createKeyIdMatcher(storeConfig)(id),
  );
}

interface KeyStores {
  readonly current: KeysConfig;
  /** The key stores that stored objects may need. */
  readonly earlier: readonly KeysConfig[];
}

/** The key stores of the needed keys. @throws USAGE, USAGE_FILE when a needed key has no key store */
function findKeyStores(folder: DataFolder, neededIds: readonly string[]): KeyStores {
  const { keys: current, earlierKeys } = readVaultConfig(folder.vaultConfig);
  const keyring: KeysConfig = { kind: "keyring" };
  const configuredStores = [current, ...earlierKeys.filter(({ kind }) => kind !== "keyring"), keyring];
  const orphanId = neededIds.find((id) => !configuredStores.some((storeConfig) => createKeyIdMatcher(storeConfig)(id)));
  if (orphanId !== undefined) {
    const message = `Stored records need the key ${orphanId}, whose key store is not configured in ${folder.vaultConfig}. Add the value that "keys" had when they were stored to the list "earlierKeys".`;
    throw new AttestryError("USAGE", message, { data: { key: orphanId } });
  }
  if (neededIds.some(createKeyIdMatcher(keyring)) && !existsSync(folder.vaultKeyring)) {
    const message = `The vault's keyring ${folder.vaultKeyring} is missing, and stored records need it. Restore it from a backup, with its passphrase: without it they cannot be read.`;
    throw new AttestryError("USAGE_FILE", message, { data: { path: folder.vaultKeyring } });
  }
  const otherStores = current.kind === "keyring" ? configuredStores.slice(1, -1) : configuredStores.slice(1);
  return { current, earlier: otherStores.filter((storeConfig) => neededIds.some(createKeyIdMatcher(storeConfig))) };
}

/** Whether a key may be in that key store, by its id. An id does not tell which hardware module has the key. */
function createKeyIdMatcher(config: KeysConfig): (id: string) => boolean {
  return (id) => id.startsWith(prefixOf(config));
}

function prefixOf(config: KeysConfig): string {
  if (config.kind === "key-vault") return keyVaultPrefix(config);
  return config.kind === "pkcs11" ? "pkcs11:" : "local:";
}

/** @param isEarlier whether the key store no longer wraps, so that no key should be created in it */
async function openKeyStore(
  config: KeysConfig,
  { folder, passphrase, sharedKeyrings }: KeysLocation,
  isEarlier = false,
): Promise<RotatingKeys> {
  switch (config.kind) {
    case "keyring":
      return sharedKeyrings?.open("vault") ?? openLocalKeyring(folder, passphrase);
    case "key-vault":
      return openAzureKeys(config);
    case "pkcs11": {
      const { openPkcs11 } = await import("./keys/pkcs11-key-wrapper.ts");
      const { pinFile, kind, ...options } = config;
      const pin = await readSecretFile(resolve(folder.folder, pinFile));
      return openPkcs11({ ...options, pin, createsFirstKey: !isEarlier });
    }
  }
}

/**
 * Opens an earlier key store in the background, and tries again whenever a key is needed: an unavailable one affects
 * only its own objects.
 */
function openInBackground(config: KeysConfig, location: KeysLocation, logger: Logger): UnwrappingKeys {
  let opening: Promise<KeyWrapper> | undefined;
  const open = (): Promise<KeyWrapper> => {
    opening ??= openKeyStore(config, location, true).catch((error: unknown) => {
      opening = undefined;
      throw error;
    });
    return opening;
  };
  open().catch((error: unknown) => {
    logger.error(
      { err: error, kind: config.kind },
      "earlier keys of the vault are unavailable: records that need them cannot be read until then",
    );
  });
  return { id: prefixOf(config), unwrap: async (wrapped, context) => (await open()).unwrap(wrapped, context) };
}

/**
 * Checks that the key can unwrap what it has just wrapped. Otherwise everything stored under it would be lost.
 * @param hasStoredObjects whether stored objects need its key store. If so, a failure to wrap is only logged, so that
 * they can still be read.
 * @throws UNAVAILABLE_KEYS
 */
async function checkKeys(keys: KeyWrapper, hasStoredObjects: boolean, logger: Logger): Promise<void> {
  const dataKey = newDataKey();
  const context = newObjectId();
  let wrapped: Uint8Array;
  try {
    wrapped = await keys.wrap(dataKey, context);
  } catch (error) {
    if (!hasStoredObjects) throw error;
    return logger.error({ err: error }, "the vault's key cannot wrap: records can be read, but none can be stored");
  }
  const unwrapResult = await keys
    .unwrap(wrapped, context)
    .catch((error: unknown) => (isAttestryError(error) ? error : undefined));
  if (unwrapResult instanceof Uint8Array && equalBytes(unwrapResult, dataKey)) return;
  const reason = unwrapResult instanceof AttestryError ? ` ${unwrapResult.message}` : "";
  const message = `The key ${keys.id} cannot unwrap what it has just wrapped, so it must not be used for new records.${reason}`;
  throw new AttestryError("UNAVAILABLE_KEYS", message, { data: { key: keys.id } });
}

export async function removeKeyring({ vaultKeyring, vaultPassphrase }: DataFolder): Promise<void> {
  for (const path of [vaultKeyring, vaultPassphrase]) await rm(path, { force: true });
}

/**
 * The keyring of a data folder, created if it does not exist. A generated passphrase beside it takes precedence over
 * any other.
 * @param firstKeys the keys of a keyring that is created; default: a new one
 * @throws as `openKeyring`; USAGE_PASSPHRASE when the keyring needs the operator's passphrase and none is given
 */
export async function openLocalKeyring(
  folder: DataFolder,
  passphrase: string | undefined,
  firstKeys?: readonly ExportedKey[],
): Promise<Keyring> {
  const { createKeyring, openKeyring } = await import("./keys/local-keyring.ts");
  const { readOrCreatePassphrase } = await import("./keys/passphrase-file.ts");
  const exists = existsSync(folder.vaultKeyring);
  const usesPassphraseFile = existsSync(folder.vaultPassphrase) || (passphrase === undefined && !exists);
  const origin = usesPassphraseFile && !existsSync(folder.vaultPassphrase) ? "generated" : "chosen";
  const secret = usesPassphraseFile ? await readOrCreatePassphrase(folder.vaultPassphrase) : passphrase;
  if (secret === undefined) {
    throw new AttestryError("USAGE_PASSPHRASE", "The vault's keyring requires its passphrase.");
  }
  return exists
    ? openKeyring(folder.vaultKeyring, secret)
    : createKeyring(folder.vaultKeyring, secret, origin, firstKeys);
}
