/**
 * Which definitions name which objects, for servers whose own lists of dependencies a reading login may not see. It may
 * find too much, but misses no name, however that is quoted.
 */

export interface NamedDefinition {
  readonly name: string;
  /** Null if the server does not show it. It may then name anything. */
  readonly text: string | null;
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? [];

export interface MentionIndex<T extends NamedDefinition> {
  /** The objects that these texts name, directly or through others. */
  dependenciesOf(texts: readonly (string | null)[]): T[];
  /** The objects that name one of these, directly or through others. */
  dependentsOf(names: readonly string[]): T[];
}

export function indexMentions<T extends NamedDefinition>(objects: readonly T[]): MentionIndex<T> {
  const wordSetOf = (text: string | null): Set<string> | null => (text === null ? null : new Set(wordsOf(text)));
  const nodes = objects.map((object) => ({ object, name: wordsOf(object.name), words: wordSetOf(object.text) }));
  const mentionsName = (words: Set<string> | null, name: string[]): boolean =>
    words === null || name.every((word) => words.has(word));

  function collectReachable<S>(queue: S[], step: (node: (typeof nodes)[number], from: S) => S | undefined): T[] {
    const unvisited = new Set(nodes);
    for (const from of queue)
      for (const node of unvisited) {
        const next = step(node, from);
        if (next !== undefined && unvisited.delete(node)) queue.push(next);
      }
    return nodes.filter((node) => !unvisited.has(node)).map(({ object }) => object);
  }

  return {
    dependenciesOf: (texts) =>
      collectReachable([texts.includes(null) ? null : wordSetOf(texts.join(" "))], (node, words) =>
        mentionsName(words, node.name) ? node.words : undefined,
      ),
    dependentsOf: (names) =>
      collectReachable(names.map(wordsOf), (node, name) => (mentionsName(node.words, name) ? node.name : undefined)),
  };
}
