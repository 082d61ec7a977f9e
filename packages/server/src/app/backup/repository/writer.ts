/** Adds to a backup what it lacks, and removes what no snapshot needs. */
import type { Repository } from "./repository.ts";
import { listSnapshots, readSnapshot, snapshotName } from "./snapshot.ts";

export interface Writer extends Pick<Repository, "idOf"> {
  /** Bytes that were written, and files that were found damaged. */
  readonly done: { readonly bytes: number; readonly repaired: number };
  has(name: string): Promise<boolean>;
  add(name: string, content: Uint8Array): Promise<void>;
  /** Removes the segments of the records at these locations. */
  removeRecords(storageIds: ReadonlySet<string>): Promise<void>;
  /** Removes all but the newest snapshots, and the chunks that only the others had. */
  prune(keep: number): Promise<void>;
}

export const segmentName = (storageId: string, index: number): string =>
  `objects/${storageId.slice(0, 2)}/${storageId}.${index}`;

/** Chunks of key files are stored in a separate location. */
export const chunkName = (id: string, isKey: boolean): string =>
  isKey ? `keys/chunks/${id}` : `chunks/${id.slice(0, 2)}/${id}`;

// Only names of these forms are ever removed. The leftover of an interrupted write has an extra suffix.
const chunkForm = /^(keys\/chunks|chunks\/\w\w)\/[0-9a-f]{64}/;
const segmentForm = /^objects\/\w\w\/(\w{26})\.\d/;

/** @param reread whether a file that the backup already has is read again, and replaced if it is damaged */
export async function openWriter(repository: Repository, reread: boolean): Promise<Writer> {
  const names = new Set((await Promise.all(["chunks", "keys/chunks", "objects"].map(repository.list))).flat());
  const done = { bytes: 0, repaired: 0 };

  async function removeAll(isMeant: (name: string) => boolean): Promise<void> {
    for (const name of names) if (isMeant(name)) await repository.remove(name);
  }

  return {
    done,
    idOf: repository.idOf,
    async has(name) {
      if (!names.has(name)) return false;
      if (!reread || (await repository.read(name)) !== undefined) return true;
      if (names.delete(name)) done.repaired += 1;
      return false;
    },
    async add(name, content) {
      await repository.write(name, content);
      names.add(name);
      done.bytes += content.length;
    },
    removeRecords: (storageIds) => removeAll((name) => storageIds.has(segmentForm.exec(name)?.[1] ?? "")),
    async prune(keep) {
      const numbers = await listSnapshots(repository);
      const needed = new Set<string>();
      for (const number of numbers.slice(0, keep))
        for (const { chunks } of (await readSnapshot(repository, number))?.files ?? [])
          for (const chunk of chunks) needed.add(chunk);
      for (const number of numbers.slice(keep)) await repository.remove(snapshotName(number));
      await removeAll((name) => chunkForm.test(name) && !needed.has(name));
    },
  };
}
