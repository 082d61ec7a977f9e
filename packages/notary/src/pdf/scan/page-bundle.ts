/** A scan that came as one TIFF for each page is kept as a ZIP archive of those files, without compression. */
import { unzipSync, zipSync } from "fflate";
import { createScanError, maxScanPages } from "./scan-error.ts";
import { isTiff } from "./tiff.ts";

const nameOf = (index: number): string => `page-${String(index + 1).padStart(4, "0")}.tif`;
/** The first file's name follows the 30 bytes of its header (APPNOTE 4.3.7). */
const firstNameOffset = 30;

/** The same pages always give the same bytes. */
export function bundlePages(pages: readonly Uint8Array[]): Uint8Array {
  const files = Object.fromEntries(pages.map((page, index) => [nameOf(index), page]));
  return zipSync(files, { level: 0, mtime: new Date(2000, 0, 1) });
}

export function isPageBundle(file: Uint8Array): boolean {
  const start = Buffer.from(file.subarray(0, 64)).toString("latin1");
  return start.startsWith("PK\u0003\u0004") && start.startsWith(nameOf(0), firstNameOffset);
}

/** @throws MALFORMED_REQUEST */
export function unbundlePages(bundle: Uint8Array): Uint8Array[] {
  let count = 0;
  let totalBytes = 0;
  try {
    const files = unzipSync(bundle, {
      filter({ name, size, compression }) {
        totalBytes += size;
        if (name !== nameOf(count++) || compression !== 0 || totalBytes > bundle.length || count > maxScanPages)
          throw new RangeError("it is no bundle of pages");
        return true;
      },
    });
    if (count > 0 && Object.values(files).every(isTiff)) return Object.values(files);
  } catch (error) {
    throw createScanError("damaged", error);
  }
  throw createScanError("not_scan");
}
