/**
 * A pdfkit document that prints any script. pdfkit handles only one font and one direction at a time, and has no hook
 * for more. So this replaces four methods of version 0.22: the one that all text passes through, the one that measures
 * a word, the one that ends a line, and the one that draws a line.
 */
import PDFDocument from "pdfkit";
import type { FontsAddOn } from "./fonts-add-on.ts";
import { drawClusters, type EmbeddedFont } from "./glyphs.ts";
import { createTypesetter, standardCharacters, type TextRun } from "./typesetter.ts";

interface LineOptions {
  readonly align?: string;
  readonly width?: number;
  readonly lineWidth?: number;
}

/** Members of pdfkit that are missing from its type declarations. */
interface PdfKitInternals {
  _font: EmbeddedFont;
  _fontSize: number;
  _text(text: unknown, ...rest: unknown[]): unknown;
  _line(text: string, options: LineOptions, wrapper: unknown, keepsTrailingSpace: boolean): void;
  _fragment(text: string, x: number, y: number, options: LineOptions): void;
  widthOfString(text: string, options?: LineOptions): number;
}

type Document = PDFKit.PDFDocument;

/** The returned document's `text` and `heightOfString` throw UNAVAILABLE_FONT for a letter that no font has. */
export function createMultiscriptDocument(options: PDFKit.PDFDocumentOptions, addOn: FontsAddOn | undefined): Document {
  const doc = new PDFDocument(options);
  const internals = doc as unknown as PdfKitInternals;
  const original = PDFDocument.prototype as unknown as PdfKitInternals;
  const embedFont = (path: string): EmbeddedFont => {
    const previousFont = internals._font;
    doc.font(path);
    const embeddedFont = internals._font;
    internals._font = previousFont;
    return embeddedFont;
  };
  const typesetter = createTypesetter((path) => embedFont(path).font, addOn);

  function widthOf(run: TextRun): number {
    if (run.fontPath === undefined) return original.widthOfString.call(doc, run.text);
    const glyphs = typesetter.shape(run.fontPath, run).flatMap((cluster) => cluster.glyphs);
    return (
      (glyphs.reduce((sum, { xAdvance }) => sum + xAdvance, 0) * internals._fontSize) /
      embedFont(run.fontPath).font.unitsPerEm
    );
  }

  internals._text = (text, ...rest) => original._text.call(doc, typesetter.toPrintable(String(text)), ...rest);
  internals.widthOfString = (text, lineOptions) =>
    standardCharacters.test(text)
      ? original.widthOfString.call(doc, text, lineOptions)
      : typesetter.splitIntoRuns(text).reduce((sum, run) => sum + widthOf(run), 0);
  // Without the space at the end of a line, a screen reader joins two words (ISO 32000-1 clause 14.8.2.5).
  internals._line = (text, lineOptions, wrapper) => original._line.call(doc, text, lineOptions, wrapper, true);
  internals._fragment = (text, left, top, lineOptions) => {
    if (standardCharacters.test(text)) return original._fragment.call(doc, text, left, top, lineOptions);
    const line = text.trimEnd();
    const freeWidth = (lineOptions.lineWidth ?? 0) - internals.widthOfString(line);
    let x = left;
    if (lineOptions.align === "right") x += freeWidth;
    else if (lineOptions.align === "center") x += freeWidth / 2;
    const baseline = top + (internals._font.ascender * internals._fontSize) / 1000;
    for (const run of typesetter.splitIntoRuns(text.replaceAll("\n", ""))) {
      if (run.fontPath === undefined) original._fragment.call(doc, run.text, x, top, {});
      else {
        const position = { x, baseline, size: internals._fontSize, isRightToLeft: run.bidiLevel % 2 === 1 };
        drawClusters(doc, embedFont(run.fontPath), typesetter.shape(run.fontPath, run), position);
      }
      x += widthOf(run);
    }
  };
  return doc;
}
