/**
 * Searches entries by file hash, issuer, subject, relation and time of registration. Newest first, a page at a time.
 */

import { AttestryError, equalBytes, leafHash, parseStatement, type Statement } from "@attestry/core";
import { createCandidateCursor, findCandidates } from "./find-candidates.ts";
import { digestKey, issuerKey, subjectKey, targetByIssuerKey, targetKey } from "./look-up-keys.ts";
import { type DigestIndex, digestIndexKeyOf } from "./map/digest-index.ts";
import type { MismatchTracker } from "./map/mismatches.ts";
import { isOnlyStored } from "./only-stored.ts";
import { findSizeBefore } from "./size-before.ts";
import type { LogStore } from "./store/log-store.ts";

export interface EntryQuery {
  /** SHA-256 of the file. */
  readonly digest?: Uint8Array | undefined;
  /** Storing certifies nothing, so a search by `digest` finds a file that was only stored just with this or `issuer`. */
  readonly includesStored?: boolean;
  readonly issuer?: string | undefined;
  readonly subject?: string | undefined;
  /** Leaf hash of the earlier entry. */
  readonly relatesTo?: Uint8Array | undefined;
  /** Registered between `from` (included) and `to` (not included), in whole seconds of Unix time. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly limit: number;
  /** Only entries below this index: `next` of the previous page. */
  readonly beforeIndex?: number | undefined;
}

export interface FoundEntry {
  readonly index: number;
  readonly leafHash: Uint8Array;
  readonly statement: Statement;
  /** Whole seconds of Unix time, by the log's clock. */
  readonly registeredAt: number;
}

export interface EntryPage {
  readonly entries: readonly FoundEntry[];
  /** Where the next page starts, when there may be more. An empty page can have one. */
  readonly next: number | undefined;
}

/** The most entries that one page reads, so that a search with many colliding keys does not delay other work. */
const maxEntriesRead = 1000;

/** The proved source of entries and relations (`Entries`), for searches that do not trust the store. */
export interface ProvedSearch {
  read(index: number): Promise<FoundEntry>;
  findRelated(target: Uint8Array, issuer?: string): Promise<number[]>;
  readonly digestIndex: DigestIndex;
  readonly mismatches: MismatchTracker;
}

/**
 * @param provedSearch if given, no forged entry is returned, and a search by `digest` or `relatesTo` misses no entry;
 * without it, the stored rows are trusted
 */
export async function findEntries(
  store: LogStore,
  size: number,
  query: EntryQuery,
  provedSearch?: ProvedSearch,
): Promise<EntryPage> {
  const from = query.from === undefined ? 0 : await findSizeBefore(store, query.from);
  const to = Math.min(
    size,
    query.beforeIndex ?? size,
    query.to === undefined ? size : await findSizeBefore(store, query.to),
  );
  const entries: FoundEntry[] = [];
  const range = { from, to, limit: query.limit };
  const relatedIndexes = query.relatesTo && (await provedSearch?.findRelated(query.relatesTo, query.issuer));
  const chooseCandidates = (): ReturnType<typeof findCandidates> => {
    if (relatedIndexes) return createCandidateCursor(relatedIndexes, range);
    if (provedSearch && query.digest)
      return findCandidates(provedSearch.digestIndex, [digestIndexKeyOf(query.digest, query.issuer)], range);
    return findCandidates(store, keysOf(query), range);
  };
  const candidates = chooseCandidates();
  for (let readCount = 0; entries.length < query.limit && readCount < maxEntriesRead; readCount++) {
    const index = await candidates.next();
    if (index === undefined) break;
    const entry = await (provedSearch?.read(index) ?? readEntry(store, index));
    if (entry !== undefined && matchesQuery(entry, query)) entries.push(entry);
  }
  if (provedSearch && query.digest && entries[0]) await checkLookUpRow(store, entries[0], provedSearch.mismatches);
  return { entries, next: candidates.beforeIndex > from ? candidates.beforeIndex : undefined };
}

/**
 * Reports a missing look-up row. The search did not need it, but its loss shows that the database was tampered with.
 */
async function checkLookUpRow(
  store: LogStore,
  { index, statement }: FoundEntry,
  mismatches: MismatchTracker,
): Promise<void> {
  const range = { from: index, to: index + 1, limit: 1, order: "ascending" } as const;
  const rows = await store.lookUp(digestKey(statement.digest), range);
  if (rows.length === 0) mismatches.report({ part: "log", kind: "search-index" });
}

type EntryFinder = { find(query: EntryQuery): Promise<EntryPage> };

/** The newest matching entries. Follows `next` past empty pages, which are not the end of the search. */
export async function findAllEntries(
  { find }: EntryFinder,
  query: Omit<EntryQuery, "limit">,
  maxCount: number,
): Promise<FoundEntry[]> {
  const matchingEntries: FoundEntry[] = [];
  let { beforeIndex } = query;
  do {
    const { entries, next } = await find({ ...query, limit: maxCount - matchingEntries.length, beforeIndex });
    matchingEntries.push(...entries);
    beforeIndex = next;
  } while (beforeIndex !== undefined && matchingEntries.length < maxCount);
  return matchingEntries;
}

export async function findNewestEntry(
  finder: EntryFinder,
  query: Omit<EntryQuery, "limit">,
): Promise<FoundEntry | undefined> {
  return (await findAllEntries(finder, query, 1))[0];
}

/** One entry, or undefined when the log is shorter. @throws FATAL_CORRUPT when the stored entry is damaged */
async function readEntry(store: LogStore, index: number): Promise<FoundEntry | undefined> {
  const head = await store.readHeadOf(index);
  if (head === undefined) return undefined;
  const [entry] = await store.readEntries(index, index + 1);
  if (entry === undefined) return undefined;
  return { index, leafHash: leafHash(entry), statement: parseStoredEntry(entry, index), registeredAt: head.time };
}

/** @throws FATAL_CORRUPT */
export function parseStoredEntry(entry: Uint8Array, index: number): Statement {
  try {
    return parseStatement(entry);
  } catch (cause) {
    throw new AttestryError("FATAL_CORRUPT", `Entry ${index} is damaged. Run attestry audit.`, { cause });
  }
}

/** The look-up keys that a matching entry must have, with the usually rare ones first. */
function keysOf({ digest, relatesTo, subject, issuer }: EntryQuery): Uint8Array[] {
  const keys: Uint8Array[] = [];
  if (digest !== undefined) keys.push(digestKey(digest));
  if (relatesTo !== undefined)
    keys.push(issuer === undefined ? targetKey(relatesTo) : targetByIssuerKey(relatesTo, issuer));
  if (subject !== undefined) keys.push(subjectKey(subject));
  if (issuer !== undefined && relatesTo === undefined) keys.push(issuerKey(issuer));
  return keys;
}

function matchesQuery({ statement, registeredAt }: FoundEntry, query: EntryQuery): boolean {
  const { digest, issuer, subject, relatesTo, from = registeredAt, to = Number.POSITIVE_INFINITY } = query;
  const { relation } = statement;
  const skipsStored = digest !== undefined && issuer === undefined && !query.includesStored;
  if (skipsStored && isOnlyStored(statement)) return false;
  return (
    registeredAt >= from &&
    registeredAt < to &&
    (digest === undefined || equalBytes(statement.digest, digest)) &&
    (issuer === undefined || statement.issuer === issuer) &&
    (subject === undefined || statement.subject === subject) &&
    (relatesTo === undefined || (relation !== undefined && equalBytes(relation.target, relatesTo)))
  );
}
