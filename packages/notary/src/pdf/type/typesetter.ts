/** Sets a line in any script: chooses a font for each word, shapes it, and orders the words by their directions. */
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import type { Cluster, FontsAddOn, ShapedGlyph } from "./fonts-add-on.ts";

/** The members of a fontkit 2 font that are used here. pdfkit reads its fonts with fontkit. */
export interface Font {
  readonly unitsPerEm: number;
  hasGlyphForCodePoint(codePoint: number): boolean;
  glyphForCodePoint(codePoint: number): { readonly id: number };
  getGlyph(id: number): { readonly advanceWidth: number; readonly path: { toSVG(): string } };
  layout(text: string): { glyphs: { readonly id: number }[]; positions: Omit<ShapedGlyph, "id" | "text">[] };
}

/** A stretch of a line in one font and one direction. */
export interface TextRun {
  /** The path of its font; undefined for the document's standard font, which pdfkit lays out by itself. */
  readonly fontPath: string | undefined;
  readonly text: string;
  readonly bidiLevel: number;
}

export interface Typesetter {
  /**
   * The text as it is printed: symbols that no font has, and invisible characters, become their code points.
   * @throws UNAVAILABLE_FONT for a letter that no font has
   */
  toPrintable(text: string): string;
  /** The runs of a printable line, from left to right. */
  splitIntoRuns(line: string): TextRun[];
  shape(font: string, run: TextRun): Cluster[];
}

const notoSans = fileURLToPath(import.meta.resolve("@expo-google-fonts/noto-sans/400Regular/NotoSans_400Regular.ttf"));

/** Matches text that the page's own fonts can print: the characters of Western and Central European languages. */
export const standardCharacters: RegExp = /^[\n\u0020-\u007e\u00a0-\u0131\u0134-\u0148\u014a-\u017e–—‘’“”…•]*$/u;
/**
 * The scripts that the built-in Noto Sans prints. It has Devanagari too, but shaping that needs the add-on's HarfBuzz.
 */
const builtInScripts = /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Common}\p{sc=Inherited}]*$/u;
/** These characters select or join the forms of their neighbors, and need no glyph. */
const selectorPattern = /[\p{Variation_Selector}\p{Join_Control}]/gu;
const invisiblePattern = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;
const nameCharacters = /[\p{L}\p{M}\p{Nd}\p{Co}]/u;

/** @param loadFont reads the font at that path, once */
export function createTypesetter(loadFont: (path: string) => Font, addOn: FontsAddOn | undefined): Typesetter {
  const graphemes = new Intl.Segmenter("en", { granularity: "grapheme" });
  const splitGraphemes = (text: string): string[] => Array.from(graphemes.segment(text), ({ segment }) => segment);
  const fontByText = new Map<string, string | undefined>();

  /** The first font that has the whole text. */
  function findFont(text: string): string | undefined {
    if (fontByText.has(text)) return fontByText.get(text);
    const visibleText = addOn === undefined ? text : text.replaceAll(selectorPattern, "");
    const coversText = (path: string): boolean =>
      [...visibleText].every((character) => loadFont(path).hasGlyphForCodePoint(character.codePointAt(0) ?? 0));
    const fonts = [...(builtInScripts.test(visibleText) ? [notoSans] : []), ...(addOn?.fonts ?? [])];
    fontByText.set(text, invisiblePattern.test(visibleText) ? undefined : fonts.find(coversText));
    return fontByText.get(text);
  }

  function toPrintableGrapheme(grapheme: string): string {
    if (standardCharacters.test(grapheme) || findFont(grapheme) !== undefined) return grapheme;
    const parts = [...grapheme].map((character) => {
      if (standardCharacters.test(character) || findFont(character) !== undefined) return character;
      if (nameCharacters.test(character.replace(selectorPattern, ""))) throw createNoFontError(character, addOn);
      return `[${formatCodePoint(character)}]`;
    });
    return parts.join("");
  }

  /** A word is set in one font if one font has all its characters. */
  function runsOf(text: string, bidiLevel: number): TextRun[] {
    if (standardCharacters.test(text) && (bidiLevel % 2 === 0 || text.trim() === ""))
      return [{ fontPath: undefined, text, bidiLevel }];
    const fontPath = findFont(text);
    if (fontPath !== undefined) return [{ fontPath, text, bidiLevel }];
    const parts = splitGraphemes(text).length > 1 ? splitGraphemes(text) : [...text];
    // pdfkit may measure half a surrogate pair while it looks for where to break a long word. That counts as a space.
    if (parts.length === 1) return [{ fontPath: undefined, text: " ", bidiLevel }];
    return joinHeadRanges(parts.flatMap((part) => runsOf(part, bidiLevel)));
  }

  return {
    toPrintable: (text) =>
      standardCharacters.test(text) ? text : splitGraphemes(normalizeExceptHan(text)).map(toPrintableGrapheme).join(""),
    splitIntoRuns(line) {
      const levels = addOn?.getBidiLevels(line);
      const pieces = Array.from(line.matchAll(/./gsu), ({ 0: text, index }) => ({
        fontPath: text === " " ? "space" : "word",
        text,
        bidiLevel: levels?.[index] ?? 0,
      }));
      return toVisualOrder(
        joinHeadRanges(joinHeadRanges(pieces).flatMap(({ text, bidiLevel }) => runsOf(text, bidiLevel))),
      );
    },
    shape(font, { text, bidiLevel }) {
      if (addOn !== undefined && (font !== notoSans || bidiLevel % 2 === 1 || text.search(selectorPattern) >= 0))
        return addOn.shape(font, text, bidiLevel % 2 === 1);
      const { glyphs, positions } = loadFont(font).layout(text);
      return [
        { text, glyphs: positions.map((position, index) => ({ ...position, text, id: glyphs[index]?.id ?? 0 })) },
      ];
    },
  };
}

/** Normalizes to NFC, except for Han: NFC would replace the compatibility ideographs that tell Japanese names apart. */
function normalizeExceptHan(text: string): string {
  return text.replaceAll(/\P{sc=Han}+/gu, (part) => part.normalize("NFC"));
}

/** Joins neighbors of the same font and level. */
function joinHeadRanges(runs: readonly TextRun[]): TextRun[] {
  const joined: TextRun[] = [];
  for (const run of runs) {
    const last = joined.at(-1);
    if (last === undefined || last.fontPath !== run.fontPath || last.bidiLevel !== run.bidiLevel) joined.push(run);
    else joined[joined.length - 1] = { ...last, text: last.text + run.text };
  }
  return joined;
}

/** UAX #9, rule L2: from the highest level down, each sequence at that level or above is reversed. */
function toVisualOrder(runs: TextRun[]): TextRun[] {
  for (let level = Math.max(0, ...runs.map((run) => run.bidiLevel)); level > 0; level--) {
    for (let from = 0, to = 0; from < runs.length; from = ++to) {
      while ((runs[to]?.bidiLevel ?? 0) >= level) to++;
      runs.splice(from, to - from, ...runs.slice(from, to).reverse());
    }
  }
  return runs;
}

function formatCodePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}

function createNoFontError(character: string, addOn: FontsAddOn | undefined): AttestryError {
  const hint =
    addOn === undefined
      ? "Its administrator can install more fonts: attestry install fonts"
      : "Its administrator can install more fonts (apt-get install fonts-noto-core), or put one that has it into the folder that ATTESTRY_FONTS names.";
  const message = `The document was not issued: the notary has no font for the character ${formatCodePoint(character)}. ${hint}`;
  return new AttestryError("UNAVAILABLE_FONT", message);
}
