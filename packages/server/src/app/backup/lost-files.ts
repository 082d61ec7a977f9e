/** Files that a notary cannot recreate. While one is missing, the snapshots that contain it must be kept. */
import type { BackupRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot } from "./repository/snapshot.ts";

const permanentFilePattern = /^([a-z-]+\.db|keys\/registers\.keyring)$/;
const immutableFilePattern = /^(renewals\/\d+\.db|predecessors\/\d+\/(heads\.db|log\.changes|succession\.json))$/;

/** Returns a sentence for each such file that is gone or changed since the last snapshot without problems. */
export async function findLostFiles(repository: BackupRepository, files: Snapshot["files"]): Promise<string[]> {
  const { number, files: previousFiles = [] } = (await findLastCleanSnapshot(repository)) ?? {};
  const currentChunks = new Map(files.map(({ path, chunks }) => [path, String(chunks)]));
  return previousFiles.flatMap(({ path, chunks }) => {
    const isLost = immutableFilePattern.test(path)
      ? currentChunks.get(path) !== String(chunks)
      : permanentFilePattern.test(path) && !currentChunks.has(path);
    const hint = `Snapshot ${number} has it. If this is intended, back up to a new location.`;
    return isLost ? `${path} ${currentChunks.has(path) ? "was changed" : "is gone"}. ${hint}` : [];
  });
}

/** The newest snapshot without problems; the oldest one if all have problems. */
export async function findLastCleanSnapshot(repository: BackupRepository): Promise<Snapshot | undefined> {
  let snapshot: Snapshot | undefined;
  for (const number of await listSnapshotNumbers(repository)) {
    snapshot = (await readSnapshot(repository, number)) ?? snapshot;
    if (snapshot?.problems.length === 0) break;
  }
  return snapshot;
}
