/** Copies pages between PDFs, with only what each needs to be drawn (ISO 32000-1 §7.7.3). */
import {
  type createPdfReader,
  isReference,
  type PdfPage,
  type PdfReference,
  type PdfValue,
} from "@attestry/core/internal/pdf";
import type { PdfEditor } from "./pdf-editor.ts";

/**
 * Returns a function that adds a page of `source` to `target`. The caller puts it among the `/Kids` of the target's
 * root, and saves the revision. Annotations and tags are left behind.
 * @param source a PDF that we made: in another's, a page's resources may hold what other pages show
 */
export function createPageImporter(
  source: ReturnType<typeof createPdfReader>,
  target: PdfEditor,
): (page: PdfPage) => PdfPage {
  const copyByNumber = new Map<number, PdfReference>();

  function copyValue(value: PdfValue): PdfValue {
    if (typeof value === "string") return value;
    if (Array.isArray(value)) return value.map(copyValue);
    if (!isReference(value)) return new Map([...value].map(([key, member]) => [key, copyValue(member)]));
    const copy = copyByNumber.get(value.number) ?? copyObject(value);
    copyByNumber.set(value.number, copy);
    return copy;
  }

  function copyObject(reference: PdfReference): PdfReference {
    const copy = copyValue(source.resolve(reference) ?? "null");
    const isStream = copy instanceof Map && copy.has("/Length");
    return isStream ? target.addStream(source.readEncodedStream(reference), copy) : target.add(copy);
  }

  return (page) => {
    const mediaBox = page.inheritedAttribute("/MediaBox") ?? [];
    // Each is set, so that the page inherits none from its new parent.
    const entries = new Map<string, PdfValue>([
      ["/Type", "/Page"],
      ["/Parent", target.catalog.entries.get("/Pages") ?? "null"],
      ["/MediaBox", copyValue(mediaBox)],
      ["/CropBox", copyValue(page.inheritedAttribute("/CropBox") ?? mediaBox)],
      ["/Rotate", page.inheritedAttribute("/Rotate") ?? "0"],
      ["/Resources", copyValue(page.inheritedAttribute("/Resources") ?? new Map())],
      ["/Contents", copyValue(page.entries.get("/Contents") ?? [])],
    ]);
    return { entries, ownerReference: target.add(entries), inheritedAttribute: (key) => entries.get(key) };
  };
}
