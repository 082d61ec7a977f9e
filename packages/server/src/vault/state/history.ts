/**
 * Derives the objects of one subject from the log. The map lists all custody statements with that subject. A statement
 * has only its event's hash, and the catalogue supplies the event's bytes. If those are lost, the statement's facts
 * still say which object the event was about. Statements of the first releases have no facts, so their lost event may
 * have been a hold on any object of that subject.
 */
import { custodyContentType, equalBytes, isAttestryError, parseCustodyEvent, sha256 } from "@attestry/core";
import { createKeyedLock } from "@attestry/core/lock";
import type { StatedFact } from "@attestry/core/map";
import type { OwnState, Proved } from "../../log/map/own-state.ts";
import type { Catalogue, ObjectFacts } from "../catalogue/catalogue.ts";
import { factsAfter } from "./facts.ts";
import { stateEvent } from "./stated.ts";

export interface ObjectHistory {
  readonly facts: Proved<ObjectFacts>;
  /** The entry of each event, by its sequence. Grows with later events. */
  readonly entries: readonly number[];
  /** The facts about the ciphertext in the object's first statement; undefined for objects of the first releases. */
  readonly stated: readonly StatedFact[] | undefined;
}

export interface Histories {
  /**
   * By the objects' ids.
   * @throws UNAVAILABLE_MISMATCH when an event is missing or changed; as `LogState.read`
   */
  of(subject: string): Promise<ReadonlyMap<string, ObjectHistory>>;
  /**
   * Undefined when that subject has no such object.
   * @param known the bytes of an event that may be among the newest, so that it need not be looked up
   * @throws UNAVAILABLE_MISMATCH if an event that may belong to this object is missing or changed; as `LogState.read`
   */
  ofObject(subject: string, id: string, known?: Uint8Array): Promise<ObjectHistory | undefined>;
}

export interface HistoryParts {
  readonly catalogue: Pick<Catalogue, "scanEvents" | "listPending">;
  readonly issuer: { readonly state: OwnState };
}

interface Folded {
  /** How many of the subject's statements have been applied, and the entry of the last one. */
  count: number;
  last: number | undefined;
  readonly objects: Map<string, ObjectHistory & { readonly entries: number[] }>;
}

/** How many objects are cached in memory, at about 2 kB each. */
const cacheSize = 20_000;
/** The most pending events that are read; far more than are ever recorded at once. */
const maxPending = 10_000;

export function createHistories({ catalogue, issuer }: HistoryParts): Histories {
  const cache = new Map<string, Folded>(); // in the order of their last use
  let cachedObjects = 0;
  const lock = createKeyedLock();

  function take(subject: string): Folded | undefined {
    const folded = cache.get(subject);
    if (folded !== undefined && cache.delete(subject)) cachedObjects -= folded.objects.size + 1;
    return folded;
  }

  function cacheHistory(subject: string, folded: Folded): void {
    for (const oldest of cache.keys()) {
      if (cachedObjects < cacheSize) break;
      take(oldest);
    }
    cache.set(subject, folded);
    cachedObjects += folded.objects.size + 1;
  }

  async function findEvent(index: number, digest: Uint8Array): Promise<Uint8Array | undefined> {
    const settled = () => catalogue.scanEvents(index - 1, 1);
    // Settled events are queried before and after the pending ones, since an event may stop being pending between the
    // two queries.
    for (const list of [settled, () => catalogue.listPending(maxPending), settled]) {
      const row = (await list().catch(unlessDamaged))?.find(({ event }) => equalBytes(sha256(event), digest));
      if (row !== undefined) return row.event;
    }
    return undefined;
  }

  /** Applies the event at that index. False if its bytes are lost, or it is inconsistent with the earlier events. */
  async function add({ objects }: Folded, index: number, known: Uint8Array | undefined): Promise<boolean> {
    const { digest, facts: stated } = (await issuer.state.log.entry(index)).statement;
    const bytes = known !== undefined && equalBytes(sha256(known), digest) ? known : await findEvent(index, digest);
    if (bytes === undefined) return false;
    const event = parseCustodyEvent(bytes);
    const before = objects.get(event.objectId);
    try {
      const facts = factsAfter(before?.facts, event, index) as Proved<ObjectFacts>;
      const history = { entries: [] as number[], stated, ...before, facts };
      history.entries.push(index);
      objects.set(event.objectId, history);
      return true;
    } catch (error) {
      return unlessDamaged(error) ?? false;
    }
  }

  /** Applies all events of a subject. A result with lost events is not cached, since they may be restored. */
  async function fold(subject: string, known?: Uint8Array) {
    const { mismatches, entry } = issuer.state.log;
    const item = { part: "vault", kind: "custody", id: subject };
    const indexes = await issuer.state.indexesOf(custodyContentType, subject);
    let folded = take(subject);
    if (folded === undefined || indexes[folded.count - 1] !== folded.last)
      folded = { count: 0, last: undefined, objects: new Map() };
    const lost: (readonly StatedFact[] | undefined)[] = [];
    for (const index of indexes.slice(folded.count)) {
      if (!(await add(folded, index, known))) lost.push((await entry(index)).statement.facts);
      folded.count += 1;
      folded.last = index;
    }
    if (lost.length > 0) return { objects: folded.objects, lost, refusal: mismatches.report(item) };
    cacheHistory(subject, folded);
    mismatches.clear(item);
    return { objects: folded.objects, lost, refusal: undefined };
  }

  return {
    async of(subject) {
      const { objects, refusal } = await lock.run([subject], () => fold(subject));
      if (refusal !== undefined) throw refusal;
      return objects;
    },
    async ofObject(subject, id, known) {
      const { objects, lost, refusal } = await lock.run([subject], () => fold(subject, known));
      const history = objects.get(id);
      if (refusal === undefined) return history;
      const [next] = stateEvent(issuer.state, id, history?.facts.events ?? 0) as [StatedFact];
      if (lost.some((facts) => facts?.some(({ name }) => equalBytes(name, next.name)) ?? true)) throw refusal;
      return history;
    },
  };
}

/** Undefined for stored data that cannot be read; other errors are thrown again. */
export function unlessDamaged(error: unknown): undefined {
  if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return undefined;
  throw error;
}
