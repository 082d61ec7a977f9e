/** The vault's objects as the log describes them. For an audit or a repair, events count wherever they are stored. */

import { type CustodyEvent, encodeHex, parseCustodyEvent, sha256 } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { type CollectionSources, memoizeBySources } from "@attestry/notary/internal/collections";
import type { Tables } from "@attestry/platform/internal/db";
import { LRUCache } from "lru-cache";
import type { Catalogue, ObjectFacts } from "../catalogue/catalogue.ts";
import { type CatalogueTables, catalogueSchema } from "../catalogue/catalogue-schema.ts";
import { createSqlCatalogue } from "../catalogue/sql-catalogue.ts";
import type { KeyWrapper } from "../keys/key-wrapper.ts";
import { caseEventKind, findStatedIndexes, listStatedEvents } from "./custody-facts.ts";
import {
  type CustodyHistories,
  createCustodyHistories,
  createEventFinder,
  type FindEvent,
  mayLackEvent,
  type ObjectHistory,
  type SubjectHistory,
} from "./custody-history.ts";
import { factsAfter } from "./object-facts.ts";

export interface VaultSources extends CollectionSources {
  /** In a running notary, where an event counts only in its place and nothing damaged is remembered. */
  readonly liveState?: Pick<DerivedVaultState, "catalogue" | "histories">;
  /** Without these keys, data keys and labels are not checked. */
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
}

export interface DerivedVaultState {
  readonly catalogue: Catalogue;
  readonly histories: CustodyHistories;
  /** The catalogue's tables, then the backup's. */
  readonly copies: readonly Tables<CatalogueTables>[];
  /** The bytes of the event in that entry; undefined if no copy has them. */
  readEventAt(index: number): Promise<Uint8Array | undefined>;
  readSubjectHistory(subject: string): Promise<SubjectHistory>;
  /** @param claimedSubject the subject in the object's row */
  readObjectHistory(id: string, claimedSubject?: string): Promise<ObjectHistoryResult>;
  /** The entry of an object's event; undefined if the log has none, or an earlier event is lost. */
  findEntryIndex(id: string, sequence: number): Promise<number | undefined>;
  /** The place of an event that cannot be replayed; undefined unless its facts fit an id that the catalogue still has. */
  findLostEvent(index: number): Promise<LostEvent | undefined>;
  /** The object after its first `count` events. */
  readFactsAt(history: ObjectHistory, count: number): Promise<ObjectFacts | undefined>;
  /** Whether the object's newest event is in the log, but has not reached its row yet. */
  isPending(history: ObjectHistory): Promise<boolean>;
  /**
   * Whether a crash can have left this event pending. The object's row changes in the transaction that settles the event;
   * only an erasure stays pending for longer.
   */
  mayBePending(event: CustodyEvent): Promise<boolean>;
  /** The ids that have a row or an event, in order. */
  listIds(afterId?: string): AsyncIterable<string>;
}

interface ObjectHistoryResult {
  readonly history: ObjectHistory | undefined;
  /** The object's subject, if a lost event of that subject may be this object's. */
  readonly incompleteSubject?: string;
}

interface LostEvent {
  readonly object: string;
  readonly sequence: number;
  readonly subject: string;
}

/** What a repair needs a backup for when an event of that subject is lost. */
export function describeLostEvents(subject: string | undefined): string {
  return `the custody events of ${subject === undefined ? "a stored file that has no rows left" : JSON.stringify(subject)}`;
}

/** How many objects' entries are cached. */
const cacheSize = 1000;

export const deriveVaultState: (sources: VaultSources) => Promise<DerivedVaultState> = memoizeBySources(
  async (sources): Promise<DerivedVaultState> => {
    const { tablesOf, backupTablesOf, liveState } = sources;
    const copies = [await tablesOf(catalogueSchema), await backupTablesOf?.(catalogueSchema)].filter(
      (copy) => copy !== undefined,
    );
    const catalogue = liveState?.catalogue ?? createSqlCatalogue(copies[0] as Tables<CatalogueTables>);
    const findInPlace = createEventFinder(catalogue);
    // All events are read into memory only if one is not where it belongs.
    const readAllEvents = memoizeBySources(indexEvents);
    const searchedCopies = liveState ? [] : copies;
    const findEvent: FindEvent = async (index, digest) =>
      (await findInPlace(index, digest)) ?? (await readAllEvents(searchedCopies)).events.get(encodeHex(digest));
    const readEventAt: DerivedVaultState["readEventAt"] = async (index) =>
      findEvent(index, (await sources.notaryState.log.readEntry(index)).statement.digest);
    const histories = liveState?.histories ?? createCustodyHistories({ notaryState: sources.notaryState }, findEvent);
    const damagedHistories = new Map<string, SubjectHistory>();
    const entriesById = new LRUCache<string, readonly number[]>({ max: cacheSize });

    async function readSubjectHistory(subject: string): Promise<SubjectHistory> {
      const history = damagedHistories.get(subject) ?? (await histories.readPartial(subject));
      if (history.lostEvents.length > 0 && !liveState) damagedHistories.set(subject, history);
      return history;
    }

    async function readHistoryFor(subject: string, id: string): Promise<SubjectHistory> {
      if (subject === caseEventKind.subject) return histories.readPartialFor(subject, id);
      const history = damagedHistories.get(subject) ?? (await histories.readPartialFor(subject, id));
      return history.lostEvents.length === 0 || liveState ? history : readSubjectHistory(subject);
    }

    /** If an object's statements have no facts, only the stored events tell its subject. */
    async function* subjectsOf(id: string, claimedSubject: string | undefined): AsyncGenerator<string> {
      if (claimedSubject !== undefined && (await readHistoryFor(claimedSubject, id)).objects.has(id))
        return yield claimedSubject;
      const { object: index } = await findStatedIndexes(sources.notaryState, id);
      if (index !== undefined) return yield (await sources.notaryState.log.readEntry(index)).statement.subject;
      for (const event of await readStoredEvents(id)) {
        const subject = tryParseEvent(event)?.subject;
        if (subject !== undefined) yield subject;
      }
      yield* (await readAllEvents(searchedCopies)).subjects.get(id) ?? [];
      if (claimedSubject !== undefined) yield claimedSubject;
    }

    const selectEventRows = (id: string) => catalogue.tables.db.selectFrom("vault_custody").where("object_id", "=", id);
    const readStoredEvents = async (id: string): Promise<Uint8Array[]> =>
      (await selectEventRows(id).select("event").execute()).map(({ event }) => event);

    async function readObjectHistory(id: string, claimedSubject?: string): Promise<ObjectHistoryResult> {
      let result: ObjectHistoryResult = { history: undefined };
      for await (const subject of subjectsOf(id, claimedSubject)) {
        const subjectHistory = await readHistoryFor(subject, id);
        const history = subjectHistory.objects.get(id);
        if (mayLackEvent(subjectHistory, id)) result = { history, incompleteSubject: subject };
        else if (history !== undefined) result = { history };
        if (history !== undefined) break;
      }
      return result;
    }

    async function* listIds(afterId?: string): AsyncGenerator<string> {
      for (let ids = await catalogue.listIds(afterId, 500); ids.length > 0;) {
        await sources.notaryState.log.refresh();
        yield* ids;
        ids = await catalogue.listIds(ids.at(-1), 500);
      }
    }

    /** By their entries. An entry does not say which object it is about, so every object is asked. */
    async function listLostEvents(): Promise<Map<number, LostEvent>> {
      const events = new Map<number, LostEvent>();
      for await (const object of listIds()) {
        const { history, incompleteSubject: subject } = await readObjectHistory(object);
        if (subject === undefined) continue;
        const firstSequence = history?.facts.events ?? 0;
        const indexes = await listStatedEvents(sources.notaryState, object, { firstSequence });
        for (const [offset, index] of indexes.entries())
          events.set(index, { object, sequence: firstSequence + offset, subject });
      }
      return events;
    }
    let lostEvents: Promise<Map<number, LostEvent>> | undefined;

    return {
      catalogue,
      histories,
      copies,
      readEventAt,
      readSubjectHistory,
      readObjectHistory,
      async findEntryIndex(id, sequence) {
        if (entriesById.get(id)?.[sequence] === undefined)
          entriesById.set(id, (await readObjectHistory(id)).history?.entryIndexes ?? []);
        return entriesById.get(id)?.[sequence];
      },
      async readFactsAt(history, count) {
        let facts: ObjectFacts | undefined;
        for (const index of history.entryIndexes.slice(0, Math.max(0, count))) {
          const event = await readEventAt(index);
          if (event === undefined) return undefined;
          facts = factsAfter(facts, parseCustodyEvent(event), index);
        }
        return facts;
      },
      async isPending({ facts: { id, events } }) {
        const newestEventQuery = selectEventRows(id).where("sequence", "=", events - 1);
        return (await newestEventQuery.select("entry_index").executeTakeFirst())?.entry_index === null;
      },
      async mayBePending({ objectId, sequence, action }) {
        const objectQuery = catalogue.tables.db.selectFrom("vault_object").select("events").where("id", "=", objectId);
        return action === "erased" || ((await objectQuery.executeTakeFirst())?.events ?? 0) <= sequence;
      },
      async findLostEvent(index) {
        lostEvents ??= listLostEvents();
        return (await lostEvents).get(index);
      },
      listIds,
    };
  },
);

/** Every stored event by its hash in hexadecimal, and the subjects that the events name for each object. */
async function indexEvents(copies: DerivedVaultState["copies"]) {
  const events = new Map<string, Uint8Array>();
  const subjects = new Map<string, Set<string>>();
  for (const { db } of copies)
    for (const { event } of await db.selectFrom("vault_custody").select("event").execute()) {
      const { objectId, subject } = tryParseEvent(event) ?? {};
      if (objectId === undefined || subject === undefined) continue;
      events.set(encodeHex(sha256(event)), event);
      subjects.set(objectId, (subjects.get(objectId) ?? new Set<string>()).add(subject));
    }
  return { events, subjects };
}

export function tryParseEvent(bytes: Uint8Array): CustodyEvent | undefined {
  return ifValid(() => parseCustodyEvent(bytes));
}
