/**
 * Records custody events in three steps: the catalogue stores the event with its signed statement; the statement is
 * registered in the log; the catalogue stores the entry and the object's new state. An event between two steps, after a
 * crash or from another process, is continued: registering the same statement again returns the same entry.
 */
import { randomBytes } from "node:crypto";
import {
  AttestryError,
  type CustodyAct,
  type CustodyEvent,
  type CustodyFacts,
  checkCustodyText,
  custodyContentType,
  encodeCustodyEvent,
  isAttestryError,
  parseCustodyEvent,
} from "@attestry/core";
import type { Logger } from "pino";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { Catalogue, CustodyRow, ObjectFacts } from "./catalogue/catalogue.ts";
import { factsAfter } from "./facts.ts";
import type { Actor } from "./vault.ts";

export interface Recorder {
  /**
   * Records the event that `decide` returns for the object's current state; nothing if it returns undefined. When it
   * resolves, the event is in the log, and the catalogue has the returned state.
   */
  record(objectId: string, actor: Actor, decide: (object: ObjectFacts) => CustodyAct | undefined): Promise<ObjectFacts>;
  /** Records the first event of an object, which turns its upload into the object. `actAt` gets the event's time. */
  recordFirst(
    of: Pick<CustodyFacts, "objectId" | "contentHash" | "subject">,
    actor: Actor,
    actAt: (time: number) => CustodyAct,
  ): Promise<ObjectFacts>;
  /** Continues events that a crash left between two steps. Returns the objects' new states. */
  recover(): Promise<ObjectFacts[]>;
}

export interface RecorderParts {
  readonly catalogue: Catalogue;
  readonly issuer: NotaryIssuer;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

export function createRecorder({ catalogue, issuer, now, logger }: RecorderParts): Recorder {
  const oneAtATime = createQueues();

  /** Registers a stored event and saves its consequences in the catalogue. */
  async function settle(row: Omit<CustodyRow, "entryIndex">, isNew: boolean): Promise<ObjectFacts> {
    const { objectId, sequence } = row;
    const { index } = await issuer.submit(row.statement).catch(async (error: unknown) => {
      // An earlier attempt may have been registered before the refusal: deleting the event would hide what happened.
      if (isNew && isRefusal(error)) await catalogue.withdrawEvent(objectId, sequence);
      throw error;
    });
    const before = await catalogue.readObject(objectId);
    if (before !== undefined && before.events > sequence) return before; // another process was first
    const after = factsAfter(before, parseCustodyEvent(row.event), index);
    await catalogue.settleEvent(objectId, sequence, index, after);
    return after;
  }

  /** Stores the event and settles it. Undefined when another event has the same sequence, which is then settled. */
  async function add(event: CustodyEvent): Promise<ObjectFacts | undefined> {
    const { objectId, sequence, subject } = event;
    const bytes = encodeCustodyEvent(event);
    const statement = await issuer.sign(bytes, { contentType: custodyContentType, subject });
    const row = { objectId, sequence, event: bytes, statement };
    try {
      await catalogue.addEvent(row);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      await settlePending(objectId);
      return undefined;
    }
    return settle(row, true);
  }

  async function settlePending(objectId: string): Promise<void> {
    const rows = await catalogue.readEvents(objectId);
    for (const row of rows) if (row.entryIndex === undefined) await settle(row, false);
  }

  const common = ({ who, purpose }: Actor) => ({ who, purpose, time: now(), salt: new Uint8Array(randomBytes(16)) });

  return {
    record: (objectId, actor, decide) =>
      oneAtATime(objectId, async () => {
        for (;;) {
          const object = await catalogue.readObject(objectId);
          if (object === undefined) throw new AttestryError("NOT_FOUND");
          const act = decide(object);
          if (act === undefined) return object;
          const { contentHash, subject, events: sequence } = object;
          const after = await add({ objectId, contentHash, subject, sequence, ...common(actor), ...act });
          if (after !== undefined) return after;
        }
      }),

    recordFirst: (of, actor, actAt) =>
      oneAtATime(of.objectId, async () => {
        const event = common(actor);
        const after = await add({ ...of, sequence: 0, ...event, ...actAt(event.time) });
        const object = after ?? (await catalogue.readObject(of.objectId));
        if (object === undefined) throw new AttestryError("FATAL_CORRUPT", "An object has events but no row.");
        return object;
      }),

    async recover(): Promise<ObjectFacts[]> {
      const recovered: ObjectFacts[] = [];
      const stuck = new Set<string>();
      for (;;) {
        const pending = (await catalogue.listPending(stuck.size + 100)).filter(({ objectId }) => !stuck.has(objectId));
        if (pending.length === 0) return recovered;
        for (const row of pending) {
          try {
            recovered.push(await oneAtATime(row.objectId, () => settle(row, false)));
          } catch (error) {
            stuck.add(row.objectId);
            logger.error({ err: error, objectId: row.objectId }, "a custody event could not be completed");
          }
        }
      }
    },
  };
}

/** @throws MALFORMED_REQUEST */
export function checkActor({ who, purpose }: Actor): void {
  checkCustodyText(who, "name");
  checkCustodyText(purpose, "purpose");
}

/** Whether the log refused permanently, or registers nothing at all: then nothing was written. */
function isRefusal(error: unknown): boolean {
  if (!isAttestryError(error)) return false;
  if (error.code === "UNAVAILABLE_LOG" || error.code === "FATAL_CLOCK") return true;
  return /^(MALFORMED|POLICY|VERIFY)_/.test(error.code) && !error.facts.retry;
}

/** Runs the operations on one object in the order of the calls. */
function createQueues(): <T>(id: string, run: () => Promise<T>) => Promise<T> {
  const last = new Map<string, Promise<unknown>>();
  return async (id, run) => {
    const before = last.get(id);
    const turn = (before ?? Promise.resolve()).catch(() => {}).then(run);
    last.set(id, turn);
    try {
      return await turn;
    } finally {
      if (last.get(id) === turn) last.delete(id);
    }
  };
}
