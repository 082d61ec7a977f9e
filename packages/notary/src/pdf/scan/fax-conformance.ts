/**
 * Checks that a strip keeps to the letter of ITU-T T.4 and T.6. It makes no pixels. libtiff reads some dialects without
 * a warning, such as runs of no length, at which PDF readers lose their place and draw stripes.
 */
import { blackRuns, horizontalMode, maxWordBits, modes, passMode, whiteRuns } from "./fax-codes.ts";

/** TIFF's "modified Huffman" begins each row at a byte; Group 3 begins it with a code for the end of a line. */
export type FaxCoding = "huffman" | "group3" | "group3-2d" | "group4";

const endOfLineZeros = 11;
/** A word is cut out of three bytes. */
const wordShift = 24 - maxWordBits;
const wordMask = (1 << maxWordBits) - 1;

export function isStrictFax(strip: Uint8Array, coding: FaxCoding, width: number, rows: number): boolean {
  const cursor: Cursor = { strip, bit: 0 };
  // Each holds the columns at which a row's color changes, and then the width, as often as a look ahead needs it.
  let above = new Int32Array(width + 4).fill(width);
  let row = new Int32Array(width + 4);
  for (let n = 0; n < rows; n++) {
    if (coding.startsWith("group3") && !skipEndOfLine(cursor)) return false;
    const isTwoDimensional = coding === "group4" || (coding === "group3-2d" && readBit(cursor) === 0);
    const count = isTwoDimensional ? readRelativeRow(cursor, above, row, width) : readPlainRow(cursor, row, width);
    if (count < 0 || cursor.bit > 8 * strip.length) return false;
    while (coding === "huffman" && cursor.bit % 8 > 0) if (readBit(cursor) === 1) return false;
    row.fill(width, count, count + 3);
    [above, row] = [row, above];
  }
  return true;
}

interface Cursor {
  readonly strip: Uint8Array;
  bit: number;
}

/** Beyond the end it is 1, so that every loop ends. */
function readBit(cursor: Cursor): number {
  const bit = cursor.bit++;
  return ((cursor.strip[bit >>> 3] ?? 0xff) >> (7 - (bit & 7))) & 1;
}

function skipEndOfLine(cursor: Cursor): boolean {
  let zeros = 0;
  while (readBit(cursor) === 0) zeros++;
  return zeros >= endOfLineZeros;
}

/** The word's value, or -1 if there is no such word. */
function readWord(cursor: Cursor, lookup: Uint16Array): number {
  const { strip, bit } = cursor;
  const at = bit >>> 3;
  const window = ((strip[at] ?? 0) << 16) | ((strip[at + 1] ?? 0) << 8) | (strip[at + 2] ?? 0);
  const entry = lookup[(window >>> (wordShift - (bit & 7))) & wordMask] as number;
  cursor.bit += entry & 15;
  return entry === 0 ? -1 : entry >>> 4;
}

/** The column at which the row's nth run ends, or -1. */
function readRunEnd(cursor: Cursor, n: number, start: number): number {
  for (let end = start; ;) {
    const dots = readWord(cursor, n % 2 === 0 ? whiteRuns : blackRuns);
    if (dots < 0) return -1;
    end += dots;
    if (dots < 64) return end;
  }
}

/** T.4 §4.1. It returns the number of changes, or -1. Only a row's first run may be empty. */
function readPlainRow(cursor: Cursor, row: Int32Array, width: number): number {
  let count = 0;
  for (let a0 = -1; a0 < width;) {
    const a1 = readRunEnd(cursor, count, Math.max(a0, 0));
    if (a1 <= a0 || a1 > width) return -1;
    row[count++] = a1;
    a0 = a1;
  }
  return count;
}

/** T.4 §4.2.1.3, with its names for the changing elements. It returns the number of changes, or -1. */
function readRelativeRow(cursor: Cursor, above: Int32Array, row: Int32Array, width: number): number {
  let count = 0;
  for (let a0 = -1, next = 0; a0 < width;) {
    while ((above[next] as number) <= a0) next++;
    const b1Index = next + ((next ^ count) & 1);
    const mode = readWord(cursor, modes);
    if (mode < 0) return -1;
    if (mode === passMode) {
      a0 = above[b1Index + 1] as number;
      if (a0 >= width) return -1;
      continue;
    }
    const a1 =
      mode === horizontalMode ? readRunEnd(cursor, count, Math.max(a0, 0)) : (above[b1Index] as number) + mode - 3;
    if (a1 <= a0 || a1 > width) return -1;
    row[count++] = a1;
    a0 = a1;
    if (mode !== horizontalMode) continue;
    a0 = readRunEnd(cursor, count, a1);
    if (a0 > width || (a0 <= a1 && a0 !== width)) return -1;
    row[count++] = a0;
  }
  return count;
}
