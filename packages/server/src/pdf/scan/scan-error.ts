/** Why a scan is refused. */
import { AttestryError } from "@attestry/core";

export const maxScanPages = 500;
/** A plat of 24 by 36 inches at 300 dpi has 78 million. */
export const maxPagePixels = 100_000_000;

type ScanFault = "not_scan" | "damaged" | "encrypted" | "encoding" | "too_large";

const messages: Readonly<Record<ScanFault, string>> = {
  not_scan: "It is neither a PDF nor a TIFF. Scan the paper to one of these.",
  damaged: "It is damaged or cut short. Scan the paper again.",
  encrypted: "It is locked with a password. Ask for a copy without one.",
  encoding: "This kind of TIFF cannot be read. Scan in black and white, grey or RGB colour, or to PDF.",
  too_large: `It has more than ${maxScanPages} pages, or a page of more than ${maxPagePixels / 1e6} million dots, or takes over two minutes to read. Scan at 300 dpi, or in black and white.`,
};

export function createScanError(fault: ScanFault, cause?: unknown): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", `The scan is refused. ${messages[fault]}`, { data: { fault }, cause });
}
