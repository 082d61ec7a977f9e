/** A voucher: an application's announcement of a change that it is about to commit (docs/guard.md). */
import { isDeepStrictEqual } from "node:util";
import { AttestryError } from "@attestry/core";
import { keyText } from "../state/cells.ts";

export interface Voucher {
  readonly table: string;
  /** The row's key, in the form that `keyText` returns. */
  readonly key: string;
  readonly removed: boolean;
  /** The new values, in JSON's types. */
  readonly values: Readonly<Record<string, unknown>>;
  /** Columns that may get any value. */
  readonly columns: readonly string[];
}

const members = ["table", "key", "removed", "values", "columns"];

/** Reads the body `{"changes": […]}`. @throws MALFORMED_REQUEST */
export function parseVouchers(body: string, tables: readonly string[]): Voucher[] {
  let changes: unknown;
  try {
    changes = JSON.parse(body).changes;
  } catch {
    throw wrong("The body is not a JSON object.");
  }
  if (!Array.isArray(changes) || changes.length === 0) throw wrong('The body needs a list "changes".');
  return changes.map((change) => parseVoucher(change, tables));
}

function parseVoucher(change: unknown, tables: readonly string[]): Voucher {
  if (!isObject(change) || !Object.keys(change).every((name) => members.includes(name)))
    throw wrong(`A change is an object with these members only: ${members.join(", ")}.`);
  const { table, key, removed = false, values = {}, columns = [] } = change;
  if (typeof table !== "string" || !tables.includes(table))
    throw wrong(`A change needs the name of a guarded table: ${tables.join(", ")}.`);
  const parts: unknown[] = Array.isArray(key) ? key : [key];
  if (parts.length === 0 || !parts.every((part) => typeof part === "string" || Number.isSafeInteger(part)))
    throw wrong("A change's key is text or a whole number, or a list of those for a key of several columns.");
  const isNames = Array.isArray(columns) && columns.every((name) => typeof name === "string");
  if (
    typeof removed !== "boolean" ||
    !isObject(values) ||
    !isNames ||
    removed === Object.keys(values).length + columns.length > 0
  )
    throw wrong('A change has either "removed": true, or the new "values" by column and perhaps further "columns".');
  return { table, key: keyText(parts.map(String)), removed, values, columns };
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function wrong(message: string): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", message);
}

/** Whether the voucher allows the column to get that text. */
export function allows({ values, columns }: Voucher, column: string, text: string | null): boolean {
  return columns.includes(column) || (Object.hasOwn(values, column) && isSame(values[column], text));
}

/** Whether a voucher's value (a JSON boolean, number, time or object) equals the text that the source returns. */
function isSame(value: unknown, text: string | null): boolean {
  if (value === null || text === null || value === text) return value === text;
  if (typeof value === "boolean") return (value ? ["t", "true", "1"] : ["f", "false", "0"]).includes(text);
  if (typeof value === "number") return text.trim() !== "" && Number(text) === value;
  if (typeof value === "string") return value.endsWith("Z") && instantOf(value) === instantOf(text);
  try {
    return isDeepStrictEqual(JSON.parse(text), value);
  } catch {
    return false; // harmless: probe
  }
}

/** Parses a timestamp into milliseconds since 1970; one without a zone counts as UTC. NaN for other text. */
function instantOf(text: string): number {
  const [, day, time, zone = "Z"] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?)(Z|[+-]\d\d(?::\d\d)?)?$/.exec(text) ?? [];
  return day === undefined ? Number.NaN : Date.parse(`${day}T${time}${zone.length === 3 ? `${zone}:00` : zone}`);
}
