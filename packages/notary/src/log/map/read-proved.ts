/** Reads entries from an untrusted store, and proves each against a head that the process trusts. */
import {
  AttestryError,
  checkConsistency,
  checkInclusion,
  createFrontier,
  equalBytes,
  frontierNodes,
  isAttestryError,
  leafHash,
} from "@attestry/core";
import { alwaysAwaited, inChunks, yieldToRequests } from "@attestry/platform/internal/system";
import type { LogReader, TileSource } from "../log-reader.ts";
import type { CoveredTree } from "./map-file.ts";

export interface ProofSource {
  readonly store: TileSource;
  readonly reader: LogReader;
}

/** Consecutive entries, and the tree that ends with them. */
export interface EntryRun {
  readonly from: number;
  readonly entries: readonly Uint8Array[];
  readonly covered: CoveredTree;
}

/** Entries that are read and proved together. */
const runLength = 2048;

/**
 * The entries from `from` to the end of the head's tree.
 * @throws FATAL_CORRUPT at the first run that is not part of the head's tree; UNAVAILABLE_STORAGE
 */
export async function* readProvedRuns(source: ProofSource, from: number, head: CoveredTree): AsyncGenerator<EntryRun> {
  if (from >= head.size) return;
  const frontier = createFrontier(from, from === 0 ? [] : frontierNodes(from, await source.reader.readNodes([], from)));
  while (frontier.size < head.size) {
    const start = frontier.size;
    if (start > from) await yieldToRequests(alwaysAwaited); // the caller may hold the map's lock
    const end = Math.min(head.size, start + runLength);
    const entries = await source.store.readEntries(start, end);
    for await (const chunk of inChunks(entries, 256, alwaysAwaited))
      for (const entry of chunk) frontier.append(leafHash(entry));
    const covered = { size: frontier.size, rootHash: frontier.root() };
    if (covered.size !== end || !(await isTreePrefix(source, covered, head)))
      throw damagedError(`An entry from ${start} to ${end - 1}`);
    yield { from: start, entries, covered };
  }
}

/** Whether the head's tree begins with the earlier one. */
export async function isTreePrefix({ reader }: ProofSource, earlier: CoveredTree, head: CoveredTree): Promise<boolean> {
  if (earlier.size === 0) return true;
  if (earlier.size >= head.size) return earlier.size === head.size && equalBytes(earlier.rootHash, head.rootHash);
  const path = await reader.consistencyPath(earlier.size, head.size);
  return passes(() =>
    checkConsistency({ size1: earlier.size, root1: earlier.rootHash, size2: head.size, root2: head.rootHash, path }),
  );
}

/** One entry of the head's tree. @throws MALFORMED_REQUEST if it has no such index; FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function readProvedEntry(
  { store, reader }: ProofSource,
  index: number,
  head: CoveredTree,
): Promise<Uint8Array> {
  if (!(index >= 0 && index < head.size))
    throw new AttestryError("MALFORMED_REQUEST", `The log has no entry ${index}.`);
  const [[entry], path] = await Promise.all([
    store.readEntries(index, index + 1),
    reader.inclusionPath(index, head.size),
  ]);
  const proof = { index, size: head.size, path, root: head.rootHash };
  if (entry !== undefined && passes(() => checkInclusion({ ...proof, leafHash: leafHash(entry) }))) return entry;
  throw damagedError(`Entry ${index}`);
}

function passes(check: () => void): boolean {
  try {
    check();
    return true;
  } catch (error) {
    if (isAttestryError(error)) return false;
    throw error;
  }
}

function damagedError(description: string): AttestryError {
  return new AttestryError(
    "FATAL_CORRUPT",
    `${description} is damaged: it is not what the log signed. Run attestry audit.`,
  );
}
