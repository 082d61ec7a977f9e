/**
 * Dates as offices write them: 2008-11-10, 10.11.2008, 11/10/2008. With slashes or dashes, the month's position is inferred from
 * the whole column, or else set in the mapping.
 */

export const dayOrders = ["day-month-year", "month-day-year"] as const;
export type DayOrder = (typeof dayOrders)[number];

/** A date may end in 00:00, which databases add. Any other time of day does not match, since it would be lost. */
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

/** A few cells such as "unknown" do not make a column of dates into text. */
export function areMostlyDays(texts: readonly string[]): boolean {
  const filled = texts.filter((text) => text !== "");
  return filled.length > 0 && filled.filter((text) => areDays([text])).length * 2 >= filled.length;
}

/** Undefined if every date is ambiguous, or the column has both orders. */
export function dayOrderOf(texts: Iterable<string>): DayOrder | undefined {
  const shown = new Set<DayOrder>();
  let isUnclear = false;
  for (const text of texts) {
    const [, first = "", mark, second = ""] = written.exec(text) ?? [];
    if (mark === "." || first.length === 4 || Number(first) === Number(second) || !areDays([text])) continue;
    if (Number(first) > 12) shown.add("day-month-year");
    else if (Number(second) > 12) shown.add("month-day-year");
    else isUnclear = true;
  }
  const [order = "day-month-year"] = shown;
  return isUnclear && shown.size !== 1 ? undefined : order;
}

/** Returns the form 2008-11-10; undefined for an invalid date or a two-digit year, whose century is unknown. */
export function parseDay(text: string, order: DayOrder): string | undefined {
  const [, first = "", mark, second = "", third = ""] = written.exec(text.trim()) ?? [];
  const [year, month, day] =
    first.length === 4
      ? [first, second, third]
      : order === "month-day-year" && mark !== "."
        ? [third, first, second]
        : [third, second, first];
  if (year.length !== 4) return undefined;
  const iso = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const time = Date.parse(`${iso}T00:00:00Z`);
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(iso) ? iso : undefined;
}
