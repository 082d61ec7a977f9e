/**
 * An inverted index in memory, from words to records. It is packed in blocks of a thousand records, each with its words
 * sorted. So a search is one binary search per block, and adding a record sorts at most one block.
 */
import { findWords, keysOfWord, type Pattern, patternOf, type Term } from "./word-keys.ts";

/** Which kinds of word a search may match, depending on what the user may see. Each depth includes the lower ones. */
export const depths = { numbers: 0, places: 1, values: 2 } as const;
export type Depth = (typeof depths)[keyof typeof depths];

export interface WordTable {
  /** @param words the record's words, in one list for each depth */
  add(number: string, words: readonly (readonly string[])[]): void;
  /** The numbers of the records that may have all these terms, in the order in which they were added. */
  find(terms: readonly Term[], depth: Depth): Generator<string>;
}

/** The newest records, until they fill a block. */
interface OpenBlock {
  readonly numbers: string[];
  /** For each depth and word, the positions of its records in `numbers`. */
  readonly words: readonly Map<string, number[]>[];
  /** The packed form, if a search has needed it since the last record was added. */
  packed?: Block | undefined;
}

interface Block {
  /** The records' numbers, joined by line feeds. That takes a third of the memory of separate strings. */
  readonly numbers: string;
  /** Each word once, ordered by depth and then by its first key. */
  readonly keys: Int32Array;
  /** For each depth, where its words end in `keys`. */
  readonly depthEnds: readonly number[];
  /** For each word in turn, the positions of its records in `numbers`. */
  readonly records: Uint16Array;
  /** For each key, where its word's records end in `records`. */
  readonly recordEnds: Uint16Array | Uint32Array;
}

const blockLength = 1000;

const openBlock = (): OpenBlock => ({ numbers: [], words: Object.values(depths).map(() => new Map()) });

export function createWordTable(): WordTable {
  const blocks: Block[] = [];
  let open = openBlock();
  return {
    add(number, words) {
      const position = open.numbers.push(number) - 1;
      for (const [depth, known] of open.words.entries())
        for (const word of words[depth] ?? []) {
          const records = known.get(word);
          if (records === undefined) known.set(word, [position]);
          else if (records.at(-1) !== position) records.push(position);
        }
      open.packed = undefined;
      if (open.numbers.length < blockLength) return;
      blocks.push(pack(open));
      open = openBlock();
    },
    *find(terms, depth) {
      // The longest word is tried first: it is likely to be the rarest, and a block that lacks it is skipped at once.
      const patterns = terms.toSorted((a, b) => b.text.length - a.text.length).map(patternOf);
      if (patterns.length === 0) return;
      const matched = new Uint32Array(blockLength);
      open.packed ??= pack(open);
      for (const block of [...blocks, open.packed]) {
        const found = findIn(block, patterns, depth, matched);
        const numbers = found.length === 0 ? [] : block.numbers.split("\n");
        for (const position of found) yield numbers[position] ?? "";
      }
    },
  };
}

function pack({ numbers, words }: OpenBlock): Block {
  const [keys, depthEnds, records, recordEnds]: [number[], number[], number[], number[]] = [[], [], [], []];
  for (const known of words) {
    const listed = Array.from(known, ([word, positions]) => ({ own: keysOfWord(word), positions }));
    for (const { own, positions } of listed.sort((a, b) => (a.own[0] as number) - (b.own[0] as number))) {
      for (const position of positions) records.push(position);
      for (const key of own) recordEnds[keys.push(key) - 1] = records.length;
    }
    depthEnds.push(keys.length);
  }
  return {
    numbers: numbers.join("\n"),
    keys: new Int32Array(keys),
    depthEnds,
    records: new Uint16Array(records),
    recordEnds: records.length < 2 ** 16 ? new Uint16Array(recordEnds) : new Uint32Array(recordEnds),
  };
}

/**
 * The positions of the block's records that have a word for each pattern, in ascending order.
 * @param matched scratch space, which counts for each record how many of the patterns it has matched so far
 */
function findIn(block: Block, patterns: readonly Pattern[], depth: Depth, matched: Uint32Array): number[] {
  const { keys, depthEnds, records, recordEnds } = block;
  const found: number[] = [];
  for (const [earlier, pattern] of patterns.entries()) {
    const isLast = earlier === patterns.length - 1;
    let isAnyLeft = false;
    for (let own = 0; own <= depth; own++)
      for (const word of findWords(
        keys,
        own === 0 ? 0 : (depthEnds[own - 1] as number),
        depthEnds[own] as number,
        pattern,
      )) {
        const end = recordEnds[word] as number;
        for (let at = word === 0 ? 0 : (recordEnds[word - 1] as number); at < end; at++) {
          const position = records[at] as number;
          if (matched[position] !== earlier) continue;
          matched[position] = earlier + 1;
          isAnyLeft = true;
          if (isLast) found.push(position);
        }
      }
    if (!isAnyLeft) break;
  }
  matched.fill(0);
  return found.sort((a, b) => a - b);
}
