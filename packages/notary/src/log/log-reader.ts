/**
 * Proofs and tiles from a store. The inner nodes of a tile are computed on first use and cached, so the proofs of a
 * batch share the work (RFC 9162 §2.1.3, §2.1.4; C2SP tlog-tiles v0.1.0).
 */

import {
  AttestryError,
  fullWidth,
  hashLength,
  nodeHash,
  proveConsistency,
  type ReadNode,
  tileWidth,
} from "@attestry/core";
import { LRUCache } from "lru-cache";
import type { LogStore } from "./store/log-store.ts";

export interface LogReader {
  /** The inclusion proof of an entry in the tree of `size` leaves, from the leaf's sibling up. */
  inclusionPath(index: number, size: number): Promise<Uint8Array[]>;
  /** As `inclusionPath`, for many entries of one tree. */
  inclusionPaths(indexes: readonly number[], size: number): Promise<Uint8Array[][]>;
  consistencyPath(size1: number, size2: number): Promise<Uint8Array[]>;
  /** The siblings along the paths of these leaves, and the tree's right edge. */
  readNodes(indexes: readonly number[], size: number): Promise<ReadNode>;
  /** Empties the cache. */
  clearCache(): void;
}

/** The part of a store that proofs need. */
export type TileSource = Pick<LogStore, "readTile" | "readEntries">;

/**
 * Caches up to `cacheSize` tiles, some 17 kB each. Every method rejects with MALFORMED_REQUEST for an index or size
 * that the tree does not have, and with FATAL_CORRUPT when a stored tile is missing.
 */
export function createLogReader(store: TileSource, cacheSize = 256): LogReader {
  const cache = new LRUCache<string, HashedTile>({ max: cacheSize });

  async function loadTile(level: number, index: number, width: number): Promise<HashedTile> {
    const key = `${level}/${index}`;
    const cached = cache.get(key);
    cache.delete(key);
    const tile = cached !== undefined && cached.width >= width ? cached : await readTile(level, index, width, cached);
    cache.set(key, tile);
    return tile;
  }

  async function readTile(level: number, index: number, width: number, cachedTile?: HashedTile): Promise<HashedTile> {
    const hashes = await store.readTile(level, index);
    if (hashes !== undefined && hashes.length >= width * hashLength) {
      // The known nodes stay valid: a tile only grows.
      return { width: hashes.length / hashLength, hashes, nodes: cachedTile?.nodes ?? newNodes() };
    }
    const message = `The tile at level ${level}, index ${index} is missing or too narrow. Run attestry audit.`;
    throw new AttestryError("FATAL_CORRUPT", message, { data: { level, index } });
  }

  async function readNodes(indexes: readonly number[], size: number): Promise<ReadNode> {
    const tiles: Map<number, HashedTile>[] = []; // by level
    for (const [level, tileIndexes] of tilesAlongPaths([...indexes, size - 1], size).entries()) {
      const levelTiles = new Map<number, HashedTile>();
      for (const index of tileIndexes)
        levelTiles.set(index, await loadTile(level, index, tileWidth(level, index, size)));
      tiles.push(levelTiles);
    }
    return (level: number, index: number): Uint8Array => {
      const height = level % tileHeight;
      const nodesPerRow = 2 ** (tileHeight - height);
      const tile = tiles[(level - height) / tileHeight]?.get(Math.floor(index / nodesPerRow));
      if (tile === undefined)
        throw new AttestryError("FATAL_INTERNAL", `There is no tile for node ${index} at level ${level}.`);
      return nodeOf(tile, height, index % nodesPerRow);
    };
  }

  async function inclusionPaths(indexes: readonly number[], size: number): Promise<Uint8Array[][]> {
    checkRange(indexes.every((index) => isSize(index) && index < size) && isSize(size));
    const read = await readNodes(indexes, size);
    const edges = rightEdges(size, read);
    const readSibling = createSiblingReader(size, read, edges);
    return indexes.map((index) => pathOf(index, size, readSibling));
  }

  return {
    inclusionPath: async (index, size) => (await inclusionPaths([index], size))[0] ?? [],
    inclusionPaths,
    async consistencyPath(size1: number, size2: number): Promise<Uint8Array[]> {
      checkRange(isSize(size1) && isSize(size2) && size1 <= size2);
      if (size1 === 0 || size1 === size2) return [];
      return proveConsistency(size1, size2, await readNodes([size1 - 1], size2));
    },
    readNodes,
    clearCache: () => cache.clear(),
  };
}

const tileHeight = 8;

/** A tile's hashes and the nodes above them. */
interface HashedTile {
  readonly width: number;
  readonly hashes: Uint8Array;
  readonly nodes: InnerNodes;
}

/**
 * A tile's inner nodes, in heap order: 1 is the tile's root, 2 and 3 are its children. They share one buffer, since
 * tens of thousands of nodes are cached.
 */
interface InnerNodes {
  readonly hashes: Uint8Array;
  /** 1 for each node that is computed. */
  readonly isComputed: Uint8Array;
}

const newNodes = (): InnerNodes => ({
  hashes: new Uint8Array(fullWidth * hashLength),
  isComputed: new Uint8Array(fullWidth),
});

function nodeOf(tile: HashedTile, height: number, nodeIndex: number): Uint8Array {
  if (height === 0) return tile.hashes.subarray(nodeIndex * hashLength, (nodeIndex + 1) * hashLength);
  const position = 2 ** (tileHeight - height) + nodeIndex;
  const { hashes, isComputed } = tile.nodes;
  const node = hashes.subarray(position * hashLength, (position + 1) * hashLength);
  if (isComputed[position] !== 1) {
    node.set(nodeHash(nodeOf(tile, height - 1, 2 * nodeIndex), nodeOf(tile, height - 1, 2 * nodeIndex + 1)));
    isComputed[position] = 1;
  }
  return node;
}

/**
 * The tiles above the given leaves, by level. A node's sibling is in its tile, as is the last complete node of a level.
 */
function tilesAlongPaths(indexes: readonly number[], size: number): number[][] {
  const tiles: number[][] = [];
  let tileIndexes = indexes;
  for (let level = 0; fullWidth ** level <= size; level++) {
    tileIndexes = [...new Set(tileIndexes.map((index) => Math.floor(index / fullWidth)))];
    tiles.push(tileIndexes.filter((index) => tileWidth(level, index, size) > 0));
  }
  return tiles;
}

/**
 * For each level, the hash of the leaves to the right of its last complete node. All proofs of that size share them.
 */
function rightEdges(size: number, read: ReadNode): (Uint8Array | undefined)[] {
  const edges: (Uint8Array | undefined)[] = [undefined];
  for (let level = 0, completeCount = size; completeCount > 0; level++, completeCount = Math.floor(completeCount / 2)) {
    const edgeHash = edges[level];
    if (completeCount % 2 === 0) edges.push(edgeHash);
    else {
      const node = read(level, completeCount - 1);
      edges.push(edgeHash === undefined ? node : nodeHash(node, edgeHash));
    }
  }
  return edges;
}

type ReadSibling = (level: number, nodeIndex: number) => Uint8Array | undefined;

/**
 * Returns a function that gives the sibling of a node: a complete node, the right edge, or undefined. Neighbouring
 * entries share most siblings, so the last one of each level is cached.
 */
function createSiblingReader(size: number, read: ReadNode, edges: readonly (Uint8Array | undefined)[]): ReadSibling {
  const lastSiblings: { readonly nodeIndex: number; readonly hash: Uint8Array | undefined }[] = [];
  return (level, nodeIndex) => {
    const cached = lastSiblings[level];
    if (cached?.nodeIndex === nodeIndex) return cached.hash;
    const sibling = nodeIndex % 2 === 0 ? nodeIndex + 1 : nodeIndex - 1;
    const completeCount = Math.floor(size / 2 ** level);
    let hash: Uint8Array | undefined;
    if (sibling < completeCount) hash = read(level, sibling);
    else if (sibling === completeCount) hash = edges[level];
    lastSiblings[level] = { nodeIndex, hash };
    return hash;
  };
}

/** RFC 9162 §2.1.3.1, from the leaf up. */
function pathOf(index: number, size: number, readSibling: ReadSibling): Uint8Array[] {
  const path: Uint8Array[] = [];
  for (let level = 0, nodeIndex = index; 2 ** level < size; level++, nodeIndex = Math.floor(nodeIndex / 2)) {
    const hash = readSibling(level, nodeIndex);
    if (hash !== undefined) path.push(hash);
  }
  return path;
}

function isSize(n: number): boolean {
  return Number.isSafeInteger(n) && n >= 0;
}

function checkRange(isInRange: boolean): void {
  if (!isInRange) throw new AttestryError("MALFORMED_REQUEST", "The log has no such index or size.");
}
