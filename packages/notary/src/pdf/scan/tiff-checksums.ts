/** Compares strips of Deflate with their checksums (RFC 1950). libtiff stops once it has enough bytes, and may never reach them. */
import { constants, inflateSync } from "node:zlib";
import { createScanError } from "./scan-error.ts";
import { compressions, type TiffPage } from "./tiff-page.ts";
import { withHighBitFirst } from "./tiff-strips.ts";

/** Some programs fill the last strip up with rows, so a strip may hold more than the page needs. */
const maxSurplusBytes = 16 * 1024 * 1024;

/** A strip without a checksum passes, since some programs leave it out. @throws MALFORMED_REQUEST */
export function checkChecksums(page: TiffPage): void {
  if (page.compression !== compressions.deflate && page.compression !== compressions.oldDeflate) return;
  const stripBytes = Math.ceil((page.stripWidth * page.samples * page.bits) / 8) * page.stripHeight;
  const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: stripBytes + maxSurplusBytes };
  try {
    for (const strip of page.strips) inflateSync(withHighBitFirst(page.directory, strip), options);
  } catch (error) {
    throw createScanError("damaged", error);
  }
}
