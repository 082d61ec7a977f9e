/**
 * Replaces the log's three keys by appending one batch. The batch's entry is the key change, and its head is the first
 * that the new keys sign.
 */

import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import {
  AttestryError,
  encodeBase64,
  type KeyHistory,
  keyChangeKind,
  keyHistoryOf,
  maxKeyChanges,
  type Signer,
  sha256,
  signKeyChange,
  signStatement,
  thumbprintUri,
} from "@attestry/core";
import { renameFile } from "@attestry/files";
import {
  checkStatement,
  createHeadSigner,
  createHeadVerifier,
  createKnownKeys,
  discardPreparedKeys,
  finishKeyChange,
  growTree,
  type Head,
  keyChangesFileName,
  keyFileNames,
  type LogKeys,
  type LogStore,
  loadTree,
  nextHeadTime,
  openLogKeys,
  preparedPathOf,
  readLogPublicKeys,
} from "@attestry/notary/internal/log";
import { type OpenLogOptions, openLog } from "@attestry/notary/internal/log-store";
import { type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import { readRetirementReason } from "@attestry/platform/internal/folder";
import { listKeyFiles, openOrCreateSigner } from "@attestry/platform/internal/keys";
import { readPrivateFile, replacePrivateFile, writePrivateFile } from "@attestry/platform/internal/system";
import { lockKeys } from "./retire-keys.ts";
import { createKeyExchange } from "./shared/key-exchange.ts";
import { pullSharedKeys } from "./shared/shared-keys.ts";
import { exportPreparedLogKeys } from "./shared/signing-keys.ts";

export interface ReplaceLogKeysOptions extends Pick<OpenLogOptions, "database" | "passphrase"> {
  /** The data folder of a notary that is stopped. */
  readonly data: string;
  /** The earliest time at which somebody else may have had the keys; omitted for a planned change. */
  readonly stolenSince?: Date | undefined;
}

export interface ReplacedLogKeys extends KeyHistory {
  /** The index of the key change in the log. */
  readonly index: number;
  /**
   * After a planned change: the file of the old ES256 key, whose signature the anchor contract requires to accept the
   * new key.
   */
  readonly previousKey: string | undefined;
  /** After a theft: the new path of the saved checkpoint that stopped registration, if there was one. */
  readonly setAside: string | undefined;
}

/**
 * Atomic: either nothing changes, or the log has the key change and the folder has the new keys (after a crash, from
 * the next time that it is opened).
 * @throws as `openLog`; NOT_FOUND, CONFLICT_SIZE (another notary wrote), UNAVAILABLE_LOG, POLICY_TOO_LARGE, FATAL_CLOCK
 */
export async function replaceLogKeys(options: ReplaceLogKeysOptions): Promise<ReplacedLogKeys> {
  const folder = dataFolder(options.data);
  const isPlanned = options.stolenSince === undefined;
  lockKeys(folder)[Symbol.dispose](); // called only for its checks: `openLog` takes the lock
  const retirementReason = readRetirementReason(folder.folder);
  if (retirementReason !== undefined)
    throw new AttestryError("UNAVAILABLE_LOG", `${retirementReason} Replace the keys where the log goes on.`);
  const { passphrase } = options;
  const exchange = createKeyExchange({ folder, passphrase });
  if (options.database !== undefined) await pullSharedKeys({ folder, database: options.database }, exchange);
  await using resources = new AsyncDisposableStack();
  const { store, storage } = resources.adopt(await openLog(folder, { ...options, mustExist: true }), (log) =>
    log.close(),
  );
  const { database } = storage;
  if (isPlanned && existsSync(folder.missingCheckpoint)) {
    const message =
      "Somebody has seen entries that this copy of the log lacks. Restore the newest copy first (docs/operate/restore.md#restore).";
    throw new AttestryError("UNAVAILABLE_LOG", message);
  }
  const oldKeyPem = await readPrivateFile(join(folder.keys, keyFileNames.es256));
  const previousKeyPath = join(folder.keys, `previous-${keyFileNames.es256}`);
  if (isPlanned) await replacePrivateFile(previousKeyPath, oldKeyPem);
  // A thief may be able to read the shared keys. So after a theft the new ones are shared only under a new secret.
  const index = await appendKeyChange(folder, store, options, async () => {
    if (database === undefined || !isPlanned) return;
    const nextLog = await exportPreparedLogKeys({ folder, passphrase });
    await exchange.sync(database, (bundle) => ({ ...bundle, nextLog }));
  });
  await finishKeyChange(folder.keys, store);
  const movedCheckpoint = isPlanned ? undefined : await discardStolenKeyFiles(folder, previousKeyPath);
  if (database !== undefined) await exchange.sync(database);
  return {
    ...((await readLogHistory(folder.folder)) as KeyHistory),
    index,
    setAside: movedCheckpoint,
    previousKey: isPlanned ? previousKeyPath : undefined,
  };
}

/**
 * The log's key changes; undefined if its keys were never replaced. Needs no passphrase.
 * @throws as `readLogPublicKeys`
 */
export async function readLogHistory(data: string): Promise<KeyHistory | undefined> {
  return keyHistoryOf((await readLogPublicKeys(dataFolder(data).keys)).keyChanges ?? []);
}

/** The log's present verifier keys. Needs no passphrase. @throws as `readLogPublicKeys` */
export async function readVerifierKeys(data: string, origin: string): Promise<string[]> {
  const { verifierKeys } = createHeadVerifier(origin, await readLogPublicKeys(dataFolder(data).keys));
  return verifierKeys.map(({ text }) => text);
}

/**
 * @param onPrepared is called when the new keys are in their files, before the log gets the change
 * @returns the index of the key change's entry
 */
async function appendKeyChange(
  { keys }: DataFolder,
  store: LogStore,
  options: ReplaceLogKeysOptions,
  onPrepared: () => Promise<void>,
): Promise<number> {
  const oldKeys = await openLogKeys(keys, { passphrase: options.passphrase, create: false });
  const { keyChanges = [] } = oldKeys;
  if (keyChanges.length >= maxKeyChanges) {
    const message = `The log's keys were replaced ${maxKeyChanges} times, which is the most. Start a successor log (docs/reference/recovery.md#a-successor).`;
    throw new AttestryError("POLICY_TOO_LARGE", message);
  }
  const newKeys = await prepareKeys(keys, options.passphrase);
  const { origin } = store;
  const current = await loadTree(store);
  if (current.head !== undefined) await createHeadSigner(origin, oldKeys).checkCurrent(current.head);
  const { size, rootHash } = current.tree;
  const time = nextHeadTime(current.head, Date.now());
  const stolenSince = options.stolenSince && Math.floor(options.stolenSince.getTime() / 1000);
  const change = await signKeyChange(
    { origin, size, rootHash, time, stolenSince },
    { from: oldKeys, to: newKeys, before: keyChanges.at(-1) },
  );
  const lines = [...keyChanges.map(({ bytes }) => bytes), change].map((bytes) => `${encodeBase64(bytes)}\n`);
  await writePrivateFile(preparedPathOf(keys, keyChangesFileName), lines.join(""));
  await onPrepared();

  const signer = createHeadSigner(origin, newKeys);
  const claims = { issuer: thumbprintUri(signer.receiptKeyThumbprint), issuedAt: time, digest: sha256(change) };
  const entry = await checkStatement(
    await signStatement({ ...claims, ...keyChangeKind }, newKeys.es256),
    createKnownKeys(),
  );
  const { tree, tiles } = growTree(current.tree, [entry.leafHash]);
  const next: Head = { size: tree.size, rootHash: tree.rootHash, time };
  const head = { ...next, ...(await signer.sign(next)) };
  await store.append({ expectedSize: size, entries: [entry], tiles, head }).catch((cause: unknown) => {
    if (!(cause instanceof AttestryError) || cause.code !== "CONFLICT_SIZE") throw cause;
    const message =
      "Another notary writes to this log, so the keys were not replaced. Stop all of them, and try again.";
    throw new AttestryError("CONFLICT_SIZE", message, { cause });
  });
  store.recordDurableHead(head);
  return size;
}

/** Creates the new keys. They are encrypted only if the old ones are, so that the notary starts as it did before. */
async function prepareKeys(folder: string, inputPassphrase: string | undefined): Promise<LogKeys> {
  await discardPreparedKeys(folder);
  const oldKeyFile = (await listKeyFiles(folder)).find(({ path }) => path === join(folder, keyFileNames.es256));
  const passphrase = oldKeyFile?.encrypted ? inputPassphrase : undefined;
  const createKey = (name: string, algorithm: "EdDSA" | "ML-DSA-44" | "ES256"): Promise<Signer> =>
    openOrCreateSigner(preparedPathOf(folder, name), { algorithm, passphrase });
  return {
    ed25519: await createKey(keyFileNames.ed25519, "EdDSA"),
    mlDsa44: await createKey(keyFileNames.mlDsa44, "ML-DSA-44"),
    es256: await createKey(keyFileNames.es256, "ES256"),
  };
}

/**
 * Deletes the stolen key's file. A saved checkpoint that stopped registration may have been signed by the thief, so it
 * is renamed: it remains as evidence, but no longer stops the notary.
 */
async function discardStolenKeyFiles(
  { missingCheckpoint }: DataFolder,
  previousKeyPath: string,
): Promise<string | undefined> {
  await rm(previousKeyPath, { force: true });
  if (!existsSync(missingCheckpoint)) return undefined;
  const movedTo = `${missingCheckpoint}.by-stolen-keys`;
  await renameFile(missingCheckpoint, movedTo);
  return movedTo;
}
