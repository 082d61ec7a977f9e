/** Tiles and entry bundles (C2SP tlog-tiles), proved against a head before they are served. */
import {
  AttestryError,
  concatBytes,
  encodeEntryBundle,
  equalBytes,
  expandTile,
  fullWidth,
  hashLength,
  leafHash,
  nodeFromTile,
  proveInclusion,
  type ReadNode,
  rootFromInclusion,
  type TileAddress,
  tileWidth,
} from "@attestry/core";
import type { ProofSource } from "./map/read-proved.ts";
import type { Head } from "./store/log-store.ts";

const tileHeight = 8;

/** Undefined when the tree is too small for the address. @throws FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function readProvedTile(
  source: ProofSource,
  { kind, level, index, width }: TileAddress,
  head: Head,
): Promise<Uint8Array | undefined> {
  if (width > tileWidth(level, index, head.size)) return undefined;
  const hashes = (await readHashes(source, level, index, head)).subarray(0, width * hashLength);
  if (kind === "tile") return hashes;
  const entries = await source.store.readEntries(index * fullWidth, index * fullWidth + width);
  if (equalBytes(concatBytes(...entries.map(leafHash)), hashes)) return encodeEntryBundle(entries);
  throw damagedError(`An entry of bundle ${index}`);
}

/** One proof checks the whole tile, since the path from its first hash to the root depends on all its other hashes. */
async function readHashes(
  { reader }: ProofSource,
  level: number,
  index: number,
  { size, rootHash }: Head,
): Promise<Uint8Array> {
  const height = level * tileHeight;
  const firstHashIndex = index * fullWidth;
  const leavesPerHash = fullWidth ** level;
  const readStored = await reader.readNodes([firstHashIndex * leavesPerHash], size);
  const row = Array.from({ length: tileWidth(level, index, size) }, (_, offset) =>
    readStored(height, firstHashIndex + offset),
  );
  const hashes = concatBytes(...row);
  const tile = expandTile(hashes);
  const read: ReadNode = (nodeLevel, nodeIndex) =>
    nodeLevel >= height &&
    nodeLevel < height + tileHeight &&
    Math.floor(nodeIndex / 2 ** (height + tileHeight - nodeLevel)) === index
      ? nodeFromTile(tile, nodeLevel, nodeIndex)
      : readStored(nodeLevel, nodeIndex);
  const path = proveInclusion(firstHashIndex * leavesPerHash, size, read).slice(height);
  const proof = {
    index: firstHashIndex,
    size: Math.ceil(size / leavesPerHash),
    leafHash: hashes.subarray(0, hashLength),
    path,
  };
  if (equalBytes(rootFromInclusion(proof), rootHash)) return hashes;
  reader.clearCache();
  throw damagedError(`The tile at level ${level}, index ${index}`);
}

function damagedError(description: string): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `${description} is not what the log signed. Run attestry audit.`);
}
