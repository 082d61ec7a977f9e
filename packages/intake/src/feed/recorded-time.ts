/** Reads when a recording was made, as cameras' systems write it. */
import { parseLocalTime } from "@attestry/core/internal/time-zone";
import { type DayFormat, readDay } from "../table/cells/date-pattern.ts";
import type { DayOrder } from "../table/cells/parse-day.ts";

/** Hours from UTC. */
const zoneOffsets: Readonly<Record<string, number>> = {
  Z: 0,
  UTC: 0,
  GMT: 0,
  EST: -5,
  EDT: -4,
  CST: -6,
  CDT: -5,
  MST: -7,
  MDT: -6,
  PST: -8,
  PDT: -7,
  AKST: -9,
  AKDT: -8,
  HST: -10,
};

const timePattern =
  /^(?<date>.+?)(?:(?:T|,? )(?<hour>\d\d?):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d)(?:\.\d+)?)? ?(?<half>[AP]M)? ?(?<zone>[A-Z]{1,4}|[+-][01]\d:?[0-5]\d)?)?$/i;

/** NaN for a zone that is not known. */
function offsetSecondsOf(zone: string): number {
  if (!/^[+-]/.test(zone)) return (zoneOffsets[zone.toUpperCase()] ?? Number.NaN) * 3600;
  return (zone.startsWith("-") ? -1 : 1) * (Number(zone.slice(1, 3)) * 3600 + Number(zone.slice(-2)) * 60);
}

/**
 * Returns ISO 8601 in UTC, or undefined if the text is no time. A day without a time gives its start.
 * @param timeZone for a time that names none
 */
export function parseRecordedTime(
  text: string,
  format: DayFormat | DayOrder,
  timeZone: string | undefined,
): string | undefined {
  const { date = "", hour = "0", minute = "00", second = "00", half, zone } = timePattern.exec(text)?.groups ?? {};
  const day = readDay(date, typeof format === "string" ? { order: format } : format);
  if (day === undefined || Number(hour) > (half === undefined ? 23 : 12)) return undefined;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half.toUpperCase() === "PM" ? 12 : 0);
  const clockTime = `${day}T${String(hours).padStart(2, "0")}:${minute}:${second}`;
  const seconds =
    zone === undefined
      ? parseLocalTime(clockTime, timeZone)
      : Date.parse(`${clockTime}Z`) / 1000 - offsetSecondsOf(zone);
  return Number.isNaN(seconds) ? undefined : new Date(seconds * 1000).toISOString();
}
