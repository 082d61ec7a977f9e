/** A folder's two keyrings, kept open so that the notary and the exchange of keys use the same objects. */
import { existsSync } from "node:fs";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { ExportedKey, Keyring, KeyringName } from "@attestry/vault/internal/keys";
import { openLocalKeyring, removeKeyring } from "@attestry/vault/internal/vault";
import { mergeKeyrings } from "./key-bundle.ts";

export interface FolderKeyrings {
  /** Undefined before the first `merge`, and while the keyring has no key. */
  get(name: KeyringName): Keyring | undefined;
  /** Adds the shared keys to the keyring's file, and deletes the retired ones from it. @returns its keys */
  merge(name: KeyringName, sharedKeys: readonly ExportedKey[], retiredIds: readonly string[]): Promise<ExportedKey[]>;
}

export function createFolderKeyrings(folder: DataFolder, passphrase: string | undefined): FolderKeyrings {
  const locations = {
    vault: folder,
    registers: { ...folder, vaultKeyring: folder.registersKeyring, vaultPassphrase: folder.registersPassphrase },
  };
  const keyrings = new Map<KeyringName, Keyring>();
  return {
    get: (name) => keyrings.get(name),
    async merge(name, sharedKeys, retiredIds) {
      const location = locations[name];
      if (!keyrings.has(name) && existsSync(location.vaultKeyring))
        keyrings.set(name, await openLocalKeyring(location, passphrase));
      const keyring = keyrings.get(name);
      const keys = mergeKeyrings(sharedKeys, keyring?.exportKeys() ?? [], retiredIds);
      if (keyring === undefined) {
        if (keys.length > 0) keyrings.set(name, await openLocalKeyring(location, passphrase, keys));
      } else if (keys.length === 0) {
        await removeKeyring(location);
        keyrings.delete(name);
      } else if (String(keys.map(({ id }) => id)) !== String(keyring.keys.map(({ id }) => id)))
        await keyring.replaceKeys(keys);
      return keys;
    },
  };
}
