/** Compares a search's text with the names and values of one record. */
import { isDay } from "@attestry/core/register";
import { findDatesInText } from "../fields/find-dates.ts";
import { compareNames, type NameMatch, nameMatches, parseName } from "../fields/names/compare-names.ts";
import { keepsNumbersInPlace } from "../fields/names/identifiers.ts";
import { splitName } from "../fields/names/name-words.ts";
import { hasAllWords, parseSearchText, searchableWordsOf } from "../fields/search-words.ts";
import type { MentionText } from "./record-history.ts";

type SearchedText = Pick<MentionText, "source" | "text">;

export interface TextMatches<T> {
  /** The texts that match by themselves, the closest first. */
  readonly matching: readonly T[];
  /** Undefined if the record does not match. */
  readonly matchedBy: NameMatch | undefined;
}

export const rankOf = (match: NameMatch | undefined): number => (match === undefined ? -1 : nameMatches.indexOf(match));

/** Typed words may be spread over the fields and one party, but not over two parties: those would be nobody's name. */
export function createTextMatcher(query: string): <T extends SearchedText>(texts: readonly T[]) => TextMatches<T> {
  const typed = parseName(query);
  const interpretations = parseSearchText(query);
  const { dates } = findDatesInText(query);

  function hasWords(texts: readonly SearchedText[]): boolean {
    const words = texts.flatMap(({ text }) => searchableWordsOf(text));
    const isInPlace = (): boolean =>
      keepsNumbersInPlace(
        typed.allWords,
        texts.flatMap(({ text }) => splitName(`, ${text}`)),
      );
    // The readings with a date come first, and a date's parts have no fixed order.
    return interpretations.some(
      (reading, index) => hasAllWords(words, reading) && (index < dates.length || isInPlace()),
    );
  }

  function matchText(searched: SearchedText): NameMatch | undefined {
    const isField = searched.source === "field";
    const match = isField && isDay(searched.text) ? undefined : compareNames(typed, parseName(searched.text));
    return match ?? (isField && hasWords([searched]) ? "words" : undefined);
  }

  return (texts) => {
    const matches = texts
      .flatMap((text) => {
        const match = matchText(text);
        return match === undefined ? [] : { text, match };
      })
      .sort((a, b) => rankOf(a.match) - rankOf(b.match));
    if (matches.length > 0) return { matching: matches.map(({ text }) => text), matchedBy: matches[0]?.match };
    const fields = texts.filter(({ source }) => source === "field");
    const isSpread =
      hasWords(fields) ||
      texts.some((party) => party.source !== "field" && hasWords([party, ...fields]) && !hasWords([party]));
    return { matching: [], matchedBy: isSpread ? "words" : undefined };
  };
}
