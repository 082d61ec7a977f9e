/**
 * Splits a name into the words that are compared. Case, accents, punctuation and spaces do not count, and "&" is "and",
 * as in the filing offices' search logic (1 Texas Administrative Code § 95.503; 18 NCAC 05B .0503).
 */
import { foldVowels, toPlainLetters } from "./plain-letters.ts";
import { findFullForms } from "./trade-abbreviations.ts";

export interface NameWord {
  /** In lower case, without accents. */
  readonly text: string;
  /** What parts it from the word before. `mark` is punctuation without a space, such as a hyphen. */
  readonly separator: "space" | "mark" | "comma" | "and";
  /** The word that it abbreviates in the name of an organization. */
  readonly fullForm?: string;
}

/** Neighboring words, which somebody may write as one. */
export interface WordRun {
  readonly start: number;
  /** The position after its last word. */
  readonly end: number;
  /** Its words, joined. */
  readonly text: string;
  /** Two runs are the same if they share one. */
  readonly spellings: readonly string[];
}

const maxWords = 100;
const maxJoinedWords = 5;

const particles: ReadonlySet<string> = new Set(
  "mc mac de del dela della di da do dos das du des la las le los van von der den ten ter st saint san santa al el bin ibn".split(" "),
); // biome-ignore format: a list

const abbreviations: ReadonlyMap<string, string> = new Map(
  [
    "saint st,mount mt,fort ft,street st,avenue ave,road rd,block blk,lot lt,lots lot,section sec,apartment apt",
    "association assn,brothers bros,department dept,international intl,national natl,manufacturing mfg,mortgage mtg",
    "company co,corporation corp,incorporated inc,limited ltd,trust tr",
    "one 1,two 2,three 3,four 4,five 5,six 6,seven 7,eight 8,nine 9,ten 10,eleven 11,twelve 12",
    "first 1st,second 2nd,third 3rd,fourth 4th,fifth 5th,sixth 6th,seventh 7th,eighth 8th,ninth 9th,tenth 10th",
  ].flatMap((line) => line.split(",").map((pair) => pair.split(" ") as [string, string])),
);

export const isNumber = ({ text }: Pick<NameWord, "text">): boolean => /^\p{N}/u.test(text);
export const isInitial = ({ text }: Pick<NameWord, "text">): boolean => /^[a-z]$/.test(text);
/** Whether the word may be only the beginning of a surname, as in "De La Cruz". */
export const isParticle = ({ text }: Pick<NameWord, "text">): boolean => particles.has(text);

export const joinWords = (words: readonly Pick<NameWord, "text">[]): string => words.map(({ text }) => text).join("");
export const withoutLeadingZeros = (text: string): string => text.replace(/^0+(?=\d)/, "");

export const shareSpelling = (a: Pick<WordRun, "spellings">, b: Pick<WordRun, "spellings">): boolean =>
  a.spellings.some((spelling) => b.spellings.includes(spelling));

export function splitName(name: string): NameWord[] {
  const plain = toPlainLetters(name)
    .replace(/[ʹ-ʿꞌ]/g, "'") // Unicode counts the ʻokina and its like as letters
    .replace(/[&+]/g, " and ")
    .replace(/(?<![\d,])\d{1,3}(,000)+(?!\d)/g, (number) => number.replaceAll(",", ""));
  const tokens = [...plain.matchAll(/([^\p{L}\p{N}]*)(\p{L}+|\p{N}+)|[^\p{L}\p{N}]+/gu)].filter(([, , text]) => text);
  const words: NameWord[] = [];
  let followsAnd = false;
  for (const [index, [, gap = "", text = ""]] of tokens.slice(0, maxWords).entries()) {
    const isAnd = text === "and" && index > 0 && index < tokens.length - 1;
    if (!isAnd) words.push({ text, separator: followsAnd ? "and" : separatorOf(gap) });
    followsAnd = isAnd;
  }
  const fullForms = findFullForms(words.map(({ text }) => text));
  return words.map((word, index) => (fullForms[index] === undefined ? word : { ...word, fullForm: fullForms[index] }));
}

function separatorOf(gap: string): NameWord["separator"] {
  if (gap.includes(",")) return "comma";
  return /\s/.test(gap) && !gap.includes("-") ? "space" : "mark";
}

/**
 * Joins words before their vowels are folded, so that "DE LA ESTROVA" is "Delaestrova". Initials stay, since "MARIA E" is
 * no spelling of "Maria".
 */
export function foldWords(words: readonly Pick<NameWord, "text">[]): string {
  return foldVowels(words.map((word) => (isInitial(word) ? ` ${word.text} ` : word.text)).join("")).replaceAll(" ", "");
}

/** The ways to write these words as one. */
export function spellingsOf(words: readonly NameWord[]): string[] {
  const text = joinWords(words);
  const abbreviated = words.map((word) => ({ text: word.fullForm ?? abbreviations.get(word.text) ?? word.text }));
  const withAnd = words.flatMap((word, index) =>
    index > 0 && word.separator === "and" ? [{ text: "and" }, word] : word,
  );
  // "AA" is two initials, and no spelling of "A".
  const folded = [words, abbreviated, withAnd].map(foldWords).filter(({ length }) => length > 1);
  return [...new Set([text, withoutLeadingZeros(text), joinWords(abbreviated), ...folded])];
}

/** Each word, and each run of neighbors. No run crosses a comma or joins two numbers, since 3-14 is not 31-4. */
export function runsOf(words: readonly NameWord[]): WordRun[] {
  const runs: WordRun[] = [];
  for (let start = 0; start < words.length; start++)
    for (let end = start + 1; end <= Math.min(words.length, start + maxJoinedWords); end++) {
      const run = words.slice(start, end);
      const [last, previous] = [run.at(-1) as NameWord, run.at(-2)];
      if (previous && (last.separator === "comma" || (isNumber(previous) && isNumber(last)))) break;
      runs.push({ start, end, text: joinWords(run), spellings: spellingsOf(run) });
    }
  return runs;
}
