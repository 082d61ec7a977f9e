/** Record classes and their retention periods, during which objects cannot be erased. */
import { AttestryError } from "@attestry/core";
import type { ObjectFacts } from "./catalogue/catalogue.ts";

/** Whole seconds after storing, or forever. */
export type Retention = number | "forever";

/** The longest retention in days, apart from "forever". */
export const maxRetentionDays = 1_000_000;

/** By name; for valid names see `recordClassName` of `@attestry/core/client`. */
export type RecordClasses = ReadonlyMap<string, Retention>;

/** The default record class. */
export const defaultRecordClass = "general";
export const defaultRecordClasses: RecordClasses = new Map([[defaultRecordClass, 0]]);

/** The last second that a date can have: retention until then means forever. */
const foreverSeconds = 8_640_000_000_000;

/** The end of the retention, as text. */
export function describeRetention(seconds: number): string {
  return seconds >= foreverSeconds ? "forever" : `until ${new Date(seconds * 1000).toISOString()}`;
}

/** The end that the object's custody events state, or a later one if its class has been lengthened since. */
export function currentRetentionEnd(classes: RecordClasses, object: ObjectFacts): number {
  const { state, recordClass, storedAt, retainUntil } = object;
  if (state === "erased" || !classes.has(recordClass)) return retainUntil;
  return Math.max(retainUntil, retentionEndFor(classes, recordClass, storedAt));
}

/** The end of the retention of an object in that class. @throws MALFORMED_REQUEST when the class does not exist */
export function retentionEndFor(classes: RecordClasses, recordClass: string, storedAt: number): number {
  const retention = classes.get(recordClass);
  if (retention === undefined) {
    const data = { known: [...classes.keys()] };
    throw new AttestryError(
      "MALFORMED_REQUEST",
      `There is no such record class; the classes are ${data.known.join(", ")}.`,
      { data },
    );
  }
  return retention === "forever" ? foreverSeconds : Math.min(foreverSeconds, storedAt + retention);
}
