/** Strict reading of the JSON documents of a guard. */
import { AttestryError } from "../errors.ts";
import { repeatedMember } from "../json.ts";

export type Members = Readonly<Record<string, unknown>>;

export function malformed(message: string): AttestryError {
  return new AttestryError("MALFORMED_PROOF_FILE", message);
}

/** A JSON object whose member `format` has that value. @throws MALFORMED_PROOF_FILE */
export function parseDocument(text: string, format: string): Members {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw malformed(`It is not JSON of the format ${format}.`);
  }
  const members = asMembers(value, "the document");
  if (members["format"] !== format) throw malformed(`Its format is not ${format}. A newer version may read it.`);
  if (repeatedMember(text) !== undefined) throw malformed("It has two members of one name.");
  return members;
}

export function asMembers(value: unknown, what: string): Members {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Members;
  throw malformed(`Expected an object as ${what}.`);
}

export function asString(value: unknown, what: string): string {
  if (typeof value === "string" && value.isWellFormed()) return value;
  throw malformed(`Expected text as ${what}.`);
}

export function asCount(value: unknown, what: string): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return value;
  throw malformed(`Expected a whole number as ${what}.`);
}

/** 32 bytes in lower-case hexadecimal. */
export function asHash(value: unknown, what: string): string {
  if (typeof value === "string" && /^[0-9a-f]{64}$/.test(value)) return value;
  throw malformed(`Expected a hash as ${what}.`);
}

export function asList<T>(value: unknown, what: string, item: (value: unknown, what: string) => T): T[] {
  if (Array.isArray(value)) return value.map((one) => item(one, `an item of ${what}`));
  throw malformed(`Expected a list as ${what}.`);
}

export function orNull<T>(value: unknown, what: string, read: (value: unknown, what: string) => T): T | null {
  return value === null ? null : read(value, what);
}
