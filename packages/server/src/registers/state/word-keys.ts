/**
 * Words as 32-bit keys, which can be searched quickly for a word or its beginning. A key has six codes of five bits,
 * and then a bit that is set if it continues the key before it. A word of letters is spelled out, in as many keys as it
 * needs: with hashes, every "Smith" would be a candidate for "Smiley". Any other word is one key with its hash.
 */

export interface Term {
  /** A word, a `compact` number, or the key of an entry's holder. */
  readonly text: string;
  /** Whether `text`, which must then have only letters, also matches as a prefix. */
  readonly isBeginning?: boolean;
}

const codesPerKey = 6;
/** Words that differ only after this many codes are indistinguishable in the index. */
const mostCodes = 4 * codesPerKey;
/** The code after a word's last letter, and the first code of a hash. Letters have the codes between them. */
const [endCode, hashCode] = [0, 31];

export const keysOfWord = (word: string): number[] => keysOf(codesOf({ text: word }));

const isContinuation = (key: number): boolean => (key & 1) === 1;

function keysOf(codes: readonly number[]): number[] {
  const keys: number[] = [];
  for (let from = 0; from < codes.length; from += codesPerKey) {
    let key = 0;
    for (let at = from; at < from + codesPerKey; at++) key = (key << 5) | (codes[at] ?? 0);
    keys.push((key << 1) | (from === 0 ? 0 : 1));
  }
  return keys;
}

/**
 * Encodes a term as five-bit codes: one for a letter from a to z, two for a letter of another alphabet, and three for a
 * character of a larger script.
 */
function codesOf({ text, isBeginning = false }: Term): number[] {
  if (!/^\p{L}+$/u.test(text)) {
    const hash = hashOf(text);
    return [hashCode, ...[0, 5, 10, 15, 20].map((shift) => (hash >>> shift) & 31)];
  }
  const codes: number[] = [];
  for (let at = 0; at < text.length && codes.length < mostCodes; at++) {
    const unit = text.charCodeAt(at);
    if (unit >= 0x61 && unit <= 0x7a) codes.push(unit - 0x60);
    else codes.push(27 + (unit & 3), 1 + ((unit >> 2) % 30));
    if (unit >= 0x800) codes.push(1 + (Math.floor(unit / 120) % 30));
  }
  if (!isBeginning) codes.push(endCode);
  return codes.slice(0, mostCodes);
}

/** FNV-1a, with the last round of MurmurHash3. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return hash ^ (hash >>> 13);
}

/** For each key of a term: which of its bits count, and what they must be. */
export interface Pattern {
  readonly masks: Int32Array;
  readonly bits: Int32Array;
}

export function patternOf(term: Term): Pattern {
  const codes = codesOf(term);
  const allBits = codes.map(() => 31);
  return { masks: Int32Array.from(keysOf(allBits)), bits: Int32Array.from(keysOf(codes)) };
}

/**
 * The positions of the words that fit the pattern.
 * @param keys the encoded words; those from `start` to `end` are searched, and must be sorted by their first keys
 */
export function findWords(keys: Int32Array, start: number, end: number, { masks, bits }: Pattern): number[] {
  const [mask, first] = [masks[0] as number, bits[0] as number];
  const found: number[] = [];
  for (let at = firstWordFrom(keys, start, end, first); at < end; at++) {
    const key = keys[at] as number;
    if (isContinuation(key)) continue;
    if ((key & mask) !== first) break;
    let same = 1;
    while (same < bits.length && ((keys[at + same] as number) & (masks[same] as number)) === bits[same]) same++;
    if (same === bits.length) found.push(at);
  }
  return found;
}

/** A binary search for the first word whose first key is at least `least`. */
function firstWordFrom(keys: Int32Array, start: number, end: number, least: number): number {
  let [low, high] = [start, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    let word = middle;
    while (isContinuation(keys[word] as number)) word--;
    if ((keys[word] as number) < least) low = middle + 1;
    else high = word;
  }
  return low;
}
