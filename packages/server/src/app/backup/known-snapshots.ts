/**
 * Refuses a location that has lost the snapshots which this folder wrote to it. That is what an unmounted share looks
 * like, and a backup that somebody has deleted. A new backup there would hide the loss.
 */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { fileErrorFactory, parseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import { describeLocation, openBackupStore } from "./repository/open-backup-store.ts";
import { type BackupLocation, readBackupId } from "./repository/repository.ts";
import { listSnapshotNumbers } from "./repository/snapshot.ts";

/** For each location, the last snapshot that this folder wrote there. */
export const knownSnapshotsFileName = "backup.known";

const fileSchema = v.array(
  v.object({ location: v.string(), backupId: v.optional(v.string()), number: wholeNumber(1) }),
);
type KnownSnapshots = v.InferOutput<typeof fileSchema>;
type FolderBackup = BackupLocation & { readonly data: string };

async function readKnownSnapshots(data: string): Promise<KnownSnapshots> {
  const path = resolve(data, knownSnapshotsFileName);
  const text = await readFile(path, "utf8").catch(fallbackIf(isMissing, "[]"));
  return parseJson(text, fileSchema, fileErrorFactory("USAGE_FILE", path, "Delete it."));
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
  const known = (await readKnownSnapshots(options.data)).find((entry) => entry.location === location);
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
export async function rememberSnapshot(options: FolderBackup, number: number): Promise<void> {
  const location = describeLocation(options.location);
  const backupId = await readBackupId(await openBackupStore(options.location, options));
  // A script may name a new location each day, so only the latest are kept.
  const others = (await readKnownSnapshots(options.data)).filter((entry) => entry.location !== location).slice(-20);
  const text = JSON.stringify([...others, { location, backupId, number }]);
  await replacePrivateFile(resolve(options.data, knownSnapshotsFileName), text);
}
