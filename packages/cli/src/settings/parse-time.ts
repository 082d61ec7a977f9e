/** Times in options: ISO 8601, or as this program shows them ("2026-11-22 10:41:03 UTC"). */
import { AttestryError, tidyText } from "@attestry/core";
import { parseDay } from "@attestry/core/internal/time-zone";

const timePattern = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d:?\d\d))?$/;

/**
 * @param secondsIntoDay for a date alone: seconds after its start (UTC)
 * @throws USAGE
 */
export function parseTime(text: string, option: string, secondsIntoDay = 0): Date {
  const [, date = "", time, zone = "Z"] = timePattern.exec(tidyText(text).toUpperCase()) ?? [];
  const day = new Date(`${date}T00:00Z`);
  const parsed = new Date(
    time === undefined ? day.getTime() + secondsIntoDay * 1000 : `${date}T${time}${zone.replace("UTC", "Z")}`,
  );
  // `Date` would read 30 February as a day in March.
  if (!Number.isNaN(parsed.getTime()) && parseDay(date) !== undefined) return parsed;
  throw new AttestryError("USAGE", `${option} takes a time like 2026-11-22 or 2026-11-22T10:30:00Z, not "${text}".`);
}
