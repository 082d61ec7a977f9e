/** Shared by `backup` and `restore`: the options for a backup's location, and the display of a snapshot. */
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { settingGroups } from "@attestry/platform/internal/settings-schema";
import type { ServerOptions } from "@attestry/server";
import type { BackupLocation, Snapshot } from "@attestry/server/backup";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { formatNumber } from "../terminal/progress.ts";
import { type BucketValues, toBucketSettings } from "./bucket-settings.ts";

/** @throws USAGE for an empty name, as from an unset variable, since it would mean the working folder */
export function parseBackupLocation(
  location: string,
  keysLocation: string | undefined,
): Omit<BackupLocation, "passphrase"> {
  if (location === "" || keysLocation === "")
    throw new AttestryError("USAGE", "The name of the backup's location is empty.");
  return { location, keysLocation, connectionString: process.env["AZURE_STORAGE_CONNECTION_STRING"] || undefined };
}

export interface BackupSettings extends BucketValues {
  readonly backupTo?: string;
  readonly backupEvery?: string;
  readonly backupKeep?: string;
  readonly backupKeys?: string;
  readonly backupScratch?: string;
}

/** The backups that a notary makes itself; undefined without a location. @throws USAGE */
export function parseBackupPlan(options: BackupSettings): ServerOptions["backups"] {
  const { backupTo, backupEvery = "1", backupKeep, backupKeys, backupScratch } = options;
  if (backupTo === undefined) {
    if ((backupKeep ?? backupKeys ?? backupScratch) === undefined && ["1", "off"].includes(backupEvery))
      return undefined;
    throw new AttestryError(
      "USAGE",
      "--backup-every, --backup-keep, --backup-keys and --backup-scratch require --backup-to.",
    );
  }
  return {
    ...parseBackupLocation(backupTo, backupKeys),
    bucket: toBucketSettings(options),
    intervalSeconds:
      backupEvery === "off" ? undefined : parseWholeNumber(backupEvery, "--backup-every", 1, 8760, "off") * 3600,
    keep: backupKeep === undefined ? undefined : parseWholeNumber(backupKeep, "--backup-keep", 1, 1_000_000),
    scratch: backupScratch,
  };
}

/** Where the notary of a folder backs itself up; undefined if nowhere. @throws USAGE, USAGE_FILE */
export async function findBackupPlan(data: string): Promise<ServerOptions["backups"]> {
  const file = await loadFolderSettings(data);
  const names = Object.keys(settingGroups.backups.settingsByName);
  return parseBackupPlan(Object.fromEntries(names.map((name) => [name, file?.readValue(name)])));
}

/** As `findBackupPlan`. @param option names a location instead @throws USAGE if nowhere */
export async function loadBackupPlan(data: string, option: string): Promise<NonNullable<ServerOptions["backups"]>> {
  const plan = await findBackupPlan(data);
  if (plan !== undefined) return plan;
  throw new AttestryError(
    "USAGE",
    `Name the backup's location: ${option} FOLDER, or "backupTo" in the settings of ${data}.`,
  );
}

/** Whether the folder's settings name another location for the notary's own backup. */
export async function isExtraLocation(data: string, location: string): Promise<boolean> {
  const ownLocation = (await loadFolderSettings(data))?.readValue("backupTo");
  return typeof ownLocation === "string" && resolve(ownLocation) !== resolve(location);
}

export function toSnapshotJson(snapshot: Snapshot): object {
  const { number, time, version, origin, treeSize, rootHash, records, isFinal, problems } = snapshot;
  return { snapshot: number, time, version, origin, treeSize, rootHash, records, final: isFinal, problems };
}

export const formatEntryCount = (count: number): string =>
  `${formatNumber(count)} ${count === 1 ? "entry" : "entries"}`;

export function describeSnapshot({ number, time, origin, treeSize, records, isFinal }: Snapshot): string {
  const recordCount = `${formatNumber(records)} stored ${records === 1 ? "record" : "records"}`;
  return `${isFinal ? "final " : ""}snapshot ${number} of ${origin}, ${time}: ${formatEntryCount(treeSize)}, ${recordCount}`;
}
