/**
 * The Merkle tree of docs/format/map.md, from a sorted list. A table's rows are grouped into buckets by the first 12
 * bits of their keys. Computing the root or a row's path needs only one bucket's rows in memory, plus the hashes of the
 * other buckets.
 */
import { emptyMapRoot, type MapPath } from "@attestry/core/map";
import { hasValidSalts, type Latin1Hash, mapValueOf, sha256, writeHash } from "./cells.ts";

/** The hash of a leaf or of a bucket. `key` is the leaf's key or the bucket's prefix, in hexadecimal. */
export interface Subtree {
  readonly key: string;
  readonly hash: Latin1Hash;
}

/** The number of hexadecimal digits in a key. */
export const keyHexLength = 64;
/** The number of hexadecimal digits in a bucket's prefix. */
export const prefixHexLength = 3;

/** Every bucket's prefix, in order. */
export const bucketPrefixes: readonly string[] = Array.from({ length: 16 ** prefixHexLength }, (_, index) =>
  index.toString(16).padStart(prefixHexLength, "0"),
);

const leafInput = Buffer.alloc(65);
const nodeInput = Buffer.alloc(66, 1);

function hashLeaf(key: string, value: Uint8Array): Latin1Hash {
  leafInput.write(key, 1, "hex");
  writeHash(leafInput, 33, sha256(value));
  return sha256(leafInput);
}

/** A row's key in the map, and its cells. */
export interface KeyedCells {
  readonly key: string;
  readonly cells: Buffer;
}

export function leafOf({ key, cells }: KeyedCells): Subtree {
  return { key, hash: hashLeaf(key, mapValueOf(cells)) };
}

/** The hash of a bucket with these rows, which are in order. An empty bucket has none. */
export function hashRows(rows: readonly KeyedCells[]): Latin1Hash | undefined {
  return rows.length === 0 ? undefined : hashSubtrees(rows.map(leafOf));
}

/** A bucket's hash, or `false` if a row's salts are not those that the hash covers. */
export type StoredHash = Latin1Hash | undefined | false;

export function hashStoredRows(rows: readonly KeyedCells[]): StoredHash {
  return rows.every(({ cells }) => hasValidSalts(cells)) && hashRows(rows);
}

/** The root hash over the subtrees with indexes from `from` up to `to`. The range must not be empty. */
export function hashSubtrees(subtrees: readonly Subtree[], from = 0, to: number = subtrees.length): Latin1Hash {
  if (to - from === 1) return (subtrees[from] as Subtree).hash;
  const { position, middle } = findSplit(subtrees, from, to);
  const left = hashSubtrees(subtrees, from, middle);
  const right = hashSubtrees(subtrees, middle, to);
  nodeInput[1] = position;
  writeHash(nodeInput, 2, left);
  writeHash(nodeInput, 34, right);
  return sha256(nodeInput);
}

/** The table's root hash, in hexadecimal. */
export function rootOf(buckets: readonly Subtree[]): string {
  const root = buckets.length === 0 ? Buffer.from(emptyMapRoot) : Buffer.from(hashSubtrees(buckets), "latin1");
  return root.toString("hex");
}

/** The Merkle path from the subtree that contains `key` up to the root of all `subtrees`, which are sorted. */
export function merklePathOf(subtrees: readonly Subtree[], key: string): MapPath["branches"] {
  const branches: MapPath["branches"][number][] = [];
  for (let [from, to] = [0, subtrees.length]; to - from > 1;) {
    const { position, middle } = findSplit(subtrees, from, to);
    const isLeft = bitAt(key, position) === 0;
    const sibling = isLeft ? hashSubtrees(subtrees, middle, to) : hashSubtrees(subtrees, from, middle);
    branches.unshift({ position, sibling: Buffer.from(sibling, "latin1") });
    [from, to] = isLeft ? [from, middle] : [middle, to];
  }
  return branches;
}

/** The position of the first bit in which the keys differ, and the index of the first key that has a 1 there. */
function findSplit(subtrees: readonly Subtree[], from: number, to: number): { position: number; middle: number } {
  const first = (subtrees[from] as Subtree).key;
  const last = (subtrees[to - 1] as Subtree).key;
  let digit = 0;
  while (digit < first.length && first.charCodeAt(digit) === last.charCodeAt(digit)) digit++;
  const position = 4 * digit + Math.clz32(digitAt(first, digit) ^ digitAt(last, digit)) - 28;
  let middle = from + 1;
  while (middle < to - 1 && bitAt((subtrees[middle] as Subtree).key, position) === 0) middle++;
  return { position, middle };
}

/** The value of a hexadecimal digit. */
export function digitAt(key: string, index: number): number {
  return digitOf(key.charCodeAt(index));
}

/** The value of a hexadecimal digit, given its character code. */
export function digitOf(code: number): number {
  return code > 57 ? code - 87 : code - 48;
}

function bitAt(key: string, position: number): number {
  return (digitAt(key, position >> 2) >> (3 - (position & 3))) & 1;
}
