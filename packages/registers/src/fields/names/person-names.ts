/**
 * Reads words as a person's surname and given names. An initial equals any given name that it begins, and a middle name
 * may be missing (1 Texas Administrative Code § 95.503). Half of a double surname finds it, and a person finds their trust
 * or estate (North Carolina's indexing standards of 2012).
 */
import { isCapacity } from "./capacities.ts";
import {
  isInitial,
  isNumber,
  isParticle,
  type NameWord,
  runsOf,
  shareSpelling,
  spellingsOf,
  type WordRun,
} from "./name-words.ts";

/** One way to read a name. */
export interface PersonName {
  /** The spellings of the whole surname. */
  readonly surname: readonly string[];
  /** The spellings of those parts of it that may stand alone. */
  readonly surnameParts: readonly string[];
  readonly givenNames: readonly NameWord[];
  /** Those spellings that are of the surname if the name is written as usual: it is last, or precedes a comma. */
  readonly usualSurname: readonly string[];
  /** The real surname may be among the words that were left out, as in "MARY ANN" for "MARY ANN MINOR". */
  readonly isGuess?: boolean;
}

/** Neighboring words, without "and" or a capacity between them. */
export interface Stretch {
  readonly start: number;
  /** The position after its last word. */
  readonly end: number;
  readonly words: readonly NameWord[];
}

const maxPersonWords = 8;

/** Each may be one person: "JOHN AND JANE DOE, TRUSTEES" has two. */
export function findStretches(words: readonly NameWord[], runs: readonly WordRun[]): Stretch[] {
  const capacities = runs.filter(isCapacity);
  const spans: { start: number; end: number }[] = [];
  for (const [index, word] of words.entries()) {
    if (isNumber(word) || capacities.some(({ start, end }) => start <= index && index < end)) continue;
    const last = spans.at(-1);
    if (last?.end === index && word.separator !== "and") last.end++;
    else spans.push({ start: index, end: index + 1 });
  }
  return spans.map(({ start, end }) => ({ start, end, words: words.slice(start, end) }));
}

/** The words of those stretches that are short enough to be one person. */
export const personsIn = (stretches: readonly Stretch[]): NameWord[][] =>
  stretches.map(({ words }) => withoutTitle(words)).filter(({ length }) => length <= maxPersonWords);

/** "DOE, MRS JANE" is "DOE, JANE". In "DOE, DR" they are initials. */
function withoutTitle(words: readonly NameWord[]): NameWord[] {
  const at = Math.max(0, commaIn(words));
  const [title, next] = words.slice(at);
  if (words.length < 3 || title === undefined || next === undefined || !/^(mrs?|ms|dr)$/.test(title.text))
    return [...words];
  return words.toSpliced(at, 2, { ...next, separator: title.separator });
}

/** The readings of each person, also with the surname that a couple shares. */
export function readPersons(persons: readonly (readonly NameWord[])[]): PersonName[] {
  const readings = persons.map(readPerson);
  const sharedReadings = persons.flatMap((person, index) => {
    const [previous = [], next = []] = [persons[index - 1], persons[index + 1]];
    const partnerReadings = [
      ...(person[0]?.separator === "and" && commaIn(previous) > 0 ? (readings[index - 1] ?? []) : []),
      ...(next[0]?.separator === "and" ? (readings[index + 1] ?? []).slice(0, 1) : []),
    ];
    return partnerReadings.map((reading) => ({ ...reading, givenNames: person }));
  });
  return [...readings.flat(), ...sharedReadings];
}

export const commaIn = (words: readonly NameWord[]): number =>
  words.findIndex(({ separator }, index) => index > 0 && separator === "comma");

/** How many surnames these words are. "De La Cruz" and "Smith-Jones" are one each. */
export const countSurnames = (words: readonly NameWord[]): number =>
  words.filter((word, index) => !isParticle(word) && (index === 0 || word.separator !== "mark")).length;

/** The surname precedes the comma. Without one it is at either end, and the likeliest reading comes first. */
export function readPerson(words: readonly NameWord[]): PersonName[] {
  const comma = commaIn(words);
  if (comma > 0) return toReading(words.slice(0, comma), words.slice(comma), () => true, "any");
  const cuts = [...words.keys()].filter(
    (cut) => cut > 0 && (words[cut]?.separator !== "mark" || isInitial(words[cut - 1] as NameWord)),
  );
  const surnameLast = cuts.toReversed().flatMap((cut) => {
    const surname = words.slice(cut);
    const count = countSurnames(surname);
    // "Ana Garcia Lopez" may be "GARCIA, ANA". As "LOPEZ, ANA", she has a middle name, which must not conflict.
    const mayStandAlone = ({ start }: WordRun): boolean => count < 2 || start === 0;
    return count > 2 ? [] : toReading(surname, words.slice(0, cut), mayStandAlone, count < 2 ? "any" : "whole");
  });
  const surnameFirst = cuts.flatMap((cut) => {
    const count = countSurnames(words.slice(0, cut));
    // The last initial shows that "GARCIA LOPEZ ANA M" begins with the surname.
    const isSurname = count < 2 || (!isInitial(words[cut] as NameWord) && isInitial(words.at(-1) as NameWord));
    return count > 2 ? [] : toReading(words.slice(0, cut), words.slice(cut), () => isSurname, "none");
  });
  return [...surnameLast, ...surnameFirst];
}

function toReading(
  surname: readonly NameWord[],
  givenNames: readonly NameWord[],
  mayStandAlone: (run: WordRun) => boolean,
  usual: "any" | "whole" | "none",
): PersonName[] {
  if (surname.every(isInitial)) return [];
  const isName = (word: NameWord): boolean => !isInitial(word) && !isParticle(word);
  const parts = runsOf(surname).filter((run) => mayStandAlone(run) && surname.slice(run.start, run.end).some(isName));
  const [whole, surnameParts] = [spellingsOf(surname), parts.flatMap(({ spellings }) => spellings)];
  const usualSurname = usual === "none" ? [] : [...whole, ...(usual === "any" ? surnameParts : [])];
  return [{ surname: whole, surnameParts, usualSurname, givenNames: givenNames.flatMap(splitInitials) }];
}

/** Two consonants are two initials: "JP". */
function splitInitials(word: NameWord): NameWord[] {
  return /^[b-df-hj-np-tv-xz]{2}$/.test(word.text)
    ? [...word.text].map((text) => ({ text, separator: "space" }))
    : [word];
}

export function isSamePerson(typed: PersonName, stored: PersonName): boolean {
  const hasSurnameOf = (one: PersonName, other: PersonName): boolean =>
    other.surname.some((spelling) => one.surname.includes(spelling) || one.surnameParts.includes(spelling));
  if (!hasSurnameOf(typed, stored) && !hasSurnameOf(stored, typed)) return false;
  const isStored = (spelling: string): boolean =>
    stored.surname.includes(spelling) || stored.surnameParts.includes(spelling);
  if (stored.isGuess && !typed.usualSurname.some(isStored)) return false;
  const [typedRuns, storedRuns] = [runsOf(typed.givenNames), runsOf(stored.givenNames)];
  return hasGivenNames(typedRuns, storedRuns) || hasGivenNames(storedRuns, typedRuns);
}

/** Whether `whole` begins with the first name of `part`, and has its other names in their order. */
function hasGivenNames(whole: readonly WordRun[], part: readonly WordRun[], wholeStart = 0, partStart = 0): boolean {
  const nextRuns = part.filter(({ start }) => start === partStart);
  return (
    nextRuns.length === 0 ||
    nextRuns.some((run) => {
      const other = whole.find(
        (candidate) =>
          (partStart === 0 ? candidate.start === 0 : candidate.start >= wholeStart) && isSameGivenName(run, candidate),
      );
      return other !== undefined && hasGivenNames(whole, part, other.end, run.end);
    })
  );
}

function isSameGivenName(a: WordRun, b: WordRun): boolean {
  const isInitialOf = (initial: WordRun, name: WordRun): boolean =>
    isInitial(initial) && name.end - name.start === 1 && name.text.startsWith(initial.text);
  return shareSpelling(a, b) || isInitialOf(a, b) || isInitialOf(b, a);
}
