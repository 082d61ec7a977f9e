/**
 * Draws shaped glyphs so that their text can be copied and read aloud (ISO 32000-1 §9.10.3, §14.9.4). A glyph may stand
 * for several characters, or for a part of one, and shaping may reorder vowels.
 */
import type { Cluster } from "./fonts-add-on.ts";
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
export interface TextPosition {
  readonly x: number;
  readonly baseline: number;
  readonly size: number;
  readonly isRightToLeft: boolean;
}

interface PositionedGlyph {
  readonly id: number;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

export function drawClusters(
  doc: PDFKit.PDFDocument,
  font: EmbeddedFont,
  clusters: readonly Cluster[],
  position: TextPosition,
): void {
  const scale = position.size / font.font.unitsPerEm;
  (doc.page.fonts as Record<string, unknown>)[font.id] ??= font.ref();
  let { x } = position;

  // PDF readers treat a gap after a glyph as a space, so character spacing extends each glyph to its cluster's end.
  const writeGlyph = (glyph: PositionedGlyph): void => {
    const spacing = x - glyph.x - font.font.getGlyph(glyph.id).advanceWidth * scale;
    const [xText, yText, spacingText] = [glyph.x, glyph.y, spacing].map((length) => length.toFixed(3));
    const glyphCode = includeGlyph(font, glyph).toString(16).padStart(4, "0");
    doc.addContent(
      `BT /${font.id} ${position.size} Tf ${spacingText} Tc 1 0 0 -1 ${xText} ${yText} Tm <${glyphCode}> Tj 0 Tc ET`,
    );
  };
  const drawGlyphOutline = (glyph: PositionedGlyph): void => {
    const path = font.font.getGlyph(glyph.id).path.toSVG();
    if (path !== "") doc.save().transform(scale, 0, 0, -scale, glyph.x, glyph.y).path(path).fill().restore();
  };

  for (const { text, glyphs } of clusters) {
    const positionedGlyphs = glyphs.map(({ xAdvance, xOffset, yOffset, ...glyph }) => {
      const positionedGlyph = {
        ...glyph,
        isCombining: xAdvance === 0,
        x: x + xOffset * scale,
        y: position.baseline - yOffset * scale,
      };
      x += xAdvance * scale;
      return positionedGlyph;
    });
    positionedGlyphs.sort((a, b) => Number(a.isCombining) - Number(b.isCombining));
    // The first glyph carries the text; dots and marks are drawn as shapes. /ActualText is not used here, because
    // Chromium would copy right-to-left text backwards.
    if (position.isRightToLeft || positionedGlyphs.length === 1) {
      for (const [index, glyph] of positionedGlyphs.entries()) {
        if (index === 0) writeGlyph(glyph);
        else drawGlyphOutline(glyph);
      }
      continue;
    }
    doc.markContent("Span", { actual: text });
    for (const glyph of positionedGlyphs) writeGlyph({ ...glyph, text: nearestCharacter(font.font, glyph) });
    doc.endMarkedContent();
  }
}

/** The character that best represents a glyph, for PDF readers that ignore /ActualText. */
function nearestCharacter(font: Font, { id, text }: PositionedGlyph): string {
  const characters = [...text];
  return (
    characters.find((character) => font.glyphForCodePoint(character.codePointAt(0) ?? 0).id === id) ??
    characters[0] ??
    " "
  );
}

/** Returns the glyph's number in the subset. A glyph that serves several letters is included once for each. */
function includeGlyph({ font, subset, widths, unicode }: EmbeddedFont, { id, text }: PositionedGlyph): number {
  const existingIndex = subset.glyphs.findIndex(
    (glyphId, index) => glyphId === id && String.fromCodePoint(...(unicode[index] ?? [])) === text,
  );
  if (existingIndex >= 0) return existingIndex;
  widths.push((font.getGlyph(id).advanceWidth * 1000) / font.unitsPerEm);
  unicode.push(Array.from(text, (character) => character.codePointAt(0) ?? 0));
  return subset.glyphs.push(id) - 1;
}
