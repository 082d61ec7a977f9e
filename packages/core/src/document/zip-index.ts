/**
 * Lists a ZIP archive that is too large for memory, from its directory alone (PKWARE APPNOTE 6.3.10 §4.3.12). Its names
 * obey the same rules as in `parse-zip.ts` (docs/format/archives.md#names).
 */
import { ambiguousArchiveError, containerRefusalError } from "./container-refusal.ts";
import { checkSupported, headersAgree, parseCheckedName } from "./parse-zip.ts";
import { checkDistinctNames, isFolderPath } from "./zip-names.ts";
import {
  type CentralHeader,
  findSignature,
  locateDirectory,
  numberAt,
  parseDirectory,
  parseLocalHeader,
  signatures,
} from "./zip-records.ts";

/** Returns fewer bytes only at the archive's end. */
export type ReadAt = (offset: number, length: number) => Uint8Array;

export interface ZipIndexEntry {
  readonly path: string;
  readonly header: CentralHeader;
  /** The offset of the next record. */
  readonly end: number;
}

export interface ZipLimits {
  readonly maxFiles: number;
  readonly maxDirectoryBytes: number;
  readonly maxUnpackedBytes: number;
}

/** The end record with its longest comment, and ZIP64's two records. */
const maxEndBytes = 22 + 0xffff + 20 + 56;
const localHeaderBytes = 30;

/** The archive's files, without folders. @throws USAGE_FILE with a `ContainerRefusal` */
export function readZipIndex(readAt: ReadAt, size: number, limits: ZipLimits): ZipIndexEntry[] {
  const tailStart = Math.max(0, size - maxEndBytes);
  const { offset, count } = locateDirectory(readAt(tailStart, size - tailStart), tailStart);
  if (offset > size) throw containerRefusalError("damaged");
  if (count > limits.maxFiles || size - offset > limits.maxDirectoryBytes) throw containerRefusalError("limit");
  const headers = parseDirectory(readAt(offset, size - offset), offset).headers.sort(
    (a, b) => a.localOffset - b.localOffset,
  );
  if (headers.reduce((sum, { length }) => sum + length, 0) > limits.maxUnpackedBytes)
    throw containerRefusalError("limit");
  const members = headers.map((header, index) => {
    checkSupported(header);
    const end = headers[index + 1]?.localOffset ?? offset;
    if (header.localOffset + localHeaderBytes + header.compressedLength > end)
      throw ambiguousArchiveError("two files share their bytes");
    return { name: parseCheckedName(header, header), header, end };
  });
  checkDistinctNames(members.map(({ name }) => name));
  return members.flatMap(({ name: { path }, header, end }) => (isFolderPath(path) ? [] : { path, header, end }));
}

/** Web exports add a line end to an archive, and some transfers pad it with zeros. Its last end record shows where it ends. */
export function lengthWithoutPadding(zip: Uint8Array): number {
  const tailStart = Math.max(0, zip.length - maxEndBytes);
  const tail = zip.subarray(tailStart);
  const endRecord = [...findSignature(tail, signatures.end)].findLast((offset) => offset + 22 <= tail.length);
  if (endRecord === undefined) return zip.length;
  return Math.min(zip.length, tailStart + endRecord + 22 + numberAt(tail, endRecord + 20, 2));
}

/** The offset of a file's packed data. @throws USAGE_FILE if its own header contradicts the directory */
export function locateZipData(readAt: ReadAt, { header, end }: ZipIndexEntry): number {
  const fixed = readAt(header.localOffset, localHeaderBytes);
  const length = localHeaderBytes + numberAt(fixed, 26, 2) + numberAt(fixed, 28, 2);
  const local = parseLocalHeader(readAt(header.localOffset, length), 0);
  if (!headersAgree(local, header)) throw ambiguousArchiveError("the two headers of a file differ");
  if (header.localOffset + length + header.compressedLength > end)
    throw ambiguousArchiveError("two files share their bytes");
  return header.localOffset + length;
}
