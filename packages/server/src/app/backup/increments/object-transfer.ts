/** Copies one of a running notary's vault objects to the backup, or removes it there. Both can be resumed. */

import { dataFolder } from "@attestry/platform/internal/data-folder";
import { discardCiphertext } from "@attestry/vault/internal/objects";
import { loadKeysToRead } from "@attestry/vault/internal/vault";
import type { BackupOptions } from "../backup-options.ts";
import { segmentName } from "../repository/backup-writer.ts";
import type { BackupRepository } from "../repository/repository.ts";
import {
  backUpObject,
  type ObjectSource,
  openVaultObjectStore,
  storageIdOf,
  type VaultObjectRow,
} from "../vault-objects.ts";

/** Each call throws the storage's errors, and the signal's reason. */
export interface ObjectTransfer {
  /** Stops at the next segment if the object is erased. @param onSegment is called after each write */
  copy(
    row: VaultObjectRow,
    signal: AbortSignal,
    onSegment: () => void,
  ): Promise<"stored" | "missing" | "damaged" | "erased">;
  /** What a storage's lock retains is removed by a later snapshot, which also reports it. */
  remove(row: VaultObjectRow, signal: AbortSignal): Promise<void>;
}

export interface TransferDeps {
  readonly options: Pick<BackupOptions, "data" | "passphrase">;
  readonly repository: BackupRepository;
  /** The catalogue's present row; undefined while the object is still an upload. */
  readObject(id: string): VaultObjectRow | undefined;
}

export function createObjectTransfer({ options, repository, readObject }: TransferDeps): ObjectTransfer {
  const { data, passphrase } = options;
  const keysByWrapper = new Map<string, ReturnType<ObjectSource["loadKeys"]>>();

  function loadKeys(wrapperId: string): ReturnType<ObjectSource["loadKeys"]> {
    const keys = keysByWrapper.get(wrapperId) ?? loadKeysToRead({ folder: dataFolder(data), passphrase }, [wrapperId]);
    keysByWrapper.set(wrapperId, keys);
    return keys.catch((error: unknown) => {
      keysByWrapper.delete(wrapperId);
      throw error;
    });
  }

  /** Segments are written in order, so a few downloads find the first that is missing. A snapshot looks at all names. */
  async function countStoredSegments(row: VaultObjectRow): Promise<number> {
    const has = async (index: number): Promise<boolean> =>
      (await repository.read(segmentName(storageIdOf(row), index))) !== undefined;
    let [low, high] = [0, row.segments];
    for (let index = high - 1; low < high; index = Math.floor((low + high) / 2))
      if (await has(index)) low = index + 1;
      else high = index;
    return low;
  }

  return {
    async copy(queuedRow, signal, onSegment) {
      const storedCount = await countStoredSegments(queuedRow);
      signal.throwIfAborted();
      const row = readObject(queuedRow.id) ?? queuedRow; // its key may have been wrapped anew while it waited
      const isErased = (): boolean => readObject(row.id)?.state === "erased";
      if (row.state === "erased") return "erased";
      await using resources = new AsyncDisposableStack();
      const objects = resources.adopt(await openVaultObjectStore(data, undefined, true), (store) => store.close());
      const storedNames = new Set(
        Array.from({ length: storedCount }, (_, index) => segmentName(storageIdOf(row), index)),
      );
      const readSegment: typeof objects.readSegment = async (storageId, index) => {
        const segment = await objects.readSegment(storageId, index);
        signal.throwIfAborted();
        return isErased() ? undefined : segment; // a locked store still has an erased object
      };
      const result = await backUpObject(
        row,
        { objects: { readSegment }, loadKeys: () => loadKeys(row.wrapper_id) },
        {
          has: async (name) => storedNames.has(name),
          add: (name, content) => repository.write(name, content).then(onSegment),
        },
      );
      signal.throwIfAborted();
      return isErased() ? "erased" : result;
    },
    async remove(row, signal) {
      for (let index = row.segments - 1; index >= 0; index--) {
        signal.throwIfAborted();
        await discardCiphertext(repository, segmentName(storageIdOf(row), index));
      }
    },
  };
}
