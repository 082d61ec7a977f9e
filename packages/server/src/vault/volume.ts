/**
 * Confirms that `objects/` is the volume with this notary's records, and not the empty folder on which that volume should
 * be mounted, or another notary's. The volume has a marker, and the data folder notes its name. The marker is an empty
 * folder, so that every file on the volume is an object's.
 */
import { hash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder, syncFolder } from "@attestry/files";
import type { DataFolder } from "../folder/data-folder.ts";
import { replacePrivateFile } from "../system/private-file.ts";
import type { Catalogue } from "./catalogue/catalogue.ts";
import type { ObjectStore } from "./objects/object-store.ts";

export interface VolumeParts {
  readonly objects: Pick<ObjectStore, "list">;
  readonly catalogue: Pick<Catalogue, "findObjects" | "usesStorageId">;
}

const prefix = "volume-";

/**
 * Marks the volume if the vault is new, or if the volume has this notary's records, as after an upgrade or a restore.
 * @param origin the log's name, from which the marker's is derived
 * @returns a check to run before anything is stored or removed. It throws UNAVAILABLE_STORAGE.
 */
export async function openVolume(folder: DataFolder, origin: string, parts: VolumeParts): Promise<() => Promise<void>> {
  const { catalogue, objects } = parts;
  const name = prefix + hash("sha256", origin).slice(0, 16);
  const marker = join(folder.objects, name);

  async function mark(): Promise<void> {
    makeFolder(marker, 0o700);
    await syncFolder(folder.objects);
  }

  async function hasOwnRecords(): Promise<boolean> {
    if (!existsSync(folder.objects)) return false;
    for (const id of await objects.list(undefined, 100)) if (await catalogue.usesStorageId(id)) return true;
    return false;
  }

  if (notedMarker(folder) !== name) {
    const isForeign = readdirSync(folder.objects).some((one) => one.startsWith(prefix));
    const hasRecords = (await catalogue.findObjects({ state: "whole", limit: 1 })).length > 0;
    if (!hasRecords && !isForeign && notedMarker(folder) === undefined) await mark();
    await replacePrivateFile(folder.volumeNote, `${name}\n`);
  }
  async function confirm(): Promise<boolean> {
    if (!existsSync(marker) && (await hasOwnRecords())) await mark();
    return existsSync(marker);
  }
  await confirm();
  return async () => {
    if (await confirm()) return;
    throw new AttestryError("UNAVAILABLE_STORAGE", missingVolume(name), { data: { reason: missingVolume(name) } });
  };
}

/** Why the volume is not confirmed; undefined if it is, or if the notary has none. Changes nothing. */
export function findVolumeProblem(folder: DataFolder): string | undefined {
  const name = notedMarker(folder);
  return name === undefined || existsSync(join(folder.objects, name)) ? undefined : missingVolume(name);
}

function notedMarker({ volumeNote }: DataFolder): string | undefined {
  return existsSync(volumeNote) ? readFileSync(volumeNote, "utf8").trim() : undefined;
}

function missingVolume(name: string): string {
  return `The data folder's objects/ is not the volume with this notary's records, so nothing is stored or erased. Mount that volume. If it is lost, run attestry repair --from a backup; to go on without its records, create the folder objects/${name}.`;
}
