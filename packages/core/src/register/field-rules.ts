/**
 * The types and checks of a register's fields: the member `fields` of a rule file (docs/format/register.md). A step has
 * only the hashes of its values, so the notary checks a value when it arrives, and the engine checks only that the
 * field is set.
 */

import { checkJson, exactObject, orUndefined, v } from "../json/json-schema.ts";
import { formatLocalDay } from "../text/time-zone.ts";
import {
  checkStates,
  flagSchema,
  minIntegerSchema,
  namedMembersSchema,
  nameListSchema,
  rulesError,
} from "./rule-schemas.ts";

const fieldTypes = ["text", "date", "time", "number", "choice"] as const;

export interface FieldRule {
  readonly type: (typeof fieldTypes)[number];
  /** The allowed values of a field of type `choice`. */
  readonly of: readonly string[];
  /** The states that a record cannot enter without this field. */
  readonly required: readonly string[];
  /** Whether a date or a time must not be in the future. */
  readonly past: boolean;
  /** An application is flagged as late if it arrives more than this many days after the date in the field. */
  readonly late: number | undefined;
}

export type FieldProblem = "date" | "time" | "future" | "number" | "choice" | "empty";

const fieldRuleSchema = v.pipe(
  exactObject({
    type: v.nullish(v.picklist(fieldTypes), "text"),
    of: nameListSchema,
    required: nameListSchema,
    past: flagSchema,
    late: orUndefined(minIntegerSchema(1)),
  }),
  v.check(({ type, of }) => (type === "choice") === of.length > 0, `a choice, and nothing else, lists values in "of"`),
  v.check(
    ({ type, past, late }) => type === "date" || ((!past || type === "time") && late === undefined),
    `"past" and "late" are for dates`,
  ),
);

/** @throws MALFORMED_RULES */
export function parseFieldRules(value: unknown, states: readonly string[]): Readonly<Record<string, FieldRule>> {
  const { fields } = checkJson(
    { fields: value },
    exactObject({ fields: namedMembersSchema(fieldRuleSchema) }),
    rulesError,
  );
  for (const [name, { required }] of Object.entries(fields)) checkStates(required, `fields.${name}.required`, states);
  return fields;
}

/** Whether the text is a day of the calendar, written like 2026-12-25. */
export function isDay(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && new Date(`${text}T00:00:00Z`).toJSON()?.startsWith(text) === true;
}

/** Whether the text is a local time with its offset from UTC (RFC 3339 §5.6), like 2026-12-25T14:05:00-08:00. */
function isTime(text: string): boolean {
  return isDay(text.slice(0, 10)) && /^.{10}T([01]\d|2[0-3])(:[0-5]\d){2}(Z|[+-](0\d|1[0-4]):[0-5]\d)$/.test(text);
}

/** Seconds by which a sender's clock may be ahead. */
const maxClockSkewSeconds = 300;

/** Case is ignored, and an initial is enough if only one value has it: other systems write "Female" or "F". */
function isChoice(allowedValues: readonly string[], value: string): boolean {
  const choices = allowedValues.map((choice) => choice.toLowerCase());
  const input = value.toLowerCase();
  return choices.includes(input) || choices.filter((choice) => choice[0] === input).length === 1;
}

/** Seconds by which the earliest time zone is ahead of UTC. */
const maxZoneOffsetSeconds = 14 * 3600;

/**
 * Returns the problem with a value; undefined if it is valid.
 * @param now seconds of Unix time
 * @param zone the office's time zone; without it, a day is in the future only if it has begun nowhere
 */
export function findFieldProblem(
  { type, of, past }: FieldRule,
  value: string,
  now: number,
  zone?: string,
): FieldProblem | undefined {
  if (type === "choice") return isChoice(of, value) ? undefined : "choice";
  if (type === "number") return /^-?\d{1,15}(\.\d{1,15})?$/.test(value) ? undefined : "number";
  if (type === "text") return value.trim() === "" ? "empty" : undefined;
  if (type === "time") {
    if (!isTime(value)) return "time";
    return past && Date.parse(value) / 1000 > now + maxClockSkewSeconds ? "future" : undefined;
  }
  if (!isDay(value)) return "date";
  if (!past) return undefined;
  const today = zone === undefined ? formatLocalDay(now + maxZoneOffsetSeconds, "UTC") : formatLocalDay(now, zone);
  return value > today ? "future" : undefined;
}

/** The problem as the end of a sentence that begins with the field's name. It does not quote the value. */
export function describeFieldProblem({ of }: FieldRule, problem: FieldProblem): string {
  return {
    date: "is not a day of the calendar; write it like 2026-11-02",
    time: "is not a time with its offset from UTC; write it like 2026-11-02T14:05:00-08:00",
    future: "is in the future",
    number: "is not a number; write it like 3250 or 3.25",
    choice: `must be one of ${of.join(", ")}`,
    empty: "is empty",
  }[problem];
}
