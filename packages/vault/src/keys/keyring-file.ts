/**
 * The keyring's file: key-encryption keys, encrypted together with AES-256-GCM (NIST SP 800-38D) under a key that
 * scrypt or PBKDF2 derives from a passphrase. The file is lines of text, so that people can see which keys it has.
 * Layout: docs/format/vault.md.
 */

import { createHash, createSecretKey, type KeyObject, randomBytes } from "node:crypto";
import { AttestryError, decodeBase64, encodeBase64, encodeUtf8 } from "@attestry/core";
import {
  chooseKdfCost,
  decrypt,
  deriveKey,
  encrypt,
  encryptionOverheadBytes,
  type KdfCost,
  minScryptCost,
  type PassphraseOrigin,
  pbkdf2Iterations,
} from "@attestry/platform/internal/keys";

/** Length of a key-encryption key. */
export const keyLength = 32;

/** A key as listed in the file, readable without the passphrase. */
export interface KeyName {
  /** "local:" and 16 hexadecimal digits. */
  readonly id: string;
  /** RFC 3339, whole seconds, UTC. */
  readonly created: string;
}

/** How the encryption key is derived from the passphrase. */
export interface KdfParams {
  readonly cost: KdfCost;
  readonly salt: Uint8Array;
}

/** The part of the file that is readable without the passphrase. */
export interface EncryptedKeyring {
  /** Oldest first. */
  readonly names: readonly KeyName[];
  readonly kdf: KdfParams;
  /** The authenticated lines, exactly as in the file. */
  readonly headerBytes: Uint8Array;
  /** `nonce ‖ ciphertext ‖ tag` of the keys, concatenated in the order of their names. */
  readonly ciphertext: Uint8Array;
}

const versionLine = "attestry vault keyring 1";
// The highest scrypt cost that a file may have: 256 MiB of memory. Up to that, raising the cost needs no new format.
const maxScryptCost = { N: 2 ** 18, p: 16 } as const;

/** New parameters with a random salt. */
export function newKdfParams(origin?: PassphraseOrigin): KdfParams {
  return { cost: chooseKdfCost(origin), salt: new Uint8Array(randomBytes(16)) };
}

/**
 * Derives the key from a passphrase; takes some tenths of a second on the thread pool.
 * @throws USAGE_PASSPHRASE when empty
 */
export async function deriveKeyringKey({ cost, salt }: KdfParams, passphrase: string): Promise<KeyObject> {
  if (passphrase === "") throw new AttestryError("USAGE_PASSPHRASE", "The passphrase is empty.");
  return createSecretKey(await deriveKey(passphrase, salt, cost));
}

/** The file's text. @param keys the keys that `names` lists, concatenated */
export function encryptKeyring(names: readonly KeyName[], keys: Uint8Array, kdf: KdfParams, key: KeyObject): string {
  const { cost, salt } = kdf;
  const derivation = "iterations" in cost ? `pbkdf2 ${cost.iterations}` : `scrypt ${cost.N} ${cost.r} ${cost.p}`;
  const head = [
    versionLine,
    ...names.map(({ id, created }) => `key ${id} ${created}`),
    `${derivation} ${encodeBase64(salt)}\n`,
  ].join("\n");
  const ciphertext = encrypt(key, keys, encodeUtf8(head));
  const text = `${head}sealed ${encodeBase64(ciphertext)}\n`;
  return `${text}sha256 ${hexDigest(text)}\n`;
}

/**
 * Parses the file's text strictly.
 * @param path named in errors
 * @throws FATAL_CORRUPT when any byte was changed, FATAL_VERSION when a newer version wrote it
 */
export function parseKeyring(text: string, path: string): EncryptedKeyring {
  const newerVersion = /^attestry vault keyring ([2-9]|[1-9][0-9]+)\n/.exec(text);
  if (newerVersion)
    throw new AttestryError("FATAL_VERSION", `${path} was written by a newer version. Use that version.`);
  const parts = /^(([^\n]+\n((?:key [^\n]+\n)+)((?:scrypt|pbkdf2) [^\n]+)\n)sealed ([^\n]+)\n)sha256 ([^\n]+)\n$/.exec(
    text,
  );
  const [, hashedText = "", head = "", keyLines = "", kdfLine = "", ciphertextBase64 = "", digest] = parts ?? [];
  // The digest distinguishes damage from a wrong passphrase. It does not protect against attackers; the encryption
  // does.
  if (digest !== hexDigest(hashedText) || !head.startsWith(`${versionLine}\n`)) throw damagedKeyringError(path);
  const names = keyLines.trimEnd().split("\n").map(parseName);
  const kdf = parseScrypt(kdfLine) ?? parsePbkdf2(kdfLine);
  const ciphertext = tryDecodeBase64(ciphertextBase64);
  const hasExpectedLength = ciphertext?.length === names.length * keyLength + encryptionOverheadBytes;
  if (kdf === undefined || !names.every((name) => name !== undefined) || !hasExpectedLength)
    throw damagedKeyringError(path);
  return { names, kdf, headerBytes: encodeUtf8(head), ciphertext };
}

/** The keys, concatenated in the order of their names. @throws USAGE_PASSPHRASE when the derived key is wrong */
export function decryptKeyring({ headerBytes, ciphertext }: EncryptedKeyring, key: KeyObject): Uint8Array {
  const keys = decrypt(key, ciphertext, headerBytes);
  if (keys !== undefined) return keys;
  throw new AttestryError("USAGE_PASSPHRASE", "The passphrase of the vault's keyring is wrong.");
}

function parseName(line: string): KeyName | undefined {
  const [, id, created] = /^key (local:[0-9a-f]{16}) (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)$/.exec(line) ?? [];
  return id === undefined || created === undefined ? undefined : { id, created };
}

function parseScrypt(line: string): KdfParams | undefined {
  const parts = /^scrypt ([1-9]\d{0,5}) 8 ([1-9]\d?) (\S{24})$/.exec(line);
  const N = Number(parts?.[1]);
  const p = Number(parts?.[2]);
  const salt = tryDecodeBase64(parts?.[3] ?? "");
  const isAllowed = N >= minScryptCost.N && N <= maxScryptCost.N && (N & (N - 1)) === 0 && p <= maxScryptCost.p;
  return salt !== undefined && isAllowed ? { cost: { N, r: 8, p }, salt } : undefined;
}

function parsePbkdf2(line: string): KdfParams | undefined {
  const parts = /^pbkdf2 ([1-9]\d{0,6}) (\S{24})$/.exec(line);
  const iterations = Number(parts?.[1]);
  const salt = tryDecodeBase64(parts?.[2] ?? "");
  return salt !== undefined && iterations >= pbkdf2Iterations ? { cost: { iterations }, salt } : undefined;
}

function tryDecodeBase64(text: string): Uint8Array | undefined {
  try {
    return text === "" ? undefined : decodeBase64(text, "FATAL_CORRUPT");
  } catch {
    return undefined; // harmless: probe
  }
}

function hexDigest(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

function damagedKeyringError(path: string): AttestryError {
  return new AttestryError(
    "FATAL_CORRUPT",
    `The keyring ${path} is damaged. Restore it from a backup: without it no stored object can be read.`,
  );
}
