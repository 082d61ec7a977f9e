/**
 * Packs a channel's configurations, which mostly repeat one another. This is LZ77 with all earlier bytes as its window:
 * DEFLATE, the only compression that every browser has, looks back 32 kB, which is less than one configuration.
 */
import { concatBytes } from "../../bytes.ts";
import { asArray, asInteger, type CborValue } from "../../cose/cbor.ts";
import { AttestryError } from "../../errors.ts";

/** Literal bytes, or a reference to earlier bytes to copy. `start` counts from the beginning of the first item. */
export type Piece = Uint8Array | [start: number, length: number];

const code = "MALFORMED_ANCHOR";

/** The most bytes that may be unpacked. It bounds the memory and time that a small proof can demand of a verifier. */
const maxUnpackedLength: number = 16 * 1024 * 1024;

/** The shortest repetition, in bytes, that is replaced by a reference. A reference itself takes up to nine bytes. */
const shortestCopy = 16;
/** How many earlier positions that begin with the same bytes are compared. */
const mostCandidates = 32;
const hashBits = 20;

/** Compresses the items, and returns the pieces of each. */
export function pack(items: readonly Uint8Array[]): Piece[][] {
  const all = concatBytes(...items);
  const view = new DataView(all.buffer, all.byteOffset, all.length);
  const hashAt = (at: number): number => {
    let hash = 0;
    for (let step = 0; step < shortestCopy; step += 4) hash = Math.imul(hash ^ view.getInt32(at + step), 0x9e3779b1);
    return hash >>> (32 - hashBits);
  };
  // Hash chains: `newest` has the latest position of each hash, and `previous` has, for each position, the one before
  // it with the same hash.
  const newest = new Int32Array(2 ** hashBits).fill(-1);
  const previous = new Int32Array(all.length);
  let indexed = 0;
  const findCopy = (at: number, end: number): [start: number, length: number] => {
    let best: [number, number] = [0, 0];
    if (at + shortestCopy > end) return best;
    for (; indexed < at; indexed++) {
      const hash = hashAt(indexed);
      previous[indexed] = newest[hash] ?? -1;
      newest[hash] = indexed;
    }
    let start = newest[hashAt(at)] ?? -1;
    for (let tried = 0; start >= 0 && tried < mostCandidates; tried++, start = previous[start] ?? -1) {
      const most = Math.min(end - at, at - start);
      let length = 0;
      while (length < most && all[start + length] === all[at + length]) length++;
      if (length > best[1]) best = [start, length];
    }
    return best;
  };
  let at = 0;
  return items.map((item) => {
    const pieces: Piece[] = [];
    const end = at + item.length;
    let written = at;
    while (at < end) {
      const copy = findCopy(at, end);
      if (copy[1] < shortestCopy) at++;
      else {
        pieces.push(all.subarray(written, at), copy);
        written = at += copy[1];
      }
    }
    return [...pieces, all.subarray(written, end)].filter(({ length }) => length > 0);
  });
}

/** Returns a function that is given each item's pieces in turn, and returns the item. It throws MALFORMED_ANCHOR. */
export function createUnpacker(): (pieces: CborValue) => Uint8Array {
  let all: Uint8Array = new Uint8Array(1 << 16);
  let end = 0;
  const readCopy = (piece: CborValue): Uint8Array => {
    const [first, second, ...more] = asArray(piece, "A piece of a configuration", code);
    const [start, length] = [asInteger(first, "A copy's start", code, 0), asInteger(second, "Its length", code, 1)];
    if (more.length > 0 || start + length > end)
      throw new AttestryError(code, "A piece of a configuration is not a copy of earlier bytes.");
    return all.subarray(start, start + length);
  };
  return (pieces) => {
    const start = end;
    for (const piece of asArray(pieces, "A packed configuration", code)) {
      const bytes = piece instanceof Uint8Array ? piece : readCopy(piece);
      const needed = end + bytes.length;
      if (needed > maxUnpackedLength)
        throw new AttestryError(code, `The anchor's configurations have more than ${maxUnpackedLength} bytes.`);
      if (needed > all.length) all = concatBytes(all, new Uint8Array(Math.min(needed, maxUnpackedLength - all.length)));
      all.set(bytes, end);
      end = needed;
    }
    return all.subarray(start, end);
  };
}
