/**
 * Finds the people whose names stand among other words, where no list says which words those are. A guess only adds a
 * reading, so it never hides a name.
 */
import { introducesPartner, mayBeCapacity } from "./capacities.ts";
import { isInitial, type NameWord, type WordRun } from "./name-words.ts";
import { commaIn, countSurnames, type PersonName, readPerson, type Stretch } from "./person-names.ts";

const maxGuessedWords = 6;
/** A longer text is prose, and each guess is a key of the index. */
const maxGuesses = 12;

type Span = readonly [start: number, end: number];

/** @param stretches from `findStretches` */
export function guessPersons(
  words: readonly NameWord[],
  runs: readonly WordRun[],
  stretches: readonly Stretch[],
): PersonName[] {
  const otherRuns = runs.filter(mayBeCapacity);
  const guessedSpans = stretches.flatMap((stretch) => guessSpans(words, otherRuns, stretch)).slice(0, maxGuesses);
  const guesses = guessedSpans.map(([start, end]) => ({ start, end, words: words.slice(start, end) }));
  const names = [...guesses.map((guess) => guess.words), ...joinAcrossCapacity(stretches)];
  return [
    ...names.flatMap((name) => readPerson(name).map((reading) => ({ ...reading, isGuess: commaIn(name) < 0 }))),
    ...guessPartners(otherRuns, stretches, guesses),
  ];
}

/** The parts of a stretch that may be a whole name. */
function guessSpans(words: readonly NameWord[], otherRuns: readonly WordRun[], stretch: Stretch): Span[] {
  const { start, end } = stretch;
  const runs = otherRuns.filter((run) => run.start >= start && run.end <= end);
  const commas = findEndingCommas(stretch);
  const ends = [end, ...commas, ...runs.map((run) => run.start), ...findModifiers(words, stretch)];
  if (ends.length === 1) return [];
  const starts = [start, ...commas, ...runs.map((run) => run.end)];
  const isName = ([from, to]: Span): boolean => {
    const inner = runs.filter((run) => run.start >= from && run.end <= to);
    const isPart = to - from >= 2 && to - from <= maxGuessedWords && to - from < end - start;
    // One such word may be the surname: "JANE A MINOR, WIDOW".
    return isPart && inner.length < 2 && !inner.some((run) => run.start === from && from > start);
  };
  const ascending = (positions: number[]): number[] => [...new Set(positions)].sort((a, b) => a - b);
  return ascending(starts).flatMap((from) =>
    ascending(ends)
      .map((to): Span => [from, to])
      .filter(isName),
  );
}

/** The commas that may end a name: all, unless the first is plainly that of "SURNAME, GIVEN NAMES". */
function findEndingCommas({ start, words }: Stretch): number[] {
  const commas = [...words.keys()].filter((index) => index > 0 && words[index]?.separator === "comma");
  const [first = 0, second] = commas;
  const [before, after] = [words.slice(0, first), words.slice(first, second)];
  const surnameCount = countSurnames(before);
  const isWholeName = surnameCount > 2 || (surnameCount === 2 && before.some(isInitial));
  const isClause = after.length > 2 || (after.length === 2 && /^an?$/.test(after[0]?.text ?? ""));
  return commas.slice(isWholeName || (surnameCount === 2 && isClause) ? 0 : 1).map((index) => start + index);
}

/**
 * Where the words may begin that describe the capacity after the stretch: "DULY APPOINTED GUARDIAN". One word alone is
 * rather a middle name, except before "trust", of which there are countless kinds.
 */
function findModifiers(words: readonly NameWord[], { start, end }: Stretch): number[] {
  const next = words[end];
  if (next === undefined || next.separator === "comma" || next.separator === "and") return [];
  const first = Math.max(start, words.slice(0, end).findLastIndex(isInitial) + 1);
  const last = end - (/^trusts?$/.test(next.text) ? 1 : 2);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);
}

/** "DOE ESTATE, JANE A" is "DOE, JANE A". */
function joinAcrossCapacity([first, second]: readonly Stretch[]): NameWord[][] {
  if (first === undefined || second?.words[0]?.separator !== "comma") return [];
  const name = [...first.words, ...second.words];
  const isSurname = commaIn(first.words) < 0 && countSurnames(first.words) <= 2;
  return isSurname && name.length <= maxGuessedWords ? [name] : [];
}

/** A couple may share the first one's surname or the last one's: "DOE JOHN AND JANE", "JANE OR JOHN DOE". */
function guessPartners(
  otherRuns: readonly WordRun[],
  stretches: readonly Stretch[],
  guesses: readonly Stretch[],
): PersonName[] {
  const afterAnd = stretches.flatMap(({ start, words }) => (words[0]?.separator === "and" ? start : []));
  const starts = [...afterAnd, ...otherRuns.filter(introducesPartner).map(({ end }) => end)].slice(0, maxGuesses);
  if (starts.length === 0) return [];
  const isOther = (index: number): boolean => otherRuns.some(({ start, end }) => start <= index && index < end);
  function nameAt(position: number): NameWord[] {
    const stretch = stretches.find(({ start, end }) => start <= position && position < end);
    const rest = stretch?.words.slice(position - stretch.start) ?? [];
    const end = rest.findIndex((_, index) => isOther(position + index));
    return rest.slice(0, end < 0 ? maxGuessedWords : Math.min(end, maxGuessedWords));
  }
  const share = (readings: readonly PersonName[], givenNames: readonly NameWord[]): PersonName[] =>
    givenNames.length > 0 && givenNames.length <= 3 && commaIn(givenNames) < 0
      ? readings.map((reading) => ({ ...reading, givenNames }))
      : [];
  const first = nameAt(stretches[0]?.start ?? 0);
  const firstReadings = readPerson(first);
  const partnerReadings = guesses.flatMap(({ start, words }) =>
    starts.includes(start) ? readPerson(words).slice(0, 1) : [],
  );
  return [...starts.flatMap((start) => share(firstReadings, nameAt(start))), ...share(partnerReadings, first)];
}
