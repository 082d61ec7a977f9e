/**
 * The map of current state, over a store of buckets. A change rewrites one bucket and hashes nothing; the tree is
 * hashed when a root is wanted, and only where it changed.
 */
import { equalBytes } from "../bytes.ts";
import { bucketBits, bucketCount, bucketOf, findValue, hashBucket, pathInBucket, withValue } from "./map-bucket.ts";
import { type Branch, bitAt, emptyMapRoot, hashMapNode, keyLength, type MapPath } from "./map-tree.ts";

/** Storage for a map's buckets. The map trusts it, so a store on an untrusted disk must verify what it reads. */
export interface BucketStore {
  /** Whether the bucket was ever written. */
  has(bucket: number): boolean;
  /** No bytes for a bucket that was never written. */
  read(bucket: number): Uint8Array;
  /** Also forgets the bucket's hash. */
  write(bucket: number, bytes: Uint8Array): void;
  /** The hash of its subtree, if it was stored since the last write. */
  readHash(bucket: number): Uint8Array | undefined;
  writeHash(bucket: number, hash: Uint8Array): void;
}

export interface MapReader {
  /** @param key 32 bytes */
  get(key: Uint8Array): Uint8Array | undefined;
}

/** The map as it was at one moment. */
export interface MapSnapshot extends MapReader {
  readonly root: Uint8Array;
  prove(key: Uint8Array): MapPath;
  /** The map remembers earlier values for a snapshot until this is called. Nothing may be read afterwards. */
  release(): void;
}

export interface StateMap extends MapReader {
  set(key: Uint8Array, value: Uint8Array): void;
  /** Hashes up to that many changed buckets ahead of `snapshot`, for callers that must not block. True when none is left. */
  hashAhead(limit: number): boolean;
  root(): Uint8Array;
  snapshot(): MapSnapshot;
}

/** For each bucket that changed after a snapshot: the values that its changed keys had at the snapshot. */
type UndoLog = Map<number, { readonly key: Uint8Array; readonly value: Uint8Array | undefined }[]>;

export function createStateMap(store: BucketStore = createMemoryBuckets()): StateMap {
  const undoLogs = new Set<UndoLog>();

  function hashOf(bucket: number): Uint8Array {
    const cachedHash = store.readHash(bucket);
    if (cachedHash !== undefined) return cachedHash;
    const hash = hashBucket(store.read(bucket));
    store.writeHash(bucket, hash);
    return hash;
  }

  let topLevels: TopLevels | undefined; // built when a root is first requested
  const changedBuckets = new Set<number>();
  let cursor = 0; // where `hashAhead` continues, so that it does not pass the hashed buckets again in each call

  function refreshTopLevels(): TopLevels {
    const buckets =
      topLevels === undefined
        ? Array.from({ length: bucketCount }, (_, bucket) => bucket).filter((bucket) => store.has(bucket))
        : [...changedBuckets];
    const hashes = buckets.map(hashOf); // done first, since it may throw
    topLevels ??= { hashes: new Uint8Array(2 * bucketCount * keyLength), isUsed: new Uint8Array(2 * bucketCount) };
    updateTopLevels(topLevels, buckets, hashes);
    changedBuckets.clear();
    return topLevels;
  }

  return {
    get: (key) => findValue(store.read(bucketOf(key)), key),
    set(key, value) {
      const bucketIndex = bucketOf(key);
      const bucket = store.read(bucketIndex);
      for (const undo of undoLogs) {
        const changes = undo.get(bucketIndex) ?? [];
        undo.set(bucketIndex, changes);
        if (!changes.some((change) => equalBytes(change.key, key)))
          changes.push({ key: key.slice(), value: findValue(bucket, key)?.slice() });
      }
      store.write(bucketIndex, withValue(bucket, key, value));
      changedBuckets.add(bucketIndex);
    },
    hashAhead(limit) {
      for (let visited = 0, remaining = limit; visited < bucketCount; visited++, cursor = (cursor + 1) % bucketCount) {
        if (!store.has(cursor) || store.readHash(cursor) !== undefined) continue;
        if (remaining-- === 0) return false;
        hashOf(cursor);
      }
      return true;
    },
    root: () => rootOf(refreshTopLevels()),
    snapshot() {
      const { hashes, isUsed } = refreshTopLevels();
      const frozenLevels = { hashes: hashes.slice(), isUsed: isUsed.slice() };
      const undo: UndoLog = new Map();
      undoLogs.add(undo);
      const readBucket = (bucket: number): Uint8Array =>
        (undo.get(bucket) ?? []).reduce((bytes, { key, value }) => withValue(bytes, key, value), store.read(bucket));
      return {
        root: rootOf(frozenLevels),
        get: (key) => findValue(readBucket(bucketOf(key)), key),
        prove: (key) => prove(frozenLevels, readBucket, key),
        release: () => void undoLogs.delete(undo),
      };
    },
  };
}

/** The hashes of the buckets and above them, in heap order: 1 is the root, 2 and 3 are its children. */
interface TopLevels {
  readonly hashes: Uint8Array;
  readonly isUsed: Uint8Array;
}

/** The node's hash; undefined if its subtree has no leaves. */
function nodeOf({ hashes, isUsed }: TopLevels, node: number): Uint8Array | undefined {
  return isUsed[node] ? hashes.subarray(node * keyLength, (node + 1) * keyLength) : undefined;
}

function rootOf(topLevels: TopLevels): Uint8Array {
  return nodeOf(topLevels, 1)?.slice() ?? emptyMapRoot;
}

/** Sets these buckets' hashes, and computes the nodes above them again. */
function updateTopLevels(topLevels: TopLevels, buckets: readonly number[], hashes: readonly Uint8Array[]): void {
  const put = (node: number, hash: Uint8Array): number => {
    topLevels.hashes.set(hash, node * keyLength);
    topLevels.isUsed[node] = 1;
    return node >> 1;
  };
  let parents = buckets.map((bucket, index) => put(bucketCount + bucket, hashes[index] as Uint8Array));
  for (let position = bucketBits - 1; position >= 0; position--)
    parents = [...new Set(parents)].map((node) => {
      const left = nodeOf(topLevels, 2 * node);
      const right = nodeOf(topLevels, 2 * node + 1);
      return put(node, left && right ? hashMapNode(position, left, right) : ((left ?? right) as Uint8Array));
    });
}

function prove(topLevels: TopLevels, readBucket: (bucket: number) => Uint8Array, key: Uint8Array): MapPath {
  if (nodeOf(topLevels, 1) === undefined) return { leaf: undefined, branches: [] };
  const upperBranches: Branch[] = [];
  let node = 1;
  for (let position = 0; position < bucketBits; position++) {
    const keySideChild = 2 * node + bitAt(key, position);
    node = nodeOf(topLevels, keySideChild) === undefined ? keySideChild ^ 1 : keySideChild;
    const sibling = nodeOf(topLevels, node ^ 1);
    if (sibling !== undefined) upperBranches.unshift({ position, sibling });
  }
  const { leaf, branches } = pathInBucket(readBucket(node - bucketCount), key);
  return { leaf, branches: [...branches, ...upperBranches] };
}

function createMemoryBuckets(): BucketStore {
  const buckets = new Map<number, Uint8Array>();
  const hashes = new Map<number, Uint8Array>();
  return {
    has: (bucket) => buckets.has(bucket),
    read: (bucket) => buckets.get(bucket) ?? new Uint8Array(),
    write(bucket, bytes) {
      buckets.set(bucket, bytes);
      hashes.delete(bucket);
    },
    readHash: (bucket) => hashes.get(bucket),
    writeHash: (bucket, hash) => void hashes.set(bucket, hash),
  };
}
