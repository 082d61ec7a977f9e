/**
 * The files of the log's key changes. `keys/log.changes` has all of them, one a line in base64. A change is prepared in
 * files that end in `.next`; it counts once the log has its entry, and the files are then moved into place.
 */
import { existsSync, globSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import {
  AttestryError,
  checkKeyChanges,
  decodeBase64,
  encodeBase64,
  equalBytes,
  isAttestryError,
  isSameKeySet,
  type KeyChange,
  type KeySet,
  keyChangeKind,
  parseStatement,
  sha256,
  thumbprintUri,
} from "@attestry/core";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import { issuerKey } from "./look-up-keys.ts";
import type { LogStore, SignedHead } from "./store/log-store.ts";

export const keyChangesFileName = "log.changes";
export const keyFileNames: KeySet<string> = {
  ed25519: "log-ed25519.pem",
  mlDsa44: "log-mldsa44.pem",
  es256: "log-es256.pem",
};

/**
 * These files are moved into place in this order. While the last one's `.next` file exists, the change is unfinished.
 */
const changedFiles: readonly string[] = [...Object.values(keyFileNames), keyChangesFileName];

export function preparedPathOf(folder: string, name: string): string {
  return join(folder, `${name}.next`);
}

/** The changes that led to these keys. @throws FATAL_CORRUPT, USAGE_FILE */
export async function readKeyChanges(folder: string, keys: KeySet): Promise<KeyChange[]> {
  const path = join(folder, keyChangesFileName);
  const changes = await readChanges(path);
  const lastChange = changes.at(-1);
  if (lastChange === undefined || isSameKeySet(lastChange.to, keys)) return changes;
  const message = `The log's keys in ${folder} are not those that ${keyChangesFileName} ends with. Restore the whole folder from one backup.`;
  throw new AttestryError("FATAL_CORRUPT", message, { data: { path } });
}

/** The changes of the logs that this one succeeds: their keys signed some of its entries. @throws FATAL_CORRUPT */
export async function readInheritedKeyChanges(dataFolder: string): Promise<KeyChange[]> {
  const paths = globSync(`predecessors/*/${keyChangesFileName}`, { cwd: dataFolder });
  return (await Promise.all(paths.map((path) => readChanges(join(dataFolder, path))))).flat();
}

/** Gives each of these predecessors its key changes, in base64. @throws FATAL_CORRUPT */
export async function withInheritedKeyChanges(
  dataFolder: string,
  origins: readonly string[],
): Promise<{ origin: string; keyChanges: string[] }[]> {
  const changes = origins.length === 0 ? [] : await readInheritedKeyChanges(dataFolder);
  return origins.map((origin) => ({
    origin,
    keyChanges: changes.filter((change) => change.origin === origin).map(({ bytes }) => encodeBase64(bytes)),
  }));
}

/** The key changes in the text of `log.changes`. @throws as `checkKeyChanges` */
export async function parseKeyChanges(text: string): Promise<KeyChange[]> {
  const lines = text.split(/\s+/).filter(Boolean);
  return checkKeyChanges(lines.map((line) => decodeBase64(line)));
}

async function readChanges(path: string): Promise<KeyChange[]> {
  if (!existsSync(path)) return [];
  const text = await readFile(path, "utf8");
  try {
    return await parseKeyChanges(text);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = `${path} is damaged: ${cause.message} Restore it from a backup.`;
    throw new AttestryError("FATAL_CORRUPT", message, { cause, data: { path } });
  }
}

/**
 * Moves prepared files into place if the log has their change. Can be interrupted, and repeated.
 * @returns Whether the log has the change.
 */
export async function finishKeyChange(folder: string, store: LogStore): Promise<boolean> {
  const change = (await readChanges(preparedPathOf(folder, keyChangesFileName))).at(-1);
  if (change === undefined || !(await hasKeyChange(store, change))) return false;
  for (const name of changedFiles) {
    const preparedFile = preparedPathOf(folder, name);
    if (!existsSync(preparedFile)) continue;
    await replacePrivateFile(join(folder, name), await readPrivateFile(preparedFile));
    await rm(preparedFile);
  }
  return true;
}

/** Deletes the `.next` files. Call `finishKeyChange` first, so that files of a change that the log has are not lost. */
export async function discardPreparedKeys(folder: string): Promise<void> {
  for (const name of changedFiles.toReversed()) await rm(preparedPathOf(folder, name), { force: true });
}

interface CurrentKeys {
  readonly keyChanges: readonly KeyChange[];
  readonly receiptKeyThumbprint: Uint8Array;
  check(head: SignedHead): Promise<void>;
}

/** @throws FATAL_CORRUPT when the log and the keys' folder do not have the same last change */
export async function checkLastKeyChange(
  store: LogStore,
  { keyChanges, receiptKeyThumbprint, check }: CurrentKeys,
): Promise<void> {
  const lastChange = keyChanges.at(-1);
  if (lastChange !== undefined) {
    if (await hasKeyChange(store, lastChange)) return;
    const message = `The log's keys were replaced in entry ${lastChange.size}, which this copy of the log lacks. Restore the newest copy (docs/operate/restore.md#restore).`;
    throw new AttestryError("FATAL_CORRUPT", message);
  }
  const range = { from: 0, to: (await store.readHead())?.size ?? 0, limit: 1, order: "ascending" } as const;
  const [index] = await store.lookUp(issuerKey(thumbprintUri(receiptKeyThumbprint)), range);
  const firstStatement = index === undefined ? undefined : await statementAt(store, index);
  if (
    firstStatement?.contentType !== keyChangeKind.contentType ||
    !equalBytes(firstStatement.key.thumbprint, receiptKeyThumbprint)
  )
    return;
  // In a successor log, the key change may be an inherited entry. Then the current keys signed even the oldest head.
  const oldestHead = await store.readHeadOf(0);
  if (oldestHead !== undefined) {
    const isSignedByCurrentKeys = await check(oldestHead).then(
      () => true,
      () => false, // harmless: reported
    );
    if (isSignedByCurrentKeys) return;
  }
  const message = `The log's keys were replaced in entry ${index}, but keys/${keyChangesFileName} is missing. Restore it from a backup, or copy it from another notary of this log.`;
  throw new AttestryError("FATAL_CORRUPT", message);
}

/** Whether the log has the change's entry. @throws FATAL_CORRUPT, MALFORMED_STATEMENT when that entry is damaged */
export async function hasKeyChange(store: LogStore, { size, bytes }: KeyChange): Promise<boolean> {
  if (((await store.readHead())?.size ?? 0) <= size) return false;
  return equalBytes((await statementAt(store, size)).digest, sha256(bytes));
}

async function statementAt(store: LogStore, index: number) {
  const [entry = new Uint8Array()] = await store.readEntries(index, index + 1);
  return parseStatement(entry);
}
