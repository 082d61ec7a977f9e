/** The records of a ZIP archive (PKWARE APPNOTE 6.3.10 §4.3), each read by itself. `parse-zip.ts` compares them. */
import { ambiguousArchiveError, containerRefusalError } from "./container-refusal.ts";

export const signatures = {
  local: 0x04034b50,
  descriptor: 0x08074b50,
  central: 0x02014b50,
  end: 0x06054b50,
  end64: 0x06064b50,
  locator64: 0x07064b50,
} as const;
export const zip64Marker = 0xffffffff; // §4.4.1.4
const zip64FieldId = 0x0001; // §4.5.3

/** What a local header and a header in the central directory both have. */
export interface ZipHeader {
  readonly flags: number;
  readonly method: number;
  readonly checksum: number;
  readonly compressedLength: number;
  readonly length: number;
  readonly name: Uint8Array;
  /** By their IDs. */
  readonly extraFields: ReadonlyMap<number, Uint8Array>;
  /** The offset of the first byte after the header. */
  readonly end: number;
}

export interface CentralHeader extends ZipHeader {
  readonly attributes: number;
  readonly localOffset: number;
  /** When the file was written, in milliseconds, as if the writer's zone were UTC. */
  readonly localTimeMs: number;
}

/** @throws USAGE_FILE if the bytes end earlier, as do all functions here */
export function bytesAt(bytes: Uint8Array, offset: number, length: number): Uint8Array {
  if (offset < 0 || offset + length > bytes.length) throw containerRefusalError("damaged");
  return bytes.subarray(offset, offset + length);
}

/** Little-endian. */
export function numberAt(bytes: Uint8Array, offset: number, length: number): number {
  return bytesAt(bytes, offset, length).reduceRight((value, byte) => value * 256 + byte, 0);
}

export function* findSignature(bytes: Uint8Array, signature: number): Generator<number> {
  for (let at = bytes.indexOf(0x50); at >= 0 && at + 4 <= bytes.length; at = bytes.indexOf(0x50, at + 1))
    if (bytes[at + 1] === 0x4b && numberAt(bytes, at, 4) === signature) yield at;
}

/** What the end records say of the directory. @param zip the archive's bytes from the offset `start` to its end */
export function locateDirectory(zip: Uint8Array, start: number): { readonly offset: number; readonly count: number } {
  const [, , , count, , offset] = parseEndRecords(zip, start).numbers;
  return { offset, count };
}

/** @param zip the archive's bytes from the offset `start` to its end */
export function parseDirectory(
  zip: Uint8Array,
  start = 0,
): { readonly offset: number; readonly headers: CentralHeader[] } {
  const { end, numbers } = parseEndRecords(zip, start);
  const [disk, directoryDisk, countOnDisk, count, size, offset] = numbers;
  if (disk !== 0 || directoryDisk !== 0) throw containerRefusalError("unsupported"); // one of several disks
  if (countOnDisk !== count) throw ambiguousArchiveError("it states two numbers of files");
  if (offset + size !== start + end)
    throw ambiguousArchiveError("its list of files is not where it says, or something precedes the archive");
  const headers: CentralHeader[] = [];
  while (headers.length < count) headers.push(parseCentralHeader(zip, headers.at(-1)?.end ?? offset - start));
  if ((headers.at(-1)?.end ?? offset - start) !== end)
    throw ambiguousArchiveError("it lists more files than it counts");
  return { offset, headers };
}

type EndNumbers = [
  disk: number,
  directoryDisk: number,
  countOnDisk: number,
  count: number,
  size: number,
  offset: number,
];

/** The bytes of each of those numbers in the end record (§4.3.16), and in the ZIP64 end record (§4.3.14). */
const endWidths = [2, 2, 2, 2, 4, 4];
const end64Widths = [4, 4, 8, 8, 8, 8];

/** @returns `end` is the offset of the first end record, where the directory must end */
function parseEndRecords(zip: Uint8Array, start: number): { readonly end: number; readonly numbers: EndNumbers } {
  const end = findEndRecord(zip);
  const numbers = endNumbersAt(zip, end + 4, endWidths);
  const locator = end - 20; // §4.3.15
  if (locator < 0 || numberAt(zip, locator, 4) !== signatures.locator64) return { end, numbers };
  // Windows writes 0 as the number of disks.
  if (numberAt(zip, locator + 4, 4) !== 0 || numberAt(zip, locator + 16, 4) > 1)
    throw containerRefusalError("unsupported");
  // Some programs follow the locator, and others read the 56 bytes before it.
  const end64 = locator - 56;
  const isThere = numberAt(zip, locator + 8, 8) === start + end64 && numberAt(zip, end64, 4) === signatures.end64;
  if (!isThere || numberAt(zip, end64 + 4, 8) !== 44)
    throw ambiguousArchiveError("its ZIP64 end record is not directly before its locator");
  const numbers64 = endNumbersAt(zip, end64 + 16, end64Widths);
  // §4.4.1.4: a number with all bits set stands for the wide one.
  if (!endWidths.every((width, index) => numbers[index] === numbers64[index] || numbers[index] === 256 ** width - 1))
    throw ambiguousArchiveError("its two end records differ");
  return { end: end64, numbers: numbers64 };
}

function endNumbersAt(zip: Uint8Array, offset: number, widths: readonly number[]): EndNumbers {
  let end = offset;
  return widths.map((width) => {
    end += width;
    return numberAt(zip, end - width, width);
  }) as EndNumbers;
}

/** §4.3.16: before a comment that reaches to the last byte. */
function findEndRecord(zip: Uint8Array): number {
  const tailOffset = Math.max(0, zip.length - 22 - 0xffff);
  const candidates = Array.from(findSignature(zip.subarray(tailOffset), signatures.end), (at) => tailOffset + at);
  const end = candidates.find((at) => at + 22 <= zip.length && at + 22 + numberAt(zip, at + 20, 2) === zip.length);
  if (end === undefined) throw containerRefusalError("damaged");
  if (end !== candidates.at(-1)) throw ambiguousArchiveError("its comment holds another archive");
  return end;
}

/** §4.3.12 */
function parseCentralHeader(zip: Uint8Array, offset: number): CentralHeader {
  if (numberAt(zip, offset, 4) !== signatures.central) throw containerRefusalError("damaged");
  if (numberAt(zip, offset + 34, 2) !== 0) throw containerRefusalError("unsupported"); // on another disk
  const header = parseSharedFields(zip, offset + 8, offset + 46);
  const wideValues = zip64ValuesOf(header);
  const unusedValues = [...wideValues];
  const widen = (value: number): number => (value === zip64Marker ? (unusedValues.shift() ?? value) : value);
  const values = [widen(header.length), widen(header.compressedLength), widen(numberAt(zip, offset + 42, 4))] as const;
  if (unusedValues.length > 0 && wideValues.some((value, index) => value !== values[index]))
    throw ambiguousArchiveError("a file has two lengths");
  const [length, compressedLength, localOffset] = values;
  const end = header.end + numberAt(zip, offset + 32, 2); // after its comment
  const localTimeMs = parseDosTime(numberAt(zip, offset + 14, 2), numberAt(zip, offset + 12, 2));
  return {
    ...header,
    length,
    compressedLength,
    localOffset,
    localTimeMs,
    attributes: numberAt(zip, offset + 38, 4),
    end,
  };
}

/** §4.4.6. The seconds are dropped. */
const parseDosTime = (date: number, time: number): number =>
  Date.UTC(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31, time >> 11, (time >> 5) & 63);

/** §4.3.7 */
export function parseLocalHeader(zip: Uint8Array, offset: number): ZipHeader {
  if (numberAt(zip, offset, 4) !== signatures.local) throw containerRefusalError("damaged");
  return parseSharedFields(zip, offset + 6, offset + 30);
}

function parseSharedFields(zip: Uint8Array, flagsOffset: number, nameOffset: number): ZipHeader {
  const name = bytesAt(zip, nameOffset, numberAt(zip, flagsOffset + 20, 2));
  const extra = bytesAt(zip, nameOffset + name.length, numberAt(zip, flagsOffset + 22, 2));
  return {
    flags: numberAt(zip, flagsOffset, 2),
    method: numberAt(zip, flagsOffset + 2, 2),
    checksum: numberAt(zip, flagsOffset + 8, 4),
    compressedLength: numberAt(zip, flagsOffset + 12, 4),
    length: numberAt(zip, flagsOffset + 16, 4),
    name,
    extraFields: parseExtraFields(extra),
    end: nameOffset + name.length + extra.length,
  };
}

/** §4.5.1. Some programs pad with zeros, which read as fields with the ID 0 and a rest of up to three bytes. */
function parseExtraFields(extra: Uint8Array): Map<number, Uint8Array> {
  const fields = new Map<number, Uint8Array>();
  for (let offset = 0; offset + 4 <= extra.length;) {
    const id = numberAt(extra, offset, 2);
    const value = bytesAt(extra, offset + 4, numberAt(extra, offset + 2, 2));
    if (id !== 0 && fields.has(id)) throw ambiguousArchiveError("a file's header repeats a field");
    fields.set(id, value);
    offset += 4 + value.length;
  }
  return fields;
}

/** The numbers in the header's ZIP64 field: the length, the compressed length and the offset, or some of them. */
export function zip64ValuesOf({ extraFields }: ZipHeader): number[] {
  const field = extraFields.get(zip64FieldId) ?? new Uint8Array();
  return Array.from({ length: Math.min(3, field.length >> 3) }, (_, index) => numberAt(field, 8 * index, 8));
}
