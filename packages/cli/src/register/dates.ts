/**
 * Dates as offices write them: 2008-11-10, 10.11.2008, 11/10/2008. With slashes, the month's position is inferred from
 * the whole column, or else set in the mapping.
 */

export const dayOrders = ["day-month-year", "month-day-year"] as const;
export type DayOrder = (typeof dayOrders)[number];

/** Databases add midnight; any other time would be lost. */
const written = /^(\d{1,4})([./-])(\d{1,2})\2(\d{2,4})(?:[ T]00:00(?::00(?:\.0+)?)?Z?)?$/;

/** Whether there are non-empty cells and all of them look like dates. @param texts the column's cells */
export function areDays(texts: Iterable<string>): boolean {
  let isAny = false;
  for (const text of texts) {
    if (text === "") continue;
    if (parseDay(text, "day-month-year") === undefined && parseDay(text, "month-day-year") === undefined) return false;
    isAny = true;
  }
  return isAny;
}

/** Undefined if every date is ambiguous. */
export function dayOrderOf(texts: Iterable<string>): DayOrder | undefined {
  let isUnclear = false;
  for (const text of texts) {
    const [, first = "", mark, second = ""] = written.exec(text) ?? [];
    if (mark !== "/" || first.length === 4 || first === second) continue;
    if (Number(first) > 12) return "day-month-year";
    if (Number(second) > 12) return "month-day-year";
    isUnclear = true;
  }
  return isUnclear ? undefined : "day-month-year";
}

/** Returns the form 2008-11-10; undefined for an invalid date or a two-digit year, whose century is unknown. */
export function parseDay(text: string, order: DayOrder): string | undefined {
  const [, first = "", mark, second = "", third = ""] = written.exec(text.trim()) ?? [];
  const [year, month, day] =
    first.length === 4
      ? [first, second, third]
      : order === "month-day-year" && mark === "/"
        ? [third, first, second]
        : [third, second, first];
  if (year.length !== 4) return undefined;
  const iso = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const time = Date.parse(`${iso}T00:00:00Z`);
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(iso) ? iso : undefined;
}
