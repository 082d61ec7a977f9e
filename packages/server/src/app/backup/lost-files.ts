/** Files that a notary cannot recreate. While one is missing, the snapshots that contain it must be kept. */
import type { BackupRepository } from "./repository/repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot, termOf } from "./repository/snapshot.ts";

const permanentFilePattern = /^([a-z-]+\.db|keys\/registers\.keyring)$/;
const immutableFilePattern = /^(renewals\/\d+\.db|predecessors\/\d+\/(heads\.db|log\.changes|succession\.json))$/;

/** Returns a sentence for each such file that is gone or changed since this writer's last snapshot without problems. */
export async function findLostFiles(
  repository: BackupRepository,
  files: Snapshot["files"],
  term: number,
): Promise<string[]> {
  const { number, files: previousFiles = [] } = (await findLastCleanSnapshot(repository, term)) ?? {};
  const currentChunks = new Map(files.map(({ path, chunks }) => [path, String(chunks)]));
  return previousFiles.flatMap(({ path, chunks }) => {
    const isLost = immutableFilePattern.test(path)
      ? currentChunks.get(path) !== String(chunks)
      : permanentFilePattern.test(path) && !currentChunks.has(path);
    const hint = `Snapshot ${number} has it. If this is intended, back up to a new location.`;
    return isLost ? `${path} ${currentChunks.has(path) ? "was changed" : "is gone"}. ${hint}` : [];
  });
}

/**
 * The newest snapshot without problems; the oldest one if all have problems.
 * @param term takes only that writer's latest snapshots, since another copy of the server has other files
 */
export async function findLastCleanSnapshot(
  repository: BackupRepository,
  term?: number,
): Promise<Snapshot | undefined> {
  let found: Snapshot | undefined;
  for (const number of await listSnapshotNumbers(repository)) {
    const snapshot = await readSnapshot(repository, number);
    if (snapshot === undefined) continue;
    if (term !== undefined && termOf(snapshot) !== term) break;
    found = snapshot;
    if (snapshot.problems.length === 0) break;
  }
  return found;
}
