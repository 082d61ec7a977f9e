/**
 * Words as 32-bit keys, which can be searched quickly for a word or its beginning. A key has six codes of five bits,
 * and then two bits for the word's depth. A word of letters is spelled out, in as many keys as it needs: with hashes,
 * every "Smith" would be a candidate for "Smiley". Any other word is one key with its hash.
 */

/** Which kinds of word a search may match, depending on what the user may see. Each depth includes the lower ones. */
export const depths = { numbers: 0, places: 1, values: 2 } as const;
export type Depth = (typeof depths)[keyof typeof depths];

export interface Term {
  /** A word, a `compact` number, or the key of an entry's holder. */
  readonly text: string;
  /** Whether `text`, which must then have only letters, also matches as a prefix. */
  readonly isBeginning?: boolean;
}

/** In place of the depth: the key continues the word of the key before it. */
const continued = 3;
const codesPerKey = 6;
/** Words that differ only after this many codes are indistinguishable in the index. */
const mostCodes = 4 * codesPerKey;
/** The code after a word's last letter, and the first code of a hash. Letters have the codes between them. */
const [endCode, hashCode] = [0, 31];

/** Appends the word's keys. */
export function addKeys(keys: number[], word: string, depth: Depth): void {
  keys.push(...keysOf(codesOf({ text: word }), depth));
}

function keysOf(codes: readonly number[], depth: Depth): number[] {
  const keys: number[] = [];
  for (let from = 0; from < codes.length; from += codesPerKey) {
    let key = 0;
    for (let at = from; at < from + codesPerKey; at++) key = (key << 5) | (codes[at] ?? 0);
    keys.push((key << 2) | (from === 0 ? depth : continued));
  }
  return keys;
}

/** A letter from a to z has one code, a letter of another alphabet two, and a sign of a larger script three. */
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
  return { masks: Int32Array.from(keysOf(allBits, 0)), bits: Int32Array.from(keysOf(codes, 0)) };
}

/** The position of the first word from `start` to `end` that fits the pattern and is no deeper than `depth`, or -1. */
export function seek(keys: Int32Array, start: number, end: number, { masks, bits }: Pattern, depth: Depth): number {
  const [mask, first] = [masks[0] as number, bits[0] as number];
  for (let at = start; at < end; at++) {
    const key = keys[at] as number;
    if ((key & mask) !== first || (key & 3) > depth) continue;
    let same = 1;
    while (same < bits.length && ((keys[at + same] as number) & (masks[same] as number)) === bits[same]) same++;
    if (same === bits.length) return at;
  }
  return -1;
}
