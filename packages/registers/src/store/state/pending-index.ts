/**
 * Finds the pending applications that concern a person, without reading those of everybody else. The index is held in
 * memory, and follows the register's news, which every notary of the database writes. It only suggests: each application
 * is checked against the log when it is read.
 */

import { secondsPerDay } from "@attestry/core/internal/units";
import { createKeyedLock } from "@attestry/core/lock";
import { partiesIn, partiesOf, type RegisterParty, recordsOf } from "@attestry/core/register";
import type { Incomplete } from "@attestry/notary/internal/map";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import type { RegisterStore } from "../register-store.ts";
import { listUndecidedNumbers } from "../tables/application-queries.ts";
import { listNews } from "../tables/news-queries.ts";
import { isDecided } from "./application-state.ts";
import type { RegisterReader } from "./register-reader.ts";
import { skipMismatch } from "./skip-mismatch.ts";

export interface PendingIndex {
  /**
   * The numbers of the undecided applications that name one of these parties, or touch a record in which one of them has
   * a right. Newest first.
   */
  find(register: string, parties: readonly RegisterParty[]): Promise<Incomplete<number>>;
}

interface RegisterIndex {
  /** Seconds of Unix time. */
  readonly builtAt: number;
  /** Undefined if the register had no news. */
  lastNewsId: number | undefined;
  /** A key is `party:ID` or `record:NUMBER`. */
  readonly numbersByKey: Map<string, Set<number>>;
  readonly keysByNumber: Map<number, readonly string[]>;
  /** The applications that must be read. One whose rows do not match the log stays here, since they may be restored. */
  readonly staleNumbers: Set<number>;
}

/**
 * An index is built again after this time. Otherwise the database's administrator could hide an application until the
 * next start, by removing its rows for a moment.
 */
const maxAgeSeconds = secondsPerDay;
/** Building the index again is quicker once the news outnumbers both this limit and the pending applications. */
const maxNewsCount = 100;

const partyKeyOf = (party: RegisterParty): string => `party:${party}`;
const recordKeyOf = (record: string): string => `record:${record}`;

/** @param now seconds of Unix time */
export function createPendingIndex(store: RegisterStore, reader: RegisterReader, now: () => number): PendingIndex {
  const indexes = new Map<string, RegisterIndex>();
  const lock = createKeyedLock();

  async function begin(register: string): Promise<RegisterIndex> {
    // The news is read first, so that an application that arrives between the two queries is not missed.
    const [newest] = await listNews(store, register, {}, 1);
    const staleNumbers = new Set(await listUndecidedNumbers(store, register));
    return { builtAt: now(), lastNewsId: newest?.id, numbersByKey: new Map(), keysByNumber: new Map(), staleNumbers };
  }

  /** Marks the applications that have news as stale. Returns false if the index must be built again. */
  async function followNews(register: string, index: RegisterIndex): Promise<boolean> {
    const { builtAt, lastNewsId, keysByNumber, staleNumbers } = index;
    if (now() - builtAt > maxAgeSeconds) return false;
    const limit = Math.max(maxNewsCount, keysByNumber.size);
    const news = await listNews(store, register, { after: (lastNewsId ?? 1) - 1 }, limit);
    // The last known news is missing if the limit has cut it off, or if its row was removed.
    if (news.pop()?.id !== lastNewsId) return false;
    for (const { application } of news) staleNumbers.add(application);
    index.lastNewsId = news[0]?.id ?? lastNewsId;
    return true;
  }

  /** @throws UNAVAILABLE_MISMATCH */
  async function readStale(register: string, index: RegisterIndex, number: number): Promise<void> {
    const application = await reader.readApplication(register, number);
    const recordNumbers = application === undefined ? [] : recordsOf(application.step);
    const recordKeys = recordNumbers.map(recordKeyOf);
    if (application === undefined || isDecided(application)) {
      setKeys(index, number, []);
      // Its step may have given somebody a right in a record on which other applications wait.
      for (const otherNumber of findNumbers(index, recordKeys)) index.staleNumbers.add(otherNumber);
    } else {
      const { applicant, change } = application.step;
      const stepKeys = [...recordKeys, ...[applicant, ...partiesIn(change)].map(partyKeyOf)];
      setKeys(index, number, stepKeys); // these hold even if a record turns out to be damaged
      const records = await reader.readRecords(register, recordNumbers);
      setKeys(index, number, [...stepKeys, ...records.flatMap((record) => Array.from(partiesOf(record), partyKeyOf))]);
    }
    index.staleNumbers.delete(number);
  }

  async function catchUp(register: string): Promise<RegisterIndex> {
    const knownIndex = indexes.get(register);
    const index = knownIndex && (await followNews(register, knownIndex)) ? knownIndex : await begin(register);
    indexes.set(register, index);
    // The loop also reaches the numbers that `readStale` adds.
    for (const number of index.staleNumbers) {
      await readStale(register, index, number).catch(skipMismatch(undefined));
      await yieldToRequests(alwaysAwaited);
    }
    return index;
  }

  return {
    find: (register, parties) =>
      lock.run([register], async () => ({
        knownItems: findNumbers(await catchUp(register), parties.map(partyKeyOf)).sort((a, b) => b - a),
      })),
  };
}

function findNumbers({ numbersByKey }: RegisterIndex, keys: readonly string[]): number[] {
  return [...new Set(keys.flatMap((key) => [...(numbersByKey.get(key) ?? [])]))];
}

function setKeys({ numbersByKey, keysByNumber }: RegisterIndex, number: number, keys: readonly string[]): void {
  for (const key of keysByNumber.get(number) ?? []) {
    numbersByKey.get(key)?.delete(number);
    if (numbersByKey.get(key)?.size === 0) numbersByKey.delete(key);
  }
  for (const key of keys) numbersByKey.set(key, (numbersByKey.get(key) ?? new Set<number>()).add(number));
  if (keys.length === 0) keysByNumber.delete(number);
  else keysByNumber.set(number, keys);
}
