/** Logs custody events through the journal, and carries out what follows from them. */

import { randomBytes } from "node:crypto";
import {
  AttestryError,
  type CustodyAct,
  type CustodyEvent,
  type CustodyFacts,
  checkCustodyText,
  custodyContentType,
  encodeCustodyEvent,
  equalBytes,
  sha256,
} from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createKeyedLock } from "@attestry/core/lock";
import type { StatedFact } from "@attestry/core/map";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { createJournal, type JournalEntry, parseOwnStatement } from "@attestry/notary/internal/collections";
import { checkWidths, readWidths } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";
import type { CustodyRow, ObjectFacts } from "./catalogue/catalogue.ts";
import { catalogueSchema } from "./catalogue/catalogue-schema.ts";
import { createSalt } from "./event-cases.ts";
import { discardCiphertext, type ObjectStore } from "./objects/object-store.ts";
import {
  type CiphertextRef,
  eventFactsOf,
  findStatedIndexes,
  isEventStated,
  labelFactOf,
  loggedSubjectOf,
} from "./state/custody-facts.ts";
import { maxPendingEvents } from "./state/custody-history.ts";
import { tryParseEvent } from "./state/derived-state.ts";
import type { CatalogueWriter, ObjectReader, ProvedObject } from "./state/object-reader.ts";
import type { Actor, UnfinishedEvent } from "./vault.ts";

/** The event that turns an upload into an object. */
export interface FirstEvent {
  readonly identity: Pick<CustodyFacts, "objectId" | "contentHash" | "subject">;
  readonly ciphertext: CiphertextRef;
  readonly actor: Actor;
  /** @param time that of the event */
  buildAct(time: number): CustodyAct;
  /** What it states besides the facts of every first event. */
  readonly facts: readonly StatedFact[];
}

export type SignedFirstEvent = PendingEvent & Pick<CustodyRow, "event"> & { readonly uploadSeal: string };

export interface CustodyEventLogger {
  /**
   * Records the event that `decide` returns for the object's current state; nothing if it returns undefined. When it
   * resolves, the event is in the log, and the catalogue has the returned state.
   */
  logEvent(
    objectId: string,
    actor: Actor,
    decide: (object: ProvedObject) => CustodyAct | undefined | Promise<CustodyAct | undefined>,
  ): Promise<ProvedObject>;
  /** @throws CONFLICT_EXISTS if another event has stated one of its facts */
  logFirstEvent(event: FirstEvent): Promise<ProvedObject>;
  /** Signs the first event of an upload that has a file name and no seal yet, so that no other writer knows it. */
  signFirstEvent(event: FirstEvent, uploadSeal: string): Promise<SignedFirstEvent>;
  /** As `logFirstEvent`, with shared transactions and one head. Returns each event's entry, or its refusal. */
  logFirstEvents(events: readonly SignedFirstEvent[]): Promise<(number | AttestryError)[]>;
  /** Completes the events that a crash or a failure left half done. One that fails is logged, and stays pending. */
  recover(): Promise<void>;
  /** As `recover`, but leaves the events that are not in the log, and rejects at the end if one has failed. */
  finishLoggedEvents(): Promise<void>;
  /** Tries to complete the erasures that are in the log, and returns those that still fail. */
  finishErasures(): Promise<UnfinishedEvent[]>;
}

export interface CustodyEventLoggerDeps {
  readonly catalogue: CatalogueWriter;
  readonly reader: ObjectReader;
  readonly objects: ObjectStore;
  readonly issuer: NotaryIssuer;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

type PendingEvent = JournalEntry & Pick<CustodyRow, "objectId" | "sequence">;

const toPendingEvent = (row: Omit<CustodyRow, "entryIndex">): PendingEvent => ({ ...row, body: row.event });

export function createCustodyEventLogger({
  catalogue,
  reader,
  objects,
  issuer,
  now,
  logger,
}: CustodyEventLoggerDeps): CustodyEventLogger {
  const lock = createKeyedLock();
  const historyOf = async ({ objectId, body }: PendingEvent) => {
    const { subject } = tryParseEvent(body) ?? {};
    return subject === undefined
      ? undefined
      : (await reader.histories.readPartialFor(subject, objectId, body)).objects.get(objectId);
  };
  const journal = createJournal<PendingEvent>({
    issuer,
    precedesKeyRotation: true,
    async findEntryIndex(pendingEvent) {
      const index = (await historyOf(pendingEvent))?.entryIndexes[pendingEvent.sequence];
      const entry = index === undefined ? undefined : await issuer.notaryState.log.readEntry(index);
      return entry && equalBytes(entry.statement.digest, sha256(pendingEvent.body)) ? index : undefined;
    },
    async apply(accepted, indexes) {
      const newObjects: ObjectFacts[] = [];
      for (const [position, pendingEvent] of accepted.entries()) {
        const { objectId, sequence } = pendingEvent;
        const index = indexes[position] as number;
        const { facts, entryIndexes } = (await historyOf(pendingEvent)) ?? {};
        if (facts === undefined || entryIndexes?.[sequence] !== index) throw reader.reportMismatch(objectId);
        if (facts.events > sequence + 1) continue; // whoever recorded the next event has settled this one
        if (sequence === 0) newObjects.push(facts);
        else await applyLaterEvent(pendingEvent, index, facts);
      }
      if (newObjects.length > 0) await catalogue.settleFirstEvents(newObjects);
    },
    async withdraw(refused) {
      for (const { objectId, sequence } of refused) await catalogue.withdrawEvent(objectId, sequence);
    },
    async discard(invalidEvents) {
      for (const event of invalidEvents)
        if (await wasOvertaken(event)) await catalogue.withdrawEvent(event.objectId, 0);
        else reader.reportMismatch(event.objectId); // the row is kept for the audit and the repair
    },
  });

  /** Whether a crash left this first event pending, and a repeated upload has since stored the same file. */
  async function wasOvertaken(pendingEvent: PendingEvent): Promise<boolean> {
    const { objectId, sequence } = pendingEvent;
    const { facts = [] } = parseOwnStatement(issuer.notaryState, pendingEvent) ?? {};
    if (sequence !== 0 || !isEventStated(objectId, 0, facts)) return false;
    const { object: newestEvent } = await findStatedIndexes(issuer.notaryState, objectId);
    return newestEvent === undefined && (await issuer.notaryState.compareFacts(facts)) === "others";
  }

  async function requireObject(objectId: string): Promise<ProvedObject> {
    const object = await reader.readObject(objectId);
    if (object === undefined) throw new AttestryError("NOT_FOUND");
    return object;
  }

  async function applyLaterEvent({ objectId, sequence }: PendingEvent, index: number, facts: ObjectFacts) {
    if (facts.state === "erased") {
      // The key goes first, whatever the object store does. The event stays pending until the content is gone too.
      await catalogue.settleEvent(objectId, sequence, null, facts);
      await discardCiphertext(objects, (await requireObject(objectId)).storageId);
      try {
        await catalogue.removeLabel(objectId);
      } catch {
        return; // harmless: tried again; the label's key is destroyed, so the erasure has succeeded
      }
    }
    await catalogue.settleEvent(objectId, sequence, index, facts);
  }

  /** Completes the object's pending event, if that is among its first `eventCount`. One that was put back is left to the audit. */
  async function resume(objectId: string, eventCount: number): Promise<void> {
    const [row] = await catalogue.listPending(1, objectId);
    if (row === undefined || row.sequence >= eventCount) return;
    const event = tryParseEvent(row.event);
    if (event === undefined || (await reader.mayBePending(event))) await journal.resume(toPendingEvent(row));
  }

  async function signEvent(event: CustodyEvent, ciphertext?: CiphertextRef, furtherFacts: readonly StatedFact[] = []) {
    const { objectId, sequence } = event;
    const subject = loggedSubjectOf(event);
    await checkEventFits(event);
    const bytes = encodeCustodyEvent(event);
    const facts = [...eventFactsOf(objectId, sequence, ciphertext), ...furtherFacts];
    const statement = await issuer.sign(bytes, { contentType: custodyContentType, subject, facts });
    return { objectId, sequence, event: bytes, statement, facts };
  }

  /** Records the event. If another event already has its place, completes that one instead and returns undefined. */
  async function addEvent(
    event: CustodyEvent,
    ciphertext?: CiphertextRef,
    furtherFacts?: readonly StatedFact[],
  ): Promise<ProvedObject | undefined> {
    const { objectId, sequence } = event;
    const { facts, ...row } = await signEvent(event, ciphertext, furtherFacts);
    if (await catalogue.addEvent(row).then(() => true, fallbackIf(hasCode("CONFLICT_EXISTS"), false))) {
      await journal.record({ ...toPendingEvent(row), facts });
      return requireObject(objectId);
    }
    await issuer.notaryState.log.refresh();
    const conflictingRow = (await catalogue.readEvents(objectId)).find((eventRow) => eventRow.sequence === sequence);
    const index = conflictingRow && (await journal.resume(toPendingEvent(conflictingRow)));
    const isStillStored = async ({ event }: CustodyRow) =>
      (await catalogue.readEvents(objectId)).some((eventRow) => equalBytes(eventRow.event, event));
    if (conflictingRow !== undefined && index === undefined && (await isStillStored(conflictingRow)))
      throw reader.reportMismatch(objectId);
    return undefined;
  }

  async function finishLogged(rows: readonly CustodyRow[]): Promise<UnfinishedEvent[]> {
    const failures: UnfinishedEvent[] = [];
    for (const row of rows) {
      const finish = async () =>
        (await journal.findEntryIndex(toPendingEvent(row))) !== undefined && resume(row.objectId, row.sequence + 1);
      await lock.run([row.objectId], finish).catch((error: unknown) => failures.push({ id: row.objectId, error }));
    }
    return failures;
  }

  const commonFields = ({ who, purpose }: Actor) => ({
    who,
    purpose,
    time: now(),
    salt: new Uint8Array(randomBytes(16)),
  });

  async function buildFirstEvent({ identity, actor, buildAct }: FirstEvent): Promise<CustodyEvent> {
    await reader.histories.readObject(identity.subject, identity.objectId); // throws now if the object would be unreadable
    const baseFields = commonFields(actor);
    return { ...identity, sequence: 0, ...baseFields, ...buildAct(baseFields.time) };
  }

  return {
    logEvent: (objectId, actor, decide) =>
      lock.run([objectId], async () => {
        for (;;) {
          await issuer.notaryState.log.refresh();
          const object = await requireObject(objectId);
          await resume(objectId, object.events);
          const act = await decide(object);
          if (act === undefined) return object;
          const { contentHash, subject, events: sequence } = object;
          const updatedObject = await addEvent({
            objectId,
            contentHash,
            subject,
            sequence,
            ...commonFields(actor),
            salt: createSalt({ header: object.header, sequence }, actor),
            ...act,
          });
          if (updatedObject !== undefined) return updatedObject;
        }
      }),

    logFirstEvent(first) {
      const { objectId } = first.identity;
      return lock.run([objectId], async () => {
        const labelFacts = (await catalogue.readLabel(objectId, "file")).length > 0 ? [labelFactOf(objectId)] : [];
        const object = await addEvent(await buildFirstEvent(first), first.ciphertext, [...first.facts, ...labelFacts]);
        return object ?? requireObject(objectId);
      });
    },

    async signFirstEvent(first, uploadSeal) {
      const facts = [...first.facts, labelFactOf(first.identity.objectId)];
      const signed = await signEvent(await buildFirstEvent(first), first.ciphertext, facts);
      return { ...signed, body: signed.event, uploadSeal };
    },

    logFirstEvents: (events) =>
      lock.run(
        events.map(({ objectId }) => objectId),
        async () => {
          await catalogue.addFirstEvents(events);
          return journal.recordAll(events);
        },
      ),

    async recover() {
      for (const { objectId, sequence } of await catalogue.listPending(maxPendingEvents))
        await lock
          .run([objectId], () => resume(objectId, sequence + 1))
          .catch((err: unknown) => logger.error({ err, objectId }, "a custody event could not be completed"));
    },

    async finishLoggedEvents() {
      const [failure] = await finishLogged(await catalogue.listPending(maxPendingEvents));
      if (failure !== undefined) throw failure.error;
    },

    async finishErasures() {
      const rows = await catalogue.listPending(maxPendingEvents);
      return finishLogged(rows.filter(({ event }) => tryParseEvent(event)?.action === "erased"));
    },
  };
}

/** @throws MALFORMED_REQUEST if the event gives the object's row a text that its column cannot hold */
async function checkEventFits(event: CustodyEvent): Promise<void> {
  checkWidths(await readWidths(catalogueSchema), "vault_object", {
    id: event.objectId,
    subject: event.subject,
    record_class: "recordClass" in event ? event.recordClass : undefined,
    content_type: "contentType" in event ? event.contentType : undefined,
  });
}

/** @throws MALFORMED_REQUEST */
export function checkActor({ who, purpose }: Actor): void {
  checkCustodyText(who, "name");
  checkCustodyText(purpose, "purpose");
}
