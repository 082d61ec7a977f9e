/**
 * The `Signer` whose key is a PEM file: PKCS#8, mode 0600, encrypted with a passphrase unless requested otherwise.
 * Signing runs on the thread pool.
 */

import { createPublicKey, type KeyObject, sign } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fallbackIf, hasCode, isMissing } from "@attestry/core/internal/fallback";
import { type Algorithm, AttestryError, type PublicKey, type Signer } from "@attestry/core/signing";
import { readPrivateFile, writePrivateFile } from "../system/private-file.ts";
import { encodeKeyPem, generatePrivateKey, parseKeyPem, publicKeyOf } from "./pkcs8.ts";

export interface Passphrase {
  readonly passphrase?: string | undefined;
}

/** The hash function of each algorithm, as `sign` of `node:crypto` takes it. */
export const digestByAlgorithm: Readonly<Record<Algorithm, string | null>> = {
  ES256: "sha256",
  ES384: "sha384",
  EdDSA: null,
  "ML-DSA-44": null,
  RS256: "sha256",
  PS256: "sha256",
};

/**
 * Creates a key and writes it to a file that must not exist. Durable when it resolves.
 * @throws CONFLICT_EXISTS, UNAVAILABLE_STORAGE, USAGE_FILE
 */
export async function createKeyFile(
  path: string,
  options: Passphrase & { algorithm?: Algorithm } = {},
): Promise<PublicKey> {
  return publicKeyOf(await writeNewKey(path, options));
}

async function writeNewKey(path: string, options: Passphrase & { algorithm?: Algorithm }): Promise<KeyObject> {
  const key = await generatePrivateKey(options.algorithm ?? "ES256");
  await writePrivateFile(path, await encodeKeyPem(key, options.passphrase));
  return key;
}

/**
 * Imports a PEM private key (PKCS#8, SEC 1; encrypted or not) into a key file in Attestry's format. The file must not
 * exist.
 * @param options `openWith` decrypts the given text, `passphrase` encrypts the file
 * @throws MALFORMED_KEY, USAGE_PASSPHRASE, CONFLICT_EXISTS, UNAVAILABLE_STORAGE, USAGE_FILE
 */
export async function importKeyFile(
  path: string,
  pem: string,
  options: Passphrase & { openWith?: string } = {},
): Promise<PublicKey> {
  const key = parseKeyPem(pem, options.openWith);
  const publicKey = publicKeyOf(key);
  await writePrivateFile(path, await encodeKeyPem(key, options.passphrase));
  return publicKey;
}

/**
 * Opens a key file for signing.
 * @throws NOT_FOUND, USAGE_FILE (others can read it), USAGE_PASSPHRASE, MALFORMED_KEY
 */
export async function createFileSigner(path: string, options: Passphrase = {}): Promise<Signer> {
  return signerOf(parseKeyPem(await readPrivateFile(path), options.passphrase));
}

function signerOf(key: KeyObject): Signer {
  const publicKey = publicKeyOf(key);
  const signer: Signer = { publicKey, sign: (data) => signWith(key, digestByAlgorithm[publicKey.algorithm], data) };
  threadKeys.set(signer, key);
  return signer;
}

const threadKeys = new WeakMap<Signer, KeyObject>();

/**
 * The key of a signer that was opened from a file, for `createThreadSigner` on another thread; `postMessage` shares the
 * object without copying the key. Undefined for any other signer.
 */
export function threadKey(signer: Signer): KeyObject | undefined {
  return threadKeys.get(signer);
}

/**
 * Signs on the calling thread. For a thread that does nothing else, this is faster than the thread pool, whose overhead
 * takes longer than the signing itself.
 */
export function createThreadSigner(key: KeyObject): Signer {
  const publicKey = publicKeyOf(key);
  const digest = digestByAlgorithm[publicKey.algorithm];
  return { publicKey, sign: async (data) => new Uint8Array(sign(digest, data, { key, dsaEncoding: "ieee-p1363" })) };
}

/** Opens a key file, or creates it if it does not exist. @throws as `createFileSigner` and `createKeyFile` */
export async function openOrCreateSigner(
  path: string,
  options: Passphrase & { algorithm?: Algorithm } = {},
): Promise<Signer> {
  try {
    return await createFileSigner(path, options);
  } catch (error) {
    if (!hasCode("NOT_FOUND")(error)) throw error;
  }
  try {
    return signerOf(await writeNewKey(path, options));
  } catch (error) {
    if (!hasCode("CONFLICT_EXISTS")(error)) throw error;
    return createFileSigner(path, options); // another process created it first: use that key
  }
}

/**
 * The public key of a key file, which is created if it does not exist. Needs no passphrase if Attestry wrote the file.
 * @throws as `openOrCreateSigner`
 */
export async function openOrCreatePublicKey(path: string, options: Passphrase = {}): Promise<PublicKey> {
  return (await readKeyFileInfo(path)).publicKey ?? (await openOrCreateSigner(path, options)).publicKey;
}

/**
 * The public key in a key file; needs no passphrase.
 * @throws NOT_FOUND when the file does not exist or has no public key
 */
export async function readPublicKey(path: string): Promise<PublicKey> {
  const { publicKey } = await readKeyFileInfo(path);
  if (publicKey === undefined) throw new AttestryError("NOT_FOUND", `${path} does not exist, or has no public key.`);
  return publicKey;
}

/** One key of a folder. `publicKey` is undefined when it cannot be read without the passphrase. */
export interface KeyFile {
  readonly path: string;
  readonly encrypted: boolean;
  readonly publicKey: PublicKey | undefined;
}

/**
 * The key files (`*.pem`) of a folder, ordered by name; empty when the folder does not exist. Decrypts no private key.
 * @param prefix lists only the files whose names begin with it
 */
export async function listKeyFiles(folder: string, prefix = ""): Promise<KeyFile[]> {
  const fileNames = await readdir(folder).catch(fallbackIf(isMissing, []));
  const names = fileNames.filter((name) => name.startsWith(prefix) && name.endsWith(".pem")).sort();
  return Promise.all(names.map((name) => readKeyFileInfo(join(folder, name))));
}

async function readKeyFileInfo(path: string): Promise<KeyFile> {
  const text = await readFile(path, "utf8").catch(fallbackIf(isMissing, ""));
  let publicKey: PublicKey | undefined;
  try {
    const block = /-----BEGIN PUBLIC KEY-----[^-]*-----END PUBLIC KEY-----/.exec(text);
    if (block !== null) publicKey = publicKeyOf(createPublicKey(block[0]));
  } catch {
    // harmless: probe; a key of an unsupported kind is listed without its public half.
  }
  return { path, encrypted: /^-----BEGIN ENCRYPTED PRIVATE KEY-----/m.test(text), publicKey };
}

function signWith(key: KeyObject, digest: string | null, data: Uint8Array): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    sign(digest, data, { key, dsaEncoding: "ieee-p1363" }, (error, signature) =>
      error ? reject(error) : resolve(signature),
    );
  });
}
