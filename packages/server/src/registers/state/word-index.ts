/**
 * An index of the words in names, places and numbers. It exists only in memory, so that storage reveals no names and
 * imports are not slowed down. A register's first search builds it, and each later search adds the new steps. It is
 * built from unchecked rows, so its results are only candidates, which the caller must check.
 */
import { setImmediate } from "node:timers/promises";
import { createLock, type Lock } from "@attestry/core/lock";
import { isByName, isDeclared, type RecordState, recordsOf } from "@attestry/core/register";
import { isPlaceField } from "../fields/places.ts";
import { compact, searchableWordsOf, wordedHashesOf } from "../fields/words.ts";
import type { Openings, Secrets } from "../secrets/secrets.ts";
import type { RegisterStore } from "../store.ts";
import { parseHistoryStep } from "./history.ts";
import type { Term } from "./word-keys.ts";
import { createWordTable, type Depth, depths, type WordTable } from "./word-table.ts";

export interface WordIndex {
  /**
   * Indexes the steps registered since the last call. Returns false if there are too many to wait for; indexing then
   * continues in the background.
   */
  catchUp(register: string): Promise<boolean>;
  /** As `catchUp`, but waits however many steps there are. */
  complete(register: string): Promise<void>;
  /**
   * The numbers of the records that may have all these terms. Words that `depth` excludes are never compared, so that
   * the response time does not depend on a name that the user may not see.
   */
  find(register: string, terms: readonly Term[], depth: Depth): Iterable<string>;
  /** The numbers of the births that were declared, and not yet registered, when they were last indexed. */
  declared(register: string): string[];
  close(): Promise<void>;
}

interface Indexed {
  /** A record that changes is added again. */
  readonly table: WordTable;
  readonly declared: Set<string>;
  readonly lock: Lock;
  /** The log entry of the last step that is included. */
  entry: number | undefined;
  /** The last record that the initial scan has read; undefined once that scan is complete. */
  scanned: string | undefined;
  /** The update that is running in the background. */
  building?: Promise<void> | undefined;
}

/** How many records are read before yielding to the event loop, and how many such pages a search waits for. */
const [pageLength, awaitedPages] = [200, 10];

export function createWordIndex(store: RegisterStore, openSecrets: () => Promise<Secrets>): WordIndex {
  const byRegister = new Map<string, Indexed>();
  let isClosed = false;

  async function add({ table, declared }: Indexed, records: readonly RecordState[]): Promise<void> {
    if (records.length === 0) return;
    const hashes = records.flatMap((record) => orNone(() => wordedHashesOf(record).filter(isHash)));
    const opened = await (await openSecrets()).open(hashes);
    for (const record of records) {
      table.add(record.number, orNone(() => wordsByDepth(record, opened))); // biome-ignore format: one line
      declared[isDeclared(record) ? "add" : "delete"](record.number);
    }
  }

  /** Adds one page, and returns whether there may be more. */
  async function advance(register: string, own: Indexed): Promise<boolean> {
    own.entry ??= (await store.newestStep())?.entry ?? -1;
    if (own.scanned !== undefined) {
      const rows = await store.scanRecords(register, own.scanned, pageLength);
      await add(
        own,
        rows.flatMap(({ record, state }) => orNone(() => [{ ...JSON.parse(state), number: record }])),
      );
      own.scanned = rows.length < pageLength ? undefined : rows.at(-1)?.record;
      return true;
    }
    const steps = await store.scanSteps(own.entry, pageLength);
    const touched = steps.flatMap((step) =>
      step.register === register ? orNone(() => recordsOf(parseHistoryStep(step).parsed)) : [],
    );
    await add(own, await store.readRecords(register, [...new Set(touched)]));
    own.entry = steps.at(-1)?.entry ?? own.entry;
    return steps.length === pageLength;
  }

  /** Adds up to `most` pages. Returns whether none is left. */
  async function update(register: string, own: Indexed, most: number): Promise<boolean> {
    for (let pages = 0; pages < most && !isClosed; pages++) {
      if (!(await advance(register, own))) return true;
      await setImmediate();
    }
    return false;
  }

  return {
    catchUp(register) {
      const own: Indexed = byRegister.get(register) ?? {
        table: createWordTable(),
        declared: new Set(),
        lock: createLock(),
        entry: undefined,
        scanned: "",
      };
      byRegister.set(register, own);
      return own.lock.run(async () => {
        if (own.building !== undefined) return false;
        if (await update(register, own, awaitedPages)) return true;
        const done = (): void => {
          own.building = undefined; // after an error, the next search retries and reports the error
        };
        own.building = update(register, own, Number.POSITIVE_INFINITY).then(done, done); // harmless: tried again
        return false;
      });
    },
    async complete(register) {
      while (!isClosed && !(await this.catchUp(register))) await byRegister.get(register)?.building;
    },
    find: (register, terms, depth) => byRegister.get(register)?.table.find(terms, depth) ?? [],
    declared: (register) => [...(byRegister.get(register)?.declared ?? [])],
    async close() {
      isClosed = true;
      for (const own of byRegister.values()) await own.lock.run(async () => own.building);
    },
  };
}

const isHash = (text: string): boolean => /^[0-9a-f]{64}$/.test(text);

/**
 * Returns no words if a damaged row makes `read` throw. `RegisterReader` reports the damage when somebody asks for the
 * record.
 */
function orNone<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return []; // harmless: reported
  }
}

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
