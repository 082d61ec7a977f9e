/**
 * The keys under which a name is stored, and the queries that find every name which `compareNames` accepts. A key's first
 * character says what it is:
 * - `=` the whole name, for exact matches and the alphabet
 * - `@` a surname and a first name
 * - `+` joined words, which are found only as a whole
 * - `#` an identifier
 * - otherwise a word
 */
import { isFoundByPrefix, isShort, type Name, prefixOf, rotationsOf } from "./compare-names.ts";
import { identifierKeyOf, identifiersIn } from "./identifiers.ts";
import { foldWords, isInitial, isNumber, joinWords, type NameWord, runsOf, type WordRun } from "./name-words.ts";
import { commaIn, type PersonName } from "./person-names.ts";

export interface NameTerm {
  readonly key: string;
  /** Whether it also finds the keys that begin with it. */
  readonly isPrefix: boolean;
}

/** A name is a candidate if it has a key for one term of each list. The first list is likely the rarest. */
export type NameQuery = readonly (readonly NameTerm[])[];

/** A place in the alphabet. */
export interface NameFiling {
  readonly key: string;
  /** The name as it is listed there. */
  readonly heading: string;
}

export const filingMark = "=";
/** The most typed words that narrow a query. */
const maxQueryWords = 6;

const exactTerm = (key: string): NameTerm => ({ key, isPrefix: false });

/** The alphabet ignores spaces, but a surname's end counts: "DOE, ZED" comes before "DOERING, AL". */
function filingKeyOf(words: readonly NameWord[], comma = commaIn(words)): string {
  return (
    filingMark + (comma < 1 ? joinWords(words) : `${joinWords(words.slice(0, comma))} ${joinWords(words.slice(comma))}`)
  );
}

/** A name is filed as it is written. Without a comma it may end with the surname, and is then filed under that too. */
export function filingsOf(text: string, { allWords, words, isCompany }: Name): NameFiling[] {
  if (allWords.length === 0) return [];
  const asWritten = { key: filingKeyOf(allWords), heading: text };
  const cut = allWords.findLastIndex(({ separator }) => separator === "space");
  const [surname = "", ...givenNames] = text.split(" ").toReversed();
  const isPlain = !isCompany && words.length === allWords.length && commaIn(words) < 0 && !words.some(isNumber);
  if (!isPlain || cut < 1 || givenNames.length > 3 || isInitial(allWords.at(-1) as NameWord)) return [asWritten];
  const key = filingKeyOf([...allWords.slice(cut), ...allWords.slice(0, cut)], allWords.length - cut);
  return [asWritten, { key, heading: `${surname}, ${givenNames.toReversed().join(" ")}` }];
}

export function nameKeysOf(text: string, name: Name): Set<string> {
  const { allWords, allRuns, persons, guessedPersons } = name;
  const identifiers = allWords.some(isNumber) ? [allWords, ...identifiersIn(allWords)] : [];
  return new Set([
    ...filingsOf(text, name).map(({ key }) => key),
    ...allRuns.flatMap((run) =>
      run.spellings.map((spelling) => (isFoundByPrefix(allWords, run) ? "" : "+") + spelling),
    ),
    ...[...persons, ...guessedPersons].flatMap((person) => personKeysOf(person, firstNamesOf(person))),
    ...identifiers.map((parts) => `#${identifierKeyOf(parts)}`),
  ]);
}

/** The queries for a typed name, those for the closest matches first. */
export function nameQueriesOf(name: Name): NameQuery[] {
  const { allWords, allRuns, words, persons, isOnePerson, mayLackEnding } = name;
  if (words.length === 0) return [];
  const rotations = allWords.length > maxQueryWords ? [allWords] : rotationsOf(allWords);
  const wholeKeys = allWords.some(isNumber)
    ? [`#${identifierKeyOf(allWords)}`]
    : rotations.flatMap((rotation) => rotation.map((_, comma) => filingKeyOf(rotation, comma)));
  const hasLongWord = words.some((word) => !isShort(word) && !isNumber(word));
  return [
    [wholeKeys.map(exactTerm)],
    ...(isOnePerson && persons.length > 0 ? [[persons.flatMap(personTermsOf)]] : []),
    wordQueryOf(name, isShort),
    ...(hasLongWord ? [wordQueryOf(name, () => true)] : []),
    ...(mayLackEnding ? [wordQueryOf({ words: allWords, runs: allRuns }, () => true)] : []),
  ];
}

/** Two names that match as `exact`, `spelling` or `initials` nearly always share one of these few keys. */
export function samePersonKeysOf({ words, persons }: Name): string[] {
  const sortedWords = words.map((word) => foldWords([word])).sort();
  const initialKeys = persons.flatMap((person) => personKeysOf(person, [initialOf(person)]));
  return [...new Set([foldWords(words), sortedWords.join(""), ...initialKeys])];
}

function wordQueryOf({ words, runs }: Pick<Name, "words" | "runs">, mayBegin: (run: WordRun) => boolean): NameQuery {
  function termsOf(run: WordRun): NameTerm[] {
    const prefix = mayBegin(run) ? prefixOf(words, run) : undefined;
    const wholeTerms = run.spellings.flatMap((spelling) => [spelling, `+${spelling}`]).map(exactTerm);
    return prefix === undefined
      ? wholeTerms
      : [{ key: prefix, isPrefix: true }, ...wholeTerms.filter(({ key }) => !key.startsWith(prefix))];
  }
  return [...words.entries()]
    .sort(([, a], [, b]) => b.text.length - a.text.length)
    .slice(0, maxQueryWords)
    .map(([index]) => runs.filter(({ start, end }) => start <= index && index < end).flatMap(termsOf));
}

const initialOf = ({ givenNames }: PersonName): string => givenNames[0]?.text.charAt(0) ?? "";

const firstNamesOf = ({ givenNames }: PersonName): string[] =>
  runsOf(givenNames).flatMap(({ start, spellings }) => (start === 0 ? spellings : []));

function personKeysOf({ surname, surnameParts }: PersonName, firstNames: readonly string[]): string[] {
  return [...new Set([...surname, ...surnameParts])].flatMap((part) => firstNames.map((first) => `@${part} ${first}`));
}

function personTermsOf(person: PersonName): NameTerm[] {
  const isPrefix = isInitial(person.givenNames[0] as NameWord);
  return [
    ...personKeysOf(person, [initialOf(person)]).map((key) => ({ key, isPrefix })),
    ...personKeysOf(person, firstNamesOf(person)).map(exactTerm),
  ];
}
