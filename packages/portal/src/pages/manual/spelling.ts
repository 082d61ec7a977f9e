/** Corrects the typing errors of a query, by the words that the manual has. */
import SearchableMap from "minisearch/SearchableMap";
import { stemOf } from "./terms.ts";

export type Speller = (word: string, isLast: boolean) => string;

/**
 * The speller keeps every form of a known word, and a word that resembles none. It completes a query's last word.
 * `counts` says how often each known word occurs.
 */
export function spellerOf(counts: ReadonlyMap<string, number>): Speller {
  const known = new SearchableMap<number>();
  for (const [word, count] of counts) known.set(word, count);
  const stems = new Set([...counts.keys()].map(stemOf));
  const commonest = (some: readonly string[]): string | undefined =>
    some.toSorted((a, b) => (counts.get(b) ?? 0) - (counts.get(a) ?? 0))[0];
  const lettersOf = (word: string): string => [...word].sort().join("");

  return (word, isLast) => {
    if (word.length < 3 || /\d/.test(word) || stems.has(stemOf(word))) return word;
    const near = (edits: number): string[] =>
      [...known.fuzzyGet(word, edits).keys()].filter((other) => other[0] === word[0]);
    return (
      commonest(near(2).filter((other) => lettersOf(other) === lettersOf(word))) ??
      commonest(isLast ? [...known.atPrefix(word).keys()] : []) ??
      commonest(word.length > 3 ? near(1) : []) ??
      commonest(word.length > 7 ? near(2) : []) ??
      word
    );
  };
}
