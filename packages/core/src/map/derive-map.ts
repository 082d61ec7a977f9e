/** Derives the map from the log (docs/format/map.md) by applying each entry. Nothing is ever removed. */

import { concatBytes, encodeHex, encodeUtf8 } from "../bytes.ts";
import { handOverKind } from "../custody/custody-event.ts";
import { ifValid } from "../fallback.ts";
import { headerLabels } from "../statement/header-labels.ts";
import { parseStatement, type Statement } from "../statement/statement.ts";
import { createEntryList, type EntryList } from "./entry-list.ts";
import {
  alsoKind,
  encodeLoggedFact,
  eventsKey,
  extractKind,
  factKey,
  issuerId,
  laterEntriesKey,
  laterIssuersKey,
} from "./map-keys.ts";
import type { MapReader, StateMap } from "./state-map.ts";

/** Statements with such a content type, and hand-overs of keys, are events, which the map lists by signer and subject. */
const eventPrefix = "application/vnd.attestry.";

/**
 * Every entry that changes the map contains one of these strings. Most entries contain none, and need not be parsed.
 */
const markerMatchers = [eventPrefix, handOverKind.contentType, headerLabels.relation, headerLabels.extract].map(
  createMatcher,
);

type WritableMap = Pick<StateMap, "get" | "set">;

/** Adds the log's next entry to the map. An entry that is not a statement adds nothing. */
export function addEntry(map: WritableMap, index: number, entry: Uint8Array): void {
  addEntries(map, index, [entry]);
}

/** As `addEntry`, for the entries from that index on. */
export function addEntries(map: WritableMap, from: number, entries: readonly Uint8Array[]): void {
  const writer = createMapWriter(map);
  writer.add(from, entries);
  writer.flush();
}

/**
 * Adds entries to a map. A list can have megabytes, and storing it copies it. So the writer holds the changed lists in
 * memory, where only its own `get` sees them. Call `flush` before you hash or save the map.
 */
export interface MapWriter extends MapReader {
  add(from: number, entries: readonly Uint8Array[]): void;
  /** Stores the held lists in the map, or only those of at most `maxBytes`. */
  flush(maxBytes?: number): void;
  countHeldBytes(): number;
}

export function createMapWriter(map: WritableMap): MapWriter {
  const heldLists = new Map<string, { key: Uint8Array; list: EntryList; storedLength: number }>();
  const get: MapReader["get"] = (key) => heldLists.get(encodeHex(key))?.list.read() ?? map.get(key);

  function append(key: Uint8Array, index: number, { toBeSigned }: Statement): void {
    const stored = get(key);
    const held = heldLists.get(encodeHex(key)) ?? {
      key,
      list: createEntryList(stored),
      storedLength: stored?.length ?? 0,
    };
    heldLists.set(encodeHex(key), held);
    held.list.append(index, toBeSigned);
  }

  function addRelation(index: number, statement: Statement): void {
    const { relation, issuer } = statement;
    if (relation === undefined) return;
    const issuersKey = laterIssuersKey(relation.target);
    const id = issuerId(issuer);
    const entriesKey = laterEntriesKey(relation.target, id);
    if (get(entriesKey) === undefined) map.set(issuersKey, concatBytes(map.get(issuersKey) ?? new Uint8Array(), id));
    append(entriesKey, index, statement);
  }

  return {
    get,
    add(from, entries) {
      for (const [offset, entry] of entries.entries()) {
        const statement = markerMatchers.some((matches) => matches(entry)) ? parseIfStatement(entry) : undefined;
        if (statement === undefined) continue;
        const index = from + offset;
        addRelation(index, statement);
        const isValidEvent = isEvent(statement) && addFacts(map, index, statement);
        for (const key of listKeysOf(statement, isValidEvent)) append(key, index, statement);
      }
    },
    flush(maxBytes = Number.POSITIVE_INFINITY) {
      for (const [id, { key, list, storedLength }] of heldLists) {
        const value = list.read();
        if (value.length > maxBytes) continue;
        if (value.length > storedLength) map.set(key, value);
        heldLists.delete(id);
      }
    },
    countHeldBytes: () => heldLists.values().reduce((sum, { list }) => sum + list.read().length, 0),
  };
}

function isEvent({ contentType = "" }: Statement): boolean {
  return contentType === handOverKind.contentType || contentType.startsWith(eventPrefix);
}

/**
 * Each fact may be stated only once. An event that repeats a fact's name was decided on outdated state, and is ignored:
 * the result is then false.
 */
function addFacts(map: WritableMap, index: number, { key, facts = [] }: Statement): boolean {
  const statedFacts = facts.map(({ name, value }) => ({ key: factKey(key.thumbprint, name), value }));
  if (statedFacts.some((fact) => map.get(fact.key) !== undefined)) return false;
  for (const fact of statedFacts) map.set(fact.key, encodeLoggedFact({ index, value: fact.value }));
  return true;
}

/** The keys of the lists of events to which a statement belongs. */
function* listKeysOf(statement: Statement, isValidEvent: boolean): Generator<Uint8Array> {
  const { key, contentType = "", subject, extract, also = [] } = statement;
  if (extract !== undefined) yield eventsKey(key.thumbprint, extractKind, subject);
  if (!isValidEvent) return;
  if (!isWildcard(subject)) yield eventsKey(key.thumbprint, contentType, subject);
  for (const otherSubject of also) yield eventsKey(key.thumbprint, alsoKind, otherSubject);
}

/**
 * A wildcard subject, such as `register:*`, hides which record is meant. The map does not list its events, since that
 * list would be useless and grow without limit.
 */
function isWildcard(subject: string): boolean {
  return subject.endsWith(":*");
}

export function parseIfStatement(entry: Uint8Array): Statement | undefined {
  return ifValid(() => parseStatement(entry));
}

/** Returns a test for whether bytes contain a text of up to 255 bytes, by Horspool's algorithm. */
export function createMatcher(text: string): (bytes: Uint8Array) => boolean {
  const pattern = encodeUtf8(text);
  const last = pattern.length - 1;
  const skips = new Uint8Array(256).fill(pattern.length);
  for (let index = 0; index < last; index++) skips[pattern[index] as number] = last - index;
  return (bytes) => {
    for (let end = last; end < bytes.length; end += skips[bytes[end] as number] as number) {
      let matchedCount = 0;
      while (matchedCount <= last && bytes[end - matchedCount] === pattern[last - matchedCount]) matchedCount += 1;
      if (matchedCount > last) return true;
    }
    return false;
  };
}
