/** The map of a draft: 4 bytes for each segment, its length, little-endian; 0 for none. */
import { type FileHandle, open } from "node:fs/promises";
import { readUpTo, writeAll } from "./fs-file.ts";

const bytesPerEntry = 4;
/** A map grows in steps of this size: a sync is cheaper when the file's length does not change. */
const mapGrowthBytes = 4096;

/** The lengths of all segments of a draft, 0 for missing ones. @throws ENOENT */
export async function readMap(path: string): Promise<Uint32Array> {
  await using file = await open(path, "r");
  const bytes = await file.readFile();
  return Uint32Array.from({ length: Math.floor(bytes.length / bytesPerEntry) }, (_, index) =>
    viewOf(bytes).getUint32(index * bytesPerEntry, true),
  );
}

/** The length of one segment of a draft, 0 if it is missing. */
export async function readSegmentLength(map: FileHandle, index: number): Promise<number> {
  const entry = await readUpTo(map, bytesPerEntry, index * bytesPerEntry);
  return entry.length === bytesPerEntry ? viewOf(entry).getUint32(0, true) : 0;
}

export interface DraftMapEntry {
  readonly index: number;
  /** The segment's length in bytes. */
  readonly length: number;
}

/** A draft's map, cached by its only writer. */
export interface DraftMap {
  lengthOf(index: number): number;
  /** Durable when it resolves. */
  write(entries: readonly DraftMapEntry[]): Promise<void>;
  close(): Promise<void>;
}

/** @param flags the flags for `open` */
export async function openMap(path: string, flags: number): Promise<DraftMap> {
  const map = await open(path, flags, 0o600);
  const storedBytes = await map.readFile().catch(async (error) => {
    await map.close();
    throw error;
  });
  const roundUp = (length: number): number => Math.ceil(length / mapGrowthBytes) * mapGrowthBytes;
  let cache = new Uint8Array(roundUp(storedBytes.length));
  cache.set(storedBytes);

  return {
    lengthOf: (index) =>
      (index + 1) * bytesPerEntry <= cache.length ? viewOf(cache).getUint32(index * bytesPerEntry, true) : 0,
    async write(entries: readonly DraftMapEntry[]): Promise<void> {
      const start = Math.min(...entries.map(({ index }) => index)) * bytesPerEntry;
      const end = Math.max(...entries.map(({ index }) => index + 1)) * bytesPerEntry;
      if (end > cache.length) {
        const grownCache = new Uint8Array(roundUp(end));
        grownCache.set(cache);
        await map.truncate(grownCache.length);
        cache = grownCache;
      }
      // The entries between the changed ones are written too, so that a single write is enough.
      const changedBytes = cache.slice(start, end);
      for (const { index, length } of entries)
        viewOf(changedBytes).setUint32(index * bytesPerEntry - start, length, true);
      await writeAll(map, changedBytes, start);
      await map.datasync();
      cache.set(changedBytes, start); // only durable entries are recorded
    },
    close: () => map.close(),
  };
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
