/**
 * Sorts any number of texts by their keys, in little memory. The keys are hashes, so their first byte divides them
 * evenly into 256 partitions (`parts`). One that is too large to sort in memory is divided again by the next byte.
 */
import { randomUUID } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export interface Sorter {
  /** @param key 64 hexadecimal digits @param text without a line feed */
  add(key: string, text: string): void;
  /** Call it after the last `add`: it writes out the buffered texts and frees the buffer. */
  end(): void;
  sorted(): Generator<readonly [key: string, text: string]>;
  close(): void;
}

const keyLength = 64;
/** The size of each partition's write buffer, in bytes. */
const blockLength = 32_768;

/**
 * @param folder where the temporary file is created; it is unlinked at once, so that no value outlasts the process
 * @param mostBytes the size of the largest partition that is sorted in memory
 * @param depth how many leading bytes all keys have in common
 */
export function createSorter(folder: string, mostBytes = 2_000_000, depth = 0): Sorter {
  const path = join(folder, randomUUID());
  const file = openSync(path, "wx+", 0o600);
  unlinkSync(path);
  /** For each partition: the offsets and lengths of its blocks in the file, its bytes written, and those buffered. */
  const parts = Array.from({ length: 256 }, () => ({ blocks: [] as number[], bytes: 0, waiting: 0 }));
  type Part = (typeof parts)[number];
  let buffer = Buffer.allocUnsafe(256 * blockLength);
  let written = 0;

  function append(part: Part, block: Buffer): void {
    writeFileSync(file, block);
    part.blocks.push(written, block.length);
    part.bytes += block.length;
    written += block.length;
  }

  function flush(at: number): void {
    const part = parts[at] as Part;
    if (part.waiting > 0) append(part, buffer.subarray(at * blockLength, at * blockLength + part.waiting));
    part.waiting = 0;
  }

  function* linesOf({ blocks }: Part): Generator<string> {
    for (let at = 0; at < blocks.length; at += 2) {
      const block = Buffer.allocUnsafe(blocks[at + 1] as number);
      if (readSync(file, block, 0, block.length, blocks[at] as number) < block.length)
        throw new Error("The scan's temporary file is cut off.");
      yield* block.toString("utf8", 0, block.length - 1).split("\n");
    }
  }

  return {
    add(key, text) {
      const at = Number.parseInt(key.slice(2 * depth, 2 * depth + 2), 16);
      const part = parts[at] as Part;
      const most = keyLength + 3 * text.length + 1;
      if (most > blockLength) return append(part, Buffer.from(`${key}${text}\n`));
      if (part.waiting + most > blockLength) flush(at);
      const start = at * blockLength + part.waiting;
      const length = buffer.write(key, start, "latin1") + buffer.write(text, start + keyLength);
      buffer[start + length] = 0x0a;
      part.waiting += length + 1;
    },
    end() {
      for (const at of parts.keys()) flush(at);
      buffer = Buffer.alloc(0);
    },
    *sorted() {
      for (const part of parts) {
        // Splitting stops at the fourth byte: keys that share four bytes are almost always equal, and cannot be split.
        if (part.bytes <= mostBytes || depth === 3) {
          const pairs = Array.from(linesOf(part), (line) => [line.slice(0, keyLength), line.slice(keyLength)] as const);
          yield* inOrder(pairs, depth);
          continue;
        }
        const inner = createSorter(folder, mostBytes, depth + 1);
        try {
          for (const line of linesOf(part)) inner.add(line.slice(0, keyLength), line.slice(keyLength));
          inner.end();
          yield* inner.sorted();
        } finally {
          inner.close();
        }
      }
    },
    close: () => closeSync(file),
  };
}

/** Sorts by key. Seven digits of each key are first compared as a number, which is several times faster than text. */
function inOrder<T extends readonly [string, string]>(pairs: readonly T[], depth: number): T[] {
  const ranked = pairs.map((pair) => ({ pair, rank: Number.parseInt(pair[0].slice(2 * depth, 2 * depth + 7), 16) }));
  return ranked.sort((a, b) => a.rank - b.rank || (a.pair[0] < b.pair[0] ? -1 : 1)).map(({ pair }) => pair);
}
