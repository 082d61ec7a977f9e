/**
 * Merges the signing keys of a folder with the shared ones: the log's, the notary's own, and the time stamp authority's.
 * Each function puts the shared set into the folder if that is newer, and returns the set that should be shared.
 */
import { existsSync } from "node:fs";
import { readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import {
  decodeBase64,
  encodeBase64,
  encodeCoseKey,
  encodeHex,
  encodeUtf8,
  type PublicKey,
  parseCoseKey,
  sha256,
} from "@attestry/core";
import {
  finishKeyChange,
  hasKeyChange,
  keyChangesFileName,
  keyFileNames,
  type LogStore,
  parseKeyChanges,
  preparedPathOf,
  readLogPublicKeys,
} from "@attestry/notary/internal/log";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import {
  encodeKeyPem,
  parseKeyPem,
  publicKeyOf,
  readNotaryKeys,
  readPublicKey,
  saveOwnKeys,
} from "@attestry/platform/internal/keys";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import type { KeyBundle, KeyFiles, KeySet } from "./key-bundle.ts";
import type { SharingState } from "./sharing-state.ts";

export interface SigningKeysDeps {
  readonly folder: DataFolder;
  /** Opens the key files. */
  readonly passphrase: string | undefined;
  /** Encrypts the key files that are written. */
  readonly keysPassphrase: string | undefined;
  /**
   * Whether the result will be shared. If not, the folder's newer keys are left out of it, which saves decrypting them.
   */
  readonly isPublishing: boolean;
}

const isPrivateKey = (text: string): boolean => text.includes("PRIVATE KEY-----");

async function exportFiles(
  { folder, passphrase }: Pick<SigningKeysDeps, "folder" | "passphrase">,
  names: readonly string[],
  pathOf = (name: string): string => join(folder.keys, name),
): Promise<KeyFiles> {
  const files: Record<string, string> = {};
  for (const name of names.filter((candidate) => existsSync(pathOf(candidate)))) {
    const text = await readFile(pathOf(name), "utf8");
    files[name] = isPrivateKey(text) ? await encodeKeyPem(parseKeyPem(text, passphrase)) : text;
  }
  return files;
}

async function importFile({ keysPassphrase }: SigningKeysDeps, path: string, text: string): Promise<void> {
  await replacePrivateFile(path, isPrivateKey(text) ? await encodeKeyPem(parseKeyPem(text), keysPassphrase) : text);
}

/** `log.changes` is last, since a prepared change counts as whole once that file exists. */
const logFileNames = [...Object.values(keyFileNames), keyChangesFileName];

/** The keys that `replaceLogKeys` has prepared. */
export async function exportPreparedLogKeys(deps: Pick<SigningKeysDeps, "folder" | "passphrase">): Promise<KeySet> {
  const files = await exportFiles(deps, logFileNames, (name) => preparedPathOf(deps.folder.keys, name));
  return { generation: (await parseKeyChanges(files[keyChangesFileName] ?? "")).length, files };
}

/** Takes the log's keys only if the log has their key change. */
export async function mergeLogKeys(
  deps: SigningKeysDeps,
  { log, nextLog }: KeyBundle,
  withLog: <T>(use: (store: LogStore) => Promise<T>) => Promise<T>,
): Promise<Pick<KeyBundle, "log" | "nextLog">> {
  const { keys } = deps.folder;
  const readGeneration = async (): Promise<number> => (await readLogPublicKeys(keys)).keyChanges?.length ?? 0;
  for (const shared of [nextLog, log]) {
    if (shared === undefined || shared.generation <= (await readGeneration())) continue;
    const change = (await parseKeyChanges(shared.files[keyChangesFileName] ?? "")).at(-1);
    await withLog(async (store) => {
      if (change === undefined || !(await hasKeyChange(store, change))) return;
      await rm(preparedPathOf(keys, keyChangesFileName), { force: true });
      for (const name of logFileNames) await importFile(deps, preparedPathOf(keys, name), shared.files[name] ?? "");
      await finishKeyChange(keys, store);
    });
  }
  const generation = await readGeneration();
  if (!deps.isPublishing || (log !== undefined && log.generation >= generation)) return { log, nextLog };
  return {
    log: { generation, files: await exportFiles(deps, logFileNames) },
    nextLog: nextLog !== undefined && nextLog.generation > generation ? nextLog : undefined,
  };
}

const custodyKeyName = "custody.pem";
const knownKeysName = "custody.pub";

/**
 * The shared key is newer if the folder has never had it. So a key that was deleted in order to replace it does not come
 * back.
 */
export async function mergeCustodyKey(
  deps: SigningKeysDeps,
  shared: KeyFiles | undefined,
): Promise<KeyFiles | undefined> {
  const { folder } = deps;
  const encodeKey = (key: PublicKey): string => encodeBase64(encodeCoseKey(key));
  const ownKeys = await readNotaryKeys(folder);
  const sharedLines = shared?.[knownKeysName]?.split("\n") ?? [];
  const allLines = [...new Set([...sharedLines, ...ownKeys.map(encodeKey)])];
  if (allLines.length > ownKeys.length) {
    const sharedPem = shared?.[custodyKeyName] ?? "";
    // The folder's key is noted before its file is overwritten, and the new keys only afterwards. So an interruption
    // neither loses a public key, nor lets the new key look like an earlier one.
    await saveOwnKeys(folder, ownKeys);
    if (!ownKeys.map(encodeKey).includes(encodeKey(publicKeyOf(parseKeyPem(sharedPem)))))
      await importFile(deps, folder.custodyKey, sharedPem);
    await saveOwnKeys(
      folder,
      allLines.map((line) => parseCoseKey(decodeBase64(line))),
    );
  }
  if (!deps.isPublishing || !existsSync(folder.custodyKey) || allLines.length === sharedLines.length) return shared;
  return { ...(await exportFiles(deps, [custodyKeyName])), [knownKeysName]: allLines.join("\n") };
}

const certificatesName = "tsa-certificates.pem";
const timeStampKeyNames = ["tsa.pem", "tsa-root.pem"];
const digestOf = (text: string): string => encodeHex(sha256(encodeUtf8(text)));

/** Identifies the authority's files, whatever their passphrase. Undefined while it has no certificates. */
export async function readTimeStampDigest({ keys }: DataFolder): Promise<string | undefined> {
  if (!existsSync(join(keys, certificatesName))) return undefined;
  const presentKeys = timeStampKeyNames.filter((name) => existsSync(join(keys, name)));
  return digestOf(`${presentKeys} ${await readFile(join(keys, certificatesName), "utf8")}`);
}

/** The generation is the number of replaced authorities, whose certificates are kept. */
export async function mergeTimeStampKeys(
  deps: SigningKeysDeps,
  shared: KeyBundle["timeStamps"],
  noted: SharingState["timeStamps"],
): Promise<{ readonly shared: KeyBundle["timeStamps"]; readonly noted: SharingState["timeStamps"] }> {
  const { folder } = deps;
  const replacedNames = (await readdir(folder.keys)).filter((name) => /^tsa-until-\w+\.crt$/.test(name)).sort();
  const generation = replacedNames.length;
  const digest = await readTimeStampDigest(folder);
  const isEdited = noted !== undefined && digest !== undefined && digest !== noted.digest;
  const editCount = digest === undefined ? 0 : (noted?.editCount ?? 0) + Number(isEdited);
  if (shared !== undefined && (shared.generation - generation || shared.editCount - editCount) >= 0) {
    await importTimeStampKeys(deps, shared.files);
    return { shared, noted: { digest: (await readTimeStampDigest(folder)) ?? "", editCount: shared.editCount } };
  }
  if (!deps.isPublishing || digest === undefined) return { shared, noted };
  const files = await exportFiles(deps, [...replacedNames, ...timeStampKeyNames, certificatesName]);
  return { shared: { generation, editCount, files }, noted: { digest, editCount } };
}

/** The certificates are removed first and written last, so that an interrupted call never leaves a mixed authority. */
async function importTimeStampKeys(deps: SigningKeysDeps, files: KeyFiles): Promise<void> {
  const pathOf = (name: string): string => join(deps.folder.keys, name);
  const { [certificatesName]: certificates = "", ...otherFiles } = files;
  const ownCertificates = existsSync(pathOf(certificatesName))
    ? await readPrivateFile(pathOf(certificatesName))
    : undefined;
  if (ownCertificates === certificates) return;
  // Each notary may have had an authority of its own, and its stamps need its root.
  if (ownCertificates !== undefined && !Object.values(otherFiles).includes(ownCertificates))
    await replacePrivateFile(pathOf(`tsa-other-${digestOf(ownCertificates).slice(0, 8)}.crt`), ownCertificates);
  for (const name of [certificatesName, ...timeStampKeyNames]) await rm(pathOf(name), { force: true });
  for (const [name, text] of Object.entries(otherFiles)) await importFile(deps, pathOf(name), text);
  await replacePrivateFile(pathOf(certificatesName), certificates);
}

/** Identifies the log's keys and the notary's own key. A notary must restart before it can use new ones. */
export async function readSigningKeysId({ keys, custodyKey }: DataFolder): Promise<string> {
  const paths = [join(keys, keyFileNames.es256), custodyKey].filter((path) => existsSync(path));
  return String(await Promise.all(paths.map(async (path) => encodeHex((await readPublicKey(path)).bytes))));
}
