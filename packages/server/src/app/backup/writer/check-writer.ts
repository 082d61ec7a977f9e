/** Lets only one copy of a notary write to a backup: the one that has taken over last. */
import { hostname } from "node:os";
import { AttestryError } from "@attestry/core";
import { firstOriginOf } from "@attestry/notary/internal/log";
import { describeIsolation, readWriterState } from "@attestry/platform/internal/folder";
import type { BackupOptions } from "../backup-options.ts";
import { checkLogExtendsBackup } from "../check-log.ts";
import { findLongestState } from "../increments/read-backup.ts";
import type { BackupRepository } from "../repository/repository.ts";
import { listSnapshotNumbers, type Snapshot, type SnapshotWriter, termOf } from "../repository/snapshot.ts";
import type { StoredLog } from "../stored-log.ts";
import { findRivalNumber, listAbandonedStates } from "./rivals.ts";

/**
 * Returns how the next snapshot names its writer.
 * @param previous the backup's newest snapshot
 * @throws CONFLICT_EXISTS if another copy is the writer; as `checkLogExtendsBackup`
 */
export async function checkWriter(
  repository: BackupRepository,
  log: StoredLog,
  previous: Snapshot | undefined,
  options: Pick<BackupOptions, "data" | "location" | "keep">,
): Promise<SnapshotWriter> {
  const { term, known, isChosen, isolated } = readWriterState(options.data);
  const writer = {
    term,
    host: hostname(),
    firstOrigin: firstOriginOf(options.data, log.store.origin),
    isRehearsal: isolated?.oldNotary === "running",
  };
  if (previous === undefined) return writer;
  const state = await findLongestState(repository, previous);
  const abandoned = (await listAbandonedStates(repository, log, previous)).map(({ number }) => number);
  const previousTerm = termOf(previous);
  if (previousTerm === term) {
    await checkLogExtendsBackup(log, state, options);
    // A rival that has been silent for as long as snapshots are kept is not the office.
    const rivalNumber = await findRivalNumber(repository, previous);
    const hasRival = rivalNumber !== undefined && previous.number + 1 - rivalNumber < (options.keep ?? Infinity);
    return { ...previous.writer, ...writer, hasRival, abandoned };
  }
  if (isolated !== undefined) throw new AttestryError("CONFLICT_EXISTS", describeIsolation("backup of that notary"));
  const isSameOffice = previous.writer?.firstOrigin === writer.firstOrigin;
  if (isSameOffice && previousTerm > term) {
    const message = `A copy of this notary on ${previous.writer?.host} has taken over the backup in ${options.location}. If that copy is the office now, stop this notary. Otherwise stop the copy, and take the backup back: at /admin/restore, or with attestry reopen --take-over.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  // Under one name, two histories would be a fork. Only a person may pass over that.
  const mayDiffer = isSameOffice && (isChosen === true || state.origin !== log.store.origin);
  if (!mayDiffer) await checkLogExtendsBackup(log, state, options);
  const wasKnown = known?.term === previousTerm && state.treeSize <= known.treeSize;
  const hasRival = !wasKnown && isChosen !== true && abandoned.includes(state.number);
  return { ...writer, replaced: previous.number, replacedTerm: previousTerm, hasRival, abandoned };
}

/** A snapshot may take hours, in which another copy may take over. @throws CONFLICT_LOCKED */
export async function checkNumberIsFree(repository: BackupRepository, { number }: Snapshot): Promise<void> {
  const [newest = 0] = await listSnapshotNumbers(repository);
  if (newest >= number)
    throw new AttestryError("CONFLICT_LOCKED", "Somebody else has added a snapshot meanwhile. Back up again.");
}
