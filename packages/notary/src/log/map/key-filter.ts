/**
 * Says from memory that the log has no entry with a key, which is the usual answer for a new file. It is a Bloom filter:
 * it never denies a key that was added, and wrongly admits at most one in 20,000 others for each million entries.
 */

export interface KeyFilter {
  /** @param key begins with six uniformly distributed bytes, and only those count */
  add(key: Uint8Array, index: number): void;
  /** Whether any entry from `from` up to `to` may have the key. */
  mayHave(key: Uint8Array, from: number, to: number): boolean;
}

/** The entries that share one bit array, so that the filter grows with the log and is never rebuilt. */
const entriesPerPart = 2 ** 20;
/** 24 bits for each of an entry's two keys. */
const bitsPerPart = 48 * entriesPerPart;
const bitsPerKey = 8;

export function createKeyFilter(): KeyFilter {
  const parts: Uint8Array[] = [];

  function hasAllBits(part: Uint8Array | undefined, key: Uint8Array): boolean {
    if (part === undefined) return false;
    for (let round = 0; round < bitsPerKey; round++) {
      const bit = bitOf(key, round);
      if (((part[bit >> 3] as number) & (1 << (bit & 7))) === 0) return false;
    }
    return true;
  }

  return {
    add(key, index) {
      const number = Math.floor(index / entriesPerPart);
      parts[number] ??= new Uint8Array(bitsPerPart / 8);
      const part = parts[number];
      for (let round = 0; round < bitsPerKey; round++) {
        const bit = bitOf(key, round);
        part[bit >> 3] = (part[bit >> 3] as number) | (1 << (bit & 7));
      }
    },
    mayHave(key, from, to) {
      for (let number = Math.floor(from / entriesPerPart); number * entriesPerPart < to; number++)
        if (hasAllBits(parts[number], key)) return true;
      return false;
    },
  };
}

/** Double hashing (Kirsch and Mitzenmacher, 2006): the key's two halves give all of its bits. */
function bitOf(key: Uint8Array, round: number): number {
  return (3 * readUint24(key, 0) + (round + 1) * readUint24(key, 3)) % bitsPerPart;
}

function readUint24(bytes: Uint8Array, offset: number): number {
  return ((bytes[offset] as number) << 16) | ((bytes[offset + 1] as number) << 8) | (bytes[offset + 2] as number);
}
