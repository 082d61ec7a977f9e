/**
 * Checks that a JPEG is a baseline one without restarts, and keeps to the letter of ITU-T T.81. It reads every code word, which
 * is all that can fail in decoding, but makes no pixels. That takes a fraction of libtiff's time.
 */
import { markers, splitHeader } from "./tiff-jpeg.ts";

export interface JpegSize {
  readonly width: number;
  readonly height: number;
  readonly samples: number;
}

/** By the next 16 bits: 32 times the coefficients that the word passes, plus its bits with those of its value. */
type Lookup = Uint16Array;
/** The lookups for a block's first coefficient, and for its others. */
type BlockCoding = readonly [Lookup, Lookup];

const blockSize = 64;
/** More than any run passes. */
const endOfBlock = 128;
/** Room for the longest block, so that the end of the data is looked for only once in each. */
const paddingBytes = 256;

/** Building a lookup is slow, and a page's strips mostly share their tables. So the last of each name is kept. */
const lastLookups = new Map<number, { readonly table: Buffer; readonly lookup: Lookup | undefined }>();

export function isStrictJpeg(jpeg: Uint8Array, { width, height, samples }: JpegSize): boolean {
  const { segments, rest } = splitHeader(jpeg);
  const bodiesOf = (marker: number): Buffer[] =>
    segments.filter((segment) => segment[1] === marker).map((segment) => Buffer.from(segment.subarray(4)));
  const [frame, ...otherFrames] = markers.frames.flatMap(bodiesOf);
  if (frame?.length !== 6 + 3 * samples || bodiesOf(markers.restart).length > 0) return false;
  if (bodiesOf(markers.frames[0]).length === 0 || otherFrames.length > 0) return false;
  if (frame[0] !== 8 || frame.readUInt16BE(1) !== height || frame.readUInt16BE(3) !== width) return false;
  const scan = rest.subarray(2, 8 + 2 * samples);
  if (frame[5] !== samples || scan.subarray(0, 3).join() !== `0,${6 + 2 * samples},${samples}`) return false;
  if (rest[0] !== 0xff || rest[1] !== markers.scan || scan.subarray(-3).join() !== "0,63,0") return false;
  const quantizations = listQuantizations(bodiesOf(markers.quantization));
  const lookups = readHuffmanTables(bodiesOf(markers.huffman));
  // Only the brightness of a picture in color may have more blocks than one in each unit.
  const sampling = frame[7] as number;
  if (!(samples === 3 ? [0x11, 0x21, 0x22] : [0x11]).includes(sampling)) return false;
  const [across, down] = [sampling >> 4, sampling & 15];
  const unit: BlockCoding[] = [];
  const names = new Set<number>();
  for (let n = 0; n < samples; n++) {
    const [name = 0, ownSampling, quantization = 0] = frame.subarray(6 + 3 * n);
    const [scannedName, tables = 0] = scan.subarray(3 + 2 * n);
    const [first, others] = [lookups.get(tables >> 4), lookups.get(16 + (tables & 15))];
    if (name !== scannedName || names.has(name) || (n > 0 && ownSampling !== 0x11)) return false;
    if (tables >> 4 > 3 || !first || !others || !quantizations.includes(quantization)) return false;
    names.add(name);
    for (let blocks = n === 0 ? across * down : 1; blocks > 0; blocks--) unit.push([first, others]);
  }
  const unitCount = Math.ceil(width / (8 * across)) * Math.ceil(height / (8 * down));
  return readsScan(rest.subarray(2 + scan.length), unit, unitCount);
}

/** The names of the tables (§B.2.4.1). None if one of them is unusual. */
function listQuantizations(bodies: readonly Buffer[]): number[] {
  if (bodies.some(({ length }) => length % (1 + blockSize) > 0)) return [];
  const names = [...Buffer.concat(bodies)].filter((_, at) => at % (1 + blockSize) === 0);
  return names.every((name) => name <= 3) ? names : [];
}

/** By their names (§B.2.4.2). None if one of them is faulty. */
function readHuffmanTables(bodies: readonly Buffer[]): Map<number, Lookup> {
  const lookups = new Map<number, Lookup>();
  for (let body of bodies)
    while (body.length > 0) {
      const name = body[0] as number;
      const length = body.subarray(1, 17).reduce((sum, count) => sum + count, 17);
      if ((name & ~0x13) !== 0 || length > Math.min(body.length, 17 + 256)) return new Map();
      const table = body.subarray(0, length);
      if (!lastLookups.get(name)?.table.equals(table)) lastLookups.set(name, { table, lookup: createLookup(table) });
      const lookup = lastLookups.get(name)?.lookup;
      if (lookup === undefined) return new Map();
      lookups.set(name, lookup);
      body = body.subarray(length);
    }
  return lookups;
}

/** Annex C and §F.1.2. */
function createLookup(table: Buffer): Lookup | undefined {
  const lookup = new Uint16Array(1 << 16);
  const isFirst = (table[0] as number) < 16;
  for (let bits = 1, start = 0, at = 17; bits <= 16; bits++)
    for (let count = table[bits] as number; count > 0; count--) {
      const symbol = table[at++] as number;
      const [run, size] = [symbol >> 4, symbol & 15];
      const end = start + (1 << (16 - bits));
      if (end >= lookup.length || (isFirst ? symbol > 11 : size > 10 || (size === 0 && run % 15 > 0))) return undefined;
      lookup.fill(32 * (isFirst || symbol > 0 ? run + 1 : endOfBlock) + bits + size, start, end);
      start = end;
    }
  return lookup;
}

/** The data must end with the marker of the picture's end (§B.2.1). */
function readsScan(data: Uint8Array, unit: readonly BlockCoding[], unitCount: number): boolean {
  const bytes = new Uint8Array(data.length + paddingBytes);
  let length = 0;
  let at = 0;
  // A zero is stuffed after each byte of 255 that is no marker.
  for (; at < data.length; at++) {
    const byte = data[at] as number;
    if (byte === 0xff && data[++at] !== 0) break;
    bytes[length++] = byte;
  }
  return data[at] === markers.end && readsUnits(new DataView(bytes.buffer), length, unit, unitCount);
}

function readsUnits(view: DataView, length: number, unit: readonly BlockCoding[], count: number): boolean {
  let bit = 0;
  for (let n = 0; n < count * unit.length; n++) {
    const coding = unit[n % unit.length] as BlockCoding;
    let passed = 0;
    for (let lookup = coding[0]; passed < blockSize; lookup = coding[1]) {
      const entry = lookup[(view.getInt32(bit >>> 3) << (bit & 7)) >>> 16] as number;
      if (entry === 0) return false;
      bit += entry & 31;
      passed += entry >>> 5;
    }
    if ((passed > blockSize && passed < endOfBlock) || bit > 8 * length) return false;
  }
  return Math.ceil(bit / 8) === length;
}
