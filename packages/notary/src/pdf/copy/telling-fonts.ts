/**
 * Finds the fonts that would give away hidden words. A font's program and its map can be cut to the letters in use, in
 * the order of their first use: a hidden "078" is then the font's last three letters. If each letter of a hidden word
 * has been shown before, the word has left no trace in the font.
 */
import { noProgram } from "./copy-state.ts";
import type { Letter, PageWords } from "./page-words.ts";

/** Stands for a hidden letter that cannot be compared with the shown ones. */
const unknownLetter = "";

/** For each font of a page, and each of its letters: whether that letter shows where the page first uses it. */
export type FirstUses = ReadonlyMap<number, ReadonlyMap<string, boolean>>;

export function listFirstUses({ words, fonts, strayFonts }: PageWords, hiddenWords: ReadonlySet<Letter[]>): FirstUses {
  const uses = new Map(Array.from(fonts, (font) => [font, new Map<string, boolean>()]));
  for (const font of strayFonts) uses.get(font)?.set(unknownLetter, false);
  for (const word of words) {
    const isShown = !hiddenWords.has(word);
    for (const { font, text } of word)
      uses.get(font)?.getOrInsert(font === noProgram && !isShown ? unknownLetter : text, isShown);
  }
  return uses;
}

/** Returns a test of whether a font's streams may be copied. If any font tells, one that no page has listed may not. */
export function findHarmlessFonts(pages: readonly FirstUses[]): (font: number) => boolean {
  const shownLetters = new Map<number, Set<string>>();
  const telling = new Set<number>();
  for (const [font, letters] of pages.flatMap((page) => [...page])) {
    const shown = shownLetters.getOrInsertComputed(font, () => new Set());
    for (const [letter, isShown] of letters)
      if (isShown) shown.add(letter);
      else if (!shown.has(letter)) telling.add(font);
  }
  return (font) => telling.size === 0 || (shownLetters.has(font) && !telling.has(font));
}
