/** Recognizes the PDFs whose pages only ask for another viewer, and are not the document. */
import { isReference, type PdfReader } from "@attestry/core/internal/pdf";

/**
 * A viewer lays out a dynamic form from its XML (ISO 32000-1 §12.7.8), and shows a portfolio's attached files in place
 * of its cover sheet (§12.3.5).
 * @throws USAGE_FILE
 */
export function findPlaceholder(pdf: PdfReader): "dynamic_form" | "portfolio" | undefined {
  const { catalog, resolve } = pdf;
  if (resolve(catalog.entries.get("/NeedsRendering")) === "true" || isUnmarkedDynamicForm(pdf)) return "dynamic_form";
  return resolve(catalog.entries.get("/Collection")) === undefined ? undefined : "portfolio";
}

/** A form whose own settings say that it is dynamic, and that has no fields on its pages. */
function isUnmarkedDynamicForm({ catalog, resolve, readStream }: PdfReader): boolean {
  const form = resolve(catalog.entries.get("/AcroForm"));
  if (!(form instanceof Map) || [resolve(form.get("/Fields")) ?? []].flat().length > 0) return false;

  const packets = resolve(form.get("/XFA"));
  return (Array.isArray(packets) ? packets : [form.get("/XFA")])
    .filter(isReference)
    .filter((packet) => resolve(packet) instanceof Map)
    .some((packet) => /<dynamicRender\s*>\s*required/.test(Buffer.from(readStream(packet)).toString("latin1")));
}
