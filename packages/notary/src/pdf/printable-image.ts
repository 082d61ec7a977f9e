/**
 * Decides which images can be printed. An agency's seal that cannot be printed is left out, so that it does not prevent
 * documents from being created; the notary warns of it when it starts.
 */
import { crc32 } from "node:zlib";

/** Whether documents can show this image. pdfkit is slow to load, so it is loaded only to check a JPEG. */
export async function isPrintable(bytes: Uint8Array): Promise<boolean> {
  if (bytes[0] !== 0xff) return validPngOf(bytes) !== undefined;
  const { default: PDFDocument } = await import("pdfkit");
  return toPrintableImage(new PDFDocument({ autoFirstPage: false, font: "" }), bytes) !== undefined;
}

/** A PNG or JPEG as pdfkit takes it; undefined for other formats, damaged files, and CMYK, which PDF/A would not allow. */
export function toPrintableImage(doc: PDFKit.PDFDocument, bytes: Uint8Array): Buffer | undefined {
  if (bytes[0] !== 0xff) return validPngOf(bytes);
  const image = Buffer.from(bytes);
  try {
    const { colorSpace } = (doc as typeof doc & { openImage(image: Buffer): { colorSpace?: string } }).openImage(image);
    return colorSpace === "DeviceRGB" || colorSpace === "DeviceGray" ? image : undefined;
  } catch {
    return undefined; // harmless: probe; pdfkit's errors have no codes, so any error counts as an unusable image
  }
}

/**
 * Returns the PNG if it is complete and its checksums are right (PNG §5.3). This is checked first, because pdfkit
 * decodes a PNG in the background, where its errors cannot be caught.
 */
function validPngOf(bytes: Uint8Array): Buffer | undefined {
  const png = Buffer.from(bytes);
  if (png.toString("latin1", 0, 4) !== "\x89PNG") return undefined;
  for (let offset = 8; offset + 12 <= png.length;) {
    const end = offset + 8 + png.readUInt32BE(offset);
    if (end + 4 > png.length || crc32(png.subarray(offset + 4, end)) !== png.readUInt32BE(end)) return undefined;
    if (png.toString("latin1", offset + 4, offset + 8) === "IEND") return png;
    offset = end + 4;
  }
  return undefined;
}
