/**
 * Conditions without which `compareNames` finds no match: one for each of its ways to match, and it must follow every change
 * there. Unlike the keys of the search index, they need no search by prefix, and are never stored.
 */
import { isFoundByPrefix, type Name, prefixOf, rotationsOf } from "./compare-names.ts";
import { identifierKeyOf, identifiersIn } from "./identifiers.ts";
import { foldWords, isInitial, isNumber, type NameWord, runsOf, type WordRun } from "./name-words.ts";
import type { PersonName } from "./person-names.ts";

/** The hash of something that a stored name has. Two that collide only add a candidate. */
export type Feature = number;
/** A stored name meets it if it has one feature of each list. */
export type MatchCondition = readonly (readonly Feature[])[];

/** A longer beginning of a word is cut to this length. */
const maxPrefixLength = 6;

/** FNV-1a, cut to the integers that take no memory of their own. */
function toFeature(text: string): Feature {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash >> 1;
}

const toFeatures = (texts: readonly string[]): Feature[] => [...new Set(texts.map(toFeature))];

export function featuresOf({ allWords, allRuns, persons, guessedPersons }: Name): Set<Feature> {
  const prefixesOf = (spelling: string): string[] =>
    Array.from({ length: Math.min(spelling.length, maxPrefixLength) }, (_, last) => `*${spelling.slice(0, last + 1)}`);
  const texts = [
    `=${foldWords(allWords)}`,
    ...[allWords, ...identifiersIn(allWords)].map((parts) => `#${identifierKeyOf(parts)}`),
    ...allRuns.flatMap(({ spellings }) => spellings),
    ...allRuns.flatMap((run) => (isFoundByPrefix(allWords, run) ? run.spellings.flatMap(prefixesOf) : [])),
    ...[...persons, ...guessedPersons].flatMap((person) =>
      personTextsOf(person, (run) => [`${run.text.charAt(0)}*`, ...(isInitial(run) ? [`${run.text}.`] : [])]),
    ),
  ];
  return new Set(texts.map(toFeature));
}

/** Each stored name that matches the typed one meets one of these. */
export function matchConditionsOf(typed: Name): MatchCondition[] {
  const { allWords, allRuns, words, runs, persons, isOnePerson, mayLackEnding } = typed;
  if (words.length === 0) return [];
  const wholeTexts = allWords.some(isNumber)
    ? [`#${identifierKeyOf(allWords)}`]
    : rotationsOf(allWords).map((rotation) => `=${foldWords(rotation)}`);
  const personTexts = (isOnePerson ? persons : []).flatMap((person) =>
    personTextsOf(person, (run) => [isInitial(run) ? `${run.text}*` : `${run.text.charAt(0)}.`]),
  );
  return [
    [toFeatures([...wholeTexts, ...personTexts])],
    eachWordCondition(words, runs),
    ...(mayLackEnding ? [eachWordCondition(allWords, allRuns)] : []),
  ];
}

function eachWordCondition(words: readonly NameWord[], runs: readonly WordRun[]): MatchCondition {
  function textsOf(run: WordRun): string[] {
    const prefix = prefixOf(words, run);
    return [...run.spellings, ...(prefix === undefined ? [] : [`*${prefix.slice(0, maxPrefixLength)}`])];
  }
  return words.map((_, index) =>
    toFeatures(runs.filter(({ start, end }) => start <= index && index < end).flatMap(textsOf)),
  );
}

/**
 * Each spelling of the surname with each of the first name.
 * @param initialTextsOf "j." stands for the initial itself, and "j*" for any name that begins with it
 */
function personTextsOf(
  { surname, surnameParts, givenNames }: PersonName,
  initialTextsOf: (firstName: WordRun) => string[],
): string[] {
  const firstNames = runsOf(givenNames).flatMap((run) =>
    run.start === 0 ? [...run.spellings, ...initialTextsOf(run)] : [],
  );
  return [...new Set([...surname, ...surnameParts])].flatMap((part) => firstNames.map((first) => `@${part} ${first}`));
}
