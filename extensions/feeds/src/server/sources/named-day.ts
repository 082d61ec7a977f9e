/** Reads the day in a file's name, such as `D2026120101id.29` or `12-01-2026cfn.txt`. */

import { startOfDay } from "@attestry/core/internal/time-zone";
import { msPerDay } from "@attestry/core/internal/units";
import type { DayOrder } from "@attestry/intake/feed";

type Reading = readonly [year: string, month: string, day: string];

/** An earlier year of two digits is more likely a part of a serial number. */
const firstShortYear = 2015;
const monthNames = "january february march april may june july august september october november december".split(" ");
const monthPattern = `(${monthNames.flatMap((name) => [name, name.slice(0, 3)]).join("|")}|sept)`;
const withMonthName = ({ source }: RegExp): RegExp => new RegExp(source.replace("MONTH", monthPattern), "gi");
const yearMonthDay = withMonthName(/(?<!\d)(\d{4})[-_. ]?MONTH[-_. ]?(\d\d?)(?!\d)/);
const dayMonthYear = withMonthName(/(?<!\d)(\d\d?)[-_. ]?MONTH[-_. ]?(\d{4})(?:\d{4}|\d{6})?(?!\d)/);
/** In `15DEC26-2030`, the month belongs to the digits before it, and the last ones are a time. */
const monthDayYear = withMonthName(/(?<!\d)MONTH[-_. ]?(\d\d?),?[-_. ]?(\d{4})(?!\d)/);
const monthBetween = withMonthName(/(?<!\d)(\d\d?)[-_. ]?MONTH[-_. ]?(\d\d)(?!\d)/);
const monthDayShortYear = withMonthName(/(?<!\d)MONTH[-_. ]?(\d\d?)[-_. ](\d\d)(?!\d)/);

function toDay([year, writtenMonth, day]: Reading): string | undefined {
  const month = String(monthNames.findIndex((name) => name.startsWith(writtenMonth.toLowerCase())) + 1 || writtenMonth);
  const text = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  return /^(19|20)\d\d-/.test(text) && startOfDay(text, "UTC") > 0 ? text : undefined;
}

/**
 * A year of four digits shows by itself where it stands. Of the two readings of six digits, the later one counts that is
 * at most a year ahead.
 * @returns such as `2026-12-01`
 */
export function findNamedDay(name: string, dayOrder: DayOrder | undefined, nowMs: number): string | undefined {
  const yearLast = (first: string, second: string, year: string): Reading =>
    dayOrder === "day-month-year" ? [year, second, first] : [year, first, second];
  const readAll = (pattern: RegExp, read: (a: string, b: string, c: string) => Reading[]): string[] =>
    [...name.matchAll(pattern)].flatMap(([, a = "", b = "", c = ""]) =>
      read(a, b, c).flatMap((day) => toDay(day) ?? []),
    );
  const [day] = [
    ...readAll(/(?<!\d)(?=(\d{4})[-_./ ](\d\d?)[-_./ ](\d\d?))/g, (...parts) => [parts]),
    ...readAll(/(?<!\d)(\d{4})(\d\d)(\d\d)/g, (...parts) => [parts]),
    ...readAll(/(?<!\d)(?=(\d\d?)[-_. ](\d\d?)[-_. ](\d{4}))/g, (...parts) => [yearLast(...parts)]),
    ...readAll(/(?<!\d)(\d\d)(\d\d)(\d{4})/g, (...parts) => [yearLast(...parts)]),
    ...readAll(yearMonthDay, (...parts) => [parts]),
    ...readAll(dayMonthYear, (day, month, year) => [[year, month, day]]),
  ];
  if (day !== undefined) return day;
  const isPlausible = (reading: string): boolean =>
    reading >= String(firstShortYear) && Date.parse(reading) <= nowMs + 366 * msPerDay;
  // The first form that fits decides, since a time of day that follows may look like a later form.
  const forms = [
    readAll(monthDayYear, (month, day, year) => [[year, month, day]]),
    [
      ...readAll(monthBetween, (day, month, year) => [[`20${year}`, month, day]]),
      ...readAll(monthDayShortYear, (month, day, year) => [[`20${year}`, month, day]]),
    ],
    readAll(/(?<!\d[-.]?)(?!\d\d.\d\d)(\d\d?)[-.](\d\d?)[-.](\d\d)(?![-.]?\d)/g, (a, b, c) => [
      yearLast(a, b, `20${c}`),
    ]),
    readAll(/(?<!\d)(\d\d)[-_.]?(\d\d)[-_.]?(\d\d)(?!\d)/g, (a, b, c) => [[`20${a}`, b, c], yearLast(a, b, `20${c}`)]),
    readAll(/(?<!\d)(\d\d?)[-_.](\d\d?)[-_.](\d\d)(?!\d)/g, (a, b, c) => [yearLast(a, b, `20${c}`)]),
    // With a time of day. Ten digits that begin with 1 are Unix time.
    readAll(/(?<!\d)([2-9]\d)(\d\d)(\d\d)[0-2]\d(?:[0-5]\d){1,2}(?!\d)/g, (a, b, c) => [[`20${a}`, b, c]]),
  ];
  return forms.flatMap((readings) => readings.filter(isPlausible).sort().slice(-1))[0];
}

/** What the names of one job's nights have in common. */
export const withoutDigits = (name: string): string => name.replace(/\d+/g, "*");
