/** Finds out what a copy that was just restored lacks, and marks its folder accordingly. */
import { existsSync } from "node:fs";
import { openHighWaterMark } from "@attestry/notary/internal/log";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import { findMissingEntries, type HeadSources, type MissingEntries } from "./find-missing-entries.ts";
import type { SnapshotChoice } from "./increments/read-backup.ts";
import { compareWithBackup, compareWithDatabase, type NewerCopy } from "./newer-copies.ts";
import { describeLocation } from "./repository/open-backup-store.ts";
import type { BackupLocation, BackupRepository } from "./repository/repository.ts";
import type { Snapshot } from "./repository/snapshot.ts";
import { openStoredLog, type StoredLog } from "./stored-log.ts";
import { describeAbandonedState, listAbandonedStates } from "./writer/rivals.ts";

export interface ComparisonOptions extends BackupLocation, HeadSources {
  readonly data: string;
  readonly database?: string | undefined;
  /** Makes the copy a rehearsal, even if the old notary shows no sign of life. */
  readonly isRehearsal?: boolean | undefined;
  /** Returns the backup that the restored settings name. It is called only after the files have been restored. */
  readonly findOwnBackup?: (() => Promise<BackupLocation | undefined>) | undefined;
}

export interface Comparison {
  readonly missing: MissingEntries;
  readonly newerCopies: readonly NewerCopy[];
  /** A sentence for each other copy of the server that has written entries to this backup which the copy lacks. */
  readonly warnings: readonly string[];
}

export interface RestoreFacts {
  readonly wholeBackup: BackupRepository;
  /** The newest snapshot of all writers. */
  readonly newest: Snapshot;
  readonly choice: SnapshotChoice;
  /** The surviving database, if the copy goes on with it. */
  readonly keptDatabase: string | undefined;
  /** The database that the restored settings named. */
  readonly oldDatabase: string | undefined;
}

export async function compareCopy(options: ComparisonOptions, facts: RestoreFacts): Promise<Comparison> {
  const { data } = options;
  const { wholeBackup, newest, choice } = facts;
  await using log = await openStoredLog(data, facts.keptDatabase);
  const newerCopies = options.isRehearsal ? [] : await findNewerCopies(log, options, facts);
  const missing = await findMissingEntries(log, data, choice.newestSnapshot, options);
  const warnings = (await listAbandonedStates(wholeBackup, log, newest))
    .filter(({ number }) => number !== choice.newestSnapshot.number) // `missing` has that one
    .map((state) => describeAbandonedState(state, newest));

  const watermark = openHighWaterMark(data);
  watermark.write(log.head);
  watermark.close();
  const note = missing.missingHead?.note;
  if (note !== undefined) await replacePrivateFile(dataFolder(data).missingCheckpoint, note);
  return { missing, newerCopies, warnings };
}

async function findNewerCopies(
  log: StoredLog,
  { data, database, location, findOwnBackup }: ComparisonOptions,
  { keptDatabase, oldDatabase, choice }: RestoreFacts,
): Promise<NewerCopy[]> {
  const copies: (NewerCopy | undefined)[] = [];
  const ownBackup = await findOwnBackup?.();
  if (ownBackup !== undefined && describeLocation(ownBackup.location) !== describeLocation(location))
    copies.push(await compareWithBackup(log, data, ownBackup));

  // Only servers with a database share their keys. After a final backup, the database has nothing newer.
  const hadDatabase = oldDatabase !== undefined || existsSync(dataFolder(data).keySharing);
  const isNamed = database !== undefined && (keptDatabase ?? oldDatabase ?? database) === database;
  if (hadDatabase && !isNamed && !choice.snapshot.isFinal)
    copies.push(
      oldDatabase === undefined
        ? { kind: "database", problem: "Its URL is not in the restored settings." }
        : await compareWithDatabase(log, data, oldDatabase),
    );
  return copies.filter((copy) => copy !== undefined);
}
