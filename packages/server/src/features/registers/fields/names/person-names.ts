/**
 * Reads words as a person's surname and given names. An initial equals any given name that it begins, and a middle name
 * may be missing (1 Texas Administrative Code § 95.503). Half of a double surname finds it, and a person finds their trust
 * or estate (North Carolina's indexing standards of 2012).
 */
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
}

/** Words that stand beside a person's name, and are no part of it. */
const capacities: ReadonlySet<string> = new Set(
  [
    "trust trusts trustee trustees tr ttee revocable irrevocable living family testamentary dated dtd agreement",
    "estate est of the as deceased decd heirs executor executrix administrator guardian aka fka nka dba",
  ].flatMap((line) => line.split(" ")),
);
const maxPersonWords = 8;

/** The stretches of words that may each be one person: "JOHN AND JANE DOE, TRUSTEES" has two. */
export function splitPersons(words: readonly NameWord[]): NameWord[][] {
  const persons: NameWord[][] = [[]];
  for (const word of words) {
    const isName = !capacities.has(word.text) && !isNumber(word);
    if (!isName || word.separator === "and") persons.push([]);
    if (isName) persons.at(-1)?.push(word);
  }
  return persons.filter(({ length }) => length > 0 && length <= maxPersonWords);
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
function readPerson(words: readonly NameWord[]): PersonName[] {
  const comma = commaIn(words);
  if (comma > 0) return toReading(words.slice(0, comma), words.slice(comma), () => true);
  const cuts = [...words.keys()].filter((cut) => cut > 0 && (words[cut]?.separator !== "mark" || isInitial(words[cut - 1] as NameWord))); // biome-ignore format: one line
  const surnameLast = cuts.toReversed().flatMap((cut) => {
    const surname = words.slice(cut);
    const count = countSurnames(surname);
    // "Ana Garcia Lopez" may be "GARCIA, ANA". As "LOPEZ, ANA", she has a middle name, which must not conflict.
    const mayStandAlone = ({ start }: WordRun): boolean => count < 2 || start === 0;
    return count > 2 ? [] : toReading(surname, words.slice(0, cut), mayStandAlone);
  });
  const surnameFirst = cuts.flatMap((cut) => {
    const count = countSurnames(words.slice(0, cut));
    return count > 2 ? [] : toReading(words.slice(0, cut), words.slice(cut), () => count < 2);
  });
  return [...surnameLast, ...surnameFirst];
}

function toReading(
  surname: readonly NameWord[],
  givenNames: readonly NameWord[],
  mayStandAlone: (run: WordRun) => boolean,
): PersonName[] {
  if (surname.every(isInitial)) return [];
  const isName = (word: NameWord): boolean => !isInitial(word) && !isParticle(word);
  const parts = runsOf(surname).filter((run) => mayStandAlone(run) && surname.slice(run.start, run.end).some(isName));
  return [
    {
      surname: spellingsOf(surname),
      surnameParts: parts.flatMap(({ spellings }) => spellings),
      givenNames: givenNames.flatMap(splitInitials),
    },
  ];
}

/** Two consonants are two initials: "JP". */
function splitInitials(word: NameWord): NameWord[] {
  return /^[b-df-hj-np-tv-xz]{2}$/.test(word.text)
    ? [...word.text].map((text) => ({ text, separator: "space" }))
    : [word];
}

export function isSamePerson(a: PersonName, b: PersonName): boolean {
  const hasSurnameOf = (one: PersonName, other: PersonName): boolean =>
    other.surname.some((spelling) => one.surname.includes(spelling) || one.surnameParts.includes(spelling));
  if (!hasSurnameOf(a, b) && !hasSurnameOf(b, a)) return false;
  const [runsOfA, runsOfB] = [runsOf(a.givenNames), runsOf(b.givenNames)];
  return hasGivenNames(runsOfA, runsOfB) || hasGivenNames(runsOfB, runsOfA);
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
