/**
 * The rest of the vault reads the catalogue's rows only through this module. An object is returned only if its row
 * matches its events in the log; otherwise that object alone is refused with UNAVAILABLE_MISMATCH.
 */
import { type AttestryError, equalBytes, isAttestryError, parseCustodyEvent, sha256 } from "@attestry/core";
import type { OwnState, Proved } from "../../log/map/own-state.ts";
import { differingColumns } from "../../log/state/rows.ts";
import type { Catalogue, CustodyRow, ObjectQuery, StoredObject } from "../catalogue/catalogue.ts";
import { fromFacts } from "../catalogue/rows.ts";
import type { CustodyRecord } from "../custody-record.ts";
import { createHistories, findEventIn, type Histories, type ObjectHistory, unlessDamaged } from "./history.ts";
import { findStated, isCiphertextStated } from "./stated.ts";

export type ProvedObject = Proved<StoredObject>;

/** The catalogue as the rest of the vault sees it: without the methods that return unchecked objects. */
export type CatalogueWriter = Omit<
  Catalogue,
  "tables" | "readObject" | "findObjects" | "listObjects" | "scanEvents" | "readUpload"
>;

export interface FoundPage {
  /** Newest first. */
  readonly objects: readonly ProvedObject[];
  /** The errors for the rows that were left out of the page. */
  readonly refusals: readonly AttestryError[];
  /** `below` for the next page, if there may be one. */
  readonly next: number | undefined;
}

export interface Reader {
  readonly histories: Histories;
  /** Undefined when there is none. An event that is in the log but not yet in the row is completed first. */
  object(id: string): Promise<ProvedObject | undefined>;
  find(query: ObjectQuery): Promise<FoundPage>;
  /** All events of the object, oldest first. */
  events(object: ProvedObject): Promise<CustodyRecord[]>;
  /** Whether the ciphertext under that id belongs to an object that is not erased. */
  isNeeded(storageId: string): Promise<boolean>;
  /** Reports an object whose stored data does not match the log, and returns the error to refuse it with. */
  mismatch(id: string, part?: "label" | "upload"): AttestryError;
}

export interface ReaderParts {
  readonly catalogue: Catalogue;
  readonly issuer: { readonly state: OwnState };
}

export function createReader({ catalogue, issuer }: ReaderParts): Reader {
  const histories = createHistories(issuer, findEventIn(catalogue));
  const mismatch: Reader["mismatch"] = (id, part) =>
    issuer.state.log.mismatches.report({ part: "vault", kind: part ?? "object", id });
  const subjectAt = async (index: number): Promise<string> => (await issuer.state.log.entry(index)).statement.subject;

  /** Checks the row against the log. Undefined if it does not match the object's current state. */
  async function prove(row: StoredObject): Promise<ProvedObject | undefined> {
    const history = await histories.ofObject(row.subject, row.id);
    if (history === undefined || !isCurrent(row, history)) return undefined;
    issuer.state.log.mismatches.clear({ part: "vault", kind: "object", id: row.id });
    return row as ProvedObject;
  }

  /** The object's history, derived without trusting its row. */
  async function historyOf(id: string, events: readonly CustodyRow[]): Promise<ObjectHistory | undefined> {
    const { object: index } = await findStated(issuer.state, id);
    const subject = index === undefined ? subjectOf(events) : await subjectAt(index);
    return subject === undefined ? undefined : histories.ofObject(subject, id);
  }

  /**
   * Reads an object again after its row did not match the log. The cause may be a write that is running or was
   * interrupted, so a mismatch is reported only if two attempts in a row find the same state.
   */
  async function examine(id: string): Promise<ProvedObject | undefined> {
    for (let seen = ""; ; ) {
      const row = await catalogue.readObject(id).catch((error: unknown) => unlessDamaged(error) ?? "damaged");
      const events = await catalogue.readEvents(id);
      await issuer.state.log.refresh();
      const proved = typeof row === "object" ? await prove(row) : undefined;
      if (proved !== undefined) return proved;
      const history = await historyOf(id, events);
      const isPending = ({ entryIndex }: CustodyRow): boolean => entryIndex === undefined;
      if (row === undefined && history === undefined && events.every(isPending)) return undefined;
      const state = String([typeof row === "object" && row.events, history?.facts.events]);
      if (state === seen) throw mismatch(id);
      seen = state;
      if (history !== undefined) await complete(history, events.filter(isPending));
    }
  }

  async function complete({ facts, entries }: ObjectHistory, pending: readonly CustodyRow[]): Promise<void> {
    const sequence = facts.events - 1;
    if (!pending.some((event) => event.sequence === sequence)) return;
    await catalogue.settleEvent(facts.id, sequence, entries[sequence] as number, facts).catch(unlessDamaged);
  }

  async function object(id: string): Promise<ProvedObject | undefined> {
    const row = await catalogue.readObject(id).catch(unlessDamaged);
    return (row && (await prove(row))) ?? examine(id);
  }

  return {
    histories,
    object,
    mismatch,

    async find(query) {
      const rows = await catalogue.findObjects(query);
      const objects: ProvedObject[] = [];
      const refusals: AttestryError[] = [];
      for (const row of rows) {
        try {
          const proved = (await prove(row)) ?? (await examine(row.id));
          if (proved !== undefined && matches(proved, query)) objects.push(proved);
        } catch (error) {
          if (!isAttestryError(error) || error.code !== "UNAVAILABLE_MISMATCH") throw error;
          refusals.push(error);
        }
      }
      return { objects, refusals, next: rows.length < query.limit ? undefined : rows.at(-1)?.storedIndex };
    },

    async events({ id, subject, events: count }) {
      const entries = (await histories.ofObject(subject, id))?.entries.slice(0, count) ?? [];
      const rows = new Map((await catalogue.readEvents(id)).map(({ sequence, event }) => [sequence, event]));
      const records: CustodyRecord[] = [];
      for (const [sequence, entryIndex] of entries.entries()) {
        const bytes = rows.get(sequence);
        const { statement } = await issuer.state.log.entry(entryIndex);
        if (bytes === undefined || !equalBytes(sha256(bytes), statement.digest)) throw mismatch(id);
        records.push({ event: parseCustodyEvent(bytes), bytes, entryIndex, isInLog: true });
      }
      return records;
    },

    async isNeeded(storageId) {
      await issuer.state.log.refresh();
      const stated = await findStated(issuer.state, storageId);
      if (stated.storage === undefined)
        return stated.object === undefined && (await object(storageId))?.state === "whole";
      const objects = [...(await histories.of(await subjectAt(stated.storage))).values()];
      return objects.some(({ facts }) => facts.storedIndex === stated.storage && facts.state === "whole");
    },
  };
}

/** Whether a row matches the object's events, and names the ciphertext that the object was stored with. */
function isCurrent(row: StoredObject, { facts, stated }: ObjectHistory): boolean {
  if (facts.state === "erased" && row.wrappedKey.length > 0) return false;
  return differingColumns(fromFacts(row), fromFacts(facts)).length === 0 && isCiphertextStated(row.id, row, stated);
}

/** The subject that the first readable event names. */
function subjectOf(events: readonly CustodyRow[]): string | undefined {
  for (const { event } of events) {
    try {
      return parseCustodyEvent(event).subject;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
  }
  return undefined;
}

/** Checks the object against the query, since a database index may have been tampered with too. */
function matches(object: StoredObject, { contentHash, subject, recordClass, state }: ObjectQuery): boolean {
  return (
    equalBytes(contentHash ?? object.contentHash, object.contentHash) &&
    (subject ?? object.subject) === object.subject &&
    (recordClass ?? object.recordClass) === object.recordClass &&
    (state ?? object.state) === object.state
  );
}
