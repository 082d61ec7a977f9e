/** The key of a backup, in a keyring of the vault's format (docs/format/vault.md) under a passphrase. */
import { randomBytes } from "node:crypto";
import { AttestryError, encodeUtf8 } from "@attestry/core";
import {
  decryptKeyring,
  deriveKeyringKey,
  encryptKeyring,
  keyLength,
  newKdfParams,
  parseKeyring,
} from "@attestry/vault/internal/keys";
import type { BackupStore } from "./backup-store.ts";

const keyringName = "keys/backup.keyring";
/** The file of the passphrase that is generated when the operator sets none, as for the vault. */
export const passphraseName = "keys/backup.passphrase";

export interface BackupKey {
  readonly secret: Uint8Array;
  /** False when its passphrase is stored next to it. Whoever can write there may have chosen such a key. */
  readonly isProtected: boolean;
}

/** Undefined when the store has none. @throws USAGE_PASSPHRASE, FATAL_CORRUPT, FATAL_VERSION */
export async function readBackupKey(
  store: BackupStore,
  userPassphrase: string | undefined,
): Promise<BackupKey | undefined> {
  const text = await readText(store, keyringName);
  if (text === undefined) return undefined;
  const keyring = parseKeyring(text, keyringName);
  const storedPassphrase = (await readText(store, passphraseName))?.trim();
  for (const passphrase of [storedPassphrase, userPassphrase]) {
    if (!passphrase) continue;
    const key = await deriveKeyringKey(keyring.kdf, passphrase.normalize("NFKC"));
    try {
      return { secret: decryptKeyring(keyring, key), isProtected: passphrase !== storedPassphrase };
    } catch {
      // harmless: tried again; the other passphrase may be the right one.
    }
  }
  const message =
    userPassphrase === undefined
      ? "The backup needs its passphrase: --passphrase-file FILE, or ATTESTRY_PASSPHRASE."
      : "The backup has another passphrase: the one it was created with. After changing the passphrase, back up to a new location.";
  throw new AttestryError("USAGE_PASSPHRASE", message);
}

/** Stores a new key. */
export async function createBackupKey(store: BackupStore, userPassphrase: string | undefined): Promise<BackupKey> {
  const secret = randomBytes(keyLength);
  const passphrase = userPassphrase?.normalize("NFKC") ?? randomBytes(32).toString("base64url");
  if (userPassphrase === undefined) await store.put(passphraseName, encodeUtf8(`${passphrase}\n`));
  const kdfParams = newKdfParams(userPassphrase === undefined ? "generated" : "chosen");
  const keyInfo = {
    id: `local:${randomBytes(8).toString("hex")}`,
    created: `${new Date().toISOString().slice(0, 19)}Z`,
  };
  await store.put(
    keyringName,
    encodeUtf8(encryptKeyring([keyInfo], secret, kdfParams, await deriveKeyringKey(kdfParams, passphrase))),
  );
  if (userPassphrase !== undefined) await store.remove(passphraseName);
  return { secret, isProtected: userPassphrase !== undefined };
}

async function readText(store: BackupStore, name: string): Promise<string | undefined> {
  const bytes = await store.get(name);
  return bytes && new TextDecoder().decode(bytes);
}
