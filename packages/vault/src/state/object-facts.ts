/**
 * Derives an object's state from its custody events. The vault derives each new state here before storing it, and the
 * audit derives all of them again.
 */
import { AttestryError, type CustodyEvent, equalBytes } from "@attestry/core";
import type { ObjectFacts } from "../catalogue/catalogue.ts";

/**
 * The object after an event.
 * @param previous undefined for the first event
 * @param entryIndex the event's index in the log
 * @throws FATAL_CORRUPT when the event is inconsistent with the object's state
 */
export function factsAfter(previous: ObjectFacts | undefined, event: CustodyEvent, entryIndex: number): ObjectFacts {
  if (event.action === "stored") {
    if (previous !== undefined || event.sequence !== 0) throw misplacedEventError(event);
    return firstFacts(event, entryIndex);
  }
  const isConsistent =
    previous !== undefined &&
    previous.id === event.objectId &&
    previous.events === event.sequence &&
    equalBytes(previous.contentHash, event.contentHash) &&
    previous.subject === event.subject &&
    previous.state === "whole";
  if (!isConsistent) throw misplacedEventError(event);
  return { ...previous, ...changesBy(event, previous), events: previous.events + 1 };
}

function firstFacts(event: CustodyEvent & { action: "stored" }, storedIndex: number): ObjectFacts {
  return {
    id: event.objectId,
    state: "whole",
    contentHash: event.contentHash,
    size: event.size,
    segments: event.segments,
    recordClass: event.recordClass,
    contentType: event.contentType,
    subject: event.subject,
    entryIndex: event.entryIndex,
    storedIndex,
    storedAt: event.time,
    retainUntil: event.retainUntil,
    holds: [],
    erasedAt: undefined,
    events: 1,
  };
}

function changesBy(event: CustodyEvent, { holds }: ObjectFacts): Partial<ObjectFacts> {
  switch (event.action) {
    case "held":
    case "disclosed":
      return { holds: [...new Set([...holds, event.order])].sort() };
    case "released":
    case "closed":
      return { holds: holds.filter((order) => order !== event.order) };
    case "reclassified":
      return { recordClass: event.recordClass, retainUntil: event.retainUntil };
    case "erased":
      return { state: "erased", erasedAt: event.time };
    default:
      return {};
  }
}

function misplacedEventError({ objectId, sequence }: CustodyEvent): AttestryError {
  const message = "A custody event does not follow from the events before it. Run attestry audit.";
  return new AttestryError("FATAL_CORRUPT", message, { data: { objectId, sequence } });
}
