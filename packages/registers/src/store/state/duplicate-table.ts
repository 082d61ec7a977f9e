/**
 * The compared values of a register's records in memory, as short hashes in one list. Searching it is a scan, of some
 * milliseconds for a million records. Hashes collide, so the caller must compare the values of what is found.
 */
import { crc32 } from "node:zlib";

export interface DuplicateTable {
  /** A record that is added again is found by its earlier values too. */
  add(number: string, texts: readonly string[]): void;
  /** The records that may have `text` and one of `otherTexts`, in the order in which they were added. */
  find(text: string, otherTexts: readonly string[]): string[];
}

/** 30 bits, which V8 stores in an array without boxing. */
const hashOf = (text: string): number => crc32(text) >>> 2;

export function createDuplicateTable(): DuplicateTable {
  const numbers: string[] = [];
  /** Each record's hashes, and then its position in `numbers`, counted from 1 and negated. */
  const hashesAndPositions: number[] = [];
  const isHash = (position: number): boolean => (hashesAndPositions[position] ?? -1) >= 0;
  return {
    add(number, texts) {
      if (texts.length > 1) hashesAndPositions.push(...texts.map(hashOf), -numbers.push(number));
    },
    find(text, otherTexts) {
      const textHash = hashOf(text);
      const otherHashes = otherTexts.map(hashOf);
      const matches = [] as string[];
      for (
        let position = hashesAndPositions.indexOf(textHash);
        position >= 0;
        position = hashesAndPositions.indexOf(textHash, position)
      ) {
        let isMatch = false;
        while (isHash(position - 1)) position--;
        for (; isHash(position); position++) isMatch ||= otherHashes.includes(hashesAndPositions[position] as number);
        if (isMatch) matches.push(numbers[-(hashesAndPositions[position] as number) - 1] as string);
      }
      return matches;
    },
  };
}
