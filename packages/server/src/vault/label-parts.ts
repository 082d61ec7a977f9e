/**
 * The parts of a label by which objects are found: the day of the file's date, and cases. The catalogue can search only
 * a part's name, which is not encrypted (docs/format/vault.md, "Labels").
 */
import { createHmac, hash, hkdfSync } from "node:crypto";

/** @param time ISO 8601, in UTC */
export function dayPart(time: string): string {
  return `day ${time.slice(0, 10)}`;
}

/** The form in which case numbers are compared: `CR 26/0047` is `cr-26-47`. Empty without a letter or digit. */
export function foldCase(number: string): string {
  const words =
    number
      .normalize("NFKC")
      .toLowerCase()
      .match(/\d+|[\p{L}\p{M}]+/gu) ?? [];
  return words.map((word) => word.replace(/^0+(?=\d)/, "")).join("-");
}

/**
 * How the parts for this case begin. Case numbers are easy to guess, so the name has only twelve bits of the hash: it
 * narrows a search to few labels, and fits many numbers.
 */
export function casePrefix(number: string): string {
  return `case ${hash("sha256", foldCase(number)).slice(0, 3)} `;
}

/** The same for one object and case, and unrelated for any other. */
export function casePart(dataKey: Uint8Array, number: string): string {
  const key = Buffer.from(hkdfSync("sha256", dataKey, "", "attestry/vault-case", 32));
  return casePrefix(number) + createHmac("sha256", key).update(foldCase(number)).digest("hex").slice(0, 32);
}

/** The values of an opened label's parts of one kind. */
export function valuesOf(label: object, kind: "day" | "case"): string[] {
  return Object.entries(label).flatMap(([part, value]) => (part.startsWith(`${kind} `) ? [String(value)] : []));
}
