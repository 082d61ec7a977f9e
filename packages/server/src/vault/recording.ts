/**
 * Records custody events in three steps: the catalogue stores the event with its signed statement; the statement is
 * registered in the log; the catalogue stores the entry and the object's new state. If a crash or another process has
 * left an event half done, the remaining steps are run. That is safe, because registering the same statement again
 * returns the same entry.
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
import { createKeyedLock } from "@attestry/core/lock";
import type { Logger } from "pino";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { CustodyRow } from "./catalogue/catalogue.ts";
import { isOwnEvent } from "./state/pending.ts";
import type { CatalogueWriter, ProvedObject, Reader } from "./state/reader.ts";
import { type Ciphertext, stateEvent, stateLabel } from "./state/stated.ts";
import type { Actor } from "./vault.ts";

export interface Recorder {
  /**
   * Records the event that `decide` returns for the object's current state; nothing if it returns undefined. When it
   * resolves, the event is in the log, and the catalogue has the returned state.
   */
  record(
    objectId: string,
    actor: Actor,
    decide: (object: ProvedObject) => CustodyAct | undefined,
  ): Promise<ProvedObject>;
  /** Records the first event of an object, which turns its upload into the object. `actAt` gets the event's time. */
  recordFirst(
    of: Pick<CustodyFacts, "objectId" | "contentHash" | "subject">,
    ciphertext: Ciphertext,
    actor: Actor,
    actAt: (time: number) => CustodyAct,
  ): Promise<ProvedObject>;
  /** Completes the events that a crash left half done. Returns the objects' new states. */
  recover(): Promise<ProvedObject[]>;
}

export interface RecorderParts {
  readonly catalogue: CatalogueWriter;
  readonly reader: Reader;
  readonly issuer: NotaryIssuer;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

export function createRecorder({ catalogue, reader, issuer, now, logger }: RecorderParts): Recorder {
  const lock = createKeyedLock();

  async function existing(objectId: string): Promise<ProvedObject> {
    const object = await reader.object(objectId);
    if (object === undefined) throw new AttestryError("NOT_FOUND");
    return object;
  }

  /** Registers a stored event, and saves in the catalogue what the log then says about its object. */
  async function settle(row: Omit<CustodyRow, "entryIndex">, isNew: boolean): Promise<ProvedObject> {
    const { objectId, sequence } = row;
    if (!isNew && !isOwnEvent(row, issuer.state.isOwnKey)) throw reader.mismatch(objectId);
    const { index } = await issuer.submit(row.statement).catch(async (error: unknown) => {
      // Only a new event is withdrawn: an older one may already be in the log from an earlier attempt.
      if (isNew && isRefusal(error)) await catalogue.withdrawEvent(objectId, sequence);
      throw error;
    });
    await issuer.state.log.refresh(); // another notary may have registered the event
    const history = await reader.histories.ofObject(parseCustodyEvent(row.event).subject, objectId, row.event);
    if (history?.entries[sequence] !== index) throw reader.mismatch(objectId); // the log has another event at this sequence number
    if (history.facts.events === sequence + 1) await catalogue.settleEvent(objectId, sequence, index, history.facts);
    return existing(objectId);
  }

  /**
   * Stores the event and settles it. If another event already has its sequence number, settles that event instead and
   * returns undefined.
   */
  async function add(event: CustodyEvent, ciphertext?: Ciphertext): Promise<ProvedObject | undefined> {
    const { objectId, sequence, subject } = event;
    const bytes = encodeCustodyEvent(event);
    const facts = stateEvent(objectId, sequence, ciphertext);
    if (sequence === 0 && (await catalogue.readLabel(objectId, "file")).length > 0) facts.push(stateLabel(objectId));
    const statement = await issuer.sign(bytes, { contentType: custodyContentType, subject, facts });
    const row = { objectId, sequence, event: bytes, statement };
    try {
      await catalogue.addEvent(row);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      await settleOther(objectId, sequence);
      return undefined;
    }
    return settle(row, true);
  }

  async function settleOther(objectId: string, sequence: number): Promise<void> {
    const other = (await catalogue.readEvents(objectId)).find((row) => row.sequence === sequence);
    if (other === undefined) return; // the other event was withdrawn
    const object = other.entryIndex === undefined ? await settle(other, false) : await reader.object(objectId);
    if ((object?.events ?? 0) <= sequence) throw reader.mismatch(objectId); // the log does not know that event
  }

  const common = ({ who, purpose }: Actor) => ({ who, purpose, time: now(), salt: new Uint8Array(randomBytes(16)) });

  return {
    record: (objectId, actor, decide) =>
      lock.run([objectId], async () => {
        for (;;) {
          await issuer.state.log.refresh();
          const object = await existing(objectId);
          const act = decide(object);
          if (act === undefined) return object;
          const { contentHash, subject, events: sequence } = object;
          const after = await add({ objectId, contentHash, subject, sequence, ...common(actor), ...act });
          if (after !== undefined) return after;
        }
      }),

    recordFirst: (of, ciphertext, actor, actAt) =>
      lock.run([of.objectId], async () => {
        await reader.histories.ofObject(of.subject, of.objectId); // throws now if the object would be unreadable
        const event = common(actor);
        return (await add({ ...of, sequence: 0, ...event, ...actAt(event.time) }, ciphertext)) ?? existing(of.objectId);
      }),

    async recover(): Promise<ProvedObject[]> {
      const recovered: ProvedObject[] = [];
      const stuck = new Set<string>();
      for (;;) {
        const pending = (await catalogue.listPending(stuck.size + 100)).filter(({ objectId }) => !stuck.has(objectId));
        if (pending.length === 0) return recovered;
        for (const row of pending) {
          try {
            const object = await lock.run([row.objectId], () => settle(row, false));
            // A row that is still pending after later events must have been restored from an old copy. It is marked as
            // stuck, or this loop would list it forever.
            if (object.events > row.sequence + 1) stuck.add(row.objectId);
            recovered.push(object);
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

/** Whether the log refused the statement for good, or accepts no entries at all. Either way, nothing was written. */
function isRefusal(error: unknown): boolean {
  if (!isAttestryError(error)) return false;
  if (error.code === "UNAVAILABLE_LOG" || error.code === "FATAL_CLOCK") return true;
  return /^(MALFORMED|POLICY|VERIFY)_/.test(error.code) && !error.facts.retry;
}
