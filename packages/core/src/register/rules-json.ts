/** Parses the members of a rule file strictly; each error names the JSON path. */
import { AttestryError } from "../errors.ts";
import { repeatedMember } from "../json.ts";
import { isAllSeen } from "../unseen.ts";
import type { Party } from "./record.ts";

const maxLength = 1024 * 1024;

export function refuseRules(jsonPath: string, what: string, cause?: unknown): never {
  throw new AttestryError("MALFORMED_RULES", `The rule file cannot be used: ${jsonPath}: ${what}.`, {
    data: { place: jsonPath },
    cause,
  });
}

export function parseJson(text: string): unknown {
  if (text.length > maxLength) refuseRules("the file", `it is longer than ${maxLength} characters`);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    refuseRules("the file", "it is not JSON", cause);
  }
  const repeated = repeatedMember(text);
  if (repeated !== undefined) refuseRules("the file", `an object in it has the member "${repeated}" twice`);
  return value;
}

/** An object with no other members than these. */
export function asObject(value: unknown, jsonPath: string, members: readonly string[]): Record<string, unknown> {
  const object = asAnyObject(value, jsonPath);
  const unknown = Object.keys(object).find((member) => !members.includes(member));
  if (unknown !== undefined) refuseRules(jsonPath, `"${unknown}" is not a known member; use ${members.join(", ")}`);
  return object;
}

/** An object whose member names are chosen by the rule file's author, such as the names of steps. */
export function asTable<T>(
  value: unknown,
  jsonPath: string,
  parse: (value: unknown, jsonPath: string) => T,
): Readonly<Record<string, T>> {
  // No prototype, so that looking up a name such as "constructor" finds only what the file defines.
  const table: Record<string, T> = Object.create(null);
  for (const [name, item] of Object.entries(asAnyObject(value ?? {}, jsonPath)))
    table[asName(name, jsonPath)] = parse(item, `${jsonPath}.${name}`);
  return table;
}

function asAnyObject(value: unknown, jsonPath: string): Record<string, unknown> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) refuseRules(jsonPath, "it is not an object");
  return value as Record<string, unknown>;
}

/** Defaults to an empty list. */
export function asList(value: unknown, jsonPath: string): readonly unknown[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : refuseRules(jsonPath, "it is not a list");
}

export function asText(value: unknown, jsonPath: string): string {
  if (typeof value === "string" && value.length > 0 && value.length <= 128 && isAllSeen(value)) return value;
  return refuseRules(jsonPath, "it is not text of 1 to 128 visible characters");
}

/** A name that programs and people type: lower-case letters, digits, hyphens, and inner spaces. */
export function asName<T extends string = string>(value: unknown, jsonPath: string, among?: readonly T[]): T {
  if (among !== undefined && !among.some((one) => one === value))
    refuseRules(jsonPath, `it must be one of ${among.join(", ")}`);
  if (typeof value === "string" && value.length <= 64 && /^[a-z0-9]+([- ][a-z0-9]+)*$/.test(value)) return value as T;
  return refuseRules(jsonPath, "a name has lower-case letters, digits, hyphens and single spaces, at most 64 in all");
}

/** A list of unique names. */
export function asNames(value: unknown, jsonPath: string): readonly string[] {
  const names = asList(value, jsonPath).map((name, at) => asName(name, `${jsonPath}[${at}]`));
  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  return repeated === undefined ? names : refuseRules(jsonPath, `"${repeated}" is listed twice`);
}

export function asNumber(value: unknown, jsonPath: string, least: number): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= least && value <= 100_000) return value;
  return refuseRules(jsonPath, `it is not a whole number from ${least} to 100000`);
}

export function asFlag(value: unknown, jsonPath: string): boolean {
  if (value === undefined || typeof value === "boolean") return value === true;
  return refuseRules(jsonPath, "it is neither true nor false");
}

export function asParty(jsonPath: string): (value: unknown) => Party {
  return (value) =>
    typeof value === "string" && /^[0-9a-f]{64}$/.test(value)
      ? value
      : refuseRules(jsonPath, "a key's thumbprint has 64 lower-case hexadecimal digits");
}

/** The origin of a web page, as browsers write it. */
export function asOrigin(value: unknown, jsonPath: string): string {
  if (typeof value === "string" && URL.canParse(value)) {
    const { origin, protocol, hostname } = new URL(value);
    if (origin === value && (protocol === "https:" || hostname === "localhost")) return value;
  }
  return refuseRules(jsonPath, "it is not the origin of a page, like https://titles.example.gov");
}
