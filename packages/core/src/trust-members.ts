/** Reads the members of a trust file strictly; each error names the JSON path. All throw MALFORMED_TRUST_FILE. */
import { decodeHex } from "./bytes.ts";
import { AttestryError } from "./errors.ts";
import { repeatedMember, whereJsonFails } from "./json.ts";

/** Runs the parser of one member, and adds the member's JSON path to any error that it throws. */
export function attempt<T>(jsonPath: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    return refuse(jsonPath, cause instanceof Error ? cause.message : "it cannot be read", cause);
  }
}

export function parseJson(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    const where = whereJsonFails(cause);
    refuse("the file", `it is not JSON${where}. Correct it, or get a complete copy from its publisher`, cause);
  }
  const repeated = repeatedMember(text);
  if (repeated !== undefined) refuse("the file", `an object in it has the member "${repeated}" twice`);
  return value;
}

/** Parses an object that may have only these members. */
export function asObject(value: unknown, jsonPath: string, members: readonly string[]): Record<string, unknown> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) refuse(jsonPath, "it is not an object");
  const unknown = Object.keys(value).find((member) => !members.includes(member));
  if (unknown !== undefined) refuse(jsonPath, `unknown member "${unknown}"; allowed are ${members.join(", ")}`);
  return value as Record<string, unknown>;
}

/** Parses a list. A missing member counts as an empty list. */
export function asList(value: unknown, jsonPath: string): unknown[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : refuse(jsonPath, "it is not a list");
}

export function asTexts(value: unknown, jsonPath: string): string[] {
  return asList(value, jsonPath).map((item, at) => asString(item, `${jsonPath}[${at}]`));
}

export function asString(value: unknown, jsonPath: string): string {
  return typeof value === "string" && value.length > 0 ? value : refuse(jsonPath, "it is not text");
}

export function asCount(value: unknown, jsonPath: string): number {
  const isCount = typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
  return isCount ? value : refuse(jsonPath, "it is not a whole number from 0 on");
}

/** Parses a date or a UTC time into seconds since 1970. Local times are refused, since they differ by machine. */
export function asTime(value: unknown, jsonPath: string): number {
  const text = asString(value, jsonPath);
  const time = /^\d{4}-\d\d-\d\d(T[\d:.]+Z)?$/.test(text) ? Date.parse(text) : Number.NaN;
  const isReal = !Number.isNaN(time) && new Date(time).toISOString().startsWith(text.slice(0, 10));
  return isReal
    ? time / 1000
    : refuse(jsonPath, "it is a day or a time in UTC, such as 2031-05-01 or 2031-05-01T16:00Z");
}

/**
 * Parses "0x" followed by `length` bytes in hexadecimal. An address may be in the mixed case of EIP-55, which is not
 * checked.
 */
export function asHex(value: unknown, jsonPath: string, length: number): Uint8Array {
  const hex = asString(value, jsonPath);
  if (!/^0x[0-9a-fA-F]+$/.test(hex) || hex.length !== 2 + 2 * length)
    refuse(jsonPath, `it is 0x and ${length} bytes in hexadecimal`);
  return decodeHex(hex.slice(2).toLowerCase());
}

export function asHexes(value: unknown, jsonPath: string, length: number): Uint8Array[] {
  return asList(value, jsonPath).map((item) => asHex(item, jsonPath, length));
}

export function refuse(jsonPath: string, what: string, cause?: unknown): never {
  const where = jsonPath === "the file" ? "" : `${jsonPath}: `;
  throw new AttestryError(
    "MALFORMED_TRUST_FILE",
    `The trust file cannot be used: ${where}${what.replace(/\.$/, "")}.`,
    {
      data: { place: jsonPath },
      cause,
    },
  );
}
