/** What a restore learns of its backup's writers before it reads any data. */
import { nextTerm, type RestoreSource, type WriterState } from "@attestry/platform/internal/folder";
import { findLongestState } from "../increments/read-backup.ts";
import { describeLocation } from "../repository/open-backup-store.ts";
import { type BackupRepository, noBackupError } from "../repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot, type Snapshot, termOf } from "../repository/snapshot.ts";
import { type Heartbeat, readActivity } from "./heartbeats.ts";
import { chooseWriter, type WriterChoice } from "./rivals.ts";

export interface SourceFacts {
  /** The backup as the chosen writer has left it. */
  readonly repository: BackupRepository;
  /** The snapshot to take without its increments, if any. */
  readonly snapshot: number | undefined;
  /** Of all writers. */
  readonly newest: Snapshot;
  readonly lastHeartbeat: Heartbeat | undefined;
  readonly source: RestoreSource;
  /** The copy's state, without its isolation. */
  readonly state: WriterState;
}

/** @throws USAGE_FILE; as `chooseWriter` */
export async function readSource(
  wholeBackup: BackupRepository,
  options: WriterChoice & { readonly location: string },
): Promise<SourceFacts> {
  const newest = await readNewestSnapshot(wholeBackup, await listSnapshotNumbers(wholeBackup));
  const activity = newest && (await readActivity(wholeBackup, newest.writer?.firstOrigin ?? newest.origin));
  if (newest === undefined || activity === undefined) throw noBackupError(options.location);
  const seenAt = Date.now();
  const hasHeartbeat = activity.heartbeats.length > 0;
  const { repository, snapshot } = await chooseWriter(wholeBackup, newest, options);
  const known = { term: termOf(newest), treeSize: (await findLongestState(wholeBackup, newest)).treeSize };
  return {
    repository,
    snapshot,
    newest,
    lastHeartbeat: activity.heartbeats.toSorted((a, b) => a.time - b.time).at(-1),
    source: { location: describeLocation(options.location), activityId: activity.id, seenAt, hasHeartbeat },
    state: { term: nextTerm(known.term), changedAt: seenAt, known, isChosen: repository !== wholeBackup },
  };
}
