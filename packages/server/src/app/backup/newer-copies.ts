/** Compares a copy of a server with the places that may have outlived that server: its own backup, and its database. */
import { decodeHex, encodeUtf8 } from "@attestry/core";
import { firstOriginOf } from "@attestry/notary/internal/log";
import { toIsoTime, withTimeout } from "@attestry/platform/internal/system";
import { saveMissingCheckpoint } from "./check-log.ts";
import { findLongestState } from "./increments/read-backup.ts";
import { describeLocation } from "./repository/open-backup-store.ts";
import { type BackupLocation, noBackupError, openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot } from "./repository/snapshot.ts";
import { type ObservedHead, openStoredLog, type StoredLog } from "./stored-log.ts";

export interface NewerEntries {
  /** How many entries the copy lacks, at least. */
  readonly missingEntries: number;
  /** Of the newest of them, in ISO 8601. */
  readonly time: string;
}

/** A place with entries that the copy lacks, or one that could not be compared. */
export type NewerCopy = (NewerEntries | { readonly problem: string }) &
  ({ readonly kind: "backup"; readonly location: string } | { readonly kind: "database" });

type Comparison = NewerEntries | { readonly problem: string } | undefined;
interface NewestHead extends Required<ObservedHead> {
  readonly time: string;
}

const timeoutMs = 15_000;

/** Undefined if the copy has all entries of the backup. A head that it lacks is saved, so that the copy registers nothing. */
export async function compareWithBackup(
  log: StoredLog,
  data: string,
  backup: BackupLocation,
): Promise<NewerCopy | undefined> {
  async function readHead(): Promise<NewestHead> {
    const repository = await openRepository(backup, "read");
    const newest = await readNewestSnapshot(repository, await listSnapshotNumbers(repository));
    const isOwn = (newest?.writer?.firstOrigin ?? newest?.origin) === firstOriginOf(data, log.store.origin);
    if (newest === undefined || !isOwn) throw noBackupError(describeLocation(backup.location));
    const { treeSize, rootHash, lastCheckpoint, time } = await findLongestState(repository, newest);
    return { size: treeSize, rootHash: decodeHex(rootHash), note: encodeUtf8(lastCheckpoint), time };
  }

  const comparison = await compare(log, data, readHead);
  return comparison && { kind: "backup", location: describeLocation(backup.location), ...comparison };
}

/** As `compareWithBackup`. It only reads the database. */
export async function compareWithDatabase(log: StoredLog, data: string, url: string): Promise<NewerCopy | undefined> {
  async function readHead(): Promise<NewestHead> {
    await using stored = await openStoredLog(data, url);
    return { ...stored.head, time: toIsoTime(stored.head.time) };
  }

  const comparison = await compare(log, data, readHead);
  return comparison && { kind: "database", ...comparison };
}

async function compare(log: StoredLog, data: string, readHead: () => Promise<NewestHead>): Promise<Comparison> {
  const reading = readHead().catch(({ message }: Error) => ({ problem: message }));
  const head = await withTimeout(timeoutMs, reading, () => ({ problem: "It does not answer." }));
  if ("problem" in head) return head;
  if (await log.hasHead(head)) return undefined;

  await saveMissingCheckpoint(log, data, head.note);
  return { missingEntries: Math.max(1, head.size - log.head.size), time: head.time };
}

/** As `compareWithBackup`, for a caller that has not opened the log. @throws as `openStoredLog` */
export async function findNewerBackup(
  { data, database }: { readonly data: string; readonly database?: string | undefined },
  backup: BackupLocation,
): Promise<NewerCopy | undefined> {
  await using log = await openStoredLog(data, database);
  return await compareWithBackup(log, data, backup);
}
