/** Lays invisible words over a picture of them, so that they can be searched and read aloud (ISO 32000-1 §9.3.6, §9.10.3). */
import { deflateSync } from "node:zlib";
import { dictionaryOf, type PdfReference } from "@attestry/core/internal/pdf";
import { type Box, formatNumbers } from "../pades/page-strip.ts";
import type { PdfEditor } from "../pades/pdf/pdf-editor.ts";
import { multiply } from "./page-canvas.ts";

export interface PlacedWord {
  readonly text: string;
  /** The direction of its line, in radians. */
  readonly angle: number;
  /** Where it is, once the page is turned so that its line runs to the right. */
  readonly box: Box;
}

export const layerFontName = "/Words";
/** In units of the font's size. */
const [letterWidth, descent] = [0.5, 0.2];

/** Returns the operators, and the font that the page must have under `layerFontName`. */
export function addTextLayer(pdf: PdfEditor, words: readonly PlacedWord[]): { operators: string; font: PdfReference } {
  const codes = new Map<string, string>();
  const codeOf = (letter: string): string => codes.getOrInsert(letter, (codes.size + 1).toString(16).padStart(4, "0"));

  const lines = words.map(({ text, angle, box: [left, bottom, right, top] }) => {
    const letters = [...text.toWellFormed()];
    const [width, height] = [(right - left) / (letters.length * letterWidth), top - bottom];
    const turn = [Math.cos(angle), Math.sin(angle), -Math.sin(angle), Math.cos(angle)];
    const matrix = multiply([width, 0, 0, height, left, bottom + descent * height], turn);
    return `${formatNumbers(matrix.map((value) => Math.round(100 * value) / 100))} Tm <${[...letters, " "].map(codeOf).join("")}> Tj`;
  });

  return { operators: `BT 3 Tr ${layerFontName} 1 Tf\n${lines.join("\n")}\nET`, font: addFont(pdf, codes) };
}

/** It has no program, since it is never shown. */
function addFont(pdf: PdfEditor, codes: ReadonlyMap<string, string>): PdfReference {
  const pairs = [...codes].map(
    ([letter, code]) => `<${code}> <${Buffer.from(letter, "utf16le").swap16().toString("hex")}>`,
  );
  const map = [
    "/CIDInit /ProcSet findresource begin 12 dict begin begincmap /CMapName /Words def /CMapType 2 def",
    "1 begincodespacerange <0000> <ffff> endcodespacerange",
    ...pairs.map((pair) => `1 beginbfchar ${pair} endbfchar`),
    "endcmap CMapName currentdict /CMap defineresource pop end end",
  ];
  const ToUnicode = pdf.addStream(deflateSync(map.join("\n")), dictionaryOf({ Filter: "/FlateDecode" }));
  const descriptor = `<</Type/FontDescriptor/FontName/Helvetica/Flags 32/FontBBox[0 -200 500 800]/ItalicAngle 0/Ascent 800/Descent -200/CapHeight 700/StemV 80>>`;
  const letters = `<</Type/Font/Subtype/CIDFontType2/BaseFont/Helvetica/DW 500/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>/FontDescriptor ${descriptor}>>`;
  const font = { Type: "/Font", Subtype: "/Type0", BaseFont: "/Helvetica", Encoding: "/Identity-H" };
  return pdf.add(dictionaryOf({ ...font, DescendantFonts: [pdf.add(letters)], ToUnicode }));
}
