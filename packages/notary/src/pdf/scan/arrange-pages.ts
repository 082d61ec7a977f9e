/** Leaves out and turns the pages of a scan, without drawing them anew (ISO 32000-1 §7.7.3.3). */
import { isAttestryError } from "@attestry/core";
import type { KeptPage } from "@attestry/core/client";
import { createPdfReader, type PdfPage, pagesOf } from "@attestry/core/internal/pdf";
import { createPageImporter } from "../pades/pdf/import-page.ts";
import { createPdfEditor, type PdfEditor } from "../pades/pdf/pdf-editor.ts";
import { isSigned } from "../pades/signature-field.ts";
import { createPdfFromImages } from "./picture-pdf.ts";
import type { ParsedScan } from "./tiff.ts";

/**
 * Undefined if the scan must be redrawn first: it cannot be added to, or its other pages may hold something of one that
 * is left out.
 */
export async function arrangePages(scan: ParsedScan, keptPages: readonly KeptPage[]): Promise<Uint8Array | undefined> {
  if (scan.hasSeparatePages) return copyPages(scan.pdf, keptPages);
  if (keptPages.length < scan.pages) return undefined;
  try {
    const editor = createPdfEditor(scan.pdf);
    const pages = [...pagesOf(editor)];
    return isSigned(editor) || pages.length !== scan.pages ? undefined : saveTurned(editor, pages, keptPages);
  } catch (error) {
    if (isAttestryError(error) && error.code === "USAGE_FILE") return undefined;
    throw error;
  }
}

async function copyPages(pdf: Uint8Array, keptPages: readonly KeptPage[]): Promise<Uint8Array> {
  const source = createPdfReader(pdf);
  const editor = createPdfEditor(await createPdfFromImages([]));
  const importPage = createPageImporter(source, editor);
  const sourcePages = [...pagesOf(source)];
  const pages = keptPages.map(({ page }) => importPage(sourcePages[page - 1] as PdfPage));
  const root = editor.resolveNode(editor.catalog.entries.get("/Pages"));
  const references = pages.map(({ ownerReference }) => ownerReference);
  editor.set(root, "/Kids", references);
  editor.set(root, "/Count", String(pages.length));
  return saveTurned(editor, pages, keptPages);
}

function saveTurned(editor: PdfEditor, pages: readonly PdfPage[], keptPages: readonly KeptPage[]): Uint8Array {
  for (const [index, page] of pages.entries()) {
    const ownTurns = Math.round(Number(page.inheritedAttribute("/Rotate")) / 90) || 0;
    editor.set(page, "/Rotate", String(((ownTurns + (keptPages[index]?.turns ?? 0)) & 3) * 90));
  }
  editor.save();
  return Buffer.concat(editor.chunks);
}
