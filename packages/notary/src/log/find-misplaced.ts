/** Checks the stored indexes of statements that are registered again, so that no receipt is for another entry. */
import { AttestryError, equalBytes, rootFromInclusion } from "@attestry/core";
import type { LogReader } from "./log-reader.ts";
import type { AdmittedEntry, Head } from "./store/log-store.ts";

/**
 * @param seenIndexes the result of `LogStore.findDuplicates` for the entries
 * @returns an error for each position in `entries` whose statement the tree does not have at that index
 */
export async function findMisplaced(
  reader: LogReader,
  entries: readonly AdmittedEntry[],
  seenIndexes: readonly (number | undefined)[],
  { size, rootHash }: Pick<Head, "size" | "rootHash">,
): Promise<Map<number, AttestryError>> {
  const errorsByPosition = new Map<number, AttestryError>();
  if (seenIndexes.every((index) => index === undefined)) return errorsByPosition;
  const indexesInTree = seenIndexes.filter(
    (index): index is number => index !== undefined && index >= 0 && index < size,
  );
  const inclusionPaths = indexesInTree.length === 0 ? [] : await reader.inclusionPaths(indexesInTree, size);
  const paths = new Map(indexesInTree.map((index, position) => [index, inclusionPaths[position]]));
  for (const [position, index] of seenIndexes.entries()) {
    if (index === undefined) continue;
    const path = paths.get(index);
    const { leafHash } = entries[position] as AdmittedEntry;
    if (path !== undefined && equalBytes(rootFromInclusion({ index, size, leafHash, path }), rootHash)) continue;
    const message = `The notary's storage has this statement as entry ${index}, and its log does not. Run attestry audit.`;
    errorsByPosition.set(position, new AttestryError("FATAL_CORRUPT", message));
    reader.clearCache();
  }
  return errorsByPosition;
}
