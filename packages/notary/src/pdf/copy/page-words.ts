/** Reads a page's words and their places from PDFium. */
import { crc32 } from "node:zlib";
import type { Box } from "../pades/page-strip.ts";
import { call, readBytes, readDoubles, readFloats, toCString } from "../scan/pdfium.ts";
import { noProgram } from "./copy-state.ts";
import { cornersOf, emptyBox, extendBox } from "./page-canvas.ts";
import type { PlacedWord } from "./text-layer.ts";

export interface Letter {
  readonly text: string;
  /** PDFium's handle of the text object that has it. */
  readonly object: number;
  /** The CRC-32 of its font's program, or `noProgram`. */
  readonly font: number;
  /** Around its strokes. */
  readonly box: Box;
  /** This must show too. A bar over the middle of a line hides it, even if the letters' ends stick out. */
  readonly core: Box;
  /** Its width, by the height of its line. */
  readonly cell: Box;
  /** The height of its line, in points. */
  readonly size: number;
  /** The direction of its line, in radians. */
  readonly angle: number;
  /** False for invisible text (ISO 32000-1 §9.3.6). */
  readonly isPainted: boolean;
  /** False for punctuation, which may vanish in a ruled line, and for a letter of a font that PDFium lacks. */
  readonly isTested: boolean;
  /** Whether PDFium cannot draw this letter or digit, which other viewers can. */
  readonly lacksFont: boolean;
}

/** What the letters of one text object share. */
type TextStyle = Pick<Letter, "font" | "angle" | "isPainted"> & { readonly isLevel: boolean };

export interface PageObjects {
  /** PDFium's handles. */
  readonly texts: readonly number[];
  /** The sum of the pictures' areas, in square points. */
  readonly pictureArea: number;
}

const [textType, imageType, formType] = [1, 3, 5];
const invisibleMode = 3;
/** Points. A letter, or the stem of an "r", that is as thin as this may be drawn a pixel beside its box. */
const thinStroke = 1.5;
/** Other characters may be empty there, as "=" and "二" are. */
const hasStrokesAtMidHeight = /[\d\p{sc=Latin}]/u;

export const isPaintedText = (object: number): boolean =>
  call("FPDFTextObj_GetTextRenderMode", object) !== invisibleMode;

function areaScaleOf(object: number): number {
  const [a = 0, b = 0, c = 0, d = 0] = readFloats(6, (at) => call("FPDFPageObj_GetMatrix", object, at));
  return Math.abs(a * d - b * c);
}

function hasNoSize(text: number): boolean {
  const [fontSize = 0] = readFloats(1, (at) => call("FPDFTextObj_GetFontSize", text, at));
  return Math.abs(fontSize) * Math.sqrt(areaScaleOf(text)) < 0.1;
}

/** Also those within forms. */
export function listObjects(page: number): PageObjects {
  const texts: number[] = [];
  let pictureArea = 0;
  function visit(container: "FPDFPage" | "FPDFFormObj", parent: number, scale: number): void {
    for (let index = 0, count = call(`${container}_CountObjects`, parent); index < count; index++) {
      const object = call(`${container}_GetObject`, parent, index);
      const type = call("FPDFPageObj_GetType", object);
      if (type === textType) texts.push(object);
      else if (type === imageType) pictureArea += scale * areaScaleOf(object);
      else if (type === formType) visit("FPDFFormObj", object, scale * areaScaleOf(object));
    }
  }
  visit("FPDFPage", page, 1);
  return { texts, pictureArea };
}

interface PageWords {
  readonly words: readonly Letter[][];
  /** All that the page uses. */
  readonly fonts: Iterable<number>;
  /** The fonts of the text that PDFium skips, since that text has no size. */
  readonly strayFonts: readonly number[];
}

export function readWords(page: number, texts: readonly number[]): PageWords {
  // A mark can replace an object's letters by any other text.
  for (const object of texts)
    for (let marks = call("FPDFPageObj_CountMarks", object); marks > 0; marks--) {
      const mark = call("FPDFPageObj_GetMark", object, marks - 1);
      call("FPDFPageObjMark_RemoveParam", object, mark, toCString("ActualText"));
    }

  const fonts = new Map<number, number>();
  const fontOf = (object: number) => fonts.getOrInsertComputed(call("FPDFTextObj_GetFont", object), identifyFont);
  const textPage = call("FPDFText_LoadPage", page);
  const words: Letter[][] = [[]];
  const styles = new Map<number, TextStyle>();
  const styleOf = (object: number, index: number): TextStyle =>
    styles.getOrInsertComputed(object, () => readStyle(textPage, index, object, fontOf(object)));
  for (let index = 0, count = call("FPDFText_CountChars", textPage); index < count; index++) {
    const letter = readLetter(textPage, index, styleOf);
    const word = words.at(-1) as Letter[];
    const previous = word.at(-1);
    if (letter === undefined) words.push([]);
    else if (previous === undefined || continuesWord(previous, letter)) word.push(letter);
    else words.push([letter]);
  }
  call("FPDFText_ClosePage", textPage);

  const strayFonts = texts.filter((object) => !styles.has(object) && hasNoSize(object)).map(fontOf);
  return { words: words.filter((word) => word.length > 0), fonts: new Set(texts.map(fontOf)), strayFonts };
}

function identifyFont(font: number): number {
  if (call("FPDFFont_GetIsEmbedded", font) !== 1) return noProgram;
  return crc32(readBytes((address, size, sizeAt) => call("FPDFFont_GetFontData", font, address, size, sizeAt)));
}

function continuesWord(previous: Letter, letter: Letter): boolean {
  const distance = Math.hypot(letter.cell[0] - previous.cell[0], letter.cell[1] - previous.cell[1]);
  return letter.isPainted === previous.isPainted && distance <= 2 * letter.size;
}

function readStyle(textPage: number, index: number, object: number, font: number): TextStyle {
  const [a = 1, b = 0] = readFloats(6, (at) => call("FPDFText_GetMatrix", textPage, index, at));
  return { font, angle: Math.atan2(b, a), isLevel: Math.abs(a) >= Math.abs(b), isPainted: isPaintedText(object) };
}

/** Undefined for white space. */
function readLetter(
  textPage: number,
  index: number,
  styleOf: (object: number, index: number) => TextStyle,
): Letter | undefined {
  const code = call("FPDFText_GetUnicode", textPage, index);
  const isHyphen = code < 0x20 && call("FPDFText_IsHyphen", textPage, index) === 1;
  const text = isHyphen ? "-" : String.fromCodePoint(Math.min(code >>> 0, 0x10ffff));
  const object = call("FPDFText_GetTextObject", textPage, index);
  if (object === 0 || /\s/.test(text)) return undefined;

  const [left = 0, right = 0, bottom = 0, top = 0] = readDoubles(4, (at) =>
    call("FPDFText_GetCharBox", textPage, index, at, at + 8, at + 16, at + 24),
  );
  const [x1 = 0, y2 = 0, x2 = 0, y1 = 0] = readFloats(4, (at) => call("FPDFText_GetLooseCharBox", textPage, index, at));
  const { font, angle, isLevel, isPainted } = styleOf(object, index);
  const hasStrokes = right - left > 0.05 && top - bottom > 0.05;
  const isBlank = !hasStrokes && /[\p{L}\p{N}]/u.test(text);
  const xMargin = right - left < thinStroke ? thinStroke / 2 : 0;
  const yMargin = top - bottom < thinStroke ? thinStroke / 2 : 0;
  const box: Box = [left - xMargin, bottom - yMargin, right + xMargin, top + yMargin];
  return {
    text,
    object,
    font,
    box,
    core: hasStrokesAtMidHeight.test(text) ? middleOf(box, isLevel) : box,
    cell: [x1, y1, x2, y2],
    size: isLevel ? y2 - y1 : x2 - x1,
    angle,
    isPainted,
    isTested: isBlank ? font !== noProgram : hasStrokes && !/\p{P}/u.test(text),
    lacksFont: isBlank && font === noProgram,
  };
}

/** The middle half of a letter's height. */
function middleOf([left, bottom, right, top]: Box, isLevel: boolean): Box {
  const quarter = (isLevel ? top - bottom : right - left) / 4;
  const [x, y] = isLevel ? [-thinStroke / 2, quarter] : [quarter, -thinStroke / 2];
  return [left + x, bottom + y, right - x, top - y];
}

/** Its letters are in the order in which they stand on the line, as readers expect of a script that runs leftward too. */
export function toPlacedWord(word: readonly Letter[]): PlacedWord {
  const angle = word[0]?.angle ?? 0;
  const turn = [Math.cos(angle), -Math.sin(angle), Math.sin(angle), Math.cos(angle)];
  const startOf = ({ cell }: Letter): number => extendBox(emptyBox, cell, turn)[0];
  const isLeftward = word.some(({ text }) => text > "\u0590" && /[\p{sc=Arabic}\p{sc=Hebrew}]/u.test(text));
  const letters = isLeftward ? word.toSorted((a, b) => startOf(a) - startOf(b)) : word;
  const box = word.reduce((around, { cell }) => extendBox(around, cornersOf(cell), turn), emptyBox);
  return { text: letters.map(({ text }) => text).join(""), angle, box };
}
