/**
 * Keeps a backup out of the empty mount point of a share that is down. There it would fill the notary's own disk, count
 * as a success, and vanish below the share when that returns.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import {
  findMountPoint,
  type MountTable,
  readMountTable,
  replacePrivateFile,
} from "@attestry/platform/internal/system";
import { isRemoteLocation } from "./repository/open-backup-store.ts";

/** The mount points that backups were written to, one a line. Not every share is in /etc/fstab. */
export const backupSharesFileName = "backup.shares";

async function readKnownShares(dataDir: string): Promise<string[]> {
  const text = await readFile(join(dataDir, backupSharesFileName), "utf8").catch(fallbackIf(isMissing, ""));
  return text.split("\n").filter(Boolean);
}

/** Says that the folder's share is not mounted, with the cure. Undefined if it is, or if there is no share. */
export async function describeMissingShare(
  dataDir: string,
  location: string,
  table?: MountTable,
): Promise<string | undefined> {
  if (isRemoteLocation(location)) return undefined;
  // First, since this makes an automounter act.
  const hasBackup = ["backup.id", "keys/backup.id"].some((name) => existsSync(join(location, name)));
  const { mountedPaths, configuredPaths } = table ?? readMountTable();
  const knownShares = hasBackup ? [] : await readKnownShares(dataDir);
  const share = findMountPoint(location, [...mountedPaths, ...configuredPaths, ...knownShares]);
  if (share === undefined || mountedPaths.includes(share)) return undefined;
  const list = configuredPaths.includes(share) ? "/etc/fstab" : resolve(dataDir, backupSharesFileName);
  return `${share} is not mounted, so ${location} cannot be used. Mount it. If it is gone for good, remove it from ${list}.`;
}

/** @throws UNAVAILABLE_STORAGE */
export async function checkSharesMounted(dataDir: string, locations: readonly string[]): Promise<void> {
  for (const location of locations) {
    const problem = await describeMissingShare(dataDir, location);
    if (problem !== undefined) throw new AttestryError("UNAVAILABLE_STORAGE", problem);
  }
}

/** Notes the mount points of these locations. @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export async function rememberShares(
  dataDir: string,
  locations: readonly string[],
  { mountedPaths }: MountTable = readMountTable(),
): Promise<void> {
  const knownShares = await readKnownShares(dataDir);
  const ownDisk = findMountPoint(dataDir, mountedPaths);
  const newShares = locations
    .filter((location) => !isRemoteLocation(location))
    .flatMap((location) => findMountPoint(location, mountedPaths) ?? [])
    .filter((share) => share !== ownDisk && !knownShares.includes(share));
  if (newShares.length === 0) return;
  const lines = [...knownShares, ...new Set(newShares)].map((share) => `${share}\n`);
  await replacePrivateFile(join(dataDir, backupSharesFileName), lines.join(""));
}
