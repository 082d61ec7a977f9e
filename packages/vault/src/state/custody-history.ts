/**
 * Derives the objects of one subject from the log. The map lists the custody statements that name the subject, which
 * include each object's first event. The other events are unlisted, and are found by their facts.
 *
 * A statement has only its event's hash, and the catalogue supplies the event's bytes. If those are lost, the statement's
 * facts still say which object the event was about. If a statement has no facts, its lost event may have been a hold on
 * any object of that subject.
 *
 * All cases share one subject. So all of a case's events are found by their facts, and no other case is replayed.
 */
import {
  type CustodyEvent,
  closedVaultSubject,
  custodyContentType,
  equalBytes,
  isAttestryError,
  parseCustodyEvent,
  type Statement,
  sha256,
} from "@attestry/core";
import { createKeyedLock } from "@attestry/core/lock";
import type { StatedFact } from "@attestry/core/map";
import type { NotaryState, Proved } from "@attestry/notary/internal/map";
import { createBoundedCache } from "@attestry/platform/internal/system";
import type { Catalogue, ObjectFacts } from "../catalogue/catalogue.ts";
import { caseEventKind, isEventStated, isFirstEventStated, listStatedEvents } from "./custody-facts.ts";
import { factsAfter } from "./object-facts.ts";

export interface ObjectHistory {
  readonly facts: Proved<ObjectFacts>;
  /** The entry of each event, by its sequence. Grows with later events. */
  readonly entryIndexes: readonly number[];
  /** The facts about the ciphertext in the object's first statement; undefined if it states none. */
  readonly statedFacts: readonly StatedFact[] | undefined;
}

export interface SubjectHistory {
  /** By the objects' ids, each up to its first lost event. */
  readonly objects: ReadonlyMap<string, ObjectHistory>;
  /** The events that are missing or do not follow from those before them, each with the facts of its statement. */
  readonly lostEvents: readonly {
    readonly statedFacts: readonly StatedFact[] | undefined;
    readonly isMissing: boolean;
  }[];
}

export interface CustodyHistories {
  /** Reports lost events, but does not refuse. @throws as `LogState.read` */
  readPartial(subject: string): Promise<SubjectHistory>;
  /**
   * As `readPartial`, but the subject's other objects may be missing or outdated, and so may their lost events.
   * @param knownEvent the bytes of an event that may be among the newest, so that it need not be looked up
   */
  readPartialFor(subject: string, id: string, knownEvent?: Uint8Array): Promise<SubjectHistory>;
  /** The event in that entry of a subject's list; undefined unless its facts say that it stored an object. */
  readFirstEvent(index: number): Promise<(CustodyEvent & { action: "stored" }) | "lost" | undefined>;
  /**
   * By the objects' ids.
   * @throws UNAVAILABLE_MISMATCH when an event is missing or changed; as `LogState.read`
   */
  readComplete(subject: string): Promise<ReadonlyMap<string, ObjectHistory>>;
  /**
   * Undefined when that subject has no such object.
   * @throws UNAVAILABLE_MISMATCH if an event that may belong to this object is missing or changed; as `LogState.read`
   */
  readObject(subject: string, id: string): Promise<ObjectHistory | undefined>;
}

/** The bytes of the event that has this hash in this entry; undefined if they are lost. */
export type FindEvent = (index: number, digest: Uint8Array) => Promise<Uint8Array | undefined>;

/** The events that are replayed together: those of a subject, or only those of one of its objects. */
interface Scope {
  readonly subject: string;
  readonly id?: string;
}

interface CachedHistory {
  /** How many of the subject's listed statements have been applied, and the entry of the last one. */
  appliedCount: number;
  lastIndex: number | undefined;
  readonly objects: Map<string, ObjectHistory & { readonly entryIndexes: number[] }>;
}

/** One run through the events of a scope. */
interface Replay {
  readonly history: CachedHistory;
  readonly lostEvents: SubjectHistory["lostEvents"][number][];
  /** For each object, the sequence after its last unlisted event that was applied or found to be lost. */
  readonly nextSequences: Map<string, number>;
  readonly knownEvent: Uint8Array | undefined;
}

/** How many objects are cached in memory, at about 2 kB each. */
const cacheSize = 20_000;
/** The most pending events that are read; far more than are ever recorded at once. */
export const maxPendingEvents = 10_000;

export function createEventFinder(catalogue: Pick<Catalogue, "scanEvents" | "listPending">): FindEvent {
  return async (index, digest) => {
    const listSettled = () => catalogue.scanEvents(index - 1, 1);
    // Settled events are queried before and after the pending ones, since an event may stop being pending between the
    // two queries.
    for (const list of [listSettled, () => catalogue.listPending(maxPendingEvents), listSettled]) {
      const row = (await list().catch(ignoreDamage))?.find(({ event }) => equalBytes(sha256(event), digest));
      if (row !== undefined) return row.event;
    }
    return undefined;
  };
}

export function createCustodyHistories(
  issuer: { readonly notaryState: NotaryState },
  findEvent: FindEvent,
): CustodyHistories {
  const cache = createBoundedCache<CachedHistory>(cacheSize, ({ objects }) => objects.size + 1);
  const lock = createKeyedLock();
  /** Whether the first event of the cases' subject has facts, as all later ones then have. */
  let areCaseEventsStated: boolean | undefined;

  async function readEvent({ knownEvent }: Replay, index: number, { digest }: Statement) {
    const isKnown = knownEvent !== undefined && equalBytes(sha256(knownEvent), digest);
    const bytes = isKnown ? knownEvent : await findEvent(index, digest);
    return bytes && parseCustodyEvent(bytes);
  }

  /** Applies the object's unlisted events that come before that entry. */
  async function applyUnlisted(replay: Replay, id: string, endIndex = Number.POSITIVE_INFINITY): Promise<void> {
    const { notaryState } = issuer;
    const eventCount = replay.history.objects.get(id)?.facts.events;
    if (eventCount === undefined) return;

    for (let sequence = Math.max(eventCount, replay.nextSequences.get(id) ?? 0); ; sequence++) {
      const [index] = await listStatedEvents(notaryState, id, { firstSequence: sequence, limit: 1 });
      if (index === undefined || index >= endIndex) return;
      const { statement } = await notaryState.log.readEntry(index);
      if (statement.subject !== closedVaultSubject) return;
      applyEvent(replay, index, statement, await readEvent(replay, index, statement));
      replay.nextSequences.set(id, sequence + 1);
    }
  }

  async function applyListed(replay: Replay, subject: string, indexes: readonly number[]): Promise<void> {
    const { history } = replay;
    for (const index of indexes.slice(history.appliedCount)) {
      const { statement } = await issuer.notaryState.log.readEntry(index);
      if (statement.subject === subject) {
        const event = await readEvent(replay, index, statement);
        if (event !== undefined) await applyUnlisted(replay, event.objectId, index);
        applyEvent(replay, index, statement, event);
      }
      history.appliedCount += 1;
      history.lastIndex = index;
    }
  }

  /**
   * Applies the events in the scope. A result with lost events is not cached, since they may be restored.
   * @param objectId the only object that must be up to date
   */
  async function replayScope(scope: Scope, objectId?: string, knownEvent?: Uint8Array): Promise<SubjectHistory> {
    const indexes = await (scope.id === undefined
      ? issuer.notaryState.listEventIndexes(custodyContentType, scope.subject)
      : listStatedEvents(issuer.notaryState, scope.id));
    const cached = cache.get(keyOf(scope));
    cache.delete(keyOf(scope));
    const isCached = cached !== undefined && indexes[cached.appliedCount - 1] === cached.lastIndex;
    const history = isCached ? cached : { appliedCount: 0, lastIndex: undefined, objects: new Map() };
    const replay: Replay = { history, lostEvents: [], nextSequences: new Map(), knownEvent };

    await applyListed(replay, scope.subject, indexes);
    // A subject with a lost event is never cached, so reading one of its other objects does not clear the mismatch.
    const ids = isCached && objectId !== undefined ? [objectId] : history.objects.keys();
    for (const id of ids) await applyUnlisted(replay, id);

    const { lostEvents } = replay;
    if (lostEvents.length === 0) cache.set(keyOf(scope), history);
    issuer.notaryState.log.mismatches[lostEvents.length === 0 ? "clear" : "report"](mismatchItemOf(scope));
    return { objects: history.objects, lostEvents };
  }

  async function scopeOf(subject: string, id: string): Promise<Scope> {
    if (subject !== caseEventKind.subject) return { subject };
    if (areCaseEventsStated === undefined) {
      const index = (await issuer.notaryState.readEventList(custodyContentType, subject)).indexAt(0);
      if (index !== undefined)
        areCaseEventsStated = (await issuer.notaryState.log.readEntry(index)).statement.facts !== undefined;
    }
    return areCaseEventsStated ? { subject, id } : { subject };
  }

  const readScope = (scope: Scope, objectId?: string, knownEvent?: Uint8Array): Promise<SubjectHistory> =>
    lock.run([keyOf(scope)], () => replayScope(scope, objectId, knownEvent));

  /** @param objectId the only object whose lost events matter */
  async function readChecked(scope: Scope, objectId?: string) {
    const history = await readScope(scope, objectId);
    if (history.lostEvents.length > 0 && (objectId === undefined || mayLackEvent(history, objectId)))
      throw issuer.notaryState.log.mismatches.report(mismatchItemOf(scope));
    return history.objects;
  }

  return {
    readPartial: (subject) => readScope({ subject }),
    readPartialFor: async (subject, id, knownEvent) => readScope(await scopeOf(subject, id), id, knownEvent),
    readComplete: (subject) => readChecked({ subject }),
    readObject: async (subject, id) => (await readChecked(await scopeOf(subject, id), id)).get(id),
    async readFirstEvent(index) {
      const { digest, facts } = (await issuer.notaryState.log.readEntry(index)).statement;
      if (!isFirstEventStated(facts)) return undefined;
      const bytes = await findEvent(index, digest);
      if (bytes === undefined) return "lost";
      const event = parseCustodyEvent(bytes);
      return event.action === "stored" ? event : undefined;
    },
  };
}

/** Applies an event, or notes it as lost if it is missing or inconsistent with the earlier events. */
function applyEvent(
  { history: { objects }, lostEvents }: Replay,
  index: number,
  { facts: statedFacts }: Statement,
  event: CustodyEvent | undefined,
): void {
  if (event === undefined) return void lostEvents.push({ statedFacts, isMissing: true });
  const previousHistory = objects.get(event.objectId);
  try {
    const facts = factsAfter(previousHistory?.facts, event, index) as Proved<ObjectFacts>;
    const history = { entryIndexes: [] as number[], statedFacts, ...previousHistory, facts };
    history.entryIndexes.push(index);
    objects.set(event.objectId, history);
  } catch (error) {
    ignoreDamage(error);
    lostEvents.push({ statedFacts, isMissing: false });
  }
}

/** A subject has no control characters, so no subject is the key of an object. */
const keyOf = ({ subject, id }: Scope): string => (id === undefined ? subject : `${subject}\n${id}`);

const mismatchItemOf = ({ subject, id }: Scope) => ({
  part: "vault",
  kind: "custody",
  id: id === undefined ? subject : `${subject} (${id})`,
});

/** Whether one of the subject's lost events may be the next event of that object. */
export function mayLackEvent({ objects, lostEvents }: SubjectHistory, id: string): boolean {
  const nextSequence = objects.get(id)?.facts.events ?? 0;
  return lostEvents.some(
    ({ statedFacts }) => statedFacts === undefined || isEventStated(id, nextSequence, statedFacts),
  );
}

/** Undefined for stored data that cannot be read; other errors are thrown again. */
export function ignoreDamage(error: unknown): undefined {
  if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return undefined;
  throw error;
}
