/**
 * Loads the drivers for Azure: `vault.json` selects them, and the optional package `@attestry/azure` is loaded only
 * then. Secrets are in separate files, relative to the data folder.
 */
import { resolve } from "node:path";
import { AttestryError, type Signer } from "@attestry/core";
import { readSecretFile } from "@attestry/platform/internal/system";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import type { ObjectStore } from "./objects/object-store.ts";

export type AzureObjectsConfig =
  | { readonly kind: "azure-blob"; readonly endpoint: string; readonly container: string; readonly keyFile?: string }
  | { readonly kind: "azure-blob"; readonly connectionStringFile: string; readonly container: string }
  | {
      readonly kind: "cosmos";
      readonly endpoint: string;
      readonly database: string;
      readonly container: string;
      readonly keyFile?: string;
    };

export interface KeyVaultConfig {
  readonly kind: "key-vault";
  readonly vault: string;
  readonly key: string;
}

/** The exports of `@attestry/azure` that a notary uses. */
export interface AzureDrivers {
  openBlobStore(options: {
    endpoint?: string;
    key?: string | undefined;
    connectionString?: string;
    container: string;
  }): Promise<ObjectStore>;
  openCosmosStore(options: {
    endpoint: string;
    key?: string | undefined;
    database: string;
    container: string;
  }): Promise<ObjectStore>;
  openKeyVault(options: { vault: string; key: string }): Promise<KeyWrapper>;
  openKeyVaultSigner(options: { address: string }): Promise<Signer>;
}

/** @throws USAGE when the drivers are not installed, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function openAzureObjects(config: AzureObjectsConfig, folder: string): Promise<ObjectStore> {
  const azure = await loadDrivers();
  const readSecret = (path: string) => readSecretFile(resolve(folder, path));
  if ("connectionStringFile" in config) {
    const connectionString = await readSecret(config.connectionStringFile);
    return azure.openBlobStore({ connectionString, container: config.container });
  }
  const { kind, keyFile, ...options } = config;
  const key = keyFile === undefined ? undefined : await readSecret(keyFile);
  return "database" in options ? azure.openCosmosStore({ ...options, key }) : azure.openBlobStore({ ...options, key });
}

/** The prefix of the ids of a Key Vault key's versions. */
export function keyVaultPrefix({ vault, key }: KeyVaultConfig): string {
  return `azure:${new URL(vault).host}/${key}/`;
}

/** @throws USAGE when the drivers are not installed, UNAVAILABLE_KEYS */
export async function openAzureKeys({ vault, key }: KeyVaultConfig): Promise<KeyWrapper> {
  return (await loadDrivers()).openKeyVault({ vault, key });
}

/**
 * @param address the address of a key in Key Vault
 * @throws USAGE, also when the drivers are not installed; UNAVAILABLE_KEYS
 */
export async function openAzureSigner(address: string): Promise<Signer> {
  return (await loadDrivers("The key is in")).openKeyVaultSigner({ address });
}

async function loadDrivers(messageStart = "vault.json uses"): Promise<AzureDrivers> {
  try {
    // Resolved at run time, so that the type checker does not need the package.
    return (await import(import.meta.resolve("@attestry/azure"))) as AzureDrivers;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw cause;
    const message = `${messageStart} Azure, but this installation lacks @attestry/azure. Install Attestry again.`;
    throw new AttestryError("USAGE", message, { cause });
  }
}
