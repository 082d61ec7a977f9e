/** Finds the bytes of the strips or tiles of a TIFF's pictures. */
import { createScanError } from "./scan-error.ts";
import type { TiffDirectory } from "./tiff-directories.ts";

const maxStripBytes = 128 * 1024 * 1024;

export interface LocatedStrips {
  /** Whether no two strips overlap. */
  readonly hasSeparatePages: boolean;
  /** A picture's strips; undefined for one that reaches beyond the file. @throws MALFORMED_REQUEST */
  readStrips(directory: TiffDirectory): (Uint8Array | undefined)[];
}

function listSpans(file: Uint8Array, { values }: TiffDirectory): { start: number; end: number }[] {
  const hasTiles = values("tileOffsets").length > 0;
  const starts = values(hasTiles ? "tileOffsets" : "stripOffsets");
  const lengths = values(hasTiles ? "tileLengths" : "stripLengths");
  // Some programs give no length for a page's only strip.
  if (starts.length === 1 && !lengths[0]) return starts.map((start) => ({ start, end: Math.max(start, file.length) }));
  return starts.map((start, n) => ({ start, end: start + (lengths[n] ?? 0) }));
}

/**
 * Ends each strip where the next begins, since some programs declare every strip to reach to the end of the file.
 * Strips may still begin at the same place, so the bytes that are handed out are counted.
 */
export function locateStrips(file: Uint8Array, directories: readonly TiffDirectory[]): LocatedStrips {
  const spans = directories.flatMap((directory) => listSpans(file, directory)).sort((a, b) => a.start - b.start);
  const starts = [...new Set(spans.map(({ start }) => start))];
  const nextByStart = new Map(starts.map((start, n) => [start, starts[n + 1]]));
  let totalBytes = 0;
  return {
    hasSeparatePages: spans.every(({ end }, n) => end <= (spans[n + 1]?.start ?? end)),
    readStrips: (directory) =>
      listSpans(file, directory).map(({ start, end }) => {
        if (end > file.length) return undefined;
        const strip = file.subarray(start, Math.min(end, nextByStart.get(start) ?? end));
        totalBytes += strip.length;
        if (totalBytes > maxStripBytes) throw createScanError("too_large");
        return strip;
      }),
  };
}

const reversedBytes = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number.parseInt([...byte.toString(2).padStart(8, "0")].reverse().join(""), 2),
);

export function withHighBitFirst(directory: TiffDirectory, strip: Uint8Array): Uint8Array {
  return directory.value("fillOrder", 1) === 2 ? strip.map((byte) => reversedBytes[byte] as number) : strip;
}
