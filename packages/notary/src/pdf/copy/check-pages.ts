/** Checks that a PDF's pages are the document, and that none of them is damaged. */
import { isAttestryError } from "@attestry/core";
import { createPdfReader, isReference, type PdfReader, pagesOf } from "@attestry/core/internal/pdf";
import { findPlaceholder } from "../pades/pdf/find-placeholder.ts";
import { checkPageExists, saveDocument, withDocument } from "../scan/pdfium.ts";
import { createScanError } from "../scan/scan-error.ts";
import { listOf, memberOf, readContent } from "./source-pdf.ts";

/** Checks every page, and returns their number. @throws MALFORMED_REQUEST */
export function countPages(pdf: Uint8Array): Promise<number> {
  return withDocument(pdf, (document) => {
    const count = document.getPageCount();
    for (let index = 0; index < count; index++) checkPageExists(document, index);

    try {
      const source = createPdfReader(saveDocument(document));
      const placeholder = findPlaceholder(source) ?? (isUnmarkedDynamicForm(source) ? "dynamic_form" : undefined);
      if (placeholder !== undefined) throw createScanError(placeholder);
      checkContents(source);
    } catch (error) {
      throw isAttestryError(error) && error.code === "USAGE_FILE" ? createScanError("damaged", error) : error;
    }

    return count;
  });
}

/** A form whose own settings say that it is dynamic, and that has no fields on its pages. */
function isUnmarkedDynamicForm(source: PdfReader): boolean {
  const form = source.catalog.entries.get("/AcroForm");
  const entries = source.resolve(form);
  if (!(entries instanceof Map) || listOf(source, entries.get("/Fields")).length > 0) return false;

  return listOf(source, entries.get("/XFA"))
    .filter((packet) => isReference(packet) && source.resolve(packet) instanceof Map)
    .some((packet) => /<dynamicRender\s*>\s*required/.test(readContent(source, packet)?.toString("latin1") ?? ""));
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
