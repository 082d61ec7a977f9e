/** Builds a log's map again from its entries, and compares it with each root that the log has stated. */
import { equalBytes } from "../bytes.ts";
import { addEntries, createMatcher, parseIfStatement } from "./derive-map.ts";
import { mapRootKind, readStatedRoot, type StatedRoot } from "./root-statement.ts";
import type { StateMap } from "./state-map.ts";

export interface ComparedRoot {
  readonly index: number;
  readonly stated: StatedRoot;
  /** The root that follows from the entries. */
  readonly derived: Uint8Array;
  readonly isSame: boolean;
}

const mayStateRoot = createMatcher(mapRootKind.contentType);

/**
 * Adds the log's next entries to the map.
 * @param logKeys thumbprints of the log's receipt keys, also earlier ones
 */
export function addAndCompare(
  map: StateMap,
  from: number,
  entries: readonly Uint8Array[],
  logKeys: readonly Uint8Array[],
): ComparedRoot[] {
  const comparisons: ComparedRoot[] = [];
  let addedCount = 0;
  for (const [offset, entry] of entries.entries()) {
    const index = from + offset;
    const statement = mayStateRoot(entry) ? parseIfStatement(entry) : undefined;
    const statedRoot = statement && readStatedRoot(statement, index, logKeys);
    if (statedRoot !== undefined) {
      addEntries(map, from + addedCount, entries.slice(addedCount, offset));
      addedCount = offset;
      const derivedRoot = map.root();
      comparisons.push({
        index,
        stated: statedRoot,
        derived: derivedRoot,
        isSame: equalBytes(derivedRoot, statedRoot.root),
      });
    }
  }
  addEntries(map, from + addedCount, entries.slice(addedCount));
  return comparisons;
}
