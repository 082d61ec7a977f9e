/**
 * Finds the entries that have all of several look-up keys, newest first. Each key skips ahead to the other keys' next
 * entry (a leapfrog join), so the work depends on the rarest key, whichever that is.
 */
import type { LogStore } from "./store/log-store.ts";

export interface CandidateCursor {
  /** The next index; undefined at the end, and when the limit of work is reached. */
  next(): Promise<number | undefined>;
  /** All candidates at or above this index have been returned. */
  readonly beforeIndex: number;
}

export interface CandidateRange {
  readonly from: number;
  /** First index after the range. */
  readonly to: number;
  /** How many candidates the caller expects to take. */
  readonly limit: number;
}

/** Maximum look-ups per search, so that a search for frequent keys without a common entry does not delay other work. */
const maxLookUps = 200;
/** The number of rows that each look-up of a key reads, after its first look-up. */
const batchSize = 256;

/** Without keys, every index of the range is a candidate. */
export function findCandidates(
  store: Pick<LogStore, "lookUp">,
  keys: readonly Uint8Array[],
  { from, to, limit }: CandidateRange,
): CandidateCursor {
  let beforeIndex = to;
  let lookUpCount = 0;

  /** A function that returns the key's newest index below `beforeIndex`, or `from - 1` if there is none. */
  function createCursor(key: Uint8Array): () => Promise<number> {
    let rows: number[] = []; // oldest first
    let nextLimit = limit;
    let hasMore = true;
    return async () => {
      while ((rows.at(-1) ?? -1) >= beforeIndex) rows.pop();
      if (rows.length === 0 && hasMore) {
        rows = (await store.lookUp(key, { from, to: beforeIndex, limit: nextLimit, order: "descending" })).reverse();
        hasMore = rows.length === nextLimit;
        nextLimit = batchSize;
        lookUpCount += 1;
      }
      return rows.at(-1) ?? from - 1;
    };
  }

  const cursors = keys.map(createCursor);
  return {
    get beforeIndex(): number {
      return beforeIndex;
    },
    async next(): Promise<number | undefined> {
      while (beforeIndex > from && lookUpCount < maxLookUps) {
        const start = beforeIndex;
        for (const nextIndex of cursors)
          if (beforeIndex > from) beforeIndex = Math.min(beforeIndex, (await nextIndex()) + 1);
        if (beforeIndex === start) return --beforeIndex;
      }
      return undefined;
    },
  };
}

/** @param indexes newest first */
export function createCandidateCursor(indexes: readonly number[], { from, to }: CandidateRange): CandidateCursor {
  const remaining = indexes.filter((index) => index >= from && index < to).reverse();
  return {
    get beforeIndex(): number {
      return (remaining.at(-1) ?? from - 1) + 1;
    },
    next: async () => remaining.pop(),
  };
}
