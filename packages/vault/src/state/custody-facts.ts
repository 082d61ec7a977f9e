/**
 * The facts that custody statements add to the map of current state (docs/format/custody.md). They lead from an
 * object's id to its events without trusting a row, and ensure that only one event counts for each sequence number. An
 * event may have no facts.
 */
import { type CustodyEvent, closedVaultSubject, equalBytes, sha256 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { type Fact, type NotaryState, nextFactVersion } from "@attestry/notary/internal/map";
import type { StoredObject } from "../catalogue/catalogue.ts";

/** Where an object's ciphertext is stored, and the header that identifies it. */
export type CiphertextRef = Pick<StoredObject, "storageId" | "header">;

/** These facts are not blinded with a secret, because object ids are random and cannot be guessed. */
const noSecret = new Uint8Array();
const objectFactName = (id: string): string => `vault object ${id}`;
const storageFactName = (storageId: string): string => `vault storage ${storageId}`;

/**
 * Each byte of a first event's sequence fact says what was decided when the object was stored. Each level includes the
 * lower ones, and 0 means nothing.
 */
const firstEventLevels = { ownerNoted: 1, linkedByContent: 2 } as const;
const levelValueOf = (level: number): Uint8Array<ArrayBuffer> => new Uint8Array(32).fill(level);
const sequenceFactOf = (id: string, sequence: number, value = new Uint8Array(32)): StatedFact =>
  nextFactVersion(noSecret, { name: objectFactName(id), version: sequence }, value);
const storageFactOf = ({ storageId, header }: CiphertextRef): StatedFact =>
  nextFactVersion(noSecret, { name: storageFactName(storageId), version: 0 }, sha256(header));
const includesFact = (facts: readonly StatedFact[], { name, value }: StatedFact): boolean =>
  facts.some((fact) => equalBytes(fact.name, name) && equalBytes(fact.value, value));

/**
 * The facts that a custody event states.
 * @param ciphertext given only for an object's first event
 */
export function eventFactsOf(id: string, sequence: number, ciphertext?: CiphertextRef): StatedFact[] {
  if (ciphertext === undefined) return [sequenceFactOf(id, sequence)];
  return [sequenceFactOf(id, sequence, levelValueOf(firstEventLevels.linkedByContent)), storageFactOf(ciphertext)];
}

type FirstEventRef = Pick<StoredObject, "id" | "storedIndex">;

async function readLevel({ log }: NotaryState, { id, storedIndex }: FirstEventRef): Promise<number> {
  const { facts = [] } = (await log.readEntry(storedIndex)).statement;
  const isStated = (level: number): boolean => includesFact(facts, sequenceFactOf(id, 0, levelValueOf(level)));
  return Object.values(firstEventLevels).find(isStated) ?? 0;
}

/**
 * The subject of an event's statement. The first event names the record, so that the map lists every object of a record
 * number. Each later event names nothing: only the object's id, which is not public, leads to its one-time fact.
 */
export function loggedSubjectOf({ sequence, subject }: Pick<CustodyEvent, "sequence" | "subject">): string {
  return sequence === 0 ? subject : closedVaultSubject;
}

/** Whether the object was stored without a note of its owner. */
export async function predatesOwners(notaryState: NotaryState, object: FirstEventRef): Promise<boolean> {
  return (await readLevel(notaryState, object)) < firstEventLevels.ownerNoted;
}

/** Whether the object was stored while a name was enough to join a recording. */
export async function predatesContentRule(notaryState: NotaryState, object: FirstEventRef): Promise<boolean> {
  return (await readLevel(notaryState, object)) < firstEventLevels.linkedByContent;
}

/** @param statedFacts those of the object's first event. If it states none, any ciphertext fits. */
export function isCiphertextStated(
  id: string,
  ciphertext: CiphertextRef,
  statedFacts: readonly StatedFact[] | undefined,
): boolean {
  if (statedFacts === undefined) return true;
  return isEventStated(id, 0, statedFacts) && includesFact(statedFacts, storageFactOf(ciphertext));
}

/** Whether these are the facts of that event of that object. */
export function isEventStated(id: string, sequence: number, statedFacts: readonly StatedFact[]): boolean {
  return eventFactsOf(id, sequence).every(({ name }) => statedFacts.some((fact) => equalBytes(fact.name, name)));
}

/** The fact by which an object's first event says that the object has a file name in its label. It has no value. */
export function labelFactOf(id: string): StatedFact {
  return nextFactVersion(noSecret, { name: `vault label ${id}`, version: 0 }, new Uint8Array(32));
}

/** @param statedFacts the facts of the object's first event */
export function isLabelStated(id: string, statedFacts: readonly StatedFact[] = []): boolean {
  const { name } = labelFactOf(id);
  return statedFacts.some((fact) => equalBytes(fact.name, name));
}

/**
 * The log indexes of two events: the first of the object with that id, and the first of the object whose ciphertext is
 * stored under that id.
 */
export async function findStatedIndexes(
  ownState: NotaryState,
  id: string,
): Promise<Record<"object" | "storage", Fact["index"]>> {
  const [object] = await listStatedEvents(ownState, id, { limit: 1 });
  const [storage] = await ownState.factStore(noSecret).read([storageFactName(id)]);
  return { object, storage: storage?.index };
}

/** The entries of an object's events from that sequence on, oldest first. None if that event states no facts. */
export async function listStatedEvents(
  ownState: NotaryState,
  id: string,
  { firstSequence = 0, limit }: { readonly firstSequence?: number; readonly limit?: number } = {},
): Promise<number[]> {
  const knownVersion = { name: objectFactName(id), version: firstSequence };
  const versions = await ownState.factStore(noSecret).listVersionsAfter(knownVersion, limit);
  return versions.map(({ index }) => index);
}

/** Only an object's first event states a second fact, which is about its ciphertext. */
export const isFirstEventStated = (statedFacts: readonly StatedFact[] = []): boolean => statedFacts.length > 1;

/** The content type and subject of the objects that represent cases. */
export const caseEventKind = { contentType: "application/vnd.attestry.case", subject: "vault cases" } as const;

export function isCaseFile({ contentType, subject }: Pick<StoredObject, "contentType" | "subject">): boolean {
  return contentType === caseEventKind.contentType && subject === caseEventKind.subject;
}
