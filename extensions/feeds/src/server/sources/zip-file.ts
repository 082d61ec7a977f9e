/** A ZIP archive in an export. Its files are read one at a time, in constant memory, and are never written to a disk. */
import { readSync } from "node:fs";
import { pipeline } from "node:stream/promises";
import { crc32, createInflateRaw } from "node:zlib";
import { isAttestryError } from "@attestry/core";
import { locateZipData, type ReadAt, readZipIndex, type ZipIndexEntry } from "@attestry/core/internal/zip-index";
import type { Unread } from "./export-source.ts";
import { chunkBytes, type OpenFile, openFile, readChunks } from "./folder-files.ts";

export interface ArchivedFile {
  /** Where it would be if its archive were unpacked in place. */
  readonly path: string;
  readonly archive: string;
  readonly entry: ZipIndexEntry;
  /** How much older a table is than the newest table in its archive. */
  readonly ageMs?: number;
}

const maxFiles = 100_000;
const maxDirectoryBytes = 32 * 1024 * 1024;
/** An archive may unpack to this many bytes, or to `maxRatio` times its size, since a day's images can be more. */
const maxUnpackedBytes = 500_000_000;
const maxRatio = 20;

const isZipName = (path: string): boolean => /\.zip$/i.test(path);
export const isArchiveName = (path: string): boolean => /\.(zipx?|7z|rar|tar|tgz|gz|bz2|xz|zst|cab)$/i.test(path);
const isMacMetadata = (path: string): boolean => /(^|\/)(__MACOSX\/|\._)/.test(path);

const readerOf =
  ({ descriptor }: OpenFile): ReadAt =>
  (offset, length) => {
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, offset));
  };

/**
 * Returns the archive's files, or why it is not read.
 * @param isTable whether a path is one of the mapping's tables. If they lie in one folder that holds the whole archive,
 * as when somebody has zipped the export's folder, that folder's name is dropped.
 */
export function listArchive(
  root: string,
  archive: string,
  isTable: (path: string) => boolean,
): ArchivedFile[] | Unread["code"] {
  if (!isZipName(archive)) return "archive_unsupported";
  let entries: ZipIndexEntry[];
  try {
    using file = openFile(root, archive);
    const { size } = file.stats;
    const limits = { maxFiles, maxDirectoryBytes, maxUnpackedBytes: Math.max(maxUnpackedBytes, maxRatio * size) };
    entries = readZipIndex(readerOf(file), size, limits).filter(({ path }) => !isMacMetadata(path));
  } catch (error) {
    const reason = isAttestryError(error) ? error.data["reason"] : undefined;
    const isKnown = reason === "ambiguous" || reason === "unsupported" || reason === "limit";
    return isKnown ? `archive_${reason}` : "archive_damaged";
  }
  const folder = archive.replace(/[^/]*$/, "");
  const place = (skippedLength: number): ArchivedFile[] =>
    entries.map((entry) => ({ path: folder + entry.path.slice(skippedLength), archive, entry }));
  const files = place(0);
  const top = /^[^/]*\//.exec(entries[0]?.path ?? "")?.[0];
  if (top === undefined || !entries.every(({ path }) => path.startsWith(top))) return files;
  const hasTable = (list: readonly ArchivedFile[]): boolean => list.some(({ path }) => isTable(path));
  const unwrapped = place(top.length);
  return !hasTable(files) && hasTable(unwrapped) ? unwrapped : files;
}

/** A new archive may hold an old table. The times in an archive have no zone, so only their differences count. */
export function withTableAges(files: readonly ArchivedFile[], isTable: (path: string) => boolean): ArchivedFile[] {
  const timeOf = ({ entry }: ArchivedFile): number => entry.header.localTimeMs;
  const newestMs = Math.max(...files.filter(({ path }) => isTable(path)).map(timeOf));
  return files.map((file) => (isTable(file.path) ? { ...file, ageMs: newestMs - timeOf(file) } : file));
}

async function* inflate(packed: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const inflater = createInflateRaw({ chunkSize: chunkBytes });
  // harmless: reported; the pipeline destroys the inflater with its error, which reading it then throws.
  const piping = pipeline(packed, inflater).catch(() => {});
  try {
    yield* inflater;
  } finally {
    inflater.destroy();
    await piping;
  }
}

/** Throws if the content has another length or checksum than the directory says, and never yields more than that length. */
export async function* readArchived(file: OpenFile, entry: ZipIndexEntry): AsyncGenerator<Uint8Array> {
  const { method, compressedLength, length, checksum } = entry.header;
  const start = locateZipData(readerOf(file), entry);
  const packed = readChunks(file.descriptor, start, start + compressedLength);
  let readLength = 0;
  let readChecksum = 0;
  for await (const chunk of method === 0 ? packed : inflate(packed)) {
    readLength += chunk.length;
    if (readLength > length) break;
    readChecksum = crc32(chunk, readChecksum);
    yield chunk;
  }
  if (readLength !== length || readChecksum !== checksum) throw new Error("its archive is damaged");
}
