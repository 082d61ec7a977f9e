/** Opens a notary's vault over its data folder or its database. */

import { runEvery, type Schedule } from "@attestry/core/internal/every";
import { msPerDay } from "@attestry/core/internal/units";
import { type NotaryIssuer, registerKeyReplacements } from "@attestry/notary/internal/access";
import type { Notary, TaskNeeds } from "@attestry/notary/internal/notary";
import { leaderDuty } from "@attestry/notary/internal/peers";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage, type Storage } from "@attestry/platform/internal/db";
import { readRestoredEntryCount } from "@attestry/platform/internal/folder";
import { readNotaryKeys, saveOwnKeys } from "@attestry/platform/internal/keys";
import type { Logger } from "pino";
import type { Catalogue } from "./catalogue/catalogue.ts";
import { openCatalogue } from "./catalogue/sql-catalogue.ts";
import { openConfiguredStore } from "./configured-store.ts";
import { createRemoteStoreCheck, createVolumeCheck } from "./confirm-store.ts";
import { createVault, type VaultComponents } from "./create-vault.ts";
import { type KeysLocation, loadVaultKeys } from "./load-vault-keys.ts";
import type { ObjectStore } from "./objects/object-store.ts";
import { openObjectStore } from "./objects/open-object-store.ts";
import type { RecordClasses, Retention } from "./retention.ts";
import { createSharedVaultKeys, logVaultKey } from "./shared-vault-keys.ts";
import type { Vault } from "./vault.ts";
import { readVaultConfig, writeRecordClass } from "./vault-config.ts";

export type VaultLocation = KeysLocation;

export interface OpenVaultOptions extends VaultLocation {
  /** Address of a database for catalogue and objects; default: the data folder. */
  readonly database?: string | undefined;
  readonly notary: Pick<
    Notary,
    "register" | "entry" | "find" | "findReplaced" | "issuers" | "state" | "origin" | "gate"
  > &
    Partial<Pick<Notary, "peers" | "storage" | "unconfirmedSeconds" | "addReadinessCheck">>;
  readonly issuer: NotaryIssuer;
  /** The record classes that administrators have set so far. */
  readonly loggedClasses?: () => RecordClasses;
  readonly clock?: (() => number) | undefined;
  readonly logger: Logger;
  /** As in `createVault`. */
  readonly onOpened?: (components: VaultComponents) => void;
}

/**
 * Opens the vault, and cleans it up a minute later and then daily.
 * @throws as its components: USAGE, USAGE_FILE, USAGE_PASSPHRASE, UNAVAILABLE_*, FATAL_CORRUPT, FATAL_VERSION
 */
export async function openVault({
  database,
  notary,
  issuer,
  loggedClasses = () => new Map(),
  clock,
  logger,
  onOpened,
  ...location
}: OpenVaultOptions): Promise<Vault> {
  const { peers, gate } = notary;
  const { vaultConfig } = location.folder;
  const configuredClasses = readVaultConfig(vaultConfig).recordClasses;
  const recordClasses =
    peers === undefined ? mergeLoggedClasses(configuredClasses, loggedClasses(), issuer) : configuredClasses;
  // The vault has connections of its own, since its large segments would delay the log on shared ones.
  const storage = await openStorage(location.folder, database, {
    versionWatch: notary.storage?.database?.versionWatch,
  });
  await using cleanup = new AsyncDisposableStack();
  const { catalogue, objects } = await openVaultStorage(storage, location.folder).finally(() => storage.close());
  cleanup.defer(() => catalogue.close());
  cleanup.defer(() => objects.close());
  const neededIds = await catalogue.listWrapperIds();
  const keys = await loadVaultKeys(location, neededIds, logger);
  const { sharedKeyrings: keyrings } = location;
  const sharedKeys = keyrings && createSharedVaultKeys({ keys, keyrings, neededIds, catalogue, notary, issuer });
  const storeConfig = readVaultConfig(vaultConfig).objects;
  const checkStore =
    storage.isShared || storeConfig !== undefined
      ? await createRemoteStoreCheck(location.folder, JSON.stringify(storeConfig ?? null), {
          catalogue,
          objects,
          notaryState: issuer.notaryState,
        })
      : await createVolumeCheck(location.folder, notary.origin, { catalogue, objects });
  const deps = {
    catalogue,
    objects,
    keys: sharedKeys?.keys ?? keys,
    isShared: storage.isShared,
    peers,
    checkKeyCurrent: sharedKeys?.checkKeyCurrent,
    onNewKey: (id: string) => logVaultKey(issuer, id, storage.isShared),
    notary,
    issuer,
    recordClasses,
    checkStore,
    logger,
  };
  const saveRecordClass = (name: string, retention: Retention): Promise<void> =>
    writeRecordClass(vaultConfig, name, retention);
  await saveOwnKeys(location.folder, await readNotaryKeys(location.folder)); // a key still counts once its file is gone
  const options = {
    ...deps,
    saveRecordClass,
    restoredEntryCount: readRestoredEntryCount(location.folder.folder),
    ...(clock && { clock }),
    ...(peers && { loggedClasses }),
    ...(notary.unconfirmedSeconds && { unconfirmedSeconds: notary.unconfirmedSeconds }),
  };
  const vault = withStoreCheck(await createVault(options, onOpened), checkStore);
  // `vault.json` is kept in step with the log, since a backup of this folder may be restored without a database.
  const savedClasses = new Map(configuredClasses);
  peers?.onHeartbeat(async () => {
    for (const [name, retention] of loggedClasses())
      if (savedClasses.get(name) !== retention)
        await vault.setRecordClass(name, retention).then(() => savedClasses.set(name, retention));
  });
  const earlierIssuers = await registerKeyReplacements({ folder: location.folder, notary, issuer, logger });
  cleanup.move(); // from here on, the vault is responsible for closing the parts
  if (sharedKeys !== undefined) notary.addReadinessCheck?.(sharedKeys.checkReady);

  const scheduleOnLeader = (name: string, intervalMs: number, task: () => unknown, needs?: TaskNeeds): Schedule =>
    runEvery(name, intervalMs, () => gate.mayRun({ ...needs, duty: leaderDuty }) && task(), { logger });
  // What this copy's catalog lacks may be the newest files of another copy that uses the same store.
  const sweepNeeds = storeConfig && { completeLog: true, notReplaced: true };
  const sweep = async (): Promise<void> => logger.debug(await vault.sweep(), "vault swept");
  const sweepJob = scheduleOnLeader("cleaning up the vault", msPerDay, sweep, sweepNeeds);
  sweepJob.wake(60_000);
  const uploadJob = scheduleOnLeader("removing stranded uploads", 30_000, vault.sweepTemporaryUploads, sweepNeeds);
  uploadJob.wake(0);
  const disposalJob = scheduleOnLeader("erasing what was approved for disposal", 3_600_000, vault.disposeApproved);
  const finishJob = scheduleOnLeader("completing interrupted custody events", 2000, vault.finishLoggedEvents);

  return {
    ...vault,
    earlierIssuers,
    close(): Promise<void> {
      void sweepJob.stop();
      void uploadJob.stop();
      void disposalJob.stop();
      void finishJob.stop();
      return vault.close();
    },
  };
}

/** Runs the check before each operation that stores or removes content. */
function withStoreCheck(vault: Vault, check: () => Promise<void>): Vault {
  const withCheck =
    <A extends unknown[], T>(operation: (...args: A) => Promise<T>) =>
    (...args: A): Promise<T> =>
      check().then(() => operation(...args));
  return {
    ...vault,
    beginUpload: withCheck(vault.beginUpload),
    beginTemporaryUpload: withCheck(vault.beginTemporaryUpload),
    appendToUpload: withCheck(vault.appendToUpload),
    completeUpload: withCheck(vault.completeUpload),
    commitUpload: withCheck(vault.commitUpload),
    storePaper: withCheck(vault.storePaper),
    erase: withCheck(vault.erase),
    erasePaper: withCheck(vault.erasePaper),
    // Whoever has an order to erase must hear of the wrong store, and not that the file does not exist.
    skipHiddenPapers: (requester, permission, ...rest) =>
      vault.skipHiddenPapers(requester, permission, ...rest).catch(async (error: unknown) => {
        if (permission === "object:erase") await check();
        throw error;
      }),
    sweep: withCheck(vault.sweep),
    disposeApproved: withCheck(vault.disposeApproved),
  };
}

/** A retention that an administrator's logged action has set overrides `vault.json`; a difference is reported. */
function mergeLoggedClasses(
  configuredClasses: RecordClasses,
  loggedClasses: RecordClasses,
  { notaryState }: NotaryIssuer,
): RecordClasses {
  for (const [name, retention] of loggedClasses)
    if (configuredClasses.get(name) !== retention)
      notaryState.log.mismatches.report({ part: "vault", kind: "class", id: name });
  return new Map([...configuredClasses, ...loggedClasses]);
}

export interface VaultStorage {
  readonly catalogue: Catalogue;
  readonly objects: ObjectStore;
}

/**
 * The catalogue and the object store, which `vault.json` configures.
 * @throws NOT_FOUND when read-only and it does not exist; as the drivers
 */
export async function openVaultStorage(
  storage: Storage,
  { folder, vaultConfig }: DataFolder,
  readOnly = false,
): Promise<VaultStorage> {
  const { objects } = readVaultConfig(vaultConfig);
  const catalogue = await openCatalogue(storage, { readOnly, releaseStaleLocks: !readOnly && !storage.isShared });
  try {
    if (objects === undefined) return { catalogue, objects: await openObjectStore(storage, { readOnly }) };
    return { catalogue, objects: await openConfiguredStore(objects, folder) };
  } catch (error) {
    await catalogue.close();
    throw error;
  }
}
