/**
 * Turns a TIFF 6.0 into a PDF, without loss. Group 4 and JPEG (TIFF Technical Note 2) are embedded as they are, and
 * UTIF decodes the rest. UTIF leaves blank what it does not understand, so everything that is not known to work is refused first.
 */
import { isAttestryError } from "@attestry/core";
import utif, { type IFD } from "utif2";
import { compressImage, createPdfFromImages, type PdfImage, type PicturePage } from "./picture-pdf.ts";
import { createScanError, maxScanPages } from "./scan-error.ts";

const tags = { subfile: 254, width: 256, height: 257, bits: 258, compression: 259, photometric: 262, fillOrder: 266, offsets: 273, orientation: 274, samples: 277, rowsPerStrip: 278, lengths: 279, xResolution: 282, yResolution: 283, planes: 284, group4Options: 293, unit: 296, tileOffsets: 324, tileLengths: 325, sampleFormat: 339, jpegTables: 347 }; // biome-ignore format: one table

/** None, CCITT's three, LZW, old JPEG, Deflate under both its numbers, PackBits. */
const supportedCompressions = [1, 2, 3, 4, 5, 6, 8, 32946, 32773];
const group4Compression = 4;
const jpegCompression = 7;
/** By photometric interpretation (white is 0, black is 0, RGB, palette), the bits of a sample. */
const bitDepthsByPhotometric = [[1, 4, 8, 16], [1, 2, 8, 16], [8, 16], [1, 2, 4, 8]]; // biome-ignore format: one table
/** A plat of 24 by 36 inches at 300 dpi has 78 million. */
const maxPixels = 100_000_000;
const maxEmbeddedBytes = 128 * 1024 * 1024;

const tagValues = (ifd: IFD, tag: keyof typeof tags): number[] => Array.from((ifd[`t${tags[tag]}`] ?? []) as number[]);
const tagValue = (ifd: IFD, tag: keyof typeof tags, fallback: number): number => tagValues(ifd, tag)[0] ?? fallback;

export function isTiff(file: Uint8Array): boolean {
  return /^(II[*+]\0|MM\0[*+])/.test(Buffer.from(file.subarray(0, 4)).toString("latin1"));
}

/** A scan as a PDF. */
export interface ParsedScan {
  readonly pdf: Uint8Array;
  readonly pages: number;
  /** Whether each page of the PDF is known to hold nothing of another: true of a TIFF whose strips do not overlap. */
  readonly hasSeparatePages: boolean;
}

/** @throws MALFORMED_REQUEST */
export async function convertTiffToPdf(file: Uint8Array): Promise<ParsedScan> {
  const bytes = new Uint8Array(file);
  try {
    checkDirectories(bytes);
    const directories = utif.decode(bytes.buffer);
    const pages = directories.filter((ifd) => (tagValue(ifd, "subfile", 0) & 1) === 0); // not thumbnails
    if (pages.length === 0) throw createScanError("damaged");
    const strips = directories.flatMap((ifd) => stripsOf(bytes, ifd)).sort((a, b) => a.byteOffset - b.byteOffset);
    const hasSeparatePages = strips.every(
      ({ byteOffset, length }, n) => byteOffset + length <= (strips[n + 1]?.byteOffset ?? bytes.length),
    );
    const trim = createStripTrimmer(strips);
    const pdf = await createPdfFromImages(pages.values().map((ifd) => pageOf(bytes, ifd, trim)));
    return { pdf, pages: pages.length, hasSeparatePages };
  } catch (error) {
    throw isAttestryError(error) ? error : createScanError("damaged", error);
  }
}

/** Follows the chain of pages to its end. UTIF would drop the pages after a cut, and never leave a circle. */
function checkDirectories(bytes: Uint8Array): void {
  const view = new DataView(bytes.buffer);
  const isLittleEndian = bytes[0] === 0x49;
  if (view.getUint16(2, isLittleEndian) !== 42) throw createScanError("encoding"); // BigTIFF
  const seenOffsets = new Set<number>();
  for (let offset = view.getUint32(4, isLittleEndian); offset !== 0; ) {
    if (seenOffsets.has(offset)) throw createScanError("damaged");
    if (seenOffsets.add(offset).size > maxScanPages) throw createScanError("too_large");
    offset = view.getUint32(offset + 2 + 12 * view.getUint16(offset, isLittleEndian), isLittleEndian);
  }
}

/** Its strips, or its tiles. They end early where the file does. */
function stripsOf(bytes: Uint8Array, ifd: IFD): Uint8Array[] {
  const isTiled = tagValues(ifd, "tileOffsets").length > 0;
  const lengths = tagValues(ifd, isTiled ? "tileLengths" : "lengths");
  return tagValues(ifd, isTiled ? "tileOffsets" : "offsets").map((offset, n) =>
    bytes.subarray(offset, offset + (lengths[n] ?? 0)),
  );
}

type StripTrimmer = (strip: Uint8Array) => Uint8Array;

/**
 * Ends each strip where the next begins, since some programs declare every strip to reach to the end of the file.
 * Strips may still begin at the same place, so the bytes that are handed out are counted.
 */
function createStripTrimmer(sortedStrips: readonly Uint8Array[]): StripTrimmer {
  const starts = [...new Set(sortedStrips.map(({ byteOffset }) => byteOffset))];
  const endByStart = new Map(starts.map((start, n) => [start, starts[n + 1]]));
  let totalBytes = 0;
  return (strip) => {
    const trimmed = strip.subarray(0, (endByStart.get(strip.byteOffset) ?? Infinity) - strip.byteOffset);
    totalBytes += trimmed.length;
    if (totalBytes > maxEmbeddedBytes) throw createScanError("too_large");
    return trimmed;
  };
}

function pageOf(bytes: Uint8Array<ArrayBuffer>, ifd: IFD, trim: StripTrimmer): PicturePage {
  const width = tagValue(ifd, "width", 0);
  const height = tagValue(ifd, "height", 0);
  const isTiled = tagValues(ifd, "tileOffsets").length > 0;
  const lengths = tagValues(ifd, isTiled ? "tileLengths" : "lengths");
  const strips = stripsOf(bytes, ifd);
  const rows = Math.min(height, tagValue(ifd, "rowsPerStrip", height));
  const isTruncated =
    strips.some(({ length }, n) => length !== lengths[n]) || strips.length < (isTiled ? 1 : height / rows);
  if (!(width * height > 0) || isTruncated) throw createScanError("damaged");
  if (width * height > maxPixels) throw createScanError("too_large");
  const isPlanar = tagValue(ifd, "planes", 1) !== 1 && tagValue(ifd, "samples", 1) > 1;
  if (isPlanar || tagValue(ifd, "sampleFormat", 1) !== 1) throw createScanError("encoding");
  const isJpeg = tagValue(ifd, "compression", 1) === jpegCompression;
  const embedStrip = isJpeg ? embedJpegStrip : embedGroup4Strip;
  const bands =
    !isTiled && (isJpeg || isPlainGroup4(ifd))
      ? strips
          .slice(0, Math.ceil(height / rows))
          .map((strip, n) => embedStrip(ifd, trim(strip), Math.min(rows, height - n * rows)))
      : [decodeImage(bytes, ifd)];
  // A fax has more dots across than down. Without a resolution, the page is as wide as a letter.
  const unit = [0, 0, 72, 72 / 2.54][tagValue(ifd, "unit", 2)] ?? 0;
  const xResolution = resolutionOf(ifd, "xResolution");
  const yResolution = resolutionOf(ifd, "yResolution");
  const widthInPoints = (width * unit) / xResolution;
  const scale = (widthInPoints >= 72 && widthInPoints <= 3600 ? widthInPoints : 612) / width;
  const size = { width: width * scale, height: (height * scale * xResolution) / yResolution };
  return { ...size, orientation: tagValue(ifd, "orientation", 1), bands };
}

function resolutionOf(ifd: IFD, tag: "xResolution" | "yResolution"): number {
  const [numerator = 0, denominator = 1] = tagValues(ifd, tag).flat();
  return numerator > 0 && denominator > 0 ? numerator / denominator : 1;
}

/** Black and white, and without T.6's uncompressed mode, which PDF lacks. */
function isPlainGroup4(ifd: IFD): boolean {
  const isBilevel =
    tagValue(ifd, "bits", 1) === 1 && tagValue(ifd, "samples", 1) === 1 && tagValue(ifd, "photometric", 0) < 2;
  return tagValue(ifd, "compression", 1) === group4Compression && isBilevel && tagValue(ifd, "group4Options", 0) === 0;
}

const reversedBytes = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number.parseInt([...byte.toString(2).padStart(8, "0")].reverse().join(""), 2),
);

/** ISO 32000-1 §7.4.6. */
function embedGroup4Strip(ifd: IFD, strip: Uint8Array, height: number): PdfImage {
  const width = tagValue(ifd, "width", 0);
  const encoding = {
    Filter: "CCITTFaxDecode",
    BitsPerComponent: 1,
    ColorSpace: "DeviceGray",
    DecodeParms: { K: -1, Columns: width, Rows: height, BlackIs1: tagValue(ifd, "photometric", 0) === 1 },
  };
  const data = tagValue(ifd, "fillOrder", 1) === 2 ? strip.map((byte) => reversedBytes[byte] as number) : strip;
  return { width, height, encoding, data };
}

function embedJpegStrip(ifd: IFD, strip: Uint8Array, height: number): PdfImage {
  const photometric = tagValue(ifd, "photometric", 6);
  const tables = Uint8Array.from(tagValues(ifd, "jpegTables"));
  if (![1, 2, 6].includes(photometric) || tagValue(ifd, "samples", 1) !== (photometric === 1 ? 1 : 3))
    throw createScanError("encoding");
  const encoding = {
    Filter: "DCTDecode",
    BitsPerComponent: 8,
    ColorSpace: photometric === 1 ? "DeviceGray" : "DeviceRGB",
    DecodeParms: { ColorTransform: photometric === 6 ? 1 : 0 },
  };
  const data = tables.length > 4 ? Buffer.concat([tables.subarray(0, -2), strip.subarray(2)]) : strip;
  return { width: tagValue(ifd, "width", 0), height, encoding, data };
}

function decodeImage(bytes: Uint8Array<ArrayBuffer>, ifd: IFD): PdfImage {
  const compression = tagValue(ifd, "compression", 1);
  const bits = tagValue(ifd, "bits", 1);
  const photometric = compression === 6 && tagValue(ifd, "samples", 1) === 3 ? 2 : tagValue(ifd, "photometric", 0);
  const isReversed = tagValue(ifd, "fillOrder", 1) === 2 && ![2, 3, 4].includes(compression);
  if (
    !supportedCompressions.includes(compression) ||
    !bitDepthsByPhotometric[photometric]?.includes(bits) ||
    isReversed
  )
    throw createScanError("encoding");
  const page: IFD = { ...ifd, [`t${tags.photometric}`]: [photometric] }; // a copy, so that its pixels are freed
  utif.decodeImage(bytes.buffer, page);
  const { width, height, data } = page;
  if (bits === 1 && photometric < 2)
    return compressImage(width, height, photometric === 0 ? data.map((byte) => ~byte) : data, 1);
  const rgba = utif.toRGBA8(page);
  const colours = photometric < 2 ? 1 : 3;
  const samples = new Uint8Array(width * height * colours);
  for (let pixel = 0, offset = 0; pixel < rgba.length; pixel += 4) {
    const opacity = (rgba[pixel + 3] as number) / 255; // on white paper
    for (let colour = 0; colour < colours; colour++)
      samples[offset++] = 255 - (255 - (rgba[pixel + colour] as number)) * opacity;
  }
  return compressImage(width, height, samples, 8, colours);
}
