/**
 * What the counter keeps of scans in memory, since reading and drawing them is slow. It never reaches a disk or a
 * backup, and is dropped when its record changes or anything is erased.
 */
import { runEvery } from "@attestry/core/internal/every";
import type { Vault } from "@attestry/vault/internal/vault";

/** Returns the value under that key, or else loads and keeps it. */
export type ScanCache<T> = (key: string, load: () => Promise<T>) => Promise<T>;

export interface ScanMemory {
  /** Beyond `maxSize`, the values that were used longest ago are dropped. By default each has the size 1. */
  createCache<T>(maxSize: number, sizeOf?: (value: T) => number): ScanCache<T>;
  close(): Promise<void>;
}

export interface RecordChanges {
  /** The listener is called after this notary has registered a step or an erasure of a record. */
  subscribe(listener: (register: string, number: string) => void): void;
  /** Whether other notaries change records and erase files too. This one does not hear of that. */
  readonly isShared: boolean;
}

/** The key of a value that is dropped when that record changes begins with this. */
export const recordKeyOf = (register: string, number: string): string => `${register} ${number} `;

const sharedLifetimeMs = 10 * 60_000;

interface CacheSlot<T> {
  /** Undefined until it is loaded. */
  kept?: { readonly value: T; readonly size: number };
}

export function createScanMemory(vault: Pick<Vault, "onErased">, recordChanges: RecordChanges): ScanMemory {
  const caches: Map<string, unknown>[] = [];

  function drop(keyPrefix = ""): void {
    for (const slots of caches) for (const key of slots.keys()) if (key.startsWith(keyPrefix)) slots.delete(key);
  }

  vault.onErased(async () => drop());
  recordChanges.subscribe((register, number) => drop(recordKeyOf(register, number)));
  const sweeper = recordChanges.isShared ? runEvery("forgetting scans", sharedLifetimeMs, () => drop()) : undefined;

  return {
    createCache<T>(maxSize: number, sizeOf: (value: T) => number = () => 1): ScanCache<T> {
      /** The one that was used last comes last. */
      const slots = new Map<string, CacheSlot<T>>();
      caches.push(slots);
      return async (key, load) => {
        // The slot is taken before the load, so that a value which is dropped while it loads is not kept either.
        const slot = slots.get(key) ?? {};
        slots.delete(key);
        slots.set(key, slot);
        if (slot.kept !== undefined) return slot.kept.value;
        const value = await load().catch((error: unknown) => {
          slots.delete(key);
          throw error;
        });
        slot.kept = { value, size: sizeOf(value) };
        evictOldest(slots, maxSize);
        return value;
      };
    },
    close: async () => sweeper?.stop(),
  };
}

function evictOldest(slots: Map<string, CacheSlot<unknown>>, maxSize: number): void {
  let size = slots.values().reduce((sum, { kept }) => sum + (kept?.size ?? 0), 0);
  for (const [key, { kept }] of slots) {
    if (size <= maxSize) return;
    if (kept === undefined) continue;
    slots.delete(key);
    size -= kept.size;
  }
}
