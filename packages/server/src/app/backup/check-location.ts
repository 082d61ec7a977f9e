/** Finds the locations in which a backup would be lost with the server, or would get in its way. */
import { statSync } from "node:fs";
import { parse, resolve, sep } from "node:path";
import { AttestryError } from "@attestry/core";
import {
  type Environment,
  endpointFromEnv,
  isAmazon,
  isS3Address,
  parseEndpoint,
  parseS3Address,
} from "@attestry/platform/internal/s3";
import { realPathOf } from "@attestry/platform/internal/system";
import type { ObjectsConfig } from "@attestry/vault/internal/vault";
import { isRemoteLocation } from "./repository/open-backup-store.ts";

/**
 * Refuses a place in the data folder.
 * @param toFullPath default: follows links, for which a share must answer
 * @throws USAGE
 */
export function checkOutsideDataFolder(
  location: string,
  dataPath: string,
  toFullPath = (path: string): string => realPathOf(resolve(path)),
): void {
  if (isRemoteLocation(location) || !(toFullPath(location) + sep).startsWith(toFullPath(dataPath) + sep)) return;
  throw new AttestryError(
    "USAGE",
    `${location} is in the data folder, and would be lost with it. Choose another location.`,
  );
}

/** Whether an existing location is on the disk of the data folder or of the system, as an empty mount point is. */
export function isOnOwnDisk(location: string, dataPath: string): boolean {
  const diskOf = (path: string): number | undefined => statSync(path, { throwIfNoEntry: false })?.dev;
  const disk = isRemoteLocation(location) ? undefined : diskOf(location);
  return disk !== undefined && [dataPath, parse(resolve(dataPath)).root].map(diskOf).includes(disk);
}

/** The folders of a backup (docs/format/backup.md). */
const backupFolders = ["chunks/", "increments/", "keys/", "objects/", "snapshots/", "heartbeats/"];

/**
 * Refuses a location inside the vault's object store. The audit would report each file of the backup as tampering, and
 * under Object Lock they could not be removed again. Compares addresses only, and sends no request.
 * @throws USAGE
 */
export function checkOutsideObjectStore(
  location: string,
  objects: ObjectsConfig | undefined,
  env: Environment,
  endpoint: string | undefined = endpointFromEnv(env),
): void {
  const objectsPrefix = objects && objectsPrefixOf(objects);
  if (objectsPrefix === undefined) return;
  const backupPrefix = isS3Address(location) ? toS3Prefix(location, endpoint) : toBlobPrefix(location);
  if (
    !backupPrefix.startsWith(objectsPrefix) &&
    !backupFolders.some((folder) => objectsPrefix.startsWith(backupPrefix + folder))
  )
    return;
  const message = `A backup in ${location} would be among the stored records that vault.json names. Choose another bucket or container.`;
  throw new AttestryError("USAGE", message);
}

/** The address prefix of the vault's objects; undefined where the settings have no address to compare. */
export function objectsPrefixOf(objects: ObjectsConfig): string | undefined {
  if (objects.kind === "s3") return toS3Prefix(objects.url, objects.endpoint);
  if (objects.kind !== "azure-blob" || !("endpoint" in objects)) return undefined;
  return `${toBlobPrefix(objects.endpoint)}${objects.container}/`;
}

/** At Amazon a bucket's name is unique, whichever endpoint leads to it. */
function toS3Prefix(url: string, endpoint: string | undefined): string {
  const { bucket, prefix } = parseS3Address(url);
  const server = endpoint === undefined ? undefined : parseEndpoint(endpoint);
  return `s3://${server === undefined || isAmazon(server) ? "" : server.host}/${bucket}/${prefix}`;
}

function toBlobPrefix(url: string): string {
  return (URL.parse(url)?.href ?? url).replace(/\/*$/, "/");
}
