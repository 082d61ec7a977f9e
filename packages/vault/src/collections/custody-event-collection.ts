/** Custody events: the table has every event whose hash is in the log, under its object and its place in the order. */

import {
  closedVaultSubject,
  custodyContentType,
  equalBytes,
  handOverKind,
  parseCustodyEvent,
  type Statement,
  sha256,
} from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { type Collection, parseOwnStatement, type RowExpectation } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import { toBuffer } from "../catalogue/catalogue-rows.ts";
import { type CustodyTable, catalogueSchema } from "../catalogue/catalogue-schema.ts";
import { listStatedEvents } from "../state/custody-facts.ts";
import {
  type DerivedVaultState,
  deriveVaultState,
  describeLostEvents,
  tryParseEvent,
  type VaultSources,
} from "../state/derived-state.ts";

export const custodyEventCollection: Collection<CustodyTable, VaultSources> = {
  trust: "logged",
  schema: catalogueSchema,
  table: "vault_custody",
  key: ["object_id", "sequence"],
  findingKind: "event",
  describeRow: ({ object_id, sequence }) => `custody event ${sequence} of the stored record ${object_id}`,
  secondaryColumns: ["statement"],
  locationOf: ({ object_id: object, sequence = 0 }) => (object === undefined ? {} : { object, sequence }),

  async *requiredRows(sources) {
    const derivedState = await deriveVaultState(sources);
    for await (const index of sources.notaryState.scanEvents(custodyContentType))
      yield (await keyOfEntry(derivedState, index)) ?? { entry_index: index };
  },

  async getExpectation(
    { object_id: objectId, sequence = 0, entry_index: namedEntry = null },
    { stored: storedRow },
    sources,
  ) {
    const { notaryState } = sources;
    const derivedState = await deriveVaultState(sources);
    if (objectId === undefined) return expectLostEvent(namedEntry as number, derivedState, notaryState);
    const pendingRow =
      storedRow?.entry_index === null && parseOwnStatement(notaryState, { ...storedRow, body: storedRow.event })
        ? storedRow
        : undefined;
    const pendingEvent = pendingRow && tryParseEvent(pendingRow.event);
    const isPending = pendingEvent?.objectId === objectId && pendingEvent.sequence === sequence;
    const entry = await derivedState.findEntryIndex(objectId, sequence);
    if (entry === undefined)
      return storedRow === undefined || isPending
        ? { status: "any" }
        : expectUnknownRow(storedRow, derivedState, notaryState);
    const event = toBuffer((await derivedState.readEventAt(entry)) as Uint8Array);
    const row = { object_id: objectId, sequence, event, statement: toBuffer(new Uint8Array()), entry_index: entry };
    const location = { subject: parseCustodyEvent(event).subject, entry };
    const finding = storedRow === undefined ? undefined : findingForMovedEvent(storedRow);
    const isTolerated = isPending && (await derivedState.mayBePending(pendingEvent));
    return { status: "present", row, at: location, isTolerated, finding };
  },
};

/** The key of that entry's event; undefined if the event is lost, or does not follow from those before it. */
async function keyOfEntry(
  { readEventAt, findEntryIndex }: DerivedVaultState,
  index: number,
): Promise<Partial<CustodyTable> | undefined> {
  const bytes = await readEventAt(index);
  if (bytes === undefined) return undefined;
  const { objectId, sequence } = parseCustodyEvent(bytes);
  return (await findEntryIndex(objectId, sequence)) === index ? { object_id: objectId, sequence } : undefined;
}

/** The record that the event in that entry is about; undefined if neither the log nor the catalogue can tell. */
async function findSubjectOfEntry(
  { readEventAt, findLostEvent }: DerivedVaultState,
  { index, statement }: { readonly index: number; readonly statement: Statement },
): Promise<string | undefined> {
  if (statement.subject !== closedVaultSubject) return statement.subject;
  const bytes = await readEventAt(index);
  return (bytes === undefined ? await findLostEvent(index) : tryParseEvent(bytes))?.subject;
}

/** A lost event. Its first fact tells which object it was about, if a row still has that object's id. */
async function expectLostEvent(
  entry: number,
  derivedState: DerivedVaultState,
  notaryState: NotaryState,
): Promise<RowExpectation<CustodyTable>> {
  const subject = await findSubjectOfEntry(derivedState, await notaryState.log.readEntry(entry));
  const position = await derivedState.findLostEvent(entry);
  const positionText =
    position === undefined ? "" : ` (event ${position.sequence} of the stored record ${position.object})`;
  const name = `the custody event of ${subject ?? "a stored file"} whose hash is entry ${entry} of the log${positionText}`;
  const location = { ...position, ...(subject !== undefined && { subject }), entry };
  return { status: "lost", name, at: location, missingData: describeLostEvents(subject) };
}

/** Whether the log has the event, under its record's subject or in its object's chain. */
async function isEventLogged(notaryState: NotaryState, bytes: Uint8Array): Promise<boolean> {
  const event = tryParseEvent(bytes);
  if (event === undefined) return false;
  const indexes = [
    ...(await listStatedEvents(notaryState, event.objectId, { firstSequence: event.sequence, limit: 1 })),
    ...(await notaryState.listEventIndexes(custodyContentType, event.subject)),
  ];
  const entries = await Array.fromAsync(indexes, (index) => notaryState.log.readEntry(index));
  return entries.some(({ statement }) => equalBytes(statement.digest, sha256(bytes)));
}

/** The finding for a row that has an event which belongs under another key. */
function findingForMovedEvent({ object_id, sequence, event }: CustodyTable): RowExpectation<CustodyTable>["finding"] {
  const parsedEvent = tryParseEvent(event);
  if (parsedEvent === undefined || (parsedEvent.objectId === object_id && parsedEvent.sequence === sequence))
    return undefined;
  return { problem: "moved", description: `was replaced by event ${parsedEvent.sequence} of ${parsedEvent.objectId}` };
}

/** A row under a key for which no event is known. */
async function expectUnknownRow(
  storedRow: CustodyTable,
  derivedState: DerivedVaultState,
  notaryState: NotaryState,
): Promise<RowExpectation<CustodyTable>> {
  const { entry_index: entry, event } = storedRow;
  const absentExpectation = { status: "absent", mayBeNeeded: await isEventLogged(notaryState, event) } as const;
  const extraFinding = (description: string) => ({ finding: { problem: "extra", description } }) as const;
  if (entry === null)
    return { ...absentExpectation, ...extraFinding("waits for the log, but the notary did not record it") };
  const statement = await notaryState.log
    .readEntry(entry)
    .then((logEntry) => logEntry.statement, fallbackIf(hasCode("MALFORMED_REQUEST", "FATAL_CORRUPT"), undefined));
  if (statement?.contentType !== custodyContentType)
    return {
      ...absentExpectation,
      at: { entry },
      ...extraFinding(`names entry ${entry} of the log, which is not a custody event`),
    };
  const subject = await findSubjectOfEntry(derivedState, { index: entry, statement });
  const location = { ...(subject !== undefined && { subject }), entry };
  if (!(await notaryState.isValidEvent({ index: entry, statement })))
    return { ...absentExpectation, at: location, ...extraFinding(await describeForeignSigner(notaryState, statement)) };
  if ((await keyOfEntry(derivedState, entry)) !== undefined)
    return { ...absentExpectation, at: location, finding: findingForMovedEvent(storedRow) };

  const lostExpectation = { status: "lost", at: location, missingData: describeLostEvents(subject) } as const;
  if (!equalBytes(statement.digest, sha256(event)))
    return { ...lostExpectation, finding: { problem: "changed", description: "does not have the hash in the log" } };
  const finding = findingForMovedEvent(storedRow);
  if (finding !== undefined) return { ...lostExpectation, finding };
  // After a lost event the later ones cannot be replayed, which is no fault of theirs.
  const { lostEvents } = await derivedState.readSubjectHistory(subject ?? statement.subject);
  const isTolerated = lostEvents.some(({ isMissing }) => isMissing);
  return { ...lostExpectation, isTolerated, ...extraFinding("does not follow from the events before it") };
}

/** Why a custody statement is no event of this notary. */
async function describeForeignSigner(notaryState: NotaryState, { key, issuer }: Statement): Promise<string> {
  if (!notaryState.isNotaryKey(key.thumbprint))
    return `is signed with a key that is not known as the notary's own (${issuer}). If it is an earlier one, copy its file into the folder keys as custody-1.pem, and start the notary once; otherwise the event is forged`;
  const handOvers = await notaryState.listEvents(handOverKind.contentType, handOverKind.subject);
  const handOver = handOvers.find(({ statement }) => equalBytes(statement.digest, key.thumbprint));
  if (handOver === undefined) return "is void, since another event had taken its place";
  return `is signed with a key that had been replaced in entry ${handOver.index}: somebody else used it`;
}
