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
import { addKeys, type Depth, depths, type Pattern, patternOf, seek, type Term } from "./word-keys.ts";

export interface WordIndex {
  /**
   * Indexes the steps registered since the last call. Returns false if there are too many to wait for; indexing then
   * continues in the background.
   */
  catchUp(register: string): Promise<boolean>;
  /** As `catchUp`, but waits however many steps there are. */
  complete(register: string): Promise<void>;
  /**
   * The numbers of the records that may have all these terms. Words beyond the depth are never compared, so that the
   * time of an answer does not depend on a name that its reader may not see.
   */
  find(register: string, terms: readonly Term[], depth: Depth): Generator<string>;
  /** The numbers of the births that were declared, and not yet registered, when they were last indexed. */
  declared(register: string): string[];
  close(): Promise<void>;
}

/** The index of a batch of records. A record that changes is indexed again in a later page. */
interface Page {
  /** The records' numbers, joined by line feeds. That takes a third of the memory of separate strings. */
  readonly numbers: string;
  readonly keys: Int32Array;
  /** For each record, the position in `keys` at which its keys end. */
  readonly ends: Uint32Array;
}

interface Indexed {
  readonly pages: Page[];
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

  async function add({ pages, declared }: Indexed, records: readonly RecordState[]): Promise<void> {
    if (records.length === 0) return;
    const hashes = records.flatMap((record) => orNone(() => wordedHashesOf(record).filter(isHash)));
    const opened = await (await openSecrets()).open(hashes);
    const keys = records.map((record) => orNone(() => keysOf(record, opened)));
    const ends = new Uint32Array(keys.length);
    for (const [at, { length }] of keys.entries()) ends[at] = (ends[at - 1] ?? 0) + length;
    pages.push({ numbers: records.map(({ number }) => number).join("\n"), keys: Int32Array.from(keys.flat()), ends });
    for (const record of records) declared[isDeclared(record) ? "add" : "delete"](record.number);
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

  /** Adds pages until none is left, or at most that many. Returns whether none is left. */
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
        pages: [],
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
        own.building = update(register, own, Number.POSITIVE_INFINITY).then(done, done);
        return false;
      });
    },
    async complete(register) {
      while (!isClosed && !(await this.catchUp(register))) await byRegister.get(register)?.building;
    },
    *find(register, terms, depth) {
      const patterns = terms.toSorted((a, b) => b.text.length - a.text.length).map(patternOf);
      for (const page of byRegister.get(register)?.pages ?? []) {
        const found = findIn(page, patterns, depth);
        const listed = found.length === 0 ? [] : page.numbers.split("\n");
        for (const at of found) yield listed[at] ?? "";
      }
    },
    declared: (register) => [...(byRegister.get(register)?.declared ?? [])],
    async close() {
      isClosed = true;
      for (const own of byRegister.values()) await own.lock.run(async () => own.building);
    },
  };
}

const isHash = (text: string): boolean => /^[0-9a-f]{64}$/.test(text);

/** A damaged row has no words. The checked reader reports it when somebody asks for the record. */
function orNone<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return [];
  }
}

function keysOf(record: RecordState, opened: Openings): number[] {
  const keys: number[] = [];
  for (const { number } of [record, ...record.parcels]) addKeys(keys, compact(number), depths.numbers);
  for (const { party } of record.entries) if (party && !isByName(party)) addKeys(keys, party, depths.values);
  for (const hash of new Set(wordedHashesOf(record))) {
    const { field = "", value = "" } = orNone(() => [opened(hash)])[0] ?? {};
    const depth = isPlaceField(field) && record.parcels.length > 0 ? depths.places : depths.values;
    for (const word of new Set(searchableWordsOf(value))) addKeys(keys, word, depth);
  }
  return keys;
}

/** The positions of the page's records that have a key for each pattern. */
function findIn({ keys, ends }: Page, patterns: readonly Pattern[], depth: Depth): number[] {
  const found: number[] = [];
  const [first, ...others] = patterns;
  // Skips the page if it lacks one of the other words. Most pages do, even if the first word is as common as "Lane".
  if (first === undefined || others.some((pattern) => seek(keys, 0, keys.length, pattern, depth) < 0)) return found;
  let record = 0;
  for (let at = seek(keys, 0, keys.length, first, depth); at >= 0; ) {
    while ((ends[record] as number) <= at) record++;
    const [start, end] = [ends[record - 1] ?? 0, ends[record] as number];
    if (others.every((pattern) => seek(keys, start, end, pattern, depth) >= 0)) found.push(record);
    at = seek(keys, end, keys.length, first, depth);
  }
  return found;
}
