/** Turns a TIFF 6.0 into a PDF, with one page for each of its pictures. A page is drawn whole, or the file is refused. */
import { isAttestryError } from "@attestry/core";
import { createPdfFromImages, type PicturePage } from "./picture-pdf.ts";
import { createScanError, maxScanPages } from "./scan-error.ts";
import { checkChecksums } from "./tiff-checksums.ts";
import { decodePage } from "./tiff-decoding.ts";
import { parseTiffDirectories, type TiffDirectory } from "./tiff-directories.ts";
import { embedStrips } from "./tiff-embedding.ts";
import { parseTiffPage, photometrics, type TiffPage } from "./tiff-page.ts";
import { locateStrips } from "./tiff-strips.ts";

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

/** @throws MALFORMED_REQUEST */
export function convertTiffToPdf(tiff: Uint8Array): Promise<ParsedScan> {
  return convertTiffsToPdf([tiff]);
}

/** The files' pages follow each other. @throws MALFORMED_REQUEST */
export async function convertTiffsToPdf(files: readonly Uint8Array[]): Promise<ParsedScan> {
  try {
    const tiffs = files.map((file) => openTiff(new Uint8Array(file)));
    const pages = tiffs.reduce((sum, { pageCount }) => sum + pageCount, 0);
    if (pages > maxScanPages) throw createScanError("too_large");
    const pdf = await createPdfFromImages(tiffs.values().flatMap(({ pictures }) => pictures));
    return { pdf, pages, hasSeparatePages: tiffs.every(({ hasSeparatePages }) => hasSeparatePages) };
  } catch (error) {
    throw toScanError(error);
  }
}

/** Decodes nothing. @throws MALFORMED_REQUEST */
export function countTiffPages(files: readonly Uint8Array[]): number {
  try {
    return files.reduce((sum, file) => sum + listPages(parseTiffDirectories(file)).length, 0);
  } catch (error) {
    throw toScanError(error);
  }
}

const toScanError = (error: unknown): Error => (isAttestryError(error) ? error : createScanError("damaged", error));

/** Thumbnails and masks are no pages. */
function listPages(directories: readonly TiffDirectory[]): TiffDirectory[] {
  const pages = directories.filter(
    ({ value }) => (value("subfile", 0) & 1) === 0 && value("photometric", 0) !== photometrics.mask,
  );
  if (pages.length === 0) throw createScanError("damaged");
  return pages;
}

/** Each page is decoded only when it is asked for. */
function openTiff(file: Uint8Array) {
  const directories = parseTiffDirectories(file);
  const pages = listPages(directories);
  const { hasSeparatePages, readStrips } = locateStrips(file, directories);
  const pictures = pages
    .values()
    .map((directory) => toPicturePage(parseTiffPage(file, directory, readStrips(directory))));
  return { pageCount: pages.length, hasSeparatePages, pictures };
}

async function toPicturePage(page: TiffPage): Promise<PicturePage> {
  checkChecksums(page);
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
    bands: (await embedStrips(page)) ?? [await decodePage(page)],
  };
}
