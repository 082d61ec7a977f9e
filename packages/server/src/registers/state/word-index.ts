/**
 * An index of the words in names, places and numbers. It exists only in memory, so that storage reveals no names and
 * imports are not slowed down. A register's first search builds it, and each later search adds the new steps. It is
 * built from unchecked rows, so its results are only candidates, which the caller must check.
 */
import { isByName, isDeclared, type RecordState } from "@attestry/core/register";
import { isPlaceField } from "../fields/places.ts";
import { compact, searchableWordsOf, wordedHashesOf } from "../fields/words.ts";
import type { Openings, Secrets } from "../secrets/secrets.ts";
import type { RegisterStore } from "../store.ts";
import { createFollower, type Follower, orNone } from "./follower.ts";
import type { Term } from "./word-keys.ts";
import { createWordTable, type Depth, depths, type WordTable } from "./word-table.ts";

export interface WordIndex extends Omit<Follower<Indexed>, "indexOf"> {
  /**
   * The numbers of the records that may have all these terms. Words that `depth` excludes are never compared, so that
   * the response time does not depend on a name that the user may not see.
   */
  find(register: string, terms: readonly Term[], depth: Depth): Iterable<string>;
  /** The numbers of the births that were declared, and not yet registered, when they were last indexed. */
  declared(register: string): string[];
}

interface Indexed {
  /** A record that changes is added again. */
  readonly table: WordTable;
  readonly declared: Set<string>;
}

export function createWordIndex(store: RegisterStore, openSecrets: () => Promise<Secrets>): WordIndex {
  async function add({ table, declared }: Indexed, records: readonly RecordState[]): Promise<void> {
    const hashes = records.flatMap((record) => orNone(() => wordedHashesOf(record).filter(isHash)));
    const opened = await (await openSecrets()).open(hashes);
    for (const record of records) {
      table.add(record.number, orNone(() => wordsByDepth(record, opened))); // biome-ignore format: one line
      declared[isDeclared(record) ? "add" : "delete"](record.number);
    }
  }

  const { indexOf, ...follower } = createFollower<Indexed>(
    store,
    () => ({ table: createWordTable(), declared: new Set() }),
    add,
  );
  return {
    ...follower,
    find: (register, terms, depth) => indexOf(register).table.find(terms, depth),
    declared: (register) => [...indexOf(register).declared],
  };
}

const isHash = (text: string): boolean => /^[0-9a-f]{64}$/.test(text);

function wordsByDepth(record: RecordState, opened: Openings): string[][] {
  const words: [string[], string[], string[]] = [[], [], []];
  for (const { number } of [record, ...record.parcels]) words[depths.numbers].push(compact(number));
  for (const { party } of record.entries) if (party && !isByName(party)) words[depths.values].push(party);
  for (const hash of new Set(wordedHashesOf(record))) {
    const { field = "", value = "" } = orNone(() => [opened(hash)])[0] ?? {};
    const depth = isPlaceField(field) && record.parcels.length > 0 ? depths.places : depths.values;
    for (const word of searchableWordsOf(value)) words[depth].push(word);
  }
  return words;
}
