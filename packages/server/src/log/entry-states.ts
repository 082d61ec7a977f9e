/** Tells of many entries whether later statements may be about them, without building their proofs. */
import { encodeHex, entryHashes } from "@attestry/core";
import type { EntryState } from "@attestry/core/client";
import { targetKey } from "./look-up-keys.ts";
import { readEntry } from "./search.ts";
import type { LogStore } from "./store/log-store.ts";

/** Few, so that one request leaves a database's other connections to registrations. */
const atOnce = 4;

/** In the given order; indexes from `size` on are left out. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
export async function readEntryStates(
  store: LogStore,
  indexes: readonly number[],
  size: number,
): Promise<EntryState[]> {
  const range = { from: 0, to: size, limit: 1, order: "descending" } as const;
  const stateOf = async (index: number): Promise<EntryState[]> => {
    const entry = index < size ? await readEntry(store, index) : undefined;
    if (entry === undefined) return [];
    const later = await Promise.all(entryHashes(entry.statement).map((hash) => store.lookUp(targetKey(hash), range)));
    return [{ index, leafHash: encodeHex(entry.leafHash), hasLater: later.flat().length > 0 }];
  };
  const states: EntryState[] = [];
  for (let at = 0; at < indexes.length; at += atOnce)
    states.push(...(await Promise.all(indexes.slice(at, at + atOnce).map(stateOf))).flat());
  return states;
}
