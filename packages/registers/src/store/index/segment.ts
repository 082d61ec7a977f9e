/**
 * One segment of the search index: sorted keys, each with the log entries that have it. It is written once, in pages
 * that are encrypted and authenticated (AES-256-GCM), so its file shows neither a word nor how often one occurs.
 *
 *     file = page… || directory || length of the directory (4 bytes)
 *     page = length of the list (4 bytes) || JSON list of [key, bytes of its entries] || entries (5 bytes each)
 */

import { type KeyObject, randomUUID } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { writeAtomically } from "@attestry/files";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import { type IsAwaited, yieldToRequests } from "@attestry/platform/internal/system";

/** The entries ascend, at least those in the segment's own span. */
export type IndexItem = readonly [key: string, entries: Buffer];

/** Which steps a segment covers. */
export interface SegmentSpan {
  /** Those in the log's entries above `after`, up to `last`. */
  readonly after: number;
  readonly last: number;
  readonly steps: number;
  /** SHA-256 of the last entry, which ties the segment to one history. */
  readonly lastHash: string;
  /** How often the segment was written again with other keys. */
  readonly revision: number;
}

export type KeyOrder = "ascending" | "descending";

export interface Segment {
  readonly span: SegmentSpan;
  /** Undefined if it is only in memory. */
  readonly path: string | undefined;
  /** Set if reads differ from what is stored: see `reviseSegment`. */
  readonly isRevised?: true;
  /** The items whose keys are in that range, ends included; default: all. @throws if a page is damaged */
  read(from?: string, to?: string): Generator<IndexItem, undefined>;
  /** At least the first `count` keys of the range in that order, unsorted. Some may have no entries any more. */
  listKeys(from: string, to: string, count: number, order: KeyOrder): string[];
  close(): void;
}

interface PageDirectory {
  readonly id: string;
  readonly span: SegmentSpan;
  /** For each page: its first and last key, and where it ends. */
  readonly firstKeys: string[];
  readonly lastKeys: string[];
  readonly ends: number[];
}

interface Page {
  readonly number: number;
  readonly bytes: Buffer;
  readonly keyLengths: readonly (readonly [key: string, length: number])[];
}

export const bytesPerEntry = 5;
const pageBytes = 4096;
/** A file's length is a multiple of this, so that it tells nothing of a single step, or of what an erasure removed. */
const fileSizeUnit = 65_536;
/** The bytes that `encryptPage` adds. */
const encryptionOverhead = 28;

export function encodeEntries(entries: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(entries.length * bytesPerEntry);
  for (const [index, entry] of entries.entries()) bytes.writeUIntBE(entry, index * bytesPerEntry, bytesPerEntry);
  return bytes;
}

export function decodeEntries(lists: readonly Buffer[]): number[] {
  const entries: number[] = [];
  for (const list of lists)
    for (let offset = 0; offset < list.length; offset += bytesPerEntry)
      entries.push(list.readUIntBE(offset, bytesPerEntry));
  return entries;
}

/**
 * @param items sorted by key
 * @param path undefined keeps the segment in memory
 * @throws the system's error, or what `items` throws
 */
export async function writeSegment(
  key: KeyObject,
  span: SegmentSpan,
  items: Iterable<IndexItem>,
  { path, isAwaited }: { readonly path?: string; readonly isAwaited?: IsAwaited } = {},
): Promise<Segment> {
  const chunks = encodeSegment(key, span, items, { sizeUnit: path === undefined ? 1 : fileSizeUnit, isAwaited });
  if (path !== undefined) {
    // A power failure may cost a new segment, but must not bring back an earlier revision.
    const sync = span.revision > 0 && ({ sync: "content-and-name" } as const);
    await writeAtomically(path, chunks, { mode: 0o600, folderMode: 0o700, ...sync });
    return openSegment(key, path);
  }
  const bytes = Buffer.concat(await Array.fromAsync(chunks));
  return parseSegment(key, bytes.length, (from, to) => bytes.subarray(from, to));
}

/** @throws if the file is missing or damaged, or was written under another key */
export function openSegment(key: KeyObject, path: string): Segment {
  let file = openSync(path, "r");
  const close = (): void => {
    if (file >= 0) closeSync(file);
    file = -1;
  };
  const readBytes = (from: number, to: number): Buffer => {
    const bytes = Buffer.allocUnsafe(to - from);
    return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, from));
  };
  try {
    return { ...parseSegment(key, fstatSync(file).size, readBytes), path, close };
  } catch (error) {
    close();
    throw error;
  }
}

/** The items of consecutive segments, as those of one. */
export function mergeItems(segments: readonly Segment[]): Generator<IndexItem, undefined> {
  return interleave(
    segments.map((segment) => segment.read()),
    (parts) => Buffer.concat(parts),
  );
}

/** A view of the segment in which these entries have the keys that `replacement` gives them, and no others. */
export function reviseSegment(segment: Segment, entries: ReadonlySet<number>, replacement: Segment): Segment {
  const { after, last } = segment.span;
  const revisedEntries = new Set(entries.values().filter((entry) => entry > after && entry <= last));
  if (revisedEntries.size === 0) return segment;
  function* filterItems(items: Iterable<IndexItem>, isRevised: boolean): Generator<IndexItem, undefined> {
    for (const [indexKey, list] of items) {
      const remainingEntries = decodeEntries([list]).filter((entry) => revisedEntries.has(entry) === isRevised);
      if (remainingEntries.length > 0)
        yield [
          indexKey,
          remainingEntries.length * bytesPerEntry === list.length ? list : encodeEntries(remainingEntries),
        ];
    }
  }
  const join = (parts: Buffer[]): Buffer => encodeEntries(decodeEntries(parts).sort((a, b) => a - b));
  const read: Segment["read"] = (...range) =>
    interleave([filterItems(segment.read(...range), false), filterItems(replacement.read(...range), true)], join);
  const listKeys: Segment["listKeys"] = (...query) => [
    ...segment.listKeys(...query),
    ...replacement.listKeys(...query),
  ];
  return { ...segment, isRevised: true, read, listKeys };
}

function* interleave(
  readers: readonly Generator<IndexItem, undefined>[],
  join: (parts: Buffer[]) => Buffer,
): Generator<IndexItem, undefined> {
  const heads = readers.map((reader) => reader.next().value);
  for (;;) {
    let minKey: string | undefined;
    for (const head of heads) if (head !== undefined && (minKey === undefined || head[0] < minKey)) minKey = head[0];
    if (minKey === undefined) return;
    const parts: Buffer[] = [];
    for (const [index, head] of heads.entries()) {
      if (head?.[0] !== minKey) continue;
      parts.push(head[1]);
      heads[index] = readers[index]?.next().value;
    }
    yield [minKey, parts.length === 1 ? (parts[0] as Buffer) : join(parts)];
  }
}

async function* encodeSegment(
  key: KeyObject,
  span: SegmentSpan,
  items: Iterable<IndexItem>,
  { sizeUnit, isAwaited }: { readonly sizeUnit: number; readonly isAwaited: IsAwaited | undefined },
): AsyncGenerator<Buffer> {
  const directory: PageDirectory = { id: randomUUID(), span, firstKeys: [], lastKeys: [], ends: [] };
  let page: IndexItem[] = [];
  let pageLength: number = 0;
  const encryptedPages: Buffer[] = [];
  function endPage(): void {
    const list = Buffer.from(JSON.stringify(page.map(([indexKey, entries]) => [indexKey, entries.length])));
    const plaintext = Buffer.concat([encodeLength(list), list, ...page.map(([, entries]) => entries)]);
    const bytes = encryptPage(key, `${directory.id} ${directory.ends.length}`, plaintext);
    directory.firstKeys.push(page[0]?.[0] ?? "");
    directory.lastKeys.push(page.at(-1)?.[0] ?? "");
    directory.ends.push((directory.ends.at(-1) ?? 0) + bytes.length);
    encryptedPages.push(bytes);
    [page, pageLength] = [[], 0];
  }
  for (const item of items) {
    const itemBytes = item[0].length + item[1].length;
    // A common word gets a page of its own, so that a search for its neighbours does not decrypt it.
    if (page.length > 0 && pageLength + itemBytes > pageBytes) {
      endPage();
      await yieldToRequests(isAwaited);
    }
    page.push(item);
    pageLength += itemBytes;
    if (encryptedPages.length === 32) yield Buffer.concat(encryptedPages.splice(0));
  }
  if (page.length > 0) endPage();
  const directoryJson = Buffer.from(JSON.stringify(directory));
  const size = (directory.ends.at(-1) ?? 0) + directoryJson.length + encryptionOverhead + 4;
  const encryptedDirectory = encryptPage(
    key,
    "pages",
    Buffer.concat([directoryJson, Buffer.alloc(Math.ceil(size / sizeUnit) * sizeUnit - size, " ")]),
  );
  yield Buffer.concat([...encryptedPages, encryptedDirectory, encodeLength(encryptedDirectory)]);
}

function parseSegment(key: KeyObject, size: number, readBytes: (from: number, to: number) => Buffer): Segment {
  const directoryOffset = size - 4 - readBytes(size - 4, size).readUInt32BE();
  if (directoryOffset < 0) throw new RangeError("The segment is cut short.");
  const { id, span, firstKeys, lastKeys, ends }: PageDirectory = JSON.parse(
    decryptPage(key, "pages", readBytes(directoryOffset, size - 4)).toString(),
  );

  function firstPageFor(from: string): number {
    let low = 0;
    let high = lastKeys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((lastKeys[middle] as string) < from) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  // A search asks for a word in each of many fields, and those that a register lacks often lead to one page.
  let cachedPage: Page | undefined;
  function readPage(number: number): Page {
    if (cachedPage?.number === number) return cachedPage;
    const bytes = decryptPage(key, `${id} ${number}`, readBytes(ends[number - 1] ?? 0, ends[number] as number));
    cachedPage = { number, bytes, keyLengths: JSON.parse(bytes.toString("utf8", 4, 4 + bytes.readUInt32BE())) };
    return cachedPage;
  }

  function* read(from = "", to?: string): Generator<IndexItem, undefined> {
    for (let number = firstPageFor(from); number < ends.length; number++) {
      if (to !== undefined && (firstKeys[number] as string) > to) return;
      const { bytes: page, keyLengths } = readPage(number);
      let offset = 4 + page.readUInt32BE();
      for (const [indexKey, length] of keyLengths) {
        if (to !== undefined && indexKey > to) return;
        if (indexKey >= from) yield [indexKey, page.subarray(offset, offset + length)];
        if (indexKey === to) return;
        offset += length;
      }
    }
  }

  const listKeys: Segment["listKeys"] = (from, to, count, order) => {
    const [first, last] = [firstPageFor(from), Math.min(firstPageFor(to), ends.length - 1)];
    const keys: string[] = [];
    for (let step = 0; step <= last - first && keys.length < count; step++)
      for (const [indexKey] of readPage(order === "ascending" ? first + step : last - step).keyLengths)
        if (indexKey >= from && indexKey <= to) keys.push(indexKey);
    return keys;
  };

  return { span, path: undefined, read, listKeys, close() {} };
}

function encodeLength({ length }: Buffer): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(length);
  return bytes;
}

/** @param position binds the bytes to their position, so that pages cannot be exchanged */
function encryptPage(key: KeyObject, position: string, plaintext: Buffer): Buffer {
  return Buffer.from(encrypt(key, plaintext, Buffer.from(position)));
}

function decryptPage(key: KeyObject, position: string, encrypted: Buffer): Buffer {
  const plaintext = decrypt(key, encrypted, Buffer.from(position));
  if (plaintext === undefined) throw new Error("A page of the search index does not authenticate.");
  return Buffer.from(plaintext.buffer, plaintext.byteOffset, plaintext.length);
}
