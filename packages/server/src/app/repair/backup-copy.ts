/** Restores a backup's snapshot into a temporary folder, so that the repair can take rows from it. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { createDataFolder } from "@attestry/platform/internal/data-folder";
import { createStorage, type Storage } from "@attestry/platform/internal/db";
import { createDamagedChunkError, restoreFiles } from "../backup/backup-files.ts";
import { isEssentialFile } from "../backup/own-files.ts";
import {
  type BackupLocation,
  type BackupRepository,
  noBackupError,
  openRepository,
} from "../backup/repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot, readSnapshot, type Snapshot } from "../backup/repository/snapshot.ts";

export interface BackupCopyLocation extends BackupLocation {
  /** The number of the snapshot to use. Default: the newest that was made without known damage, or else the newest. */
  readonly snapshot?: number | undefined;
}

export interface BackupCopy extends Disposable {
  readonly snapshotNumber: number;
  /** The snapshots that were skipped, the newest first. */
  readonly skippedSnapshots: readonly number[];
  /** The snapshot's tables. */
  readonly storage: Storage;
  /** The backup itself. The content of vault objects is read from it only when needed. */
  readonly repository: BackupRepository;
}

/** Restores the files into `repair.tmp` of the data folder, which backups leave out. @throws as `restore` */
export async function restoreBackupCopy(data: string, location: BackupCopyLocation): Promise<BackupCopy> {
  const repository = await openRepository(location, "read");
  const numbers = await listSnapshotNumbers(repository);
  if (numbers.length === 0) throw noBackupError(location.location);
  const requestedNumber = location.snapshot;
  const snapshot = await (requestedNumber === undefined
    ? findCleanSnapshot(repository, numbers)
    : readSnapshot(repository, requestedNumber));
  if (snapshot === undefined)
    throw new AttestryError("USAGE", "That snapshot is missing or damaged. attestry restore --list shows the others.");
  const scratch = join(data, "repair.tmp");
  const remove = (): void => rmSync(scratch, { recursive: true, force: true });
  remove();
  using cleanup = new DisposableStack();
  cleanup.defer(remove);
  const storage = createStorage(createDataFolder(scratch));
  const damage = (await restoreFiles(repository, snapshot, scratch)).find(({ path }) => isEssentialFile(path));
  if (damage !== undefined) throw createDamagedChunkError(damage);
  cleanup.move();
  const skippedSnapshots = numbers.filter((number) => requestedNumber === undefined && number > snapshot.number);
  return { snapshotNumber: snapshot.number, skippedSnapshots, storage, repository, [Symbol.dispose]: remove };
}

async function findCleanSnapshot(
  repository: BackupRepository,
  numbers: readonly number[],
): Promise<Snapshot | undefined> {
  for (const number of numbers) {
    const snapshot = await readSnapshot(repository, number);
    if (snapshot?.problems.length === 0) return snapshot;
  }
  return readNewestSnapshot(repository, numbers);
}
