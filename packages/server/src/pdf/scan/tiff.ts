/** Turns a TIFF 6.0 into a PDF, with one page for each of its pictures. What is damaged or not understood is refused. */
import { isAttestryError } from "@attestry/core";
import { createPdfFromImages, type PicturePage } from "./picture-pdf.ts";
import { createScanError, maxPagePixels, maxScanPages } from "./scan-error.ts";
import { parseTiffDirectories, type TiffDirectory, type TiffStrip } from "./tiff-directories.ts";
import { type TiffPage, toPdfImages } from "./tiff-images.ts";

const maxEmbeddedBytes = 128 * 1024 * 1024;
/** The limit of PDF, in points (ISO 32000-1 annex C.2). */
const maxPageSide = 14_400;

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

export interface ScanReadOptions {
  /** The scan was accepted earlier, so it is shown as far as it can be, even if a strip is damaged. */
  readonly isRecorded?: boolean;
}

/** @throws MALFORMED_REQUEST */
export function convertTiffToPdf(tiff: Uint8Array, options: ScanReadOptions = {}): Promise<ParsedScan> {
  return convertTiffsToPdf([tiff], options);
}

/** The files' pages follow each other. @throws MALFORMED_REQUEST */
export async function convertTiffsToPdf(
  files: readonly Uint8Array[],
  options: ScanReadOptions = {},
): Promise<ParsedScan> {
  try {
    const tiffs = files.map((file) => openTiff(new Uint8Array(file), options));
    const pages = tiffs.reduce((sum, { pageCount }) => sum + pageCount, 0);
    if (pages > maxScanPages) throw createScanError("too_large");
    const pdf = await createPdfFromImages(tiffs.values().flatMap(({ pictures }) => pictures));
    return { pdf, pages, hasSeparatePages: tiffs.every(({ hasSeparatePages }) => hasSeparatePages) };
  } catch (error) {
    throw isAttestryError(error) ? error : createScanError("damaged", error);
  }
}

/** Each page is decoded only when it is asked for. */
function openTiff(file: Uint8Array, options: ScanReadOptions) {
  const directories = parseTiffDirectories(file);
  const pages = directories.filter((directory) => (directory.value("subfile", 0) & 1) === 0); // not thumbnails
  if (pages.length === 0) throw createScanError("damaged");
  const strips = directories
    .flatMap((directory) => listStripBytes(file, directory))
    .sort((a, b) => a.byteOffset - b.byteOffset);
  const hasSeparatePages = strips.every(
    ({ byteOffset, length }, n) => byteOffset + length <= (strips[n + 1]?.byteOffset ?? file.length),
  );
  const trim = createStripTrimmer(strips);
  const allowsMissingRows = options.isRecorded === true;
  const pictures = pages
    .values()
    .map((directory) => toPicturePage({ file, directory, allowsMissingRows, ...layOutStrips(file, directory, trim) }));
  return { pageCount: pages.length, hasSeparatePages, pictures };
}

const isTiled = (directory: TiffDirectory): boolean => directory.values("tileOffsets").length > 0;
const listStripLengths = (directory: TiffDirectory): number[] =>
  directory.values(isTiled(directory) ? "tileLengths" : "stripLengths");

/** Its strips, or its tiles. They end early where the file does. */
function listStripBytes(file: Uint8Array, directory: TiffDirectory): Uint8Array[] {
  const lengths = listStripLengths(directory);
  return directory
    .values(isTiled(directory) ? "tileOffsets" : "stripOffsets")
    .map((offset, n) => file.subarray(offset, offset + (lengths[n] ?? 0)));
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

function layOutStrips(
  file: Uint8Array,
  directory: TiffDirectory,
  trim: StripTrimmer,
): Pick<TiffPage, "width" | "height" | "strips"> {
  const width = directory.value("width", 0);
  const height = directory.value("height", 0);
  const stripWidth = directory.value("tileWidth", width);
  const stripHeight = directory.value("tileHeight", Math.min(height, directory.value("rowsPerStrip", height)));
  if (![width, height, stripWidth, stripHeight].every((pixels) => Number.isInteger(pixels) && pixels > 0))
    throw createScanError("damaged");
  if (Math.max(width * height, stripWidth * stripHeight) > maxPagePixels) throw createScanError("too_large");
  const stripsAcross = Math.ceil(width / stripWidth);
  const stripCount = stripsAcross * Math.ceil(height / stripHeight);
  const lengths = listStripLengths(directory);
  const stripBytes = listStripBytes(file, directory);
  if (stripBytes.length < stripCount || stripBytes.some(({ length }, n) => length !== lengths[n]))
    throw createScanError("damaged");
  const hasTiles = directory.values("tileHeight").length > 0;
  const strips = stripBytes.slice(0, stripCount).map((data, n): TiffStrip => {
    const left = (n % stripsAcross) * stripWidth;
    const top = Math.floor(n / stripsAcross) * stripHeight;
    const rows = hasTiles ? stripHeight : Math.min(stripHeight, height - top);
    return { data: trim(data), left, top, width: stripWidth, height: rows };
  });
  return { width, height, strips };
}

function toPicturePage(page: TiffPage): PicturePage {
  const { directory, width, height } = page;
  // A fax has more dots across than down. Without a resolution, the page is as wide as a letter.
  const pointsPerUnit = [0, 0, 72, 72 / 2.54][directory.value("unit", 2)] ?? 0;
  const [xResolution = 1, yResolution = 1] = (["xResolution", "yResolution"] as const)
    .map((tag) => directory.value(tag, 1))
    .map((resolution) => (resolution > 0 && Number.isFinite(resolution) ? resolution : 1));
  const statedWidth = (width * pointsPerUnit) / xResolution;
  const pageWidth = statedWidth >= 72 && statedWidth <= 3600 ? statedWidth : 612;
  const pageHeight = (height * (pageWidth / width) * xResolution) / yResolution;
  return {
    width: pageWidth,
    height: Math.min(Math.max(pageHeight, 3), maxPageSide),
    orientation: directory.value("orientation", 1),
    pixels: { width, height },
    bands: toPdfImages(page),
  };
}
