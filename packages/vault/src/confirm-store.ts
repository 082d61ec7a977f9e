/**
 * Confirms that the object store is the one with this notary's records: not the empty folder on which a volume should be
 * mounted, a mistyped bucket, or another notary's. The data folder notes the name of a marker, without which nothing is
 * stored or removed. The marker is an empty folder in `objects/`, so that every file there is an object's.
 */
import { hash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { makeFolder, syncFolder } from "@attestry/files";
import { listEarlierOrigins } from "@attestry/notary/internal/log";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { limitRows } from "@attestry/platform/internal/sql";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { Catalogue } from "./catalogue/catalogue.ts";
import { isObjectId, type ObjectStore } from "./objects/object-store.ts";
import { findStatedIndexes } from "./state/custody-facts.ts";

export interface StoreCheckDeps {
  readonly objects: Pick<ObjectStore, "list" | "stat">;
  readonly catalogue: Pick<Catalogue, "tables" | "findObjects" | "usesStorageId">;
}

const volumePrefix = "volume-";
const storePrefix = "store-";
/** How many objects are looked at to tell whose store it is. */
const sampleSize = 100;

/**
 * Marks the volume if the vault is new, or if the volume has this notary's records or only its predecessors' markers.
 * @param origin the log's name, from which the marker's is derived
 * @returns a check to run before anything is stored or removed. It throws UNAVAILABLE_STORAGE.
 */
export async function createVolumeCheck(
  folder: DataFolder,
  origin: string,
  deps: StoreCheckDeps,
): Promise<() => Promise<void>> {
  const { catalogue, objects } = deps;
  const markerNameOf = (name: string): string => volumePrefix + hash("sha256", name).slice(0, 16);
  const markerName = markerNameOf(origin);
  const markerPath = join(folder.objects, markerName);

  async function createMarker(): Promise<void> {
    makeFolder(markerPath, 0o700);
    await syncFolder(folder.objects);
  }

  async function hasOwnRecords(): Promise<boolean> {
    if (!existsSync(folder.objects)) return false;
    for (const id of await objects.list(undefined, sampleSize)) if (await catalogue.usesStorageId(id)) return true;
    return false;
  }

  const listMarkers = (): string[] =>
    existsSync(folder.objects) ? readdirSync(folder.objects).filter((name) => name.startsWith(volumePrefix)) : [];
  const hasRecords = async (): Promise<boolean> =>
    (await catalogue.findObjects({ state: "whole", limit: 1 })).length > 0;

  /** A vault without records has only the markers to go by. A volume that another successor has marked is not ours. */
  async function isInherited(): Promise<boolean> {
    const markers = listMarkers();
    if (markers.length === 0 || (await hasRecords())) return false;
    const earlierMarkers = listEarlierOrigins(folder.folder).map(markerNameOf);
    return markers.every((name) => earlierMarkers.includes(name));
  }

  if (readMarkerName(folder) !== markerName) {
    const isNew = listMarkers().length === 0 && !readMarkerName(folder)?.startsWith(volumePrefix);
    if (isNew && !(await hasRecords())) await createMarker();
    await replacePrivateFile(folder.volumeNote, `${markerName}\n`);
  }
  async function confirm(): Promise<boolean> {
    if (!existsSync(markerPath) && ((await hasOwnRecords()) || (await isInherited()))) await createMarker();
    return existsSync(markerPath);
  }
  await confirm();
  return toStoreCheck(confirm, markerName);
}

/**
 * As `createVolumeCheck`, for a bucket, a container or a database, which hold nothing but objects. Such a store is confirmed by
 * its content, once in each run. Only an operator who overrules that makes its marker.
 * @param address the store's settings, from which the marker's name is derived
 */
export async function createRemoteStoreCheck(
  folder: DataFolder,
  address: string,
  deps: StoreCheckDeps & { readonly notaryState: NotaryState },
): Promise<() => Promise<void>> {
  const markerName = storePrefix + hash("sha256", address).slice(0, 16);
  let isConfirmed = false;
  async function confirm(): Promise<boolean> {
    if (isConfirmed) return true;
    isConfirmed = existsSync(join(folder.objects, markerName)) || (await isOwnStore(deps));
    if (isConfirmed) await rm(folder.volumeNote, { force: true });
    else if (readMarkerName(folder) !== markerName) await replacePrivateFile(folder.volumeNote, `${markerName}\n`);
    return isConfirmed;
  }
  await confirm().catch(fallbackIf(isAttestryError, false)); // damage must not keep the notary from starting
  return toStoreCheck(confirm, markerName);
}

/** Whether the store has one of the newest records or, while there are none, no complete object of somebody else. */
async function isOwnStore({
  catalogue,
  objects,
  notaryState,
}: StoreCheckDeps & { readonly notaryState: NotaryState }): Promise<boolean> {
  const { db, dialect } = catalogue.tables;
  const rowQuery = db.selectFrom("vault_object").select(["id", "place"]);
  const newestRows = await limitRows(
    dialect,
    rowQuery.where("state", "=", "whole").orderBy("stored_index", "desc"),
    sampleSize,
  ).execute();
  for (const id of newestRows.map(({ id, place }) => place ?? id))
    if (isObjectId(id) && (await objects.stat(id)) !== undefined) return true;
  if (newestRows.length > 0) return false;
  let isForeign = false;
  for (const id of await objects.list(undefined, sampleSize)) {
    const isErased =
      (await findStatedIndexes(notaryState, id)).storage !== undefined ||
      (await rowQuery.where("id", "=", id).execute()).length > 0;
    if (isErased || (await catalogue.usesStorageId(id))) return true;
    isForeign ||= (await objects.stat(id))?.sealed !== undefined;
  }
  return !isForeign;
}

function toStoreCheck(confirm: () => Promise<boolean>, name: string): () => Promise<void> {
  return async () => {
    if (await confirm()) return;
    throw new AttestryError("UNAVAILABLE_STORAGE", describeMissingVolume(name), {
      data: { reason: describeMissingVolume(name) },
    });
  };
}

/** Why the volume is not confirmed; undefined if it is, or if the notary has none. Changes nothing. */
export function findVolumeProblem(folder: DataFolder): string | undefined {
  const name = readMarkerName(folder);
  return name === undefined || existsSync(join(folder.objects, name)) ? undefined : describeMissingVolume(name);
}

function readMarkerName({ volumeNote }: DataFolder): string | undefined {
  return existsSync(volumeNote) ? readFileSync(volumeNote, "utf8").trim() : undefined;
}

function describeMissingVolume(name: string): string {
  if (name.startsWith(storePrefix))
    return `The object store lacks this notary's records, or has only another's, so nothing is stored or erased. Correct "objects" in the vault's settings, and restart. If the records are lost, run attestry repair --from BACKUP; to use this store as it is, which removes what else is in it, create the folder objects/${name} in the data folder.`;
  return `The data folder's objects/ is not the volume with this notary's records, so nothing is stored or erased. Mount that volume. If it is lost, run attestry repair --from BACKUP; to go on without its records, create the folder objects/${name}.`;
}
