/**
 * Which definitions name which objects, for servers whose own lists of dependencies a reading login may not see. It may
 * find too much, but misses no name, however that is quoted.
 */

export interface Written {
  readonly name: string;
  /** Null if the server does not show it. It may then name anything. */
  readonly text: string | null;
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? [];

export interface Mentions<T extends Written> {
  /** The objects that these texts name, directly or through others. */
  below(texts: readonly (string | null)[]): T[];
  /** The objects that name one of these, directly or through others. */
  above(names: readonly string[]): T[];
}

export function mentionsAmong<T extends Written>(objects: readonly T[]): Mentions<T> {
  const setOf = (text: string | null): Set<string> | null => (text === null ? null : new Set(wordsOf(text)));
  const all = objects.map((object) => ({ object, name: wordsOf(object.name), words: setOf(object.text) }));
  const has = (words: Set<string> | null, name: string[]): boolean =>
    words === null || name.every((one) => words.has(one));

  function reach<S>(start: S[], step: (one: (typeof all)[number], from: S) => S | undefined): T[] {
    const left = new Set(all);
    for (const from of start)
      for (const one of left) {
        const next = step(one, from);
        if (next !== undefined && left.delete(one)) start.push(next);
      }
    return all.filter((one) => !left.has(one)).map(({ object }) => object);
  }

  return {
    below: (texts) =>
      reach([texts.includes(null) ? null : setOf(texts.join(" "))], (one, words) =>
        has(words, one.name) ? one.words : undefined,
      ),
    above: (names) => reach(names.map(wordsOf), (one, name) => (has(one.words, name) ? one.name : undefined)),
  };
}
