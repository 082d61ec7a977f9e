/**
 * The proof of a clean stop (docs/format/backup.md): a file in the backup which says that the notary has stopped, and
 * that the backup has everything. Whoever goes on from that state first withdraws the proof: the notary's next start,
 * or a restore.
 */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { AttestryError, encodeUtf8, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "../../platform/system/private-file.ts";
import type { BackupStore, StoreCredentials } from "./repository/backup-store.ts";
import { describeLocation, isRemoteLocation, openBackupStore } from "./repository/open-backup-store.ts";
import { type BackupLocation, type BackupRepository, readBackupId } from "./repository/repository.ts";

/** A note in the data folder. It names the proof that the notary's next start must withdraw. */
export const stopNoteFileName = "backup.stopped";

const noteSchema = v.object({
  location: v.string(),
  backupId: v.string(),
  name: v.string(),
  isWaived: v.optional(v.boolean()),
});
const proofSchema = v.object({ time: v.string(), location: v.string(), stateId: v.string() });
const proofPattern = /^stops\/[0-9a-f-]{36}$/;
const withdrawalName = (name: string): string => `${name}.withdrawn`;

/**
 * The caller holds the lock of the data folder, whose storage is embedded.
 * @param stateId identifies the snapshot or increment that has everything in the folder
 */
export async function writeCleanStop(
  repository: BackupRepository,
  options: BackupLocation & { readonly data: string },
  stateId: string,
): Promise<void> {
  const { data, location } = options;
  // The earlier proof may be in a location that an administrator has given up.
  await withdrawCleanStop(data, options).catch(fallbackIf(() => isStopWaived(data), undefined));
  const name = `stops/${randomUUID()}`;
  const backupId = await readBackupId(await openBackupStore(location, options));
  const note = { location: isRemoteLocation(location) ? location : resolve(location), backupId, name };
  // The note comes first, so that there is never a proof which the next start does not know.
  await replacePrivateFile(join(data, stopNoteFileName), JSON.stringify(note));
  const proof = { time: `${new Date().toISOString().slice(0, 19)}Z`, location: describeLocation(location), stateId };
  await repository.write(name, encodeUtf8(JSON.stringify(proof)));
}

/**
 * Withdraws the proof that this folder's notary left, if it left one. It needs no passphrase, which may have changed.
 * @throws UNAVAILABLE_STORAGE if the proof may still be there; as `openBackupStore`
 */
export async function withdrawCleanStop(data: string, credentials: StoreCredentials): Promise<void> {
  const path = resolve(data, stopNoteFileName);
  if (!existsSync(path)) return;
  const note = readNote(data);
  if (note === undefined) throw new AttestryError("UNAVAILABLE_STORAGE", `${path} is damaged.`);
  const store = await openBackupStore(note.location, credentials);
  if ((await readBackupId(store)) !== note.backupId) {
    const message = `${describeLocation(note.location)} does not have the backup. Is its share mounted?`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message);
  }
  await withdraw(store, note.name);
  // If the storage took long, the notary may have stopped again, and left another note.
  if (readNote(data)?.name === note.name) rmSync(path, { force: true });
}

/** Whether an administrator has let the notary go on although this folder's proof was not withdrawn. */
export function isStopWaived(data: string): boolean {
  return readNote(data)?.isWaived === true;
}

export async function saveStopWaiver(data: string): Promise<void> {
  const path = join(data, stopNoteFileName);
  const note = readNote(data);
  if (note === undefined)
    rmSync(path, { force: true }); // a damaged note names no proof that could be withdrawn later
  else await replacePrivateFile(path, JSON.stringify({ ...note, isWaived: true }));
}

/** Undefined if the note is missing or damaged. */
function readNote(data: string): v.InferOutput<typeof noteSchema> | undefined {
  const path = join(data, stopNoteFileName);
  return existsSync(path) ? tryParseJson(readFileSync(path), noteSchema) : undefined;
}

/**
 * Withdraws a proof by removing its file, or by writing a withdrawal file; either step is enough. A full disk allows
 * only the removal, and a storage that locks its files allows only the new file.
 */
async function withdraw(store: BackupStore, name: string): Promise<void> {
  const isRemoved = await store.remove(name).then(() => true, fallbackIf(isAttestryError, false));
  if (isRemoved && store.isDurableWhenRead) return;
  // In a folder, this write also makes the removal durable.
  await store.put(withdrawalName(name), encodeUtf8("withdrawn\n")).catch((error: unknown) => {
    if (!isRemoved) throw error;
  });
  if (isRemoved) await store.remove(withdrawalName(name));
}

/**
 * When the notary stopped, if the backup proves that it did so in this state and that nobody has gone on from there.
 * The proof is used up, since the restored copy will go on. A proof counts only in the location that it was written
 * to: it cannot have been withdrawn from a copy of the backup.
 */
export async function claimCleanStop(
  repository: BackupRepository,
  options: BackupLocation,
  stateId: string,
): Promise<string | undefined> {
  const names = await repository.list("stops");
  const store = await openBackupStore(options.location, options);
  let time: string | undefined;
  for (const name of names.filter((name) => proofPattern.test(name) && !names.includes(withdrawalName(name)))) {
    const bytes = await repository.read(name);
    const proof = bytes && tryParseJson(bytes, proofSchema);
    if (proof?.stateId !== stateId || proof.location !== describeLocation(options.location)) continue;
    if (!(await withdraw(store, name).then(() => true, fallbackIf(isAttestryError, false)))) return undefined;
    time = proof.time;
  }
  return time;
}
