/** Comparisons of a record's dates: the member `comparisons` of a profile (docs/format/register.md). */
import { exactObject, type Schema, v, wholeNumber } from "../../json/json-schema.ts";
import type { Rules } from "../register-rules.ts";
import { labelSchema, namedMembersSchema } from "../rule-schemas.ts";
import { localizedTextSchema } from "./profile-schemas.ts";
import type { Comparison, Period } from "./register-profile.ts";

const periodSchema = exactObject({
  years: v.optional(wholeNumber(0, 200), 0),
  days: v.optional(wholeNumber(0, 100_000), 0),
});

export const comparisonsSchema: Schema<Readonly<Record<string, Comparison>>> = namedMembersSchema(
  exactObject({
    earlier: labelSchema,
    later: labelSchema,
    atLeast: v.optional(periodSchema),
    atMost: v.optional(periodSchema),
    otherwise: v.picklist(["refuse", "ask", "allow"]),
    text: localizedTextSchema(256),
  }),
);

/** The state of an operand like "state licensed", which stands for the day on which a record entered it. */
export function stateOfOperand(operand: string): string | undefined {
  return /^state (.+)$/.exec(operand)?.[1];
}

export function isDateOperand({ fields, states }: Rules, operand: string): boolean {
  const state = stateOfOperand(operand);
  return state === undefined ? fields[operand]?.type === "date" : states.includes(state);
}

/** Milliseconds. In a common year, the anniversary of February 29 is March 1. */
function addPeriod(day: string, { years, days }: Period = { years: 0, days: 0 }): number {
  const date = new Date(day);
  return date.setUTCFullYear(date.getUTCFullYear() + years, date.getUTCMonth(), date.getUTCDate() + days);
}

/** Both limits are inclusive. The days are written like 2026-12-25. */
export function isComparisonMet({ atLeast, atMost }: Comparison, earlierDay: string, laterDay: string): boolean {
  const later = Date.parse(laterDay);
  return later >= addPeriod(earlierDay, atLeast) && (atMost === undefined || later <= addPeriod(earlierDay, atMost));
}
