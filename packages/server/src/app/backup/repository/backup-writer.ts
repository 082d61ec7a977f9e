/** Adds missing files to a backup, and removes the files that no snapshot needs. */
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { discardCiphertext } from "@attestry/vault/internal/objects";
import { filesAtOnce } from "../concurrency.ts";
import { readLastIncrement } from "./increment.ts";
import type { BackupRepository } from "./repository.ts";
import { listSnapshotNumbers, readSnapshot, type Snapshot, snapshotName } from "./snapshot.ts";

export interface BackupWriter extends Pick<BackupRepository, "contentIdOf"> {
  /** Bytes that were written, and files that were found damaged. */
  readonly stats: { readonly bytesWritten: number; readonly repairedCount: number };
  /** @param isReread reads the file even if it is not its turn */
  has(name: string, isReread?: boolean): Promise<boolean>;
  /** Calls with the same name, as for equal chunks, share one write while it is under way. */
  add(name: string, content: Uint8Array): Promise<void>;
  /**
   * Removes the segments of these vault objects. Returns how many of the objects the storage's policy retains.
   * @param isLocked whether a file is known to be retained
   */
  removeObjects(storageIds: ReadonlySet<string>, isLocked: (name: string) => boolean): Promise<number>;
  /**
   * Removes all but the newest snapshots, and the chunks that only the removed snapshots used. Returns how many of
   * those snapshots the storage's policy retains; they stay complete.
   * @param spared older snapshots that stay too
   */
  prune(keepCount: number, spared?: readonly number[]): Promise<number>;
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

/**
 * @param shouldReread whether a file that the backup already has is read again, and replaced if it is damaged
 * @param previous the newest snapshot, whose chunks count as damaged if they are gone
 */
export async function createBackupWriter(
  repository: BackupRepository,
  shouldReread: (name: string) => boolean,
  previous?: Snapshot,
): Promise<BackupWriter> {
  const names = new Set((await Promise.all(["chunks", "keys/chunks", "objects"].map(repository.list))).flat());
  const lostChunks = new Set(previous?.files.flatMap(({ chunks }) => chunks)).difference(names);
  const stats = { bytesWritten: 0, repairedCount: 0 };
  const pendingWrites = new Map<string, Promise<void>>();

  return {
    stats,
    contentIdOf: repository.contentIdOf,
    async has(name, isReread = shouldReread(name)) {
      if (lostChunks.delete(name)) stats.repairedCount += 1;
      if (!names.has(name)) return false;
      if (!isReread || (await repository.read(name)) !== undefined) return true;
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
    async removeObjects(storageIds, isLocked) {
      const retainedIds = new Set<string>();
      for (const name of names) {
        const id = segmentPattern.exec(name)?.[1] ?? "";
        if (!storageIds.has(id) || retainedIds.has(id)) continue;
        if (isLocked(name) || !(await discardCiphertext(repository, name))) retainedIds.add(id);
      }
      return retainedIds.size;
    },
    async prune(wantedCount, spared = []) {
      const numbers = await listSnapshotNumbers(repository);
      const keepCount = wantedCount === 1 && (await isOvertaken(repository, numbers)) ? 2 : wantedCount;
      const expired = numbers.slice(keepCount).filter((number) => !spared.includes(number));
      const removed = await removeSnapshots(repository, expired);
      const retained = expired.filter((number) => !removed.has(number));
      if (!isSweepDue(removed, retained.length)) return retained.length;
      const neededChunks = new Set<string>();
      for (const number of new Set(numbers).difference(removed))
        for (const { chunks } of (await readSnapshot(repository, number))?.files ?? [])
          for (const chunk of chunks) neededChunks.add(chunk);
      for (const name of names)
        if (chunkPattern.test(name) && !neededChunks.has(name)) await discardCiphertext(repository, name);
      return retained.length;
    },
  };
}

/**
 * Locks end in the order of writing, so it begins with the oldest, and gives up after a few refusals in a row. A single
 * snapshot with a longer lock does not keep the later ones. Returns the removed ones.
 */
async function removeSnapshots(repository: BackupRepository, newestFirst: readonly number[]): Promise<Set<number>> {
  const removed = new Set<number>();
  let refusalsInARow = 0;
  for (const number of newestFirst.toReversed()) {
    if (await discardCiphertext(repository, snapshotName(number))) {
      removed.add(number);
      refusalsInARow = 0;
    } else if (++refusalsInARow === 4) break;
  }
  return removed;
}

/**
 * Finding the unused chunks means reading every snapshot, and a year's lock retains thousands. So that waits until up
 * to an eighth as many have been removed. The stride is a power of two, so it stays the same while the count wavers.
 */
function isSweepDue(removed: ReadonlySet<number>, retainedCount: number): boolean {
  const stride = 2 ** Math.floor(Math.log2(Math.max(1, retainedCount / 8)));
  return retainedCount === 0 || [...removed].some((number) => number % stride === 0);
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
 * @param spared snapshots that keep their increments for as long as they exist
 */
export async function pruneIncrements(repository: BackupRepository, spared: readonly number[]): Promise<void> {
  const names = (await Promise.all(["increments", "keys/increments"].map(repository.list))).flat();
  const numbers = await listSnapshotNumbers(repository);
  const snapshotOf = (name: string): number => Number(/^(?:keys\/)?increments\/(\d{8})\//.exec(name)?.[1]);
  const kept = numbers.filter((number, index) => index === 1 || spared.includes(number));
  const oldNames = names.filter((name) => snapshotOf(name) < (numbers[0] ?? 0) && !kept.includes(snapshotOf(name)));
  // Locks end in the order of writing, so after one retained file the thousands of later ones are not tried.
  let isRetained = false;
  await mapConcurrently(
    oldNames.sort((a, b) => snapshotOf(a) - snapshotOf(b)),
    filesAtOnce,
    async (name) => {
      if (!isRetained && !(await discardCiphertext(repository, name))) isRetained = true;
    },
  );
}
