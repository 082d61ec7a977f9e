/**
 * Sorts any number of texts into the buckets of their keys, in little memory. The keys are hashes, so their first byte
 * divides them evenly into 256 partitions of a temporary file. Each partition has 16 buckets.
 */
import { randomUUID } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bucketPrefixes, digitAt, digitOf, keyHexLength, prefixHexLength } from "../state/bucket-tree.ts";

/**
 * A line for each text of a bucket, in any order: its key, the text, and a line feed. The array has a buffer of its
 * own, so it can be transferred to a thread.
 */
export type BucketLines = Uint8Array<ArrayBuffer>;

export interface BucketLine {
  readonly key: string;
  readonly text: string;
}

export interface BucketSorter {
  /** @param key 64 hexadecimal digits @param text without a line feed */
  add(key: string, text: string): void;
  /** How many texts were added. */
  count(): number;
  /** Call it after the last `add`: it writes out the buffered texts. */
  finishWriting(): void;
  /** Yields every bucket in order. For an empty one, `lines` is undefined. */
  buckets(): Generator<readonly [prefix: string, lines: BucketLines | undefined]>;
}

/** The size of each partition's write buffer, in bytes. */
const blockBytes = 32_768;

/** The temporary file of all sorters of a step, and their buffers. Only one of them is added to at a time. */
export interface ScratchFile {
  readonly fd: number;
  readonly buffer: Buffer;
  readonly readBuffer: Buffer;
  bytesWritten: number;
  close(): void;
}

/** @param folder where the file is created; it is unlinked at once, so that no value outlasts the process */
export function openScratchFile(folder: string): ScratchFile {
  const path = join(folder, randomUUID());
  const fd = openSync(path, "wx+", 0o600);
  unlinkSync(path);
  const buffer = Buffer.allocUnsafeSlow(256 * blockBytes);
  const readBuffer = Buffer.allocUnsafe(blockBytes);
  return { fd, buffer, readBuffer, bytesWritten: 0, close: () => closeSync(fd) };
}

/** The offsets and lengths of a partition's blocks in the file, its buffered bytes, and its buckets' sizes. */
interface Partition {
  readonly blocks: number[];
  bufferedBytes: number;
  readonly bucketSizes: number[];
}

/** @param maxBytes the memory limit: a larger partition is read several times, for some of its buckets each time */
export function createBucketSorter(scratch: ScratchFile, maxBytes = 3_000_000): BucketSorter {
  const { fd, buffer, readBuffer } = scratch;
  const partitions: (Partition | undefined)[] = Array(256).fill(undefined);
  let count = 0;

  function append(partition: Partition, block: Buffer): number {
    writeFileSync(fd, block);
    partition.blocks.push(scratch.bytesWritten, block.length);
    scratch.bytesWritten += block.length;
    return block.length;
  }

  function flush(partitionIndex: number): void {
    const partition = partitions[partitionIndex];
    if (!partition?.bufferedBytes) return;
    append(
      partition,
      buffer.subarray(partitionIndex * blockBytes, partitionIndex * blockBytes + partition.bufferedBytes),
    );
    partition.bufferedBytes = 0;
  }

  /** @returns the line's length in bytes */
  function write(partitionIndex: number, key: string, text: string): number {
    const partition = partitions[partitionIndex] as Partition;
    const maxLineBytes = keyHexLength + 3 * text.length + 1;
    if (maxLineBytes > blockBytes) return append(partition, Buffer.from(`${key}${text}\n`));
    if (partition.bufferedBytes + maxLineBytes > blockBytes) flush(partitionIndex);
    const start = partitionIndex * blockBytes + partition.bufferedBytes;
    const length = buffer.write(key, start, "latin1") + buffer.write(text, start + keyHexLength);
    buffer[start + length] = 0x0a;
    partition.bufferedBytes += length + 1;
    return length + 1;
  }

  /** The lines of a partition's buckets from `from` up to `to`. */
  function readBuckets({ blocks, bucketSizes }: Partition, from: number, to: number): (BucketLines | undefined)[] {
    const buckets = bucketSizes
      .slice(from, to)
      .map((size) => (size > 0 ? { lines: new Uint8Array(size), end: 0 } : undefined));
    for (let i = 0; i < blocks.length; i += 2) {
      const length = blocks[i + 1] as number;
      const block = length > blockBytes ? Buffer.allocUnsafe(length) : readBuffer;
      if (readSync(fd, block, 0, length, blocks[i] as number) < length)
        throw new Error("The scan's temporary file is cut off.");
      for (let start = 0, end = 0; start < length; start = end) {
        end = block.indexOf(0x0a, start + keyHexLength) + 1 || length;
        const bucket = buckets[digitOf(block[start + 2] as number) - from];
        if (bucket !== undefined) bucket.end += block.copy(bucket.lines, bucket.end, start, end);
      }
    }
    return buckets.map((bucket) => bucket?.lines);
  }

  return {
    add(key, text) {
      const partitionIndex = 16 * digitAt(key, 0) + digitAt(key, 1);
      partitions[partitionIndex] ??= { blocks: [], bufferedBytes: 0, bucketSizes: Array(16).fill(0) };
      (partitions[partitionIndex].bucketSizes[digitAt(key, 2)] as number) += write(partitionIndex, key, text);
      count += 1;
    },
    count: () => count,
    finishWriting() {
      for (const partitionIndex of partitions.keys()) flush(partitionIndex);
    },
    *buckets() {
      for (const [partitionIndex, partition] of partitions.entries())
        for (let from = 0, to = 1; from < 16; from = to++) {
          const sizeOf = (bucket: number): number => partition?.bucketSizes[bucket] ?? 0;
          for (let size = sizeOf(from); to < 16 && size + sizeOf(to) <= maxBytes;) size += sizeOf(to++);
          const bucketLines = partition ? readBuckets(partition, from, to) : [];
          for (let next = from; next < to; next++)
            yield [bucketPrefixes[16 * partitionIndex + next] as string, bucketLines[next - from]];
        }
    },
  };
}

/** A line's key, and where its text is among the bucket's bytes. */
export interface LineSpan {
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

/** A bucket's lines in the order of their keys. */
export function sortLines(lines: BucketLines): LineSpan[] {
  const bytes = Buffer.from(lines.buffer);
  const starts: number[] = [];
  const ranks: number[] = [];
  for (let start = 0; start < bytes.length; start = bytes.indexOf(0x0a, start + keyHexLength) + 1 || bytes.length) {
    // Seven digits of each key are first compared as a number, which is several times faster than comparing bytes.
    let rank = 0;
    for (let offset = start + prefixHexLength; offset < start + prefixHexLength + 7; offset++)
      rank = 16 * rank + digitOf(bytes[offset] as number);
    starts.push(start);
    ranks.push(rank);
  }
  const lineAt = (index: number): Buffer => bytes.subarray(starts[index], starts[index + 1]);
  const order = [...starts.keys()].sort(
    (a, b) => (ranks[a] as number) - (ranks[b] as number) || lineAt(a).compare(lineAt(b)),
  );
  return order.map((index) => {
    const start = (starts[index] as number) + keyHexLength;
    return {
      key: bytes.toString("latin1", start - keyHexLength, start),
      start,
      end: (starts[index + 1] ?? bytes.length) - 1,
    };
  });
}

/** Each text is decoded only when it is needed, so that it can be garbage-collected soon after. */
export function* readLines(lines: BucketLines, spans: readonly LineSpan[] = sortLines(lines)): Generator<BucketLine> {
  const bytes = Buffer.from(lines.buffer);
  for (const { key, start, end } of spans) yield { key, text: bytes.toString("utf8", start, end) };
}

/** Frees a buffer now. The garbage collector would let tens of megabytes of them pile up first. */
export function freeBuffer({ buffer }: Uint8Array<ArrayBuffer>): void {
  buffer.transfer(0);
}
