/**
 * Dates as offices write them: 2008-11-10, 10.11.2008, 11/10/2008. With slashes or dashes, the order of day and month
 * is set in the mapping, or else inferred from the whole column.
 */

export const dayOrders = ["day-month-year", "month-day-year"] as const;
export type DayOrder = (typeof dayOrders)[number];

/** A date may end in midnight, which databases add. Other times stay, unless a day is asked for: see `stripTimeOfDay`. */
const midnightPattern = /[ T](0?0:00(:00(\.0+)?)?(Z|\+00(:?00)?)?|12:00(:00)? ?AM)$/i;
const numericDatePattern = /^(\d{1,4})([./-])(\d{1,2})\2(\d{1,4})$/;
const months = "january february march april may june july august september october november december".split(" ");

/**
 * A date's numbers in the order written, and the separator between them. If the month is given by name, the year comes
 * first.
 */
function datePartsOf(text: string): readonly string[] {
  const day = text.trim().replace(midnightPattern, "");
  const [, ...parts] = numericDatePattern.exec(day) ?? [];
  if (parts.length > 0) return parts;
  const monthNameMatch =
    /^(?<day>\d{1,2})(?:st|nd|rd|th)?[ -](?<month>[a-z]{3,9})\.?,?[ -](?<year>\d{4})$/i.exec(day) ??
    /^(?<month>[a-z]{3,9})\.? (?<day>\d{1,2})(?:st|nd|rd|th)?,? (?<year>\d{4})$/i.exec(day);
  const { year = "", month = "?", day: number = "" } = monthNameMatch?.groups ?? {};
  const monthIndex = months.findIndex((name) => name.startsWith(month.toLowerCase()));
  return monthIndex < 0 ? [] : [year, "-", String(monthIndex + 1), number];
}

/** A time in UTC does not match, since the office's day may be another one. */
const timeOfDayPattern =
  /(?<=\d)(,? |T)([01]?\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d+)?)?( ?[AP]M| ?[+-](?!00:?00|00$)\d\d(:?\d\d)?)?$/i;

/** The day of a date that may have a time of day. */
export function stripTimeOfDay(text: string): string {
  return text.trim().replace(timeOfDayPattern, "");
}

/**
 * Whether this is the earliest date of .NET, SQL Server, or Access and Excel. Their exports write it in place of an
 * unknown date.
 */
export function isPlaceholderDate(day: string): boolean {
  return ["0001-01-01", "1753-01-01", "1899-12-30"].includes(day);
}

/** The same for a date that cannot really be that early. SQL Server and Excel write these two days for an empty date. */
export function isEmptyDate(day: string): boolean {
  return isPlaceholderDate(day) || day === "1900-01-01" || day === "1899-12-31";
}

/** Whether there are non-empty cells and all of them look like dates. @param texts the column's cells */
export function areDates(texts: Iterable<string>): boolean {
  let hasAnyDate = false;
  for (const text of texts) {
    if (text === "") continue;
    if (parseDay(text, "day-month-year") === undefined && parseDay(text, "month-day-year") === undefined) return false;
    hasAnyDate = true;
  }
  return hasAnyDate;
}

/**
 * Whether the column should be read as dates. At least half of the cells with digits must be dates. Cells without
 * digits, such as "unknown", are ignored unless they have many different texts. A column with times of day stays text,
 * so that the times are not lost.
 */
export function areMostlyDates(texts: readonly string[]): boolean {
  const textsWithDigits = texts.filter((text) => /\d/.test(text));
  const nonDates = textsWithDigits.filter((text) => !areDates([text]));
  const hasTimes = nonDates.some((text) => /\d[ T]\d{1,2}:\d\d/.test(text));
  const words = new Set(texts.filter((text) => !/\d/.test(text)));
  return (
    textsWithDigits.length > 0 &&
    nonDates.length * 2 <= textsWithDigits.length &&
    !hasTimes &&
    words.size <= Math.max(3, textsWithDigits.length)
  );
}

/** Infers the order of day and month. Undefined if some date is ambiguous, and the others show no order or both. */
export function inferDayOrder(texts: Iterable<string>): DayOrder | undefined {
  const observedOrders = new Set<DayOrder>();
  let isAmbiguous = false;
  for (const text of texts) {
    const [first = "", separator, second = ""] = datePartsOf(text);
    if (separator === "." || first.length === 4 || Number(first) === Number(second) || !areDates([text])) continue;
    if (Number(first) > 12) observedOrders.add("day-month-year");
    else if (Number(second) > 12) observedOrders.add("month-day-year");
    else isAmbiguous = true;
  }
  const [order = "day-month-year"] = observedOrders;
  return isAmbiguous && observedOrders.size !== 1 ? undefined : order;
}

/** Returns the form 2008-11-10; undefined for an invalid date or a two-digit year, whose century is unknown. */
export function parseDay(text: string, order: DayOrder): string | undefined {
  const [first = "", separator, second = "", third = ""] = datePartsOf(text);
  let year = third;
  let month = second;
  let day = first;
  if (first.length === 4) [year, month, day] = [first, second, third];
  else if (order === "month-day-year" && separator !== ".") [year, month, day] = [third, first, second];
  if (year.length !== 4) return undefined;
  const iso = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  if (iso < "1000" && !isPlaceholderDate(iso)) return undefined;
  const time = Date.parse(`${iso}T00:00:00Z`);
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(iso) ? iso : undefined;
}
