/** Checks that a PDF's pages are the document, and that none of them is damaged. */
import { isAttestryError } from "@attestry/core";
import { createPdfReader, type PdfReader, pagesOf } from "@attestry/core/internal/pdf";
import { findPlaceholder } from "../pades/pdf/find-placeholder.ts";
import { checkPageExists, saveDocument, withDocument } from "../scan/pdfium.ts";
import { createScanError } from "../scan/scan-error.ts";
import { memberOf, readContent } from "./source-pdf.ts";

/** Checks every page, and returns their number. @throws MALFORMED_REQUEST */
export function countPages(pdf: Uint8Array): Promise<number> {
  return withDocument(pdf, (document) => {
    const count = document.getPageCount();
    for (let index = 0; index < count; index++) checkPageExists(document, index);

    try {
      const source = createPdfReader(saveDocument(document));
      const placeholder = findPlaceholder(source);
      if (placeholder !== undefined) throw createScanError(placeholder);
      checkContents(source);
    } catch (error) {
      throw isAttestryError(error) && error.code === "USAGE_FILE" ? createScanError("damaged", error) : error;
    }

    return count;
  });
}

/** PDFium draws a page that has lost its content or a picture, and reports nothing. */
function checkContents(source: PdfReader): void {
  for (const page of pagesOf(source)) {
    const content = readContent(source, page.entries.get("/Contents"))?.toString("latin1") ?? "";
    const objects = memberOf(source, page.inheritedAttribute("/Resources"), "/XObject");
    for (const [, name = ""] of content.matchAll(/(\/\w+)\s+Do\s/g))
      if (objects instanceof Map && objects.has(name) && !(source.resolve(objects.get(name)) instanceof Map))
        throw createScanError("damaged");
  }
}
