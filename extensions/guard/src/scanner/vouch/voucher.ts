/** A voucher: an application's announcement of a change that it is about to commit (docs/reference/guard-reference.md). */

import { isDeepStrictEqual } from "node:util";
import { AttestryError } from "@attestry/core";
import {
  anyObject,
  exactObject,
  formatProblem,
  looseObject,
  optionalList,
  parseSettings,
  tryParseJson,
  v,
} from "@attestry/core/internal/schema";
import { formatRowKey } from "../state/cells.ts";

export interface Voucher {
  readonly table: string;
  /** The row's key, in the form that `formatRowKey` returns. */
  readonly key: string;
  readonly removed: boolean;
  /** The new values, in JSON's types. */
  readonly values: Readonly<Record<string, unknown>>;
  /** Columns that may get any value. */
  readonly columns: readonly string[];
}

const keyPartSchema = v.union([v.string(), v.pipe(v.number(), v.safeInteger())]);
const keyErrorMessage = "it is not text or a whole number, or a list of those for a key of several columns";

/** Reads the body `{"changes": […]}`. @param tables undefined for any @throws MALFORMED_REQUEST */
export function parseVouchers(body: string, tables: readonly string[] | undefined): Voucher[] {
  const changeSchema = v.pipe(
    exactObject({
      table: tables ? v.picklist(tables, `it is not the name of a guarded table: ${tables.join(", ")}`) : v.string(),
      key: v.message(v.union([keyPartSchema, v.pipe(v.array(keyPartSchema), v.nonEmpty())]), keyErrorMessage),
      removed: v.optional(v.boolean(), false),
      values: v.optional(anyObject, {}),
      columns: optionalList(v.string()),
    }),
    v.check(
      ({ removed, values, columns }) => removed !== Object.keys(values).length + columns.length > 0,
      'a change has either "removed": true, or the new "values" by column and perhaps further "columns"',
    ),
  );
  const { changes } = parseSettings(
    body,
    looseObject({ changes: v.pipe(v.array(changeSchema), v.nonEmpty("it is empty")) }),
    (path, problem) =>
      new AttestryError("MALFORMED_REQUEST", `The body cannot be used: ${formatProblem(path, problem)}`),
  );
  return changes.map((parsedChange) => ({ ...parsedChange, key: formatRowKey([parsedChange.key].flat().map(String)) }));
}

/** Whether the voucher allows the column to get that text. */
export function allowsValue({ values, columns }: Voucher, column: string, text: string | null): boolean {
  return columns.includes(column) || (Object.hasOwn(values, column) && isSameValue(values[column], text));
}

/** Whether a voucher's value (a JSON boolean, number, time or object) equals the text that the source returns. */
function isSameValue(value: unknown, text: string | null): boolean {
  if (value === null || text === null || value === text) return value === text;
  if (typeof value === "boolean") return (value ? ["t", "true", "1"] : ["f", "false", "0"]).includes(text);
  if (typeof value === "number") return text.trim() !== "" && Number(text) === value;
  if (typeof value === "string") return value.endsWith("Z") && parseTimestampMs(value) === parseTimestampMs(text);
  return isDeepStrictEqual(tryParseJson(text, v.unknown()), value);
}

/** Parses a timestamp into milliseconds since 1970; one without a zone counts as UTC. NaN for other text. */
function parseTimestampMs(text: string): number {
  const [, day, time, zone = "Z"] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?)(Z|[+-]\d\d(?::\d\d)?)?$/.exec(text) ?? [];
  return day === undefined ? Number.NaN : Date.parse(`${day}T${time}${zone.length === 3 ? `${zone}:00` : zone}`);
}
