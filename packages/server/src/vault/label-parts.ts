/**
 * The searchable parts of a label: the day of the file's date, and the case numbers of earlier versions. The value searched for is put in the
 * part's name, because only the name is not encrypted (docs/format/vault.md, "Labels").
 */
import { createHmac, hash, hkdfSync } from "node:crypto";
import { foldCase } from "../access/case-number.ts";

/** @param time ISO 8601, in UTC */
export function dayPart(time: string): string {
  return `day ${time.slice(0, 10)}`;
}

/** Begins the names of the parts with a title, an officer and notes. The last in the order of the names counts. */
export const notesPrefix = "notes ";

/**
 * The prefix of the names of this case's parts. Case numbers are easy to guess, so the prefix has only twelve bits of
 * the number's hash: enough to narrow a search to a few labels, but too few to reveal the number.
 */
export function casePrefix(number: string): string {
  return `case ${hash("sha256", foldCase(number)).slice(0, 3)} `;
}

/**
 * The name of the part that files an object under a case. It is always the same for one object and case. After the
 * prefix, it is unrelated to the name for any other object or case.
 */
export function casePart(dataKey: Uint8Array, number: string): string {
  const key = Buffer.from(hkdfSync("sha256", dataKey, "", "attestry/vault-case", 32));
  return casePrefix(number) + createHmac("sha256", key).update(foldCase(number)).digest("hex").slice(0, 32);
}

/** The values of a decrypted label's parts of one kind. */
export function valuesOf(label: object, kind: "day" | "case"): string[] {
  return Object.entries(label).flatMap(([part, value]) => (part.startsWith(`${kind} `) ? [String(value)] : []));
}
