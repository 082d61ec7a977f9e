/**
 * What a data folder knows about each location that it has backed up to. A location that has lost those snapshots is
 * refused. That is what an unmounted share or a deleted backup looks like, and a new backup there would hide the loss.
 */
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { fileErrorFactory, parseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import { describeLocation, openBackupStore } from "./repository/open-backup-store.ts";
import { type BackupLocation, readBackupId } from "./repository/repository.ts";
import { listSnapshotNumbers } from "./repository/snapshot.ts";

/** For each location, the last snapshot that this folder wrote there. The latest location is last. */
export const knownSnapshotsFileName = "backup.known";

/** What a snapshot of the server's own backup found out about its location. */
export interface LocationHealth {
  readonly isOnOwnDisk: boolean;
  /** The number of files that were missing or damaged, and were written again. */
  readonly repairedCount: number;
}

const fileSchema = v.array(
  v.object({
    location: v.string(),
    backupId: v.optional(v.string()),
    number: wholeNumber(1),
    health: v.optional(v.object({ isOnOwnDisk: v.boolean(), repairedCount: wholeNumber(0) })),
  }),
);
type KnownSnapshots = v.InferOutput<typeof fileSchema>;
type FolderBackup = BackupLocation & { readonly data: string };

function readKnownSnapshots(data: string): KnownSnapshots {
  const path = resolve(data, knownSnapshotsFileName);
  const text = existsSync(path) ? readFileSync(path, "utf8") : "[]";
  return parseJson(text, fileSchema, fileErrorFactory("USAGE_FILE", path, "Delete it."));
}

/** Whether the folder has backed up only to other locations, as after a change of `backupTo`. */
export function isNewLocation(data: string, location: string): boolean {
  const known = ifValid(() => readKnownSnapshots(data)) ?? []; // the next backup reports a damaged file
  return known.length > 0 && known.every((entry) => entry.location !== describeLocation(location));
}

/** @param location default: that of the latest snapshot @throws USAGE_FILE */
export function readLocationHealth(
  data: string,
  location: string | undefined,
): (LocationHealth & { readonly location: string }) | undefined {
  const wanted = location && describeLocation(location);
  const entry = readKnownSnapshots(data).findLast(
    (known) => known.health && known.location === (wanted ?? known.location),
  );
  return entry?.health && { ...entry.health, location: entry.location };
}

/**
 * Returns the number of the location's newest snapshot. Another backup in the same place is accepted, since disks may
 * take turns.
 * @param onLoss is given a sentence, in place of the refusal
 * @throws UNAVAILABLE_STORAGE, USAGE_FILE
 */
export async function checkKnownSnapshots(
  options: FolderBackup,
  onLoss?: (warning: string) => void,
): Promise<number | undefined> {
  const location = describeLocation(options.location);
  const known = readKnownSnapshots(options.data).find((entry) => entry.location === location);
  const store = await openBackupStore(options.location, options);
  const [newest] = await listSnapshotNumbers(store);
  if (known === undefined) return newest;
  if (newest !== undefined && (newest >= known.number || (await readBackupId(store)) !== known.backupId)) return newest;
  const found = newest === undefined ? "none was found" : `the newest found was ${newest}`;
  const loss = `${location} has lost snapshots: snapshot ${known.number} was written there, and ${found}.`;
  if (onLoss !== undefined) {
    onLoss(`${loss} Unless you moved them away, mount its share, or find out who deleted them.`);
    return newest;
  }
  const message = `${loss} Nothing is backed up there. Mount its share, or find out who deleted them. If that was done on purpose, delete ${resolve(options.data, knownSnapshotsFileName)}.`;
  throw new AttestryError("UNAVAILABLE_STORAGE", message);
}

/** @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export async function rememberSnapshot(options: FolderBackup, number: number, health?: LocationHealth): Promise<void> {
  const location = describeLocation(options.location);
  const backupId = await readBackupId(await openBackupStore(options.location, options));
  // A script may name a new location each day, so only the latest are kept.
  const others = readKnownSnapshots(options.data)
    .filter((entry) => entry.location !== location)
    .slice(-20);
  const text = JSON.stringify([...others, { location, backupId, number, health }]);
  await replacePrivateFile(resolve(options.data, knownSnapshotsFileName), text);
}
