/**
 * `keys/sharing.json`: a folder's secret for the shared keys, and what the folder remembers of them.
 *
 * The shared keys are encrypted under the *sharing key*, which follows from that secret and the passphrase together. So
 * a copy of the database allows no guessing of the passphrase, and a new passphrase shuts out whoever has the old folder.
 * The secret is derived from the log's key, which every notary, join file and backup has, and is kept when the log's
 * keys change by plan. After a theft it is derived again, from the new key.
 */
import { createHmac } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, decodeHex, encodeHex } from "@attestry/core";
import { parseJson, v } from "@attestry/core/internal/schema";
import { keyChangesFileName, keyFileNames, preparedPathOf, readLogPublicKeys } from "@attestry/notary/internal/log";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import {
  createFileSigner,
  decrypt,
  deriveKey,
  deriveSecret,
  encrypt,
  listKeyFiles,
  normalizePassphrase,
  pbkdf2Iterations,
} from "@attestry/platform/internal/keys";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";

export interface SharingState {
  /** 32 bytes, hexadecimal. */
  readonly secret: string;
  /** How many of the log's key changes declared a theft when the secret was derived. */
  readonly theftCount: number;
  /** The highest revision of the shared keys that this folder has seen. */
  readonly revision: number;
  /** The ids of the keyrings' deleted keys, which no older copy may bring back. */
  readonly retiredIds: readonly string[];
  /**
   * The sharing keys of earlier passphrases, oldest first. Each is kept, encrypted under its successor, only until the
   * shared keys have the new one.
   */
  readonly earlierKeys: readonly { readonly id: string; readonly ciphertext?: string | undefined }[];
  /** The time stamp authority's files when they were last shared, so that an operator's edit is noticed. */
  readonly timeStamps?: { readonly digest: string; readonly editCount: number } | undefined;
}

const hexSchema = v.pipe(v.string(), v.regex(/^([0-9a-f]{2})+$/));
const stateSchema = v.object({
  secret: hexSchema,
  theftCount: v.number(),
  revision: v.number(),
  retiredIds: v.array(v.string()),
  earlierKeys: v.array(v.object({ id: v.string(), ciphertext: v.optional(hexSchema) })),
  timeStamps: v.optional(v.object({ digest: v.string(), editCount: v.number() })),
});

/** Reads the state, or derives a new one. Writes nothing. @throws USAGE_PASSPHRASE, USAGE_FILE, FATAL_CORRUPT */
export async function loadSharingState(folder: DataFolder, passphrase: string | undefined): Promise<SharingState> {
  const state = await readSharingState(folder);
  // While a change of the log's keys is unfinished, the key files may not fit together.
  if (state !== undefined && existsSync(preparedPathOf(folder.keys, keyChangesFileName))) return state;
  const { keyChanges = [] } = await readLogPublicKeys(folder.keys);
  const theftCount = keyChanges.filter(({ stolenSince }) => stolenSince !== undefined).length;
  if (state !== undefined && state.theftCount >= theftCount) return state;
  const signer = await createFileSigner(join(folder.keys, keyFileNames.es256), { passphrase });
  const secret = encodeHex(deriveSecret(signer, "shared keys"));
  return { revision: 0, retiredIds: [], ...state, secret, theftCount, earlierKeys: [] };
}

async function readSharingState({ keySharing: path }: DataFolder): Promise<SharingState | undefined> {
  if (!existsSync(path)) return undefined;
  const message = `${path} is damaged. Copy it from another notary of this database, or from a backup.`;
  return parseJson(await readPrivateFile(path), stateSchema, () => new AttestryError("FATAL_CORRUPT", message));
}

/** Writes the file only if it differs, since a backup starts over when a key file changes. */
export async function saveSharingState({ keySharing: path }: DataFolder, state: SharingState): Promise<void> {
  const text = `${JSON.stringify(v.parse(stateSchema, state))}\n`;
  if (!existsSync(path) || (await readPrivateFile(path)) !== text) await replacePrivateFile(path, text);
}

/** The passphrase, if the folder's keys have one. A notary may be given one although they have none. */
export async function findKeysPassphrase(
  { keys }: DataFolder,
  passphrase: string | undefined,
): Promise<string | undefined> {
  const [logKey] = await listKeyFiles(keys, keyFileNames.es256);
  return logKey?.encrypted ? passphrase : undefined;
}

/** It uses PBKDF2 (NIST SP 800-132), so that notaries in and outside FIPS mode get the same key. */
export async function deriveSharingKey(secret: string, passphrase: string | undefined): Promise<Uint8Array> {
  if (passphrase === undefined) return decodeHex(secret);
  return deriveKey(normalizePassphrase(passphrase), decodeHex(secret), { iterations: pbkdf2Iterations });
}

/** Names a sharing key, and tells nothing of it. */
export function sharingKeyIdOf(key: Uint8Array): string {
  return createHmac("sha256", key).update("attestry/shared-keys id").digest("hex").slice(0, 32);
}

/** The current sharing key, and the earlier ones that the state still holds. */
export function listSharingKeys({ earlierKeys }: SharingState, currentKey: Uint8Array): Uint8Array[] {
  const keys = [currentKey];
  for (const { ciphertext } of earlierKeys.toReversed())
    if (ciphertext !== undefined) keys.push(...keys.flatMap((key) => decrypt(key, decodeHex(ciphertext)) ?? []));
  return keys;
}

/**
 * Lets the folder read the shared keys once more after its passphrase has changed, since the row may have keys that the
 * folder lacks. Call it before the key files get the new passphrase.
 */
export async function prepareNewPassphrase(
  folder: DataFolder,
  current: string | undefined,
  next: string,
): Promise<void> {
  const state = await loadSharingState(folder, current);
  const oldKey = await deriveSharingKey(state.secret, await findKeysPassphrase(folder, current));
  const ciphertext = encodeHex(encrypt(await deriveSharingKey(state.secret, next), oldKey));
  const earlierKeys = [...state.earlierKeys, { id: sharingKeyIdOf(oldKey), ciphertext }];
  await saveSharingState(folder, { ...state, earlierKeys });
}
