/** Encrypts the keys of a data folder with another passphrase. */
import { existsSync } from "node:fs";
import { readdir, readFile, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { keyFileNames } from "@attestry/notary/internal/log";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { encodeKeyPem, parseKeyPem } from "@attestry/platform/internal/keys";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import { openKeyring, readOrCreatePassphrase } from "@attestry/vault/internal/keys";
import { lockKeys } from "./retire-keys.ts";
import { prepareNewPassphrase } from "./shared/sharing-state.ts";

export interface Passphrases {
  /** The current passphrase; undefined if the keys have none. */
  readonly current: string | undefined;
  readonly next: string;
}

export interface ChangedPassphrase {
  readonly changed: readonly string[];
  /** The files that were not changed: users' own keys that have another passphrase, or none. */
  readonly left: readonly string[];
}

interface DecryptedFile {
  readonly path: string;
  /** Writes the file under the new passphrase. Undefined for a file that stays as it is. */
  readonly reencrypt: (() => Promise<void>) | undefined;
}

/** The key files that a notary or a witness opens with its passphrase. */
const serverKeyPattern = /^(log-|previous-log-|witness-|(custody|tsa|tsa-root)\.pem$)/;

/**
 * Opens every file before it writes any. A file that already has the new passphrase is accepted, so an interrupted
 * change is finished by calling this again.
 * @throws USAGE_PASSPHRASE, CONFLICT_LOCKED, USAGE, USAGE_FILE, UNAVAILABLE_STORAGE, FATAL_CORRUPT
 */
export async function changePassphrase(data: string, passphrases: Passphrases): Promise<ChangedPassphrase> {
  const folder = dataFolder(data);
  using _ = lockKeys(folder);
  const names = (await readdir(folder.keys)).filter((name) => /\.pem(\.next)?$/.test(name)).sort();
  const decrypted = await Promise.all([
    ...names.map((name) => decryptKeyFile(join(folder.keys, name), passphrases)),
    decryptKeyringFile(folder.vaultKeyring, folder.vaultPassphrase, passphrases),
    decryptKeyringFile(folder.registersKeyring, folder.registersPassphrase, passphrases),
  ]);
  const files = decrypted.filter((file) => file !== undefined);
  if (existsSync(join(folder.keys, keyFileNames.es256)) && !existsSync(logDatabasePath(data)))
    await prepareNewPassphrase(folder, passphrases.current, passphrases.next);
  for (const { reencrypt } of files) await reencrypt?.();
  return {
    changed: files.filter(({ reencrypt }) => reencrypt !== undefined).map(({ path }) => path),
    left: files.filter(({ reencrypt }) => reencrypt === undefined).map(({ path }) => path),
  };
}

async function decryptKeyFile(path: string, { current, next }: Passphrases): Promise<DecryptedFile | undefined> {
  const text = await readFile(path, "utf8");
  if (!text.includes("PRIVATE KEY-----")) return undefined; // a file of certificates
  const isServerKey = serverKeyPattern.test(basename(path));
  if (!isServerKey && !text.includes("ENCRYPTED")) return { path, reencrypt: undefined };
  const key = await tryPassphrases([current, next], async (passphrase) => parseKeyPem(text, passphrase));
  if (key === undefined && isServerKey) throw wrongPassphraseError(path);
  return { path, reencrypt: key && (async () => replacePrivateFile(path, await encodeKeyPem(key, next))) };
}

/** @param generatedPath the file of a generated passphrase. If it exists, that passphrase is used instead of `current` */
async function decryptKeyringFile(
  path: string,
  generatedPath: string,
  { current, next }: Passphrases,
): Promise<DecryptedFile | undefined> {
  if (!existsSync(path)) return undefined;
  const currentPassphrase = existsSync(generatedPath) ? await readOrCreatePassphrase(generatedPath) : current;
  const keyring = await tryPassphrases([currentPassphrase, next], (passphrase) => openKeyring(path, passphrase));
  if (keyring === undefined) throw wrongPassphraseError(path);
  return { path, reencrypt: () => keyring.changePassphrase(next).then(() => rm(generatedPath, { force: true })) };
}

async function tryPassphrases<T>(
  passphrases: readonly (string | undefined)[],
  decrypt: (passphrase: string) => Promise<T>,
): Promise<T | undefined> {
  for (const passphrase of passphrases) {
    try {
      if (passphrase !== undefined) return await decrypt(passphrase);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "USAGE_PASSPHRASE") throw error;
    }
  }
  return undefined;
}

function wrongPassphraseError(path: string): AttestryError {
  const message = `The current passphrase of ${path} is missing or wrong, so nothing was changed. Name its file: --passphrase-file.`;
  return new AttestryError("USAGE_PASSPHRASE", message);
}
