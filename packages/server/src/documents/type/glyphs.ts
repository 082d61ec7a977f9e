/**
 * Draws shaped glyphs so that their text can be copied and read aloud (ISO 32000-1 §9.10.3, §14.9.4). A glyph may stand
 * for several characters, or for a part of one, and shaping may reorder vowels.
 */
import type { Cluster } from "./add-on.ts";
import type { Font } from "./typesetter.ts";

/** pdfkit's font: the subset that is embedded, with each glyph's width and text. */
export interface EmbeddedFont {
  readonly id: string;
  readonly font: Font;
  /** Thousandths of the font's size. */
  readonly ascender: number;
  readonly subset: { readonly glyphs: number[] };
  readonly widths: number[];
  readonly unicode: number[][];
  ref(): unknown;
}

/** Lengths are in points, from the page's top left corner. */
export interface Place {
  readonly x: number;
  readonly baseline: number;
  readonly size: number;
  readonly isRightToLeft: boolean;
}

interface Placed {
  readonly id: number;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

export function drawClusters(
  doc: PDFKit.PDFDocument,
  font: EmbeddedFont,
  clusters: readonly Cluster[],
  place: Place,
): void {
  const scale = place.size / font.font.unitsPerEm;
  (doc.page.fonts as Record<string, unknown>)[font.id] ??= font.ref();
  let { x } = place;

  // PDF readers treat a gap after a glyph as a space, so character spacing extends each glyph to its cluster's end.
  const write = (glyph: Placed): void => {
    const spacing = x - glyph.x - font.font.getGlyph(glyph.id).advanceWidth * scale;
    const [across, down, spaced] = [glyph.x, glyph.y, spacing].map((length) => length.toFixed(3));
    const number = includeGlyph(font, glyph).toString(16).padStart(4, "0");
    doc.addContent(`BT /${font.id} ${place.size} Tf ${spaced} Tc 1 0 0 -1 ${across} ${down} Tm <${number}> Tj 0 Tc ET`);
  };
  const outline = (glyph: Placed): void => {
    const path = font.font.getGlyph(glyph.id).path.toSVG();
    if (path !== "") doc.save().transform(scale, 0, 0, -scale, glyph.x, glyph.y).path(path).fill().restore();
  };

  for (const { text, glyphs } of clusters) {
    const placed = glyphs.map(({ xAdvance, xOffset, yOffset, ...glyph }) => {
      const at = { ...glyph, isMark: xAdvance === 0, x: x + xOffset * scale, y: place.baseline - yOffset * scale };
      x += xAdvance * scale;
      return at;
    });
    placed.sort((a, b) => Number(a.isMark) - Number(b.isMark));
    // The first glyph carries the text; dots and marks are drawn as shapes. /ActualText is not used here, because
    // Chromium would copy right-to-left text backwards.
    if (place.isRightToLeft || placed.length === 1) {
      for (const [at, glyph] of placed.entries()) (at === 0 ? write : outline)(glyph);
      continue;
    }
    doc.markContent("Span", { actual: text });
    for (const glyph of placed) write({ ...glyph, text: nearestCharacter(font.font, glyph) });
    doc.endMarkedContent();
  }
}

/** The character that best represents a glyph, for PDF readers that ignore /ActualText. */
function nearestCharacter(font: Font, { id, text }: Placed): string {
  const characters = [...text];
  return characters.find((one) => font.glyphForCodePoint(one.codePointAt(0) ?? 0).id === id) ?? characters[0] ?? " ";
}

/** Returns the glyph's number in the subset. A glyph that serves several letters is included once for each. */
function includeGlyph({ font, subset, widths, unicode }: EmbeddedFont, { id, text }: Placed): number {
  const known = subset.glyphs.findIndex(
    (one, at) => one === id && String.fromCodePoint(...(unicode[at] ?? [])) === text,
  );
  if (known >= 0) return known;
  widths.push((font.getGlyph(id).advanceWidth * 1000) / font.unitsPerEm);
  unicode.push(Array.from(text, (one) => one.codePointAt(0) ?? 0));
  return subset.glyphs.push(id) - 1;
}
