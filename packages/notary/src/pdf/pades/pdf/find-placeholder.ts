/** Recognizes the PDFs whose pages only ask for another viewer, and are not the document. */
import type { PdfObjects } from "@attestry/core/internal/pdf";

/**
 * A viewer lays out a dynamic form from its XML (ISO 32000-1 §12.7.8), and shows a portfolio's attached files in place
 * of its cover sheet (§12.3.5).
 */
export function findPlaceholder({ catalog, resolve }: PdfObjects): "dynamic_form" | "portfolio" | undefined {
  if (resolve(catalog.entries.get("/NeedsRendering")) === "true") return "dynamic_form";
  return resolve(catalog.entries.get("/Collection")) === undefined ? undefined : "portfolio";
}
