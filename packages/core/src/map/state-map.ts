/**
 * The map of current state, over a store of buckets. A change rewrites one bucket and hashes nothing; the tree is
 * hashed when a root is wanted, and only where it changed.
 */
import { bucketBits, bucketCount, bucketOf, findValue, hashBucket, pathInBucket, withValue } from "./bucket.ts";
import { type Branch, bitAt, emptyMapRoot, hashMapNode, keyLength, type MapPath } from "./tree.ts";

/** Where a map keeps its buckets. The map believes it, so a store on an untrusted disk has to check what it reads. */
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
  snapshot(): MapSnapshot;
}

/** For each bucket that changed after a snapshot: its keys' earlier values, oldest change first. */
type Undo = Map<number, { readonly key: Uint8Array; readonly value: Uint8Array | undefined }[]>;

export function createStateMap(store: BucketStore = createMemoryBuckets()): StateMap {
  const undos = new Set<Undo>();

  function hashOf(bucket: number): Uint8Array {
    const known = store.readHash(bucket);
    if (known !== undefined) return known;
    const hash = hashBucket(store.read(bucket));
    store.writeHash(bucket, hash);
    return hash;
  }

  return {
    get: (key) => findValue(store.read(bucketOf(key)), key),
    set(key, value) {
      const number = bucketOf(key);
      const bucket = store.read(number);
      for (const undo of undos) {
        const changes = undo.get(number) ?? [];
        undo.set(number, changes);
        changes.push({ key: key.slice(), value: findValue(bucket, key)?.slice() });
      }
      store.write(number, withValue(bucket, key, value));
    },
    hashAhead(limit) {
      for (let bucket = 0, left = limit; bucket < bucketCount; bucket++) {
        if (!store.has(bucket) || store.readHash(bucket) !== undefined) continue;
        if (left-- === 0) return false;
        hashOf(bucket);
      }
      return true;
    },
    snapshot() {
      const top = hashTop((bucket) => (store.has(bucket) ? hashOf(bucket) : undefined));
      const undo: Undo = new Map();
      undos.add(undo);
      const read = (bucket: number): Uint8Array =>
        (undo.get(bucket) ?? []).reduceRight(
          (bytes, { key, value }) => withValue(bytes, key, value),
          store.read(bucket),
        );
      return {
        root: top(1)?.slice() ?? emptyMapRoot,
        get: (key) => findValue(read(bucketOf(key)), key),
        prove: (key) => prove(top, read, key),
        release: () => void undos.delete(undo),
      };
    },
  };
}

/** The hashes above the buckets, in heap order: 1 is the root, 2 and 3 are its children. Undefined without leaves. */
type Top = (node: number) => Uint8Array | undefined;

function hashTop(hashOf: (bucket: number) => Uint8Array | undefined): Top {
  const hashes = new Uint8Array(2 * bucketCount * keyLength);
  const isUsed = new Uint8Array(2 * bucketCount);
  const top: Top = (node) => (isUsed[node] ? hashes.subarray(node * keyLength, (node + 1) * keyLength) : undefined);
  const join = (node: number): Uint8Array | undefined => {
    const [left, right] = [top(2 * node), top(2 * node + 1)];
    return left && right ? hashMapNode(31 - Math.clz32(node), left, right) : (left ?? right);
  };
  for (let node = 2 * bucketCount - 1; node > 0; node--) {
    const hash = node >= bucketCount ? hashOf(node - bucketCount) : join(node);
    if (hash === undefined) continue;
    hashes.set(hash, node * keyLength);
    isUsed[node] = 1;
  }
  return top;
}

function prove(top: Top, read: (bucket: number) => Uint8Array, key: Uint8Array): MapPath {
  if (top(1) === undefined) return { leaf: undefined, branches: [] };
  const above: Branch[] = [];
  let node = 1;
  for (let position = 0; position < bucketBits; position++) {
    const wanted = 2 * node + bitAt(key, position);
    node = top(wanted) === undefined ? wanted ^ 1 : wanted;
    const sibling = top(node ^ 1);
    if (sibling !== undefined) above.unshift({ position, sibling });
  }
  const { leaf, branches } = pathInBucket(read(node - bucketCount), key);
  return { leaf, branches: [...branches, ...above] };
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
