/**
 * Decides which images can be printed. An agency's seal that cannot be printed is left out, so that it does not prevent
 * documents from being created.
 */
import { crc32 } from "node:zlib";
import type { Document } from "./paper.ts";

/** A PNG or JPEG as pdfkit takes it; undefined for other formats, damaged files, and CMYK, which PDF/A would not allow. */
export function printableImage(doc: Document, bytes: Uint8Array): Buffer | undefined {
  const image = Buffer.from(bytes);
  if (image.toString("latin1", 1, 4) === "PNG") return isWholePng(image) ? image : undefined;
  try {
    const { colorSpace } = (doc as Document & { openImage(image: Buffer): { colorSpace?: string } }).openImage(image);
    return colorSpace === "DeviceRGB" || colorSpace === "DeviceGray" ? image : undefined;
  } catch {
    return undefined; // pdfkit throws errors and strings without codes
  }
}

/** pdfkit decodes a PNG in the background, where its errors cannot be caught. So the checksums are checked first (PNG §5.3). */
function isWholePng(png: Buffer): boolean {
  for (let at = 8; at + 12 <= png.length; ) {
    const end = at + 8 + png.readUInt32BE(at);
    if (end + 4 > png.length || crc32(png.subarray(at + 4, end)) !== png.readUInt32BE(end)) return false;
    if (png.toString("latin1", at + 4, at + 8) === "IEND") return true;
    at = end + 4;
  }
  return false;
}
