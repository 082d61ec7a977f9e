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
/** Without these two files nothing can be read, so each is stored twice. */
const spareSuffix = ".spare";
export const keyringNames: readonly string[] = [keyringName, keyringName + spareSuffix];

export interface BackupKey {
  readonly secret: Uint8Array;
  /** False when its passphrase is stored next to it. Whoever can write there may have chosen such a key. */
  readonly isProtected: boolean;
  /** The texts of the files that gave the key, by the names of their first copies. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Undefined when the store has none. @throws USAGE_PASSPHRASE, FATAL_CORRUPT, FATAL_VERSION */
export async function readBackupKey(
  store: BackupStore,
  userPassphrase: string | undefined,
): Promise<BackupKey | undefined> {
  const storedPassphrases = await readCopies(store, passphraseName);
  let firstError: unknown;
  for (const text of await readCopies(store, keyringName))
    try {
      return await openKeyring(text, storedPassphrases, userPassphrase);
    } catch (error) {
      firstError ??= error; // harmless: tried again; the other copy may be whole
    }
  if (firstError !== undefined) throw firstError;
  return undefined;
}

async function openKeyring(
  text: string,
  storedPassphrases: readonly string[],
  userPassphrase: string | undefined,
): Promise<BackupKey> {
  const keyring = parseKeyring(text, keyringName);
  for (const stored of [...storedPassphrases, undefined]) {
    const passphrase = stored?.trim() ?? userPassphrase;
    if (!passphrase) continue;
    const key = await deriveKeyringKey(keyring.kdf, passphrase.normalize("NFKC"));
    try {
      const files = { ...(stored && { [passphraseName]: stored }), [keyringName]: text };
      return { secret: decryptKeyring(keyring, key), isProtected: stored === undefined, files };
    } catch {
      // harmless: tried again; another passphrase may be the right one.
    }
  }
  const message =
    userPassphrase === undefined
      ? "The backup needs its passphrase: --passphrase-file FILE, or ATTESTRY_PASSPHRASE."
      : "The backup has another passphrase: the one it was created with. After changing the passphrase, back up to a new location.";
  throw new AttestryError("USAGE_PASSPHRASE", message);
}

/**
 * Writes each copy of the key's files that is missing or damaged, and returns their number. A missing spare is not
 * counted, since a new backup has none yet.
 */
export async function repairBackupKey(store: BackupStore, { files = {} }: BackupKey): Promise<number> {
  let repairedCount = 0;
  for (const [name, text] of Object.entries(files))
    for (const copyName of [name, name + spareSuffix]) {
      const found = await readText(store, copyName);
      if (found === text) continue;
      await store.put(copyName, encodeUtf8(text));
      if (found !== undefined || copyName === name) repairedCount += 1;
    }
  return repairedCount;
}

/** Stores a new key. */
export async function createBackupKey(store: BackupStore, userPassphrase: string | undefined): Promise<BackupKey> {
  const secret = randomBytes(keyLength);
  const passphrase = userPassphrase?.normalize("NFKC") ?? randomBytes(32).toString("base64url");
  const kdfParams = newKdfParams(userPassphrase === undefined ? "generated" : "chosen");
  const keyInfo = {
    id: `local:${randomBytes(8).toString("hex")}`,
    created: `${new Date().toISOString().slice(0, 19)}Z`,
  };
  const keyring = encryptKeyring([keyInfo], secret, kdfParams, await deriveKeyringKey(kdfParams, passphrase));
  const files = {
    ...(userPassphrase === undefined && { [passphraseName]: `${passphrase}\n` }),
    [keyringName]: keyring,
  };

  for (const [name, text] of Object.entries(files)) await store.put(name, encodeUtf8(text));
  if (userPassphrase !== undefined) await store.remove(passphraseName);
  return { secret, isProtected: userPassphrase !== undefined, files };
}

/** The different texts of a file's two copies. */
async function readCopies(store: BackupStore, name: string): Promise<string[]> {
  const texts = new Set([await readText(store, name), await readText(store, name + spareSuffix)]);
  return [...texts].filter((text) => text !== undefined);
}

async function readText(store: BackupStore, name: string): Promise<string | undefined> {
  const bytes = await store.get(name);
  return bytes && new TextDecoder().decode(bytes);
}
