/** Why a scan is refused. */
import { AttestryError, isAttestryError } from "@attestry/core";

export const maxScanPages = 500;
/** A plat of 24 by 36 inches at 300 dpi has 78 million. */
export const maxPagePixels = 100_000_000;

type ScanFault = "not_scan" | "damaged" | "encrypted" | "encoding" | "too_large" | "dynamic_form" | "portfolio";

const messages: Readonly<Record<ScanFault, string>> = {
  not_scan: "It is neither a PDF nor a TIFF. Scan the paper to one of these.",
  damaged: "It is damaged or cut short. Scan the paper again, or ask for a new PDF.",
  encrypted: "It is locked with a password. Ask for a copy without one.",
  encoding: "This kind of TIFF cannot be read. Scan in black and white, grey or RGB colour, or to PDF.",
  dynamic_form:
    "It is a dynamic form, whose page only asks for another viewer. Open it in Adobe Acrobat Reader, and print it to a new PDF or on paper.",
  portfolio:
    "It is a portfolio, whose page is only a cover sheet. Open it in Adobe Acrobat Reader, and save each document in it as a PDF of its own.",
  too_large: `It has more than ${maxScanPages} pages, or a page of more than ${maxPagePixels / 1e6} million dots, or takes over two minutes to read. Scan at 300 dpi, or in black and white.`,
};

export function createScanError(fault: ScanFault, cause?: unknown): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", `The scan is refused. ${messages[fault]}`, { data: { fault }, cause });
}

const undrawableFaults: readonly ScanFault[] = [
  "damaged",
  "encrypted",
  "encoding",
  "too_large",
  "dynamic_form",
  "portfolio",
];

/** Whether the error says that a file is a PDF or TIFF, but cannot be drawn. */
export function isUndrawable(error: unknown): boolean {
  return isAttestryError(error) && undrawableFaults.some((fault) => fault === error.data["fault"]);
}

/** For a scan that is stored already: a feed has brought it, or it was taken for whole when it was stored. */
export function createUndrawableError(number: string | undefined, cause: unknown): AttestryError {
  const message = `The stored image${number === undefined ? "" : ` of ${number}`} cannot be drawn whole, so it is neither shown nor copied. The office keeps the file as it came. Ask the office to scan the document again.`;
  return new AttestryError("MALFORMED_REQUEST", message, { data: { fault: "undrawable" }, cause });
}
