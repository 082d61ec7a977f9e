/** Derives the map from the log (docs/format/map.md) by applying each entry. Nothing is ever removed. */

import { concatBytes, encodeHex, encodeUtf8 } from "../bytes.ts";
import { handOverKind } from "../custody/custody-event.ts";
import { ifValid } from "../fallback.ts";
import { headerLabels } from "../statement/header-labels.ts";
import { parseStatement, type Statement } from "../statement/statement.ts";
import {
  alsoKind,
  appendEntries,
  encodeLoggedFact,
  eventsKey,
  extractKind,
  factKey,
  issuerId,
  type ListedEntry,
  laterEntriesKey,
  laterIssuersKey,
} from "./map-keys.ts";
import type { StateMap } from "./state-map.ts";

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

/**
 * As `addEntry`, for the entries from that index on. A list of events can have megabytes, and each change copies it, so
 * each list is changed only once.
 */
export function addEntries(map: WritableMap, from: number, entries: readonly Uint8Array[]): void {
  const lists = new Map<string, { readonly listKey: Uint8Array; readonly newEntries: ListedEntry[] }>();
  for (const [offset, entry] of entries.entries()) {
    const statement = markerMatchers.some((matches) => matches(entry)) ? parseIfStatement(entry) : undefined;
    if (statement === undefined) continue;
    const index = from + offset;
    addRelation(map, index, statement);
    const isValidEvent = isEvent(statement) && addFacts(map, index, statement);
    for (const listKey of listKeysOf(statement, isValidEvent)) {
      const id = encodeHex(listKey);
      const list = lists.get(id) ?? { listKey, newEntries: [] };
      lists.set(id, list);
      list.newEntries.push({ index, toBeSigned: statement.toBeSigned });
    }
  }
  for (const { listKey, newEntries } of lists.values()) appendToList(map, listKey, newEntries);
}

function appendToList(map: WritableMap, listKey: Uint8Array, entries: readonly ListedEntry[]): void {
  const extendedList = appendEntries(map.get(listKey), entries);
  if (extendedList !== undefined) map.set(listKey, extendedList);
}

function addRelation(map: WritableMap, index: number, { relation, issuer, toBeSigned }: Statement): void {
  if (relation === undefined) return;
  const issuersKey = laterIssuersKey(relation.target);
  const id = issuerId(issuer);
  const entriesKey = laterEntriesKey(relation.target, id);
  if (map.get(entriesKey) === undefined) map.set(issuersKey, concatBytes(map.get(issuersKey) ?? new Uint8Array(), id));
  appendToList(map, entriesKey, [{ index, toBeSigned }]);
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
