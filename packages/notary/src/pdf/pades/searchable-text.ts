/**
 * Letters that are drawn as outlines, with the same text laid invisibly over them, so that it can be searched, copied
 * and read aloud (ISO 32000-1 §9.3.6). PDF/A lets a font that is never shown stay unembedded (ISO 19005-2 §6.2.11.4.1).
 */
import { dictionaryOf, type PdfPage, type PdfValue } from "@attestry/core/internal/pdf";
import type { PdfEditor } from "./pdf/pdf-editor.ts";
import { encodePdfText } from "./pdf/structure-tree.ts";
import { listLatin1Widths, outlineText } from "./text-outline.ts";

export const searchableFontName = "/AttestryText";

/** As `outlineText`. The page needs the font of `addSearchableFont`. */
export function searchableText(text: string): ReturnType<typeof outlineText> {
  const { operators, length } = outlineText(text);
  const plainText = `${text.replaceAll(/\s/g, " ")} `; // the space keeps lines apart when they are read aloud
  const latin1Text = plainText.replaceAll(/[^ -~¡-ÿ]/gu, "?");
  const shown = `<${Buffer.from(latin1Text, "latin1").toString("hex")}> Tj`;
  const marked =
    latin1Text === plainText ? shown : `/Span <</ActualText ${encodePdfText(plainText)}>> BDC ${shown} EMC`;
  return { operators: `${operators}\nBT 3 Tr ${searchableFontName} 1 Tf ${marked} ET`, length };
}

export function addSearchableFont(pdf: PdfEditor, pages: readonly PdfPage[]): void {
  const font = pdf.add(
    dictionaryOf({
      Type: "/Font",
      Subtype: "/Type1",
      BaseFont: "/Helvetica",
      Encoding: "/WinAnsiEncoding",
      FirstChar: "32",
      LastChar: "255",
      Widths: listLatin1Widths().map((width) => width.toFixed()),
    }),
  );
  // Resources may be inherited or shared, so each page gets a copy.
  const copyOf = (value: PdfValue | undefined): Map<string, PdfValue> => new Map(value instanceof Map ? value : []);
  for (const page of pages) {
    const resources = copyOf(page.inheritedAttribute("/Resources"));
    const fonts = copyOf(pdf.resolve(resources.get("/Font"))).set(searchableFontName, font);
    pdf.set(page, "/Resources", resources.set("/Font", fonts));
  }
}
