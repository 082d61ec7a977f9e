/** A TIFF of many letter pages in Group 4, as an office's scanner writes it. */
import { readFileSync } from "node:fs";
import { parseTiffDirectories } from "../src/pdf/scan/tiff-directories.ts";

const sample = new Uint8Array(readFileSync(new URL("tiff/letter.tiff", import.meta.url)));

interface LongScanOptions {
  /** What follows each page's data in its strip. Decoders ignore it, so it marks the page's bytes. */
  readonly markOf?: (page: number) => string;
  /** Declares each strip to reach to the end of the file, as some faulty programs do. */
  readonly hasOverlap?: boolean;
}

export function createLongScan(pages: number, { markOf = String, hasOverlap }: LongScanOptions = {}): Buffer {
  const [page] = parseTiffDirectories(sample);
  const [offset = 0, length = 0] = [page?.value("stripOffsets", 0), page?.value("stripLengths", 0)];
  const strips = Array.from({ length: pages }, (_, index) =>
    Buffer.concat([sample.subarray(offset, offset + length), Buffer.from(markOf(index + 1))]),
  );
  const directoryBytes = 2 + 7 * 12 + 4;
  let stripOffset = 8 + pages * directoryBytes;
  const fileBytes = strips.reduce((sum, strip) => sum + strip.length, stripOffset);
  const directories = strips.map((strip, index) => {
    const stripBytes = hasOverlap ? fileBytes - stripOffset : strip.length;
    // Width, height, bits, compression, black is zero, and where the strip is (TIFF 6.0 section 3).
    const tags = Object.entries({ 256: 2550, 257: 3300, 258: 1, 259: 4, 262: 1, 273: stripOffset, 279: stripBytes });
    const directory = Buffer.alloc(directoryBytes);
    directory.writeUInt16LE(tags.length);
    for (const [at, [tag, value]] of tags.entries())
      for (const [word, content] of [Number(tag) + (4 << 16), 1, value].entries())
        directory.writeUInt32LE(content, 2 + 12 * at + 4 * word);
    directory.writeUInt32LE(index + 1 < pages ? 8 + (index + 1) * directoryBytes : 0, directoryBytes - 4);
    stripOffset += strip.length;
    return directory;
  });
  return Buffer.concat([Buffer.from("49492a0008000000", "hex"), ...directories, ...strips]);
}
