/** Finds out whether ranges of a file share a byte. Ranges that adjoin are joined, so an ordinary video needs few. */

export interface OverlapFinder {
  /** Adds the bytes from `from` up to `to`. */
  add(from: number, to: number): void;
  hasOverlap(): boolean;
}

export function createOverlapFinder(): OverlapFinder {
  const starts: number[] = [];
  const ends: number[] = [];
  return {
    add(from, to) {
      if (to <= from) return;
      if (ends.at(-1) === from) ends.pop();
      else starts.push(from);
      ends.push(to);
    },
    hasOverlap() {
      // Ranges are disjoint exactly if their starts and ends, each sorted by itself, alternate.
      const sortedEnds = Float64Array.from(ends).sort();
      return Float64Array.from(starts)
        .sort()
        .some((start, index) => start < (sortedEnds[index - 1] ?? Number.NEGATIVE_INFINITY));
    },
  };
}
