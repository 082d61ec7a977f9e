/**
 * The one comparison of names and parcels, for searches, alerts, shielding and the warning about duplicates. It errs
 * toward a match. `name-keys.ts` and `match-conditions.ts` find its candidates, and must follow every change here.
 */

import { guessPersons } from "./guess-persons.ts";
import { identifiersIn, isSameIdentifier, keepsNumbersInPlace } from "./identifiers.ts";
import { withoutEndings } from "./name-endings.ts";
import {
  foldWords,
  isInitial,
  isNumber,
  isParticle,
  joinWords,
  type NameWord,
  runsOf,
  shareSpelling,
  splitName,
  type WordRun,
} from "./name-words.ts";
import {
  commaIn,
  countSurnames,
  findStretches,
  isSamePerson,
  type PersonName,
  personsIn,
  readPersons,
} from "./person-names.ts";

/**
 * How a stored name matches a typed one, the closest first.
 * - `exact`: but for case, accents, punctuation, spaces, and where the surname stands
 * - `spelling`: also but for endings, abbreviations and the order of words
 * - `initials`: the same person but for initials, a middle name, half of a surname, or a trust or estate
 * - `words`: it has all typed words, and more
 * - `beginning`: some typed words only begin its words
 */
export const nameMatches = ["exact", "spelling", "initials", "words", "beginning"] as const;
export type NameMatch = (typeof nameMatches)[number];

export interface Name {
  readonly allWords: readonly NameWord[];
  readonly allRuns: readonly WordRun[];
  /** Without "The" and endings. */
  readonly words: readonly NameWord[];
  readonly runs: readonly WordRun[];
  readonly isCompany: boolean;
  /** The readings of each person in it. */
  readonly persons: readonly PersonName[];
  /** Those of them in which what looks like an ending is a surname or initials. */
  readonly personsWithEnding: readonly PersonName[];
  /** The people that it may also name. They are found, but not searched for. */
  readonly guessedPersons: readonly PersonName[];
  /** Whether `persons` are readings of the whole name, and so may be searched for. */
  readonly isOnePerson: boolean;
  /** Without what looks like its ending, it would be no whole name: "Maria Co", "DOE, N A". */
  readonly mayLackEnding: boolean;
}

/** After so many attempts to give each typed word a stored word of its own, they count as found. */
const maxPairingAttempts = 1000;

export function parseName(text: string): Name {
  const allWords = splitName(text);
  const { words, isCompany } = withoutEndings(allWords);
  const allRuns = runsOf(allWords);
  const runs = words.length === allWords.length ? allRuns : runsOf(words);
  const ending = allWords.slice(words.length);
  const surnameCount = countSurnames(words);
  const isName =
    (ending.length === 2 && ending.every(isInitial)) || /^(co|na|pa|senior|junior)$/.test(joinWords(ending));
  const mayLackEnding = isName && surnameCount < 2;
  const mayBeName =
    (isName && (!isCompany || (surnameCount <= 2 && words.at(-1)?.text !== "bank"))) ||
    (surnameCount < 2 && /^(jr|sr|md)$/.test(joinWords(ending)));
  const stretches = mayLackEnding ? findStretches(allWords, allRuns) : findStretches(words, runs);
  const persons = personsIn(stretches);
  const personsWithEnding = mayBeName ? readPersons(personsIn(findStretches(allWords, allRuns))) : [];
  return {
    allWords,
    allRuns,
    words,
    runs,
    isCompany,
    mayLackEnding,
    personsWithEnding,
    persons: [...(mayLackEnding ? [] : readPersons(persons)), ...personsWithEnding],
    guessedPersons: [
      ...(mayLackEnding ? guessPersons(allWords, allRuns, stretches) : guessPersons(words, runs, stretches)),
      ...readPersonsBesideRemarks(text),
    ],
    isOnePerson: persons.length === 1 && !words.some(isNumber) && words.length - (persons[0]?.length ?? 0) < 5,
  };
}

/** What stands in parentheses is a capacity or a remark, whatever its words: "DOE, JANE (SURVIVING SISTER)". */
function readPersonsBesideRemarks(text: string): readonly PersonName[] {
  const withoutRemarks = text.replaceAll(/\([^)]*\)?/g, " ");
  return withoutRemarks === text ? [] : parseName(withoutRemarks).persons;
}

/** Undefined if the stored name is not one that the typed name asks for. */
export function compareNames(typed: Name, stored: Name): NameMatch | undefined {
  if (typed.words.length === 0 || stored.words.length === 0) return undefined;
  if (typed.allWords.some(isNumber)) {
    if (isSameIdentifier(typed.allWords, stored.allWords)) return "exact";
    if (identifiersIn(stored.allWords).some((parts) => isSameIdentifier(typed.allWords, parts))) return "words";
  } else if (rotationsOf(typed.allWords).map(foldWords).includes(foldWords(stored.allWords))) return "exact";
  if (!keepsNumbersInPlace(typed.allWords, stored.allWords)) return undefined;

  const keepsEnding = typed.mayLackEnding && !stored.isCompany && commaIn(stored.words) > 0;
  const [words, runs] = keepsEnding ? [typed.allWords, typed.allRuns] : [typed.words, typed.runs];
  const hasWords = hasEachWord(words, runs, stored.allRuns, shareSpelling);
  if (hasWords && hasEachWord(stored.words, stored.runs, typed.allRuns, shareSpelling)) return "spelling";
  if (hasWords && stored.words.some(isNumber)) return "words";
  const persons = !typed.isCompany || stored.isCompany ? typed.persons : typed.personsWithEnding;
  const others = [...stored.persons, ...stored.guessedPersons];
  if (typed.isOnePerson && persons.some((person) => others.some((other) => isSamePerson(person, other))))
    return "initials";
  if (hasWords) return "words";
  const begins = (run: WordRun, storedRun: WordRun): boolean => {
    const prefix = isFoundByPrefix(stored.allWords, storedRun) ? prefixOf(words, run) : undefined;
    return prefix !== undefined && storedRun.spellings.some((spelling) => spelling.startsWith(prefix));
  };
  const isFound = (run: WordRun, storedRun: WordRun): boolean =>
    shareSpelling(run, storedRun) || begins(run, storedRun);
  return hasEachWord(words, runs, stored.allRuns, isFound) ? "beginning" : undefined;
}

/** The words, begun at each of them. */
export function rotationsOf(words: readonly NameWord[]): NameWord[][] {
  return words.map((_, start) => [...words.slice(start), ...words.slice(0, start)]);
}

/** A word of one or two letters may be an initial. */
export const isShort = (word: Pick<NameWord, "text">): boolean => word.text.length <= 2 && !isNumber(word);

/** What a stored word must begin with. Undefined if the typed run is found only as a whole. */
export function prefixOf(words: readonly NameWord[], { start, end, text }: WordRun): string | undefined {
  const last = words[end - 1] as NameWord;
  if (isNumber(last) || (end - start > 1 && isInitial(last))) return undefined;
  // Short words alone would find nearly everybody, so the longest of them must be whole.
  const longest = words.every(isShort) ? words.toSorted((a, b) => b.text.length - a.text.length)[0] : undefined;
  if (longest !== undefined && words.slice(start, end).includes(longest)) return undefined;
  // "Müll" begins "Mueller", but "Doe" does not begin "Douglas".
  const folded = foldWords(words.slice(start, end));
  return folded.length > 2 ? folded : text;
}

/** Whether a stored run is found by its beginning: a word, or a surname such as "MC DONALD". */
export function isFoundByPrefix(words: readonly NameWord[], { start, end }: WordRun): boolean {
  return words.slice(start, end - 1).every((word) => isParticle(word) || isInitial(word));
}

/** Whether each word, alone or joined with its neighbors, is found in a run of its own, in any order. */
function hasEachWord(
  words: readonly NameWord[],
  runs: readonly WordRun[],
  otherRuns: readonly WordRun[],
  isFound: (run: WordRun, otherRun: WordRun) => boolean,
): boolean {
  const pairs = runs.flatMap((run) =>
    otherRuns.filter((other) => isFound(run, other)).map((other) => ({ run, other })),
  );
  if (!words.every((_, index) => pairs.some(({ run }) => run.start <= index && index < run.end))) return false;
  let attempts = 0;
  const pairFrom = (start: number, taken: readonly WordRun[]): boolean =>
    start === words.length ||
    ++attempts > maxPairingAttempts ||
    pairs.some(
      ({ run, other }) =>
        run.start === start &&
        taken.every((takenRun) => takenRun.end <= other.start || other.end <= takenRun.start) &&
        pairFrom(run.end, [...taken, other]),
    );
  return pairFrom(0, []);
}
