/**
 * Numbers, days and times as an American office writes them, in English or Spanish. Pages, papers and mails all
 * use these functions, so that a receipt reads like the screen. For money, see `register/format-amount.ts`, and
 * for areas `register/land-area.ts`.
 */
import { parseLocalTime, zoneNameAt } from "./time-zone.ts";

/** Who reads a time, and where the office is. */
export interface TimeStyle {
  /** "en" or "es". */
  readonly language: string;
  /** The agency's time zone. Default: UTC. */
  readonly timeZone?: string | undefined;
}

/** The last second of the year 9999. */
const maxSeconds = 253_402_300_799;

/** The American locale of a language. Spain's would write 1.234,50 for 1,234.50. */
export function localeOf(language: string): string {
  return language === "es" ? "es-US" : "en-US";
}

/** "12,345.6" */
export function formatNumber(value: number, language: string, options?: Intl.NumberFormatOptions): string {
  return value.toLocaleString(localeOf(language), options);
}

/** "3 days", or "3 días". @param unit as ECMA-402 names it, such as "day" */
export function formatUnit(value: number, unit: string, language: string, options?: Intl.NumberFormatOptions): string {
  return formatNumber(value, language, { style: "unit", unit, unitDisplay: "long", ...options });
}

/** "December 30, 2026" @param seconds of Unix time */
export function formatDay(seconds: number, style: TimeStyle): string {
  return formatDateParts(seconds, style, { dateStyle: "long" });
}

/** "December 30, 2026 at 3:13:05 PM CST". Seconds count, since they decide the order of recording. */
export function formatTime(seconds: number, style: TimeStyle): string {
  return formatDateParts(seconds, style, { dateStyle: "long", timeStyle: "long" });
}

/** Some parts of a time, as for the axis of a chart. Spaces are plain ones, which every font has. */
export function formatDateParts(
  seconds: number,
  { language, timeZone = "UTC" }: TimeStyle,
  parts: Intl.DateTimeFormatOptions,
): string {
  const format = new Intl.DateTimeFormat(localeOf(language), { ...parts, timeZone });
  return format.format(Math.min(seconds, maxSeconds) * 1000).replaceAll(/\s/g, " ");
}

/**
 * An ISO 8601 month, day, or time, in words. A time without an offset is the agency's.
 * Undefined for any other text. Use it for every text that
 * may be a day: `Date` reads a day as midnight UTC, which in America is the evening before.
 * @param formatInstant writes the text if it is a time
 */
export function formatIsoDate(
  text: string,
  style: TimeStyle,
  formatInstant: typeof formatTime = formatTime,
): string | undefined {
  const [isDate, day, time, offset] = /^\d{4}-\d\d(-\d\d(T[\d:.]+(Z|[+-]\d\d:?\d\d)?)?)?$/.exec(text) ?? [];
  const date = new Date(text);
  if (!isDate || Number.isNaN(date.getTime())) return undefined;
  const seconds = date.getTime() / 1000;
  if (time) {
    const instant = offset ? seconds : parseLocalTime(text, style.timeZone ?? "UTC");
    return Number.isNaN(instant) ? undefined : formatInstant(instant, style);
  }
  if (!date.toISOString().startsWith(text)) return undefined; // February 30
  // A calendar day is the same in every zone.
  const calendarStyle = { language: style.language };
  return day
    ? formatDay(seconds, calendarStyle)
    : formatDateParts(seconds, calendarStyle, { year: "numeric", month: "long" });
}

/** "Central Time": the zone's name in summer and winter alike. */
export function formatTimeZone({ language, timeZone = "UTC" }: TimeStyle): string {
  return zoneNameAt(Date.now() / 1000, timeZone, localeOf(language), timeZone === "UTC" ? "long" : "longGeneric");
}
