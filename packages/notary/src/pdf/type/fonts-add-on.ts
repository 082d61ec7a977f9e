/** The add-on `fonts`: Noto fonts of further scripts, HarfBuzz to shape them, and Unicode's bidirectional algorithm. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { addOns, findAddOn, loadAddOn } from "@attestry/platform/internal/add-ons";

/** Lengths are in the font's units. */
export interface ShapedGlyph {
  readonly id: number;
  /** The characters that this glyph draws, wholly or in part. */
  readonly text: string;
  readonly xAdvance: number;
  readonly xOffset: number;
  readonly yOffset: number;
}

/** The glyphs that together show a text, from left to right. */
export interface Cluster {
  readonly text: string;
  readonly glyphs: readonly ShapedGlyph[];
}

export interface FontsAddOn {
  /** Paths of font files, in the order of preference. */
  readonly fonts: readonly string[];
  /**
   * Returns the clusters from left to right. Each letter is a cluster, except that a left-to-right word in which a
   * letter has several glyphs is a single cluster: otherwise PDF readers would insert spaces into it.
   */
  shape(font: string, text: string, isRightToLeft: boolean): Cluster[];
  /** The embedding level of each UTF-16 code unit (UAX #9); odd ones run from right to left. */
  getBidiLevels(line: string): Uint8Array;
}

/** The part of harfbuzzjs 1.6 that is used here. */
interface HarfBuzz {
  readonly Blob: new (bytes: Uint8Array) => object;
  readonly Face: new (blob: object) => object;
  readonly Font: new (face: object) => object;
  readonly Buffer: new () => {
    addText(text: string): void;
    setDirection(direction: number): void;
    guessSegmentProperties(): void;
    getGlyphInfos(): { codepoint: number; cluster: number }[];
    getGlyphPositions(): Omit<ShapedGlyph, "id" | "text">[];
  };
  readonly Direction: { readonly LTR: number; readonly RTL: number };
  shape(font: object, buffer: object): void;
}

type Bidi = () => { getEmbeddingLevels(text: string): { levels: Uint8Array } };

/**
 * These fonts all have Han characters. The Chinese font has the most and comes first, so that a name is set in one
 * font.
 */
const eastAsianFontPrefixes = ["NotoSansSC_", "NotoSansJP_", "NotoSansKR_"];

/** Where the Debian and Ubuntu package fonts-noto-core installs its fonts, which cover less common scripts. */
const systemFontsFolder = "/usr/share/fonts/truetype/noto";

/** HarfBuzz's fonts, by path. They are kept for all papers, since HarfBuzz's memory never shrinks. They hold no text. */
const fontCache = new Map<string, object>();

/**
 * Loads the add-on; undefined when it is not installed. Fonts are preferred in this order: those in the folder
 * `$ATTESTRY_FONTS`, the add-on's own, and the system's Noto fonts.
 */
export async function loadFontsAddOn(): Promise<FontsAddOn | undefined> {
  const path = findAddOn("fonts", "harfbuzzjs");
  if (path === undefined) return undefined;
  const harfBuzz = (await import(pathToFileURL(path).href)) as HarfBuzz;
  const bidi = loadAddOn<Bidi>("fonts", "bidi-js")();
  const rank = (font: string): number => eastAsianFontPrefixes.findIndex((name) => font.includes(name));
  const notoFonts = listFonts(fileURLToPath(addOns.fonts.folder), "node_modules/@expo-google-fonts/*/400Regular/*.ttf");
  return {
    fonts: [
      ...listFonts(process.env["ATTESTRY_FONTS"], "*.{ttf,otf}"),
      ...notoFonts.sort((a, b) => rank(a) - rank(b)),
      ...listFonts(systemFontsFolder, "Noto{Sans,Serif}*-Regular.ttf"),
    ],
    shape(file, text, isRightToLeft) {
      const font = fontCache.get(file) ?? new harfBuzz.Font(new harfBuzz.Face(new harfBuzz.Blob(readFileSync(file))));
      fontCache.set(file, font);
      return shape(harfBuzz, font, text, isRightToLeft);
    },
    getBidiLevels: (line) => bidi.getEmbeddingLevels(line).levels,
  };
}

function listFonts(folder: string | undefined, pattern: string): string[] {
  return folder
    ? globSync(pattern, { cwd: folder })
        .sort()
        .map((name) => join(folder, name))
    : [];
}

function shape(harfBuzz: HarfBuzz, font: object, text: string, isRightToLeft: boolean): Cluster[] {
  const buffer = new harfBuzz.Buffer();
  buffer.addText(text);
  buffer.setDirection(harfBuzz.Direction[isRightToLeft ? "RTL" : "LTR"]);
  buffer.guessSegmentProperties();
  harfBuzz.shape(font, buffer);
  const positions = buffer.getGlyphPositions();
  const infos = buffer.getGlyphInfos();
  const starts = [...new Set(infos.map(({ cluster }) => cluster))].sort((a, b) => a - b);
  const textAt = (start: number): string => text.slice(start, starts[starts.indexOf(start) + 1]);
  const glyphs = infos.map(({ codepoint: id, cluster: start }, index) => {
    const { xAdvance = 0, xOffset = 0, yOffset = 0 } = positions[index] ?? {};
    return { start, id, text: textAt(start), xAdvance, xOffset, yOffset };
  });
  if (!isRightToLeft && starts.length < glyphs.length) return [{ text, glyphs }];
  return Array.from(
    Map.groupBy(glyphs, ({ start }) => start),
    ([start, clusterGlyphs]) => ({ text: textAt(start), glyphs: clusterGlyphs }),
  );
}
