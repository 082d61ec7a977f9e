/** Adds missing files to a backup, and removes the files that no snapshot needs. */
import { discardCiphertext } from "../../../features/vault/objects/object-store.ts";
import { forEachConcurrently } from "../for-each-concurrently.ts";
import { readLastIncrement } from "./increment.ts";
import type { BackupRepository } from "./repository.ts";
import { listSnapshotNumbers, readSnapshot, snapshotName } from "./snapshot.ts";

export interface BackupWriter extends Pick<BackupRepository, "contentIdOf"> {
  /** Bytes that were written, and files that were found damaged. */
  readonly stats: { readonly bytesWritten: number; readonly repairedCount: number };
  has(name: string): Promise<boolean>;
  /** Calls with the same name, as for equal chunks, share one write while it is under way. */
  add(name: string, content: Uint8Array): Promise<void>;
  /** Removes the segments of these vault objects. Returns how many of the objects the storage's policy retains. */
  removeObjects(storageIds: ReadonlySet<string>): Promise<number>;
  /**
   * Removes all but the newest snapshots, and the chunks that only the removed snapshots used. Returns how many of
   * those snapshots the storage's policy retains; they stay complete.
   */
  prune(keepCount: number): Promise<number>;
}

export const segmentName = (storageId: string, index: number): string =>
  `objects/${storageId.slice(0, 2)}/${storageId}.${index}`;

/** Chunks of key files are stored in a separate location. */
export const chunkName = (id: string, isKey: boolean): string =>
  isKey ? `keys/chunks/${id}` : `chunks/${id.slice(0, 2)}/${id}`;

// Apart from snapshots, only names of these forms are removed. The patterns have no `$`, so that they also match the
// leftover of an interrupted write, which has an extra suffix.
const chunkPattern = /^(keys\/chunks|chunks\/\w\w)\/[0-9a-f]{64}/;
const segmentPattern = /^objects\/\w\w\/(\w{26})\.\d/;

/** @param reread whether a file that the backup already has is read again, and replaced if it is damaged */
export async function createBackupWriter(repository: BackupRepository, reread: boolean): Promise<BackupWriter> {
  const names = new Set((await Promise.all(["chunks", "keys/chunks", "objects"].map(repository.list))).flat());
  const stats = { bytesWritten: 0, repairedCount: 0 };
  const pendingWrites = new Map<string, Promise<void>>();

  /** Returns the names that the storage retains. A later backup removes them. */
  async function removeAll(shouldRemove: (name: string) => boolean): Promise<string[]> {
    const retained: string[] = [];
    for (const name of names)
      if (shouldRemove(name) && !(await discardCiphertext(repository, name))) retained.push(name);
    return retained;
  }

  return {
    stats,
    contentIdOf: repository.contentIdOf,
    async has(name) {
      if (!names.has(name)) return false;
      if (!reread || (await repository.read(name)) !== undefined) return true;
      if (names.delete(name)) stats.repairedCount += 1;
      return false;
    },
    async add(name, content) {
      const write = async (): Promise<void> => {
        await repository.write(name, content);
        names.add(name);
        stats.bytesWritten += content.length;
      };
      if (!pendingWrites.has(name))
        pendingWrites.set(
          name,
          write().finally(() => pendingWrites.delete(name)),
        );
      await pendingWrites.get(name);
    },
    async removeObjects(storageIds) {
      const storageIdOfName = (name: string): string => segmentPattern.exec(name)?.[1] ?? "";
      return new Set((await removeAll((name) => storageIds.has(storageIdOfName(name)))).map(storageIdOfName)).size;
    },
    async prune(wantedCount) {
      const numbers = await listSnapshotNumbers(repository);
      const keepCount = wantedCount === 1 && (await isOvertaken(repository, numbers)) ? 2 : wantedCount;
      const retained: number[] = [];
      for (const number of numbers.slice(keepCount))
        if (!(await discardCiphertext(repository, snapshotName(number)))) retained.push(number);
      const neededChunks = new Set<string>();
      for (const number of [...numbers.slice(0, keepCount), ...retained])
        for (const { chunks } of (await readSnapshot(repository, number))?.files ?? [])
          for (const chunk of chunks) neededChunks.add(chunk);
      await removeAll((name) => chunkPattern.test(name) && !neededChunks.has(name));
      return retained.length;
    },
  };
}

/** Whether increments were added to the snapshot before the newest, with entries that the newest lacks. */
async function isOvertaken(
  repository: BackupRepository,
  [newest = 0, earlier = 0]: readonly number[],
): Promise<boolean> {
  const { treeSize = 0 } = (await readLastIncrement(repository, earlier)) ?? {};
  return treeSize > ((await readSnapshot(repository, newest))?.treeSize ?? 0);
}

/**
 * Removes the increments of all but the two newest snapshots, since no restore takes them. Those of the second newest
 * stand in if the newest is damaged.
 */
export async function pruneIncrements(repository: BackupRepository): Promise<void> {
  const names = (await Promise.all(["increments", "keys/increments"].map(repository.list))).flat();
  const numbers = await listSnapshotNumbers(repository);
  const snapshotOf = (name: string): number => Number(/^(?:keys\/)?increments\/(\d{8})\//.exec(name)?.[1]);
  const oldNames = names.filter((name) => snapshotOf(name) < (numbers[0] ?? 0) && snapshotOf(name) !== numbers[1]);
  // Locks end in the order of writing, so after one retained file the thousands of later ones are not tried.
  let isRetained = false;
  await forEachConcurrently(
    oldNames.sort((a, b) => snapshotOf(a) - snapshotOf(b)),
    async (name) => {
      if (!isRetained && !(await discardCiphertext(repository, name))) isRetained = true;
    },
  );
}
