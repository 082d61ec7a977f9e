/**
 * Keeps a folder's keys and the shared keys equal. Each side only gains from the other: a key leaves a keyring only when
 * a notary has retired it, and a signing key only for a later one. So a row that was edited, deleted or rolled back takes
 * nothing away, and is written again.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import {
  createHeadVerifier,
  finishKeyChange,
  keyChangesFileName,
  keyFileNames,
  type LogStore,
  preparedPathOf,
  readLogPublicKeys,
} from "@attestry/notary/internal/log";
import { openLogInDatabase } from "@attestry/notary/internal/log-store";
import { isRowSealed, type SealedRow } from "@attestry/notary/internal/peers";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Database } from "@attestry/platform/internal/db";
import { createFileSigner, createSealCheck } from "@attestry/platform/internal/keys";
import { createFolderKeyrings, type FolderKeyrings } from "./folder-keyrings.ts";
import { emptyBundle, encodeBundle, type KeyBundle } from "./key-bundle.ts";
import { createKeysRow, decryptRow, encryptRow, keyIdOf, type OpenedRow } from "./keys-row.ts";
import {
  deriveSharingKey,
  findKeysPassphrase,
  listSharingKeys,
  loadSharingState,
  type SharingState,
  saveSharingState,
  sharingKeyIdOf,
} from "./sharing-state.ts";
import { mergeCustodyKey, mergeLogKeys, mergeTimeStampKeys } from "./signing-keys.ts";

/**
 * The caller holds the folder's lock. All methods throw UNAVAILABLE_KEYS when the shared keys have another passphrase,
 * and USAGE_PASSPHRASE, USAGE_FILE, FATAL_CORRUPT, UNAVAILABLE_STORAGE.
 */
export interface KeyExchange {
  readonly keyrings: FolderKeyrings;
  /** Puts the shared keys into the folder. Writes nothing to the database. */
  pull(database: Database): Promise<void>;
  /**
   * Also shares the folder's newer keys. The result of `change` is durable in the database before the folder gets it.
   * @param change may be called more than once
   */
  sync(database: Database, change?: (bundle: KeyBundle) => KeyBundle): Promise<void>;
  /** Whether the row differs from that of the last exchange. It reads only the row's seal. */
  hasChanged(database: Database): Promise<boolean>;
}

export interface KeyExchangeDeps {
  readonly folder: DataFolder;
  readonly passphrase: string | undefined;
  /** Called when `sync` finds that the row was edited, deleted or rolled back. */
  readonly onTampering?: () => void;
}

const otherPassphraseMessage =
  'The keys that the notaries share have another passphrase. If it was replaced, stop this notary, and run "attestry key replace passphrase" on its folder too. Otherwise join again (docs/reference/deployment.md#shared-keys).';
const replacedLogKeysMessage =
  "The log's keys were replaced. Restart this notary; after a theft, join again with a new file (docs/reference/deployment.md#shared-keys).";

/** An error whose message `/readyz` shows. */
export function keysUnavailableError(message: string): AttestryError {
  return new AttestryError("UNAVAILABLE_KEYS", message, { data: { reason: message } });
}

export function createKeyExchange({ folder, passphrase, onTampering }: KeyExchangeDeps): KeyExchange {
  const keyrings = createFolderKeyrings(folder, passphrase);
  const lock = createLock();
  const openLogKey = () => createFileSigner(join(folder.keys, keyFileNames.es256), { passphrase });
  let derived: { readonly secret: string; readonly key: Uint8Array } | undefined;
  let lastSeal: string | undefined;
  /** Why this notary cannot use the row of that seal. Finding it out again would decrypt the key files each time. */
  let refusal: { readonly seal: string | undefined; readonly error: AttestryError } | undefined;

  function refuse(row: SealedRow | undefined, message: string): never {
    refusal = { seal: row?.seal, error: keysUnavailableError(message) };
    throw refusal.error;
  }

  async function loadSharingKey({ secret }: SharingState): Promise<Uint8Array> {
    if (derived?.secret !== secret)
      derived = { secret, key: await deriveSharingKey(secret, await findKeysPassphrase(folder, passphrase)) };
    return derived.key;
  }

  /** Which of the log's keys has sealed the row. */
  async function findSealer(row: SealedRow): Promise<"current" | "earlier" | "none"> {
    const { es256, keyChanges = [] } = await readLogPublicKeys(folder.keys);
    if (await isRowSealed(createSealCheck([es256]), "note", row)) return "current";
    const earlierKeys = keyChanges.map(({ from }) => from.es256);
    return (await isRowSealed(createSealCheck(earlierKeys), "note", row)) ? "earlier" : "none";
  }

  /**
   * Decrypts the row. Returns undefined for a row that cannot be decrypted and may be overwritten. A row that a notary
   * wrote under another passphrase must not be overwritten, so it is refused.
   */
  async function openRow(row: SealedRow, state: SharingState, key: Uint8Array): Promise<OpenedRow | undefined> {
    const opened = decryptRow(row, listSharingKeys(state, key));
    if (opened !== undefined || state.earlierKeys.some(({ id }) => id === keyIdOf(row))) return opened;
    if ((await findSealer(row)) !== "current") return undefined;
    await openLogKey(); // a mistyped passphrase gets its usual error
    return refuse(row, otherPassphraseMessage);
  }

  async function isTampered(row: SealedRow | undefined, opened: OpenedRow | undefined, state: SharingState) {
    // A restored database lacks the row too, so a missing one counts only if this process has seen it.
    if (row === undefined) return lastSeal !== undefined;
    const sealer = await findSealer(row);
    if (opened === undefined) return sealer !== "earlier"; // after a theft the folder has a new secret
    return sealer === "none" || opened.revision < state.revision;
  }

  /** Puts what is newer in the bundle into the folder, and returns the bundle with what is newer in the folder. */
  async function merge(database: Database, shared: KeyBundle, state: SharingState, isPublishing: boolean) {
    const deps = { folder, passphrase, keysPassphrase: await findKeysPassphrase(folder, passphrase), isPublishing };
    const retiredIds = [...new Set([...shared.retiredIds, ...state.retiredIds])];
    const timeStamps = await mergeTimeStampKeys(deps, shared.timeStamps, state.timeStamps);
    const newState: SharingState = { ...state, retiredIds, timeStamps: timeStamps.noted };
    // Saved first: a retired key must be known as such before it is gone, and the secret before the log's keys change.
    await saveSharingState(folder, newState);
    const bundle: KeyBundle = {
      keyrings: {
        vault: await keyrings.merge("vault", shared.keyrings.vault, retiredIds),
        registers: await keyrings.merge("registers", shared.keyrings.registers, retiredIds),
      },
      retiredIds,
      ...(await mergeLogKeys(deps, shared, (use) => withLog(database, use))),
      custody: await mergeCustodyKey(deps, shared.custody),
      timeStamps: timeStamps.shared,
    };
    return { bundle, state: newState };
  }

  async function readRow(database: Database) {
    if (existsSync(preparedPathOf(folder.keys, keyChangesFileName)))
      await withLog(database, (store) => finishKeyChange(folder.keys, store));
    const row = await createKeysRow(database).read();
    if (refusal !== undefined && refusal.seal === row?.seal) throw refusal.error;
    const state = await loadSharingState(folder, passphrase);
    const key = await loadSharingKey(state);
    const opened = row && (await openRow(row, state, key));
    return { row, opened, key, state: { ...state, revision: Math.max(state.revision, opened?.revision ?? 0) } };
  }

  /** @returns false if another notary wrote the row meanwhile */
  async function trySync(database: Database, change?: (bundle: KeyBundle) => KeyBundle): Promise<boolean> {
    const { row, opened, key, state: oldState } = await readRow(database);
    const { bundle: merged, state } = await merge(database, opened?.bundle ?? emptyBundle, oldState, true);
    const bundle = change?.(merged) ?? merged;
    const hasTampering = await isTampered(row, opened, state);
    const isEqual = opened !== undefined && encodeBundle(opened.bundle) === encodeBundle(bundle);
    let current = { row, revision: state.revision };
    if (row === undefined || hasTampering || !isEqual || keyIdOf(row) !== sharingKeyIdOf(key)) {
      // A notary whose log keys were replaced cannot tell a newer row from an edited one, so it must not write.
      if (!(await withLog(database, areLogKeysCurrent))) refuse(row, replacedLogKeysMessage);
      if (hasTampering) onTampering?.();
      const revision = state.revision + 1;
      const nextRow = await encryptRow({ revision, bundle }, key, await openLogKey());
      if (!(await createKeysRow(database).replace(row, nextRow))) return false;
      current = { row: nextRow, revision };
    }
    const earlierKeys = state.earlierKeys.map(({ id }) => ({ id }));
    await merge(database, bundle, { ...state, revision: current.revision, earlierKeys }, false);
    lastSeal = current.row?.seal;
    return true;
  }

  async function areLogKeysCurrent(store: LogStore): Promise<boolean> {
    const head = await store.readHead();
    if (head === undefined) return true;
    const verifier = createHeadVerifier(store.origin, await readLogPublicKeys(folder.keys));
    return verifier
      .checkCurrent(head)
      .then(() => true, fallbackIf(hasCode("VERIFY_SIGNATURE", "VERIFY_UNTRUSTED"), false));
  }

  return {
    keyrings,
    pull: (database) =>
      lock.run(async () => {
        if (!(await createKeysRow(database).hasTable())) return;
        const { row, opened, state } = await readRow(database);
        await merge(database, opened?.bundle ?? emptyBundle, state, false);
        if (opened !== undefined) lastSeal = row?.seal;
      }),
    sync: (database, change) =>
      lock.run(async () => {
        for (let attempt = 0; attempt < maxAttempts; attempt++) if (await trySync(database, change)) return;
        throw new AttestryError("UNAVAILABLE_STORAGE", "The keys that the notaries share keep changing. Try again.");
      }),
    hasChanged: async (database) => (await createKeysRow(database).readSeal()) !== lastSeal,
  };
}

/** Each failed attempt means that another notary has succeeded. */
const maxAttempts = 20;

async function withLog<T>(database: Database, use: (store: LogStore) => Promise<T>): Promise<T> {
  const store = await openLogInDatabase(database, { readOnly: true });
  return use(store).finally(() => store.close());
}
