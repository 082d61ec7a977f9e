/**
 * Decides where a restored copy keeps the content of its stored files. A notary deletes objects that its catalogue
 * lacks, so a copy must not share a store with another notary.
 */
import { basename, dirname, join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import {
  type ObjectsConfig,
  openConfiguredStore,
  readObjectsFile,
  readVaultConfig,
  setObjectStore,
} from "@attestry/vault/internal/vault";
import { checkOutsideObjectStore, objectsPrefixOf } from "./check-location.ts";
import type { BackupLocation } from "./repository/repository.ts";
import { listCompleteObjects, listErasedObjects, storageIdOf } from "./vault-objects.ts";

export interface ObjectStoreChoice {
  /** Keeps the object store that `vault.json` names, and writes nothing to it. */
  readonly keepObjectStore?: boolean | undefined;
  /**
   * The path of a JSON file that describes a new object store, like `objects` in `vault.json`; or "none" for the data
   * folder or the database.
   */
  readonly objectStore?: string | undefined;
}

type Options = ObjectStoreChoice & BackupLocation & { readonly data: string; readonly database?: string | undefined };

/** Where the content of stored files is. */
export type RecordsPlace = "folder" | "database" | "object-store";

/** How many of a store's objects are looked at to tell whose it is. */
const sampleSize = 100;

/** Reads and checks the new store's file, before anything is restored. @throws USAGE, USAGE_FILE */
export function readNewObjectStore({
  objectStore,
  location,
  keysLocation = location,
  bucket,
  env,
}: Options): ObjectsConfig | undefined {
  if (objectStore === undefined || objectStore === "none") return undefined;
  const config = readObjectsFile(objectStore);
  for (const backup of [location, keysLocation])
    checkOutsideObjectStore(backup, config, env ?? process.env, bucket?.endpoint);
  return config;
}

/** Changes the restored `vault.json` accordingly. @throws USAGE, CONFLICT_EXISTS, UNAVAILABLE_STORAGE */
export async function chooseObjectStore(
  options: Options,
  newStore: ObjectsConfig | undefined,
): Promise<{ readonly hasLeftObjectStore: boolean; readonly recordsPlace: RecordsPlace }> {
  const { data, database, keepObjectStore, objectStore } = options;
  const { vaultConfig } = dataFolder(data);
  const oldStore = readVaultConfig(vaultConfig).objects;
  if (keepObjectStore === true) {
    if (oldStore !== undefined) return { hasLeftObjectStore: false, recordsPlace: "object-store" };
    throw new AttestryError("USAGE", "The backup's vault.json names no object store. Leave out --keep-object-store.");
  }
  if (newStore !== undefined) {
    if (oldStore !== undefined && overlaps(oldStore, newStore)) {
      const message =
        "That is the object store of the notary that was backed up. Name another, or use --keep-object-store if that notary is gone.";
      throw new AttestryError("USAGE", message);
    }
    const config = await copySecrets(newStore, dirname(objectStore ?? ""), data);
    await checkHasNoOtherRecords(config, data);
    await setObjectStore(vaultConfig, config);
    return { hasLeftObjectStore: false, recordsPlace: "object-store" };
  }
  if (oldStore !== undefined) await setObjectStore(vaultConfig, undefined);
  return { hasLeftObjectStore: oldStore !== undefined, recordsPlace: database === undefined ? "folder" : "database" };
}

function overlaps(first: ObjectsConfig, second: ObjectsConfig): boolean {
  const addressOf = (config: ObjectsConfig): string =>
    objectsPrefixOf(config) ??
    `${config.kind} ${"container" in config ? config.container : ""} ${"endpoint" in config ? config.endpoint : ""}/`;
  return addressOf(first).startsWith(addressOf(second)) || addressOf(second).startsWith(addressOf(first));
}

/** Copies the files with the store's credentials among the copy's keys, where the service can read and back them up. */
async function copySecrets(config: ObjectsConfig, sourceFolder: string, data: string): Promise<ObjectsConfig> {
  const paths: Record<string, string> = {};
  makeFolder(dataFolder(data).keys, 0o700);
  for (const [member, path] of Object.entries(config).filter(([name]) => name.endsWith("File"))) {
    const copyPath = `keys/objects-${basename(path)}`;
    await replacePrivateFile(join(data, copyPath), await readPrivateFile(resolve(sourceFolder, path)));
    paths[member] = copyPath;
  }
  return { ...config, ...paths };
}

/**
 * Refuses a store that has objects which are not in the backup. The copy's own objects may be there already, from an
 * earlier attempt or from `--prepare`.
 */
async function checkHasNoOtherRecords(config: ObjectsConfig, data: string): Promise<void> {
  await using resources = new AsyncDisposableStack();
  const objects = resources.adopt(await openConfiguredStore(config, data), (store) => store.close());
  const otherIds = new Set(await objects.list(undefined, sampleSize));
  for (const rows of [listCompleteObjects(data), listErasedObjects(data)])
    for (const row of rows) otherIds.delete(storageIdOf(row));
  if (otherIds.size === 0) return;
  const message =
    "The new object store has records that are not in this backup, and the copy would delete them. Name an empty bucket, or an empty folder in one.";
  throw new AttestryError("CONFLICT_EXISTS", message);
}
