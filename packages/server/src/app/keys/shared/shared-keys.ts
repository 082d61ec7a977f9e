/** The keys that the notaries of a database share (docs/reference/decisions.md), for a notary and for the commands that change keys. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { keyFileNames } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { type Database, lockFolder, openSharedDatabase } from "@attestry/platform/internal/db";
import { openOrCreatePublicKey } from "@attestry/platform/internal/keys";
import {
  createExportedKey,
  type Keyring,
  type KeyringName,
  missingKey,
  parseWrapped,
  type SharedKeyrings,
} from "@attestry/vault/internal/keys";
import type { KeyBundle } from "./key-bundle.ts";
import { createKeyExchange, type KeyExchange, keysUnavailableError } from "./key-exchange.ts";
import { readSigningKeysId, readTimeStampDigest } from "./signing-keys.ts";

export interface SharedKeysLocation {
  readonly folder: DataFolder;
  /** The address of the shared database. */
  readonly database: string;
  readonly passphrase?: string | undefined;
}

/**
 * Brings the keys of a folder on which no notary runs up to date.
 * @throws as `KeyExchange.pull`; CONFLICT_LOCKED
 */
export async function pullSharedKeys(
  { folder, database, passphrase }: SharedKeysLocation,
  exchange: KeyExchange = createKeyExchange({ folder, passphrase }),
): Promise<void> {
  if (!existsSync(join(folder.keys, keyFileNames.es256))) return; // a new log, or a folder that has yet to join
  await using resources = new AsyncDisposableStack();
  resources.defer(lockFolder(folder.folder));
  await exchange.pull(resources.adopt(await openSharedDatabase(database), (resource) => resource.close()));
}

export interface SharedKeys extends SharedKeyrings {
  /** Changes when the time stamp authority gets other keys. */
  readonly timeStampDigest: string | undefined;
  /** Whether another notary has replaced a key that this one signs with. It asks the database. */
  hasOutdatedKeys(): Promise<boolean>;
}

export interface StartSharingOptions {
  /** The notary writes nothing to the database. */
  readonly serveOnly: boolean;
  /** Creates the keys of the time stamp authority, unless it has them. */
  createTimeStampKeys(): Promise<unknown>;
}

/**
 * Takes the shared keys before the log is opened, since the log's keys may be among them.
 * @returns a function to call once the log is open, and before any other key is used. It shares the folder's keys, and
 *   from then on follows the other notaries' changes.
 */
export async function prepareSharedKeys(
  location: SharedKeysLocation,
): Promise<(notary: Notary, options: StartSharingOptions) => Promise<SharedKeys>> {
  const { folder, passphrase } = location;
  let onTampering = (): void => {};
  const exchange = createKeyExchange({ folder, passphrase, onTampering: () => onTampering() });
  await pullSharedKeys(location, exchange);
  return async (notary, { serveOnly, createTimeStampKeys }) => {
    const database = notary.storage.database as Database;
    onTampering = () => void notary.state.mismatches.report({ part: "peers", kind: "note" });
    const exchangeKeys = (): Promise<void> => (serveOnly ? exchange.pull(database) : exchange.sync(database));
    // Keys that are missing are made and shared now, so that none is used before the others can have it.
    await openOrCreatePublicKey(folder.custodyKey, { passphrase });
    await createTimeStampKeys();
    await exchangeKeys();

    const signingKeysId = await readSigningKeysId(folder);
    let timeStampDigest = await readTimeStampDigest(folder);
    async function refresh(): Promise<void> {
      if (await exchange.hasChanged(database)) await exchangeKeys();
    }
    notary.peers?.onHeartbeat(async () => {
      await refresh();
      timeStampDigest = await readTimeStampDigest(folder);
    });
    async function hasOutdatedKeys(): Promise<boolean> {
      await refresh();
      return signingKeysId !== (await readSigningKeysId(folder));
    }
    notary.addReadinessCheck(async () => {
      if (await hasOutdatedKeys()) throw keysUnavailableError(restartMessage);
    });
    return {
      hasOutdatedKeys,
      ...createSharedKeyrings(exchange, database, refresh),
      get timeStampDigest() {
        return timeStampDigest;
      },
    };
  };
}

const restartMessage = "Another notary has replaced a key that this one signs with. Restart this notary.";
const missingKeyCure =
  "Start a notary that has the key: it shares the key with the others. If none has it, restore it from a backup.";

/** @param refresh takes the other notaries' changes */
export function createSharedKeyrings(
  exchange: KeyExchange,
  database: Database,
  refresh: () => Promise<void> = () => exchange.sync(database),
): SharedKeyrings {
  function addKey(name: KeyringName, isNeeded: (bundle: KeyBundle) => boolean = () => true): Promise<void> {
    const key = createExportedKey();
    return exchange.sync(database, (bundle) =>
      isNeeded(bundle)
        ? { ...bundle, keyrings: { ...bundle.keyrings, [name]: [...bundle.keyrings[name], key] } }
        : bundle,
    );
  }

  /** @param countOf how many keys to delete, from the oldest on */
  function retire(name: KeyringName, countOf: (ids: readonly string[]) => number): Promise<void> {
    return exchange.sync(database, (bundle) => {
      const ids = bundle.keyrings[name].map(({ id }) => id);
      const count = countOf(ids);
      const keyrings = { ...bundle.keyrings, [name]: bundle.keyrings[name].slice(count) };
      return { ...bundle, keyrings, retiredIds: [...bundle.retiredIds, ...ids.slice(0, count)] };
    });
  }

  function getKeyring(name: KeyringName): Keyring {
    const keyring = exchange.keyrings.get(name);
    if (keyring !== undefined) return keyring;
    throw keysUnavailableError("The vault's keys have moved to another key store. Set it in this notary's vault.json.");
  }

  const listIds = (name: KeyringName): string[] => exchange.keyrings.get(name)?.keys.map(({ id }) => id) ?? [];

  return {
    refresh,
    listIds,
    retireAll: (name) => retire(name, (ids) => ids.length),
    async open(name) {
      if (listIds(name).length === 0) await addKey(name, ({ keyrings }) => keyrings[name].length === 0);
      return {
        get id() {
          return getKeyring(name).id;
        },
        get keys() {
          return getKeyring(name).keys;
        },
        wrap: async (dataKey, context) => getKeyring(name).wrap(dataKey, context),
        async unwrap(wrapped, context) {
          const { id } = parseWrapped(wrapped);
          if (!listIds(name).includes(id)) await refresh();
          if (!listIds(name).includes(id)) throw missingKey(id, missingKeyCure);
          return getKeyring(name).unwrap(wrapped, context);
        },
        addKey: () => addKey(name),
        // A key that is newer than a key in use is kept, since another notary may be wrapping with it.
        retire: (inUse) => retire(name, (ids) => ids.findIndex((id) => inUse.has(id) || id === ids.at(-1))),
      };
    },
  };
}
