/** Reports for many entries whether later statements may refer to them, without building their proofs. */

import { encodeHex } from "@attestry/core";
import type { EntryState } from "@attestry/core/client";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { Freshness } from "./freshness.ts";
import { type DigestIndex, digestIndexKeyOf } from "./map/digest-index.ts";
import type { ProvedEntries } from "./proved-entries.ts";

interface EntryStateDeps {
  readonly entries: ProvedEntries;
  readonly digestIndex: DigestIndex;
  readonly freshness: Freshness;
  currentSize(): number;
}

/**
 * The number of entries that are read concurrently. It is low, so that one request leaves the other database
 * connections free for registrations.
 */
const concurrency = 4;

/**
 * Returns the entries' states in the given order. Indexes from `currentSize()` on are left out.
 * @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT
 */
export async function readEntryStates(
  { entries, digestIndex, freshness, currentSize }: EntryStateDeps,
  indexes: readonly number[],
): Promise<EntryState[]> {
  const behindReason = await freshness.checkBehind();
  const stateOf = async (index: number): Promise<EntryState[]> => {
    if (index >= currentSize()) return [];
    const entry = await entries.read(index);
    const isUnknown = (behindReason ?? (await freshness.findUnknownReason(entry))) !== undefined;
    const hasLater = isUnknown || (await entries.findLaterEntries(entry.statement)).length > 0;
    const contentKey = digestIndexKeyOf(entry.statement.digest, entry.statement.issuer);
    const hasEarlier = (await digestIndex.lookUp(contentKey, { from: 0, to: index, limit: 1 })).length > 0;
    return [{ index, leafHash: encodeHex(entry.leafHash), hasLater, ...(hasEarlier && { hasEarlier }) }];
  };
  return (await mapConcurrently(indexes, concurrency, stateOf)).flat();
}
