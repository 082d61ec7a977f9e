/** Files that a notary cannot recreate. While one is missing, the snapshots that contain it must be kept. */
import type { Repository } from "./repository/repository.ts";
import { listSnapshots, readSnapshot, type Snapshot } from "./repository/snapshot.ts";

const lasting = /^([a-z-]+\.db|keys\/registers\.keyring)$/;
const unchanging = /^(renewals\/\d+\.db|predecessors\/\d+\/(heads\.db|log\.changes|succession\.json))$/;

/** Returns a sentence for each such file that is gone or changed since the last snapshot without problems. */
export async function findLostFiles(repository: Repository, files: Snapshot["files"]): Promise<string[]> {
  const { number, files: before = [] } = (await lastSound(repository)) ?? {};
  const now = new Map(files.map(({ path, chunks }) => [path, String(chunks)]));
  return before.flatMap(({ path, chunks }) => {
    const isLost = unchanging.test(path) ? now.get(path) !== String(chunks) : lasting.test(path) && !now.has(path);
    const cure = `Snapshot ${number} has it. If this is intended, back up to a new location.`;
    return isLost ? `${path} ${now.has(path) ? "was changed" : "is gone"}. ${cure}` : [];
  });
}

/** The newest snapshot without problems; the oldest one if all have problems. */
async function lastSound(repository: Repository): Promise<Snapshot | undefined> {
  let found: Snapshot | undefined;
  for (const number of await listSnapshots(repository)) {
    found = (await readSnapshot(repository, number)) ?? found;
    if (found?.problems.length === 0) break;
  }
  return found;
}
