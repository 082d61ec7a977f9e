/**
 * The notary's own events and facts according to the log. Features check their rows against this before they serve them
 * or act on them, and pass on only what is `Proved`.
 *
 * A fact is a named value that changes over time, such as the hash of a row. In the log each version has a one-time
 * name and a masked value. Name and mask come from a hash with a secret, so readers of the log cannot link two
 * versions, or guess a row.
 *
 * If a fact kept its name, readers could see which record is being worked on. A one-time name also makes every write a
 * compare-and-swap, since only one writer can use the name. The price is a leaf in the map for each version, and an
 * entry in the log whenever a signed application to a register is changed.
 */

import { randomBytes } from "node:crypto";
import { equalBytes, handOverKind, keyThumbprint, type PublicKey, type Statement } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import { eventsKey, type MapReader, parseEntriesAfter, type StatedFact } from "@attestry/core/map";
import { createEventList, type EventList } from "./event-list.ts";
import {
  createFactReader,
  type Fact,
  findFact,
  listVersionsAfter,
  type NotaryKey,
  nextFactVersion,
  type StatedVersion,
} from "./fact-versions.ts";
import type { EventLog, ProvedEntry } from "./log-state.ts";

export { type Fact, nextFactVersion };

declare const provedBrand: unique symbol;

/** A stored value that the log vouches for as current. Only a check against `NotaryState` may make one. */
export type Proved<T> = T & { readonly [provedBrand]: true };

export interface FactStore {
  /** Reads these facts, and returns them in the order of the names. @throws as `LogState.read` */
  read(names: readonly string[]): Promise<Fact[]>;
  /** The versions of a fact after that one, oldest first. @throws as `LogState.read` */
  listVersionsAfter(fact: Pick<Fact, "name" | "version">, limit?: number): Promise<StatedVersion[]>;
  /**
   * Returns the fact's next version. Put it in the `facts` of an event's statement, whose content type must begin with
   * `application/vnd.attestry.`. If an earlier entry already states any of those versions, the map ignores the whole new
   * event. `NotaryState.compareFacts` tells whether that happened.
   * @param value 32 bytes
   */
  nextVersion(fact: Pick<Fact, "name" | "version">, value: Uint8Array): StatedFact;
}

type EventClaims = Partial<Pick<Statement, "facts" | "contentType" | "subject">>;

export interface NotaryState {
  readonly log: EventLog;
  /** The notary's keys, current and earlier. */
  readonly keys: readonly PublicKey[];
  /**
   * The notary's own events of one kind about a subject, all of them, oldest first.
   * @param kind as for `eventsKey`
   * @param afterIndex leaves out the events up to that entry, without reading them
   */
  listEventIndexes(kind: string, subject: string, afterIndex?: number): Promise<number[]>;
  /** The same events, for a caller that needs only their number, or a few of them. */
  readEventList(kind: string, subject: string): Promise<EventList>;
  listEvents(kind: string, subject: string): Promise<ProvedEntry[]>;
  /** The entries of the notary's own events of one content type, about any subject. It reads the whole log. */
  scanEvents(contentType: string): AsyncIterable<number>;
  /** The entry in which the statement is a valid event of the notary, if there is one. */
  findEvent(statement: Statement): Promise<number | undefined>;
  /** Whether that entry is a valid event of the notary. */
  isValidEvent(entry: { readonly index: number; readonly statement: EventClaims }): Promise<boolean>;
  /** Whether a key is the notary's, or was. */
  isNotaryKey(thumbprint: Uint8Array): boolean;
  /** Whether a key is the notary's, and was not replaced before that index (default: the log's end). */
  isKeyInForce(thumbprint: Uint8Array, index?: number): Promise<boolean>;
  /**
   * "all" if the log has all these fact versions with these values, "none" if it has none of them, otherwise "others".
   */
  compareFacts(facts: readonly StatedFact[]): Promise<"all" | "none" | "others">;
  /**
   * Creates a fact store. Keep and reuse the store: it remembers where its searches ended, so later reads are faster.
   * @param secret hides the facts from readers of the log; empty if names and values cannot be guessed or are public
   */
  factStore(secret: Uint8Array): FactStore;
}

/**
 * @param keys the notary's own, current and earlier (`readNotaryKeys`)
 * @param currentKey the key that signs now. It stays valid even if an entry says that another key replaced it.
 */
export function createNotaryState(
  log: EventLog,
  keys: readonly PublicKey[],
  currentKey: PublicKey | undefined,
): NotaryState {
  const thumbprints = keys.map(keyThumbprint);
  let keyCache: { readonly handOvers: string; readonly keys: Promise<NotaryKey[]> } | undefined;

  async function findReplacements(handOvers: readonly number[]): Promise<NotaryKey[]> {
    const entries = await Promise.all(handOvers.map((index) => log.readEntry(index)));
    return thumbprints.map((thumbprint) => {
      const isCurrent = currentKey !== undefined && equalBytes(thumbprint, keyThumbprint(currentKey));
      const replacements = entries.filter(
        ({ statement }) =>
          equalBytes(statement.digest, thumbprint) && !equalBytes(statement.key.thumbprint, thumbprint),
      );
      return { thumbprint, replacedAt: Math.min(...(isCurrent ? [] : replacements).map(({ index }) => index)) };
    });
  }

  const unreplacedKeys = thumbprints.map((thumbprint) => ({ thumbprint, replacedAt: Number.POSITIVE_INFINITY }));

  async function readKeys(): Promise<readonly NotaryKey[]> {
    if (thumbprints.length <= 1) return unreplacedKeys;
    const handOvers = await log.read((map) =>
      listNotaryEvents(map, unreplacedKeys, handOverKind.contentType, handOverKind.subject),
    );
    if (keyCache?.handOvers !== String(handOvers)) {
      keyCache = { handOvers: String(handOvers), keys: findReplacements(handOvers) };
      keyCache.keys.catch(() => {
        keyCache = undefined; // harmless: awaited elsewhere
      });
    }
    return keyCache.keys;
  }

  function read<T>(use: (map: MapReader, notaryKeys: readonly NotaryKey[]) => T): Promise<T> {
    const readWith = (notaryKeys: readonly NotaryKey[]): Promise<T> => log.read((map) => use(map, notaryKeys));
    return thumbprints.length <= 1 ? readWith(unreplacedKeys) : readKeys().then(readWith);
  }

  const listEventIndexes: NotaryState["listEventIndexes"] = (kind, subject, afterIndex) =>
    read((map, notaryKeys) => listNotaryEvents(map, notaryKeys, kind, subject, afterIndex));

  /**
   * The indexes at which the statement could be a valid event: the entry that stated its facts or, if it has none, the
   * entries that the map lists for its kind and subject.
   */
  function candidatesOf({ facts: [firstFact] = [], contentType = "", subject = "" }: EventClaims): Promise<number[]> {
    if (firstFact === undefined) return listEventIndexes(contentType, subject);
    return read((map, notaryKeys) => {
      const fact = findFact(map, notaryKeys, firstFact.name);
      return fact === undefined ? [] : [fact.index];
    });
  }

  async function findEvent(statement: Statement): Promise<number | undefined> {
    for (const index of (await candidatesOf(statement)).reverse())
      if (equalBytes((await log.readEntry(index)).statement.toBeSigned, statement.toBeSigned)) return index;
    return undefined;
  }

  const isValidEvent: NotaryState["isValidEvent"] = async ({ index, statement }) =>
    (await candidatesOf(statement)).includes(index);

  return {
    log,
    keys,
    listEventIndexes,
    readEventList: (kind, subject) =>
      read((map, notaryKeys) =>
        createEventList(
          notaryKeys.map(({ thumbprint, replacedAt }) => ({
            list: map.get(eventsKey(thumbprint, kind, subject)),
            replacedAt,
          })),
        ),
      ),
    async listEvents(kind, subject) {
      const events: ProvedEntry[] = [];
      for (const index of await listEventIndexes(kind, subject)) events.push(await log.readEntry(index));
      return events;
    },
    async *scanEvents(contentType) {
      for await (const { from, entries } of log.scan(0))
        for (const [offset, entry] of entries.entries()) {
          if (!Buffer.from(entry.buffer, entry.byteOffset, entry.length).includes(contentType)) continue;
          const { index, statement } =
            (await log.readEntry(from + offset).catch(fallbackIf(isRefusal, undefined))) ?? {};
          if (
            index !== undefined &&
            statement?.contentType === contentType &&
            (await isValidEvent({ index, statement }))
          )
            yield index;
        }
    },
    findEvent,
    isKeyInForce: async (key, index = Number.MAX_SAFE_INTEGER) =>
      (await readKeys()).some(({ thumbprint, replacedAt }) => index < replacedAt && equalBytes(thumbprint, key)),
    isValidEvent,
    isNotaryKey: (thumbprint) => thumbprints.some((ownThumbprint) => equalBytes(ownThumbprint, thumbprint)),
    compareFacts: (facts) =>
      read((map, notaryKeys) => {
        const loggedValues = facts.map(({ name }) => findFact(map, notaryKeys, name)?.value);
        if (loggedValues.every((value) => value === undefined)) return facts.length === 0 ? "all" : "none";
        return facts.every(({ value }, position) => equalBytes(value, loggedValues[position] ?? new Uint8Array()))
          ? "all"
          : "others";
      }),
    factStore(secret) {
      const readFact = createFactReader(secret);
      return {
        read: (names) => read((map, notaryKeys) => names.map((name) => readFact(map, notaryKeys, name))),
        listVersionsAfter: (fact, limit) =>
          read((map, notaryKeys) => listVersionsAfter(map, notaryKeys, secret, fact, limit)),
        nextVersion: (fact, value) => nextFactVersion(secret, fact, value),
      };
    },
  };
}

/** Adds random facts until the number of facts is a positive multiple of `count`, and sorts all facts by name. */
export function padFacts(facts: readonly StatedFact[], count: number): StatedFact[] {
  const paddingCount = Math.max(1, Math.ceil(facts.length / count)) * count - facts.length;
  const random = new Uint8Array(randomBytes(64 * paddingCount));
  const randomChunk = (chunkIndex: number): Uint8Array => random.slice(32 * chunkIndex, 32 * (chunkIndex + 1));
  const padding = Array.from({ length: paddingCount }, (_, position) => ({
    name: randomChunk(2 * position),
    value: randomChunk(2 * position + 1),
  }));
  return [...facts, ...padding].sort((a, b) => Buffer.compare(a.name, b.name));
}

function listNotaryEvents(
  map: MapReader,
  notaryKeys: readonly NotaryKey[],
  kind: string,
  subject: string,
  afterIndex = -1,
): number[] {
  const lists = notaryKeys.map(({ thumbprint, replacedAt }) =>
    parseEntriesAfter(map.get(eventsKey(thumbprint, kind, subject)), afterIndex).filter((index) => index < replacedAt),
  );
  return lists.flat().sort((a, b) => a - b);
}
