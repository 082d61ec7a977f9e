/**
 * Finds out which of a page's words a person can see. A letter shows if the page looks different without it, whatever
 * would hide it: a shape, its color, a clipping path, a layer or the page's edge.
 */
import type { PDFiumDocument, PDFiumPage } from "@hyzyla/pdfium";
import type { Box } from "../pades/page-strip.ts";
import { call, handleOf, loadPage, readFloats, toCString, withDocument } from "../scan/pdfium.ts";
import { isPaintedText, type Letter, listObjects, type PageObjects, readWords, toPlacedWord } from "./page-words.ts";
import type { PlacedWord } from "./text-layer.ts";

export interface PageSurvey {
  /** The part of the page that viewers show. */
  readonly box: Box;
  /** Quarter turns, clockwise. */
  readonly turns: number;
  /** Whether it shows a field, a signature, a stamp or a comment. */
  readonly hasAnnotations: boolean;
  /** How much of its painted text shows. Invisible text is not painted. */
  readonly shownText: "all" | "some" | "none";
  readonly shownWords: readonly PlacedWord[];
  /** Invisible words that lie on the print of a scan, as a program that recognizes text leaves them. */
  readonly recognizedWords: readonly PlacedWord[];
  /** Whether it has words that are neither. */
  readonly hasHiddenWords: boolean;
  /** Each font that the page uses, and whether it has hidden text there. */
  readonly fonts: ReadonlyMap<number, boolean>;
}

/** Pixels for a point, on a page of up to `maxPixels`. */
const fullScale = 1.25;
const maxPixels = 4_000_000;
/** The least difference that a person notices, and the least between print and paper; in steps of 255. */
const [minDifference, minContrast] = [8, 40];
/** Anything darker is print or a photograph; in steps of 255. */
const darkestPaper = 180;
/** Points. Smaller letters cannot be read. */
const minLetterSize = 1.5;
/** Text that lies in more layers than this is taken for hidden. */
const maxRounds = 6;

/** @param first from 0 @throws MALFORMED_REQUEST */
export function surveyPages(pdf: Uint8Array, first: number, count: number): Promise<PageSurvey[]> {
  return withDocument(pdf, (document) =>
    Array.fromAsync({ length: count }, (_, at) => surveyPage(document, first + at)),
  );
}

async function surveyPage(document: PDFiumDocument, index: number): Promise<PageSurvey> {
  let page = loadPage(document, index);
  const turns = call("FPDFPage_GetRotation", handleOf(page));
  call("FPDFPage_SetRotation", handleOf(page), 0);
  const [left = 0, top = 0, right = 0, bottom = 0] = readFloats(4, (at) =>
    call("FPDF_GetPageBoundingBox", handleOf(page), at),
  );
  const box: Box = [left, bottom, right, top];

  // The text of a field or a stamp can be read only once it is part of the page.
  const hasAnnotations = keepShownAnnotations(handleOf(page));
  const asShown = hasAnnotations ? await render(page, box) : undefined;
  if (hasAnnotations) {
    call("FPDFPage_Flatten", handleOf(page), 0);
    page.close();
    page = loadPage(document, index);
  }

  const objects = listObjects(handleOf(page));
  const { words, fonts, strayFonts } = readWords(handleOf(page), objects.texts);
  const letters = words.flat();
  const whole = letters.length > 0 ? await render(page, box) : undefined;
  const hidden = whole === undefined ? new Set<Letter>() : await findHiddenLetters(page, letters, whole);
  const isShown = (word: readonly Letter[]): boolean =>
    word.every((letter) => letter.isPainted && !hidden.has(letter) && (!asShown || isMarked(asShown, letter)));
  const { shown = [], unseen = [] } = Object.groupBy(words, (word) => (isShown(word) ? "shown" : "unseen"));

  // A scan that was pasted into an empty page has wide margins.
  const pictureShare = objects.pictureArea / ((right - left) * (top - bottom));
  const isScan = pictureShare > (shown.length > 0 ? 0.5 : 0.2);
  const bare =
    isScan && unseen.length > 0 && (shown.length > 0 ? await renderWithout(page, box, objects.texts) : whole);
  const recognized = bare ? findRecognized({ shown, unseen }, bare, pictureShare > 0.5) : [];

  const isAllShown = strayFonts.length === 0 && shown.length > 0 && !unseen.flat().some(({ isPainted }) => isPainted);
  const isAnyShown = isAllShown || (await showsAny(page, box, objects.texts.filter(isPaintedText)));
  const partly = isAnyShown ? "some" : "none";
  page.close();

  // A program that recognizes text also takes some specks for words.
  const hasHiddenWords = unseen.length - recognized.length > recognized.length / 10;
  const hiddenWords = hasHiddenWords ? [...new Set(unseen).difference(new Set(recognized))] : [];
  const fontsOfHiddenText = new Set([...strayFonts, ...hiddenWords.flat().map(({ font }) => font)]);
  return {
    box,
    turns,
    hasAnnotations,
    shownText: isAllShown ? "all" : partly,
    shownWords: shown.map(toPlacedWord),
    recognizedWords: recognized.map(toPlacedWord),
    hasHiddenWords: hasHiddenWords || strayFonts.length > 0,
    fonts: new Map(Array.from(fonts, (font) => [font, fontsOfHiddenText.has(font)])),
  };
}

const [linkSubtype, popupSubtype] = [2, 16];
/** Hidden and NoView (ISO 32000-1 table 165). */
const hidingFlags = 0b100010;

/** Removes the others from the page in memory. Returns whether any annotation may show. */
function keepShownAnnotations(page: number): boolean {
  let isAnyShown = false;
  for (let index = call("FPDFPage_GetAnnotCount", page) - 1; index >= 0; index--) {
    const annotation = call("FPDFPage_GetAnnot", page, index);
    const has = (key: string): boolean => call("FPDFAnnot_HasKey", annotation, toCString(key)) !== 0;
    const subtype = call("FPDFAnnot_GetSubtype", annotation);
    const [x1, y1, x2, y2] = readFloats(4, (at) => call("FPDFAnnot_GetRect", annotation, at));
    const isDrawn = subtype === linkSubtype ? has("AP") : subtype !== popupSubtype;
    const mayShow = isDrawn && x1 !== x2 && y1 !== y2 && (call("FPDFAnnot_GetFlags", annotation) & hidingFlags) === 0;
    const isOnLayer = has("OC");
    call("FPDFPage_CloseAnnot", annotation);

    isAnyShown ||= mayShow;
    if (!mayShow || isOnLayer) call("FPDFPage_RemoveAnnot", page, index);
  }
  return isAnyShown;
}

interface Rendering {
  /** The page's. */
  readonly box: Box;
  readonly width: number;
  readonly height: number;
  /** One byte of gray for each pixel. */
  readonly data: Uint8Array;
}

async function render(page: PDFiumPage, box: Box): Promise<Rendering> {
  const scale = Math.min(fullScale, Math.sqrt(maxPixels / ((box[2] - box[0]) * (box[3] - box[1]))));
  return { box, ...(await page.render({ scale, colorSpace: "Gray", renderFormFields: true, render: "bitmap" })) };
}

async function renderWithout(page: PDFiumPage, box: Box, objects: PageObjects["texts"]): Promise<Rendering> {
  for (const object of objects) call("FPDFPageObj_SetIsActive", object, 0);
  const rendering = await render(page, box);
  for (const object of objects) call("FPDFPageObj_SetIsActive", object, 1);
  return rendering;
}

async function showsAny(page: PDFiumPage, box: Box, objects: PageObjects["texts"]): Promise<boolean> {
  if (objects.length === 0) return false;
  return Buffer.compare((await render(page, box)).data, (await renderWithout(page, box, objects)).data) !== 0;
}

/** Whether any pixel of the area passes the test. @param inset the share of the area to leave out on each side */
function somePixel(
  { box, width, height }: Rendering,
  area: Box,
  inset: number,
  test: (at: number) => boolean,
): boolean {
  const xInset = inset * (area[2] - area[0]);
  const yInset = inset * (area[3] - area[1]);
  const xScale = width / (box[2] - box[0]);
  const yScale = height / (box[3] - box[1]);
  const left = Math.max(0, Math.floor((area[0] + xInset - box[0]) * xScale));
  const right = Math.min(width, (area[2] - xInset - box[0]) * xScale);
  const top = Math.max(0, Math.floor((box[3] - area[3] + yInset) * yScale));
  const bottom = Math.min(height, (box[3] - area[1] - yInset) * yScale);

  for (let row = top; row < bottom; row++)
    for (let column = left; column < right; column++) if (test(row * width + column)) return true;
  return false;
}

/** Puts text objects whose letters overlap into different rounds, so that one is not mistaken for the other. */
function assignRounds(letters: readonly Letter[], page: Rendering): Map<number, Letter[][]> {
  /** For each pixel, one bit for each round that has a letter there. */
  const roundBits = new Uint8Array(page.data.length);
  const mark = (at: number, bit: number): boolean => {
    roundBits[at] = (roundBits[at] as number) | bit;
    return false;
  };

  return Map.groupBy(Map.groupBy(letters, ({ object }) => object).values(), (own) => {
    let round = 0;
    const isTaken = (at: number): boolean => ((roundBits[at] as number) & (1 << round)) !== 0;
    while (round < maxRounds && own.some(({ box }) => somePixel(page, box, 0.3, isTaken))) round++;

    for (const { box } of own) somePixel(page, box, 0, (at) => mark(at, 1 << round));
    return round;
  });
}

async function findHiddenLetters(page: PDFiumPage, letters: readonly Letter[], whole: Rendering): Promise<Set<Letter>> {
  const tested = letters.filter(({ isPainted, isTested }) => isPainted && isTested);
  const rounds = assignRounds(tested, whole);

  const hidden = new Set(rounds.get(maxRounds)?.flat());
  rounds.delete(maxRounds);
  for (const groups of rounds.values()) {
    const own = groups.flat();
    const { data } = await renderWithout(page, whole.box, [...new Set(own.map(({ object }) => object))]);
    const differs = (at: number): boolean =>
      Math.abs((data[at] as number) - (whole.data[at] as number)) >= minDifference;
    for (const letter of own)
      if (!somePixel(whole, letter.core, 0, differs) || !somePixel(whole, letter.box, 0, differs)) hidden.add(letter);
  }

  for (const letter of letters) {
    const isOffPage = !somePixel(whole, letter.cell, 0, () => true);
    const isUnderBar = letter.lacksFont && somePixel(whole, letter.cell, 0.3, (at) => (whole.data[at] as number) < 128);
    if (letter.isPainted && (isOffPage || isUnderBar || letter.size < minLetterSize)) hidden.add(letter);
  }
  return hidden;
}

function hasContrast(rendering: Rendering, area: Box, inset: number, contrast: number): boolean {
  let [darkest, lightest] = [255, 0];
  return somePixel(rendering, area, inset, (at) => {
    const gray = rendering.data[at] as number;
    [darkest, lightest] = [Math.min(darkest, gray), Math.max(lightest, gray)];
    return lightest - darkest >= contrast;
  });
}

function isMarked(rendering: Rendering, { box, isTested }: Letter): boolean {
  return !isTested || hasContrast(rendering, box, 0, minDifference);
}

/**
 * Invisible words on a scan of the whole page need no more than to lie on its print. A smaller picture, or one that covers
 * painted words, may be a photograph that hides them. It must look like paper, and match most of the words.
 */
function findRecognized(
  { shown, unseen }: Readonly<Record<"shown" | "unseen", readonly Letter[][]>>,
  scan: Rendering,
  fillsPage: boolean,
): Letter[][] {
  const onPrint = unseen.filter((word) => liesOnPrint(scan, word));
  const matchesPaper = 3 * onPrint.length >= 2 * unseen.length && isMostlyPaper(scan, onPrint.flat());
  const keepsPainted = fillsPage && matchesPaper && unseen.length > shown.length;
  return onPrint.filter((word) => (word[0]?.isPainted ? keepsPainted : fillsPage || matchesPaper));
}

function isMostlyPaper(scan: Rendering, letters: readonly Letter[]): boolean {
  let [paper, all] = [0, 0];
  const count = (at: number): boolean => {
    all++;
    if ((scan.data[at] as number) >= darkestPaper) paper++;
    return false;
  };
  for (const { cell } of letters) somePixel(scan, cell, 0, count);
  return paper >= 0.4 * all;
}

/** Recognized letters do not lie exactly on the printed ones, so a few may miss. Blank paper and a black bar fail. */
function liesOnPrint(scan: Rendering, word: readonly Letter[]): boolean {
  const hits = word.map(({ cell, size }) => size >= minLetterSize && hasContrast(scan, cell, 0.25, minContrast));
  const hasGap = hits.some((_, index) => index >= 2 && !hits.slice(index - 2, index + 1).includes(true));
  return !hasGap && 2 * hits.filter(Boolean).length >= hits.length;
}
