/**
 * The map's buckets in memory, packed into large blocks. An array for each of 65,536 buckets would take as much memory
 * again as their content, and slow down every garbage collection. Bytes in a block are never overwritten, so a bucket
 * that was returned stays as it is.
 */
import { bucketCount } from "@attestry/core/map";

export interface BucketCache {
  get(bucket: number): Uint8Array | undefined;
  /** Stores a copy. */
  set(bucket: number, bytes: Uint8Array): void;
}

interface Block {
  readonly bytes: Uint8Array;
  /** The buckets that were written to it. Some have a newer copy in a later block. */
  readonly buckets: number[];
  usedBytes: number;
}

const blockLength = 2 ** 18;

/**
 * @param maxBytes Beyond it, the buckets that were stored longest ago are dropped.
 * @param isPinned whether a bucket may not be dropped, even beyond the limit
 */
export function createBucketCache(maxBytes: number, isPinned: (bucket: number) => boolean): BucketCache {
  /** The blocks, oldest first. */
  const blocks: Block[] = [];
  const blockByBucket = new Array<Block | undefined>(bucketCount).fill(undefined);
  const offsets = new Uint32Array(bucketCount);
  const lengths = new Uint32Array(bucketCount);
  let liveBytes = 0;
  let allocatedBytes = 0;

  function get(bucket: number): Uint8Array | undefined {
    const offset = offsets[bucket] as number;
    return blockByBucket[bucket]?.bytes.subarray(offset, offset + (lengths[bucket] as number));
  }

  function drop(bucket: number): void {
    liveBytes -= lengths[bucket] as number;
    lengths[bucket] = 0;
    blockByBucket[bucket] = undefined;
  }

  function append(bucket: number, bytes: Uint8Array): void {
    let block = blocks.at(-1);
    if (block === undefined || block.usedBytes + bytes.length > block.bytes.length) {
      block = { bytes: new Uint8Array(Math.max(blockLength, bytes.length)), buckets: [], usedBytes: 0 };
      blocks.push(block);
      allocatedBytes += block.bytes.length;
    }
    block.bytes.set(bytes, block.usedBytes);
    block.buckets.push(bucket);
    liveBytes += bytes.length - (lengths[bucket] as number);
    blockByBucket[bucket] = block;
    offsets[bucket] = block.usedBytes;
    lengths[bucket] = bytes.length;
    block.usedBytes += bytes.length;
  }

  /** Frees the oldest block. Its buckets are moved to the newest block, or dropped if the cache is over its limit. */
  function freeOldest(): void {
    const oldest = blocks.shift() as Block;
    allocatedBytes -= oldest.bytes.length;
    for (const bucket of oldest.buckets) {
      if (blockByBucket[bucket] !== oldest) continue;
      if (liveBytes > maxBytes && !isPinned(bucket)) drop(bucket);
      else append(bucket, get(bucket) as Uint8Array);
    }
  }

  /** Outdated copies of buckets may take up to a third as much memory as the current ones. */
  const isTooLarge = (): boolean => liveBytes > maxBytes || allocatedBytes > (4 / 3) * liveBytes + 2 * blockLength;

  return {
    get,
    set(bucket, bytes) {
      const allocatedBefore = allocatedBytes;
      append(bucket, bytes);
      // At most eight blocks are freed for each new one, since freeing a block gains nothing if all its buckets must
      // stay.
      const maxFreed = allocatedBytes === allocatedBefore ? 0 : Math.min(8, blocks.length - 1);
      for (let freed = 0; freed < maxFreed && isTooLarge(); freed++) freeOldest();
    },
  };
}
