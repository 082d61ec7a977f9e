/**
 * The keys that a notary signs its own records with: the current one, earlier ones (`custody*.pem`), and in
 * `custody.pub` the public halves of all that were ever used, so that a key stays known when its own file is lost or
 * moved.
 */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import {
  decodeBase64,
  encodeBase64,
  encodeBase64Url,
  encodeCoseKey,
  keyThumbprint,
  type PublicKey,
  parseCoseKey,
  thumbprintUri,
} from "@attestry/core";
import { fallbackIf, ifValid, isMissing } from "@attestry/core/internal/fallback";
import type { DataFolder } from "../folder/data-folder.ts";
import { replacePrivateFile } from "../system/private-file.ts";
import { listKeyFiles } from "./file-signer.ts";

/** The file of known public keys. Each line is one COSE_Key (RFC 9052 §7) in base64. */
const knownKeysFileName = "custody.pub";

export async function readNotaryKeys({ keys }: Pick<DataFolder, "keys">): Promise<PublicKey[]> {
  const files = await listKeyFiles(keys, "custody");
  const keysFromFiles = files.flatMap(({ publicKey }) => (publicKey === undefined ? [] : [publicKey]));
  const knownKeys = (await readKnownKeysFile(keys)).split("\n").flatMap(parseKnownKeyLine);
  return [...new Map([...knownKeys, ...keysFromFiles].map((key) => [thumbprintUri(keyThumbprint(key)), key])).values()];
}

/** The ids of the keys that the notary enrolls itself: the local user's, and its own. */
export async function readSelfEnrolledKeyIds(folder: Pick<DataFolder, "keys">): Promise<Set<string>> {
  const files = await listKeyFiles(folder.keys, "issuer");
  const keys = [...files.flatMap(({ publicKey }) => publicKey ?? []), ...(await readNotaryKeys(folder))];
  return new Set(keys.map((key) => encodeBase64Url(keyThumbprint(key))));
}

/** Whether `saveOwnKeys` was ever called for that folder. */
export async function hasStoredKeys({ keys }: Pick<DataFolder, "keys">): Promise<boolean> {
  return (await readKnownKeysFile(keys)) !== "";
}

/** @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export async function saveOwnKeys({ keys }: Pick<DataFolder, "keys">, ownKeys: readonly PublicKey[]): Promise<void> {
  const text = ownKeys.map((key) => `${encodeBase64(encodeCoseKey(key))}\n`).join("");
  if ((await readKnownKeysFile(keys)) !== text) await replacePrivateFile(join(keys, knownKeysFileName), text);
}

/** The thumbprints by which statements name these keys. */
export function thumbprintUrisOf(keys: readonly PublicKey[]): string[] {
  return keys.map((key) => thumbprintUri(keyThumbprint(key)));
}

function readKnownKeysFile(keysFolder: string): Promise<string> {
  return readFile(join(keysFolder, knownKeysFileName), "utf8").catch(fallbackIf(isMissing, ""));
}

/** Damaged lines are skipped; statements by their keys are then reported as missing. */
function parseKnownKeyLine(line: string): PublicKey[] {
  if (line === "") return [];
  return ifValid(() => [parseCoseKey(decodeBase64(line, "MALFORMED_KEY"))]) ?? [];
}
