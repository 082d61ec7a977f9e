/** The growing right edge of the log's tree: loaded from the store, checked, and extended by one batch at a time. */
import {
  AttestryError,
  createFrontier,
  encodeHex,
  equalBytes,
  frontierNodes,
  fullWidth,
  hashLength,
  leafHash,
} from "@attestry/core";
import { createLogReader } from "./log-reader.ts";
import type { CurrentHead, LogStore, Tile } from "./store/log-store.ts";

/**
 * The state that appending needs: the roots of the complete subtrees, and for each level the hashes of its unfinished
 * tile.
 */
export interface TreeEdge {
  readonly size: number;
  readonly rootHash: Uint8Array;
  readonly subtreeRoots: readonly Uint8Array[];
  readonly partialTiles: readonly Uint8Array[];
}

export interface LoadedTree {
  readonly tree: TreeEdge;
  readonly head: CurrentHead | undefined;
}

/**
 * Loads the newest head and the tiles at the tree's right edge; the cost does not depend on the log's size.
 * @throws FATAL_CORRUPT when the tiles do not lead to the head's root hash, or the last entry is not the last leaf
 */
export async function loadTree(store: LogStore): Promise<LoadedTree> {
  const head = await store.readHead();
  const size = head?.size ?? 0;
  const subtreeRoots = size === 0 ? [] : frontierNodes(size, await createLogReader(store).readNodes([], size));
  const rootHash = createFrontier(size, subtreeRoots).root();
  if (head !== undefined && !equalBytes(rootHash, head.rootHash)) {
    const data = { size, expected: encodeHex(head.rootHash), found: encodeHex(rootHash) };
    throw createCorruptError(`The tiles do not lead to the root hash of the head at size ${size}.`, data);
  }
  const tree = { size, rootHash, subtreeRoots, partialTiles: await readPartialTiles(store, size) };
  if (size > 0) await checkLastEntry(store, tree);
  return { tree, head };
}

async function readPartialTiles(store: LogStore, size: number): Promise<Uint8Array[]> {
  const partialTiles: Uint8Array[] = [];
  for (let count = size; count > 0; count = Math.floor(count / fullWidth)) {
    const hashes =
      count % fullWidth === 0 ? undefined : await store.readTile(partialTiles.length, Math.floor(count / fullWidth));
    partialTiles.push((hashes ?? new Uint8Array()).subarray(0, (count % fullWidth) * hashLength));
  }
  return partialTiles;
}

async function checkLastEntry(store: LogStore, { size }: TreeEdge): Promise<void> {
  const index = size - 1;
  const [entry] = await store.readEntries(index, size);
  const readNode = await createLogReader(store).readNodes([index], size);
  if (entry !== undefined && equalBytes(leafHash(entry), readNode(0, index))) return;
  throw createCorruptError(`Entry ${index} does not match the tree.`, { index });
}

/** The tree with these leaves added, and every tile that changes. The given tree is not modified. */
export function growTree(tree: TreeEdge, leafHashes: readonly Uint8Array[]): { tree: TreeEdge; tiles: Tile[] } {
  const frontier = createFrontier(tree.size, tree.subtreeRoots);
  const addedByLevel: Uint8Array[][] = [];
  for (const hash of leafHashes) {
    frontier.append(hash, (level, _index, node) => {
      if (level % 8 !== 0) return;
      addedByLevel[level / 8] ??= [];
      addedByLevel[level / 8]?.push(node);
    });
  }
  const partialTiles = [...tree.partialTiles];
  const tiles = addedByLevel.flatMap((hashes, level) => {
    const levelTiles = splitIntoTiles(
      level,
      Math.floor(tree.size / fullWidth ** level),
      partialTiles[level] ?? new Uint8Array(),
      hashes,
    );
    const lastTileHashes = levelTiles.at(-1)?.hashes;
    partialTiles[level] =
      lastTileHashes === undefined || lastTileHashes.length === fullWidth * hashLength
        ? new Uint8Array()
        : lastTileHashes;
    return levelTiles;
  });
  return {
    tree: { size: frontier.size, rootHash: frontier.root(), subtreeRoots: frontier.nodes, partialTiles },
    tiles,
  };
}

/**
 * Appends `addedHashes` to a level's unfinished tile, and splits the result into tiles. `count` is the number of hashes that
 * the level had before.
 */
function splitIntoTiles(
  level: number,
  count: number,
  partialTile: Uint8Array,
  addedHashes: readonly Uint8Array[],
): Tile[] {
  const firstTileIndex = Math.floor(count / fullWidth);
  const hashes = new Uint8Array(partialTile.length + addedHashes.length * hashLength);
  hashes.set(partialTile);
  addedHashes.forEach((hash, position) => {
    hashes.set(hash, partialTile.length + position * hashLength);
  });
  const tileBytes = fullWidth * hashLength;
  return Array.from({ length: Math.ceil(hashes.length / tileBytes) }, (_, position) => ({
    level,
    index: firstTileIndex + position,
    hashes: hashes.slice(position * tileBytes, (position + 1) * tileBytes),
  }));
}

function createCorruptError(message: string, data: Record<string, unknown>): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `${message} Run attestry audit.`, { data });
}
