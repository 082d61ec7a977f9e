/**
 * The names of a label's parts. The day of the file's date is put in a part's name so that it can be searched for: only
 * the name is not encrypted (docs/format/vault.md, "Labels").
 *
 * The part `filing` is `{source, actor}`: the object is still to be filed with the recording `source`.
 */

/** @param time ISO 8601, in UTC */
export function dayPartNameOf(time: string): string {
  return `day ${time.slice(0, 10)}`;
}

/** Begins the names of the parts with a title, an officer and notes. The last in the order of the names counts. */
export const notesPartPrefix = "notes ";

/** The dates in a decrypted label, in ISO 8601. */
export function datesOf(label: object): string[] {
  return Object.entries(label).flatMap(([part, value]) => (part.startsWith("day ") ? [String(value)] : []));
}

/** An erasure of the object's recording was begun. Only the log says whether it took place. */
export const erasingPartName = "erasing";
