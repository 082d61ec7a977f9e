/** Audits an object's row: its events are complete, and the row follows from them. */
import { encodeHex } from "@attestry/core";
import type { CustodyRow, ObjectFacts, StoredObject } from "../catalogue/catalogue.ts";
import { wrapperIdOf } from "../keys/key-wrapper.ts";
import { differences, factsAfter, fieldText } from "../state/facts.ts";
import { nameOf, reasonOf, type VaultAudit } from "./context.ts";
import { checkEvent } from "./events.ts";

/** An object according to its events, with its row, if that is readable. */
export interface DerivedObject {
  readonly facts: ObjectFacts;
  readonly row: StoredObject | undefined;
}

/** Derives the object from its events; undefined if it has none. Reports any problem with the events and the row. */
export async function checkRow(audit: VaultAudit, id: string): Promise<DerivedObject | undefined> {
  const { found } = audit;
  const { row, events, problem } = await readTogether(audit, id);
  if (problem !== undefined) {
    const message = `The row of object ${id} cannot be read: ${problem}`;
    found.push({ record: "row", problem: "unreadable", at: { object: id }, message });
  }
  if (events.length === 0 && row !== undefined && !audit.missing.has(row.subject)) {
    const message = `Object ${id} (${row.subject}) has a row, but no custody event.`;
    found.push({ record: "row", problem: "extra", at: nameOf(row), message });
    return undefined;
  }
  const { states, isComplete } = await replay(audit, id, events, row);
  const facts = states.at(-1) ?? row;
  if (facts === undefined) return undefined;
  // If an event is missing, the row cannot be compared: only the first event's facts about the content are certain.
  if (!isComplete) return row?.state === "erased" ? undefined : { facts, row };
  if (row !== undefined) compare(audit, row, facts, states);
  else if (problem === undefined) {
    const message = `The row of object ${id} (${facts.subject}) is missing.`;
    found.push({ record: "row", problem: "missing", at: nameOf(facts), message });
  }
  return { facts, row };
}

interface RowAndEvents {
  readonly row: StoredObject | undefined;
  readonly events: readonly (CustodyRow & { readonly entryIndex: number })[];
  /** Why the row cannot be read. */
  readonly problem: string | undefined;
}

/** Reads the row and the events. The vault may be in use, so it reads again if the row got another event meanwhile. */
async function readTogether({ catalogue }: VaultAudit, id: string): Promise<RowAndEvents> {
  let problem: string | undefined;
  const read = async (): Promise<StoredObject | undefined> => {
    try {
      return await catalogue.readObject(id);
    } catch (error) {
      problem = reasonOf(error);
      return undefined;
    }
  };
  for (;;) {
    const before = await read();
    const rows = await catalogue.readEvents(id);
    const row = await read();
    if (before?.events !== row?.events) continue;
    const events = rows.flatMap((event) =>
      event.entryIndex === undefined ? [] : [{ ...event, entryIndex: event.entryIndex }],
    );
    return { row, events, problem };
  }
}

/** Replays the object's events and returns its state after each. Stops at a missing or inconsistent event. */
async function replay(
  audit: VaultAudit,
  id: string,
  events: RowAndEvents["events"],
  row: StoredObject | undefined,
): Promise<{ readonly states: readonly ObjectFacts[]; readonly isComplete: boolean }> {
  const states: ObjectFacts[] = [];
  const bySequence = new Map(events.map((event) => [event.sequence, event]));
  const count = 1 + (events.at(-1)?.sequence ?? -1) + missingAtEnd(audit, events, row);
  let isComplete = true;
  for (let sequence = 0; sequence < count; sequence++) {
    const stored = bySequence.get(sequence);
    if (stored === undefined) {
      const at = { object: id, ...(row && { subject: row.subject }), sequence };
      const message = `Custody event ${sequence} of object ${id} is missing.`;
      audit.found.push({ record: "event", problem: "missing", at, message });
    }
    const event = stored && (await checkEvent(audit, stored));
    isComplete &&= event !== undefined;
    if (stored === undefined || event === undefined || !isComplete) continue;
    try {
      states.push(factsAfter(states.at(-1), event, stored.entryIndex));
    } catch (error) {
      isComplete = false;
      const at = { object: id, subject: event.subject, sequence };
      audit.found.push({ record: "event", problem: "extra", at, message: `${reasonOf(error)} (object ${id})` });
    }
  }
  return { states, isComplete };
}

/**
 * The number of events lost after the last stored one. The row's count may have been edited, so the result is capped at
 * the number of the subject's logged events that the catalogue lacks.
 */
function missingAtEnd({ missing }: VaultAudit, events: RowAndEvents["events"], row: StoredObject | undefined): number {
  const beyond = (row?.events ?? 0) - 1 - (events.at(-1)?.sequence ?? -1);
  return Math.max(0, Math.min(beyond, missing.get(row?.subject ?? "") ?? 0));
}

/** Compares the row with the object's state. If they differ, reports an outdated row or the edited fields. */
function compare(audit: VaultAudit, row: StoredObject, facts: ObjectFacts, states: readonly ObjectFacts[]): void {
  const differing = differences(row, facts);
  const older = states.find((state) => state.events === row.events && differences(row, state).length === 0);
  if (differing.length > 0 && older !== undefined && states.length === facts.events) {
    const message =
      `The row of object ${row.id} (${facts.subject}) is an older version, from before custody event ${row.events}; ` +
      `the object has ${facts.events} events.`;
    audit.found.push({ record: "row", problem: "older", at: nameOf(facts), message });
  } else for (const field of differing) nameField(audit, facts, field, fieldText(facts[field]), fieldText(row[field]));
  if (facts.state === "erased" && row.wrappedKey.length > 0) {
    const message = `Object ${row.id} (${facts.subject}) was erased, but its row has a key again.`;
    audit.found.push({ record: "row", problem: "older", at: { ...nameOf(facts), field: "wrappedKey" }, message });
  }
  if (row.wrappedKey.length > 0) checkWrapper(audit, row, facts);
}

function checkWrapper(audit: VaultAudit, { wrappedKey, wrapperId }: StoredObject, facts: ObjectFacts): void {
  try {
    const named = wrapperIdOf(wrappedKey);
    if (named !== wrapperId) nameField(audit, facts, "wrapperId", named, wrapperId);
  } catch {
    nameField(audit, facts, "wrappedKey", "a wrapped key", encodeHex(wrappedKey)); // harmless: reported
  }
}

/** Reports a field of the row that does not match the events. */
export function nameField(audit: VaultAudit, facts: ObjectFacts, field: string, expected: string, found: string): void {
  const message = `The row of object ${facts.id} (${facts.subject}) was edited: ${field} is ${found}, not ${expected}.`;
  audit.found.push({ record: "row", problem: "changed", at: { ...nameOf(facts), field }, expected, found, message });
}
