/** Reads the directories of a TIFF: one for each picture, with its tags (TIFF 6.0 section 2). */
import { createScanError, maxScanPages } from "./scan-error.ts";

/** The tags that are read. Others are skipped unseen, since they say nothing about the picture. */
export const tagNumbers = {
  subfile: 254,
  width: 256,
  height: 257,
  bits: 258,
  compression: 259,
  photometric: 262,
  fillOrder: 266,
  stripOffsets: 273,
  orientation: 274,
  samples: 277,
  rowsPerStrip: 278,
  stripLengths: 279,
  xResolution: 282,
  yResolution: 283,
  planes: 284,
  group3Options: 292,
  group4Options: 293,
  unit: 296,
  predictor: 317,
  colourMap: 320,
  tileWidth: 322,
  tileHeight: 323,
  tileOffsets: 324,
  tileLengths: 325,
  inkSet: 332,
  extraSamples: 338,
  sampleFormat: 339,
  jpegTables: 347,
  oldJpegProcess: 512,
  oldJpegOffset: 513,
  oldJpegLength: 514,
  oldJpegRestartInterval: 515,
  oldJpegQuantization: 519,
  oldJpegDcTables: 520,
  oldJpegAcTables: 521,
  lumaCoefficients: 529,
  subsampling: 530,
  referenceBlackWhite: 532,
} as const;

export type TagName = keyof typeof tagNumbers;

export interface TiffDirectory {
  readonly isLittleEndian: boolean;
  /** A tag's values; none if the tag is missing. @throws MALFORMED_REQUEST if they do not fit into the file */
  values(tag: TagName): number[];
  /** A tag's first value. @throws as `values` */
  value(tag: TagName, fallback: number): number;
}

/** By a field's type, the bytes of one value. */
const valueBytes = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];
const floatType = 11;
const doubleType = 12;
const entryBytes = 12;
/** Bounds the values of all tags together, since each of 500 pages may point at the same long list. */
const maxValueCount = 8_000_000;

/**
 * Follows the chain of directories to its end.
 * @throws MALFORMED_REQUEST; RangeError for a directory that is outside the file
 */
export function parseTiffDirectories(file: Uint8Array): TiffDirectory[] {
  const view = new DataView(file.buffer, file.byteOffset, file.length);
  const isLittleEndian = file[0] === 0x49;
  const uint16At = (offset: number): number => view.getUint16(offset, isLittleEndian);
  const uint32At = (offset: number): number => view.getUint32(offset, isLittleEndian);
  let valueCount = 0;

  function valueAt(offset: number, type: number): number {
    if (type === floatType) return view.getFloat32(offset, isLittleEndian);
    if (type === doubleType) return view.getFloat64(offset, isLittleEndian);
    if (valueBytes[type] === 8) return uint32At(offset) / uint32At(offset + 4); // a fraction
    if (valueBytes[type] === 4) return uint32At(offset);
    return valueBytes[type] === 2 ? uint16At(offset) : view.getUint8(offset);
  }

  function readValues(entry: number): number[] {
    const type = uint16At(entry + 2);
    const count = uint32At(entry + 4);
    const size = valueBytes[type] ?? 0;
    const start = count * size <= 4 ? entry + 8 : uint32At(entry + 8);
    if (size === 0 || start + count * size > file.length) throw createScanError("damaged");
    valueCount += count;
    if (valueCount > maxValueCount) throw createScanError("too_large");
    return Array.from({ length: count }, (_, index) => valueAt(start + index * size, type));
  }

  function parseDirectory(offset: number): TiffDirectory {
    const entries = Array.from({ length: uint16At(offset) }, (_, index) => offset + 2 + entryBytes * index);
    const entryByTag = new Map(entries.map((entry) => [uint16At(entry), entry]));
    const wantedEntries = new Map(Object.entries(tagNumbers).map(([name, tag]) => [name, entryByTag.get(tag)]));
    const valuesByTag = new Map<TagName, number[]>();
    const values = (tag: TagName): number[] => {
      const entry = wantedEntries.get(tag);
      if (entry !== undefined && !valuesByTag.has(tag)) valuesByTag.set(tag, readValues(entry));
      return valuesByTag.get(tag) ?? [];
    };
    return { isLittleEndian, values, value: (tag, fallback) => values(tag)[0] ?? fallback };
  }

  if (uint16At(2) !== 42) throw createScanError("encoding"); // BigTIFF
  const offsets = new Set<number>();
  for (let offset = uint32At(4); offset !== 0; offset = uint32At(offset + 2 + entryBytes * uint16At(offset))) {
    if (offsets.has(offset)) throw createScanError("damaged");
    if (offsets.add(offset).size > maxScanPages) throw createScanError("too_large");
  }
  return Array.from(offsets, parseDirectory);
}
