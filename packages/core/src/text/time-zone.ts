/**
 * Calendar days and clock times in a zone of the IANA time zone database. Pages, papers, mails and an office's checks of
 * dates all use these functions, so that they agree on the day. An undefined zone is that of this device.
 */

/** What a clock in the zone shows, like 2026-12-28T22:04:00. @param seconds of Unix time */
export function formatLocalTime(seconds: number, zone: string | undefined): string {
  return toZonedTime(seconds, zone).toPlainDateTime().toString();
}

/** The day in the zone, like 2026-12-28. @param seconds of Unix time */
export function formatLocalDay(seconds: number, zone: string | undefined): string {
  return toZonedTime(seconds, zone).toPlainDate().toString();
}

/**
 * A time with its zone, like "2026-12-28 22:04:00 PST". Where the agency's zone is not known, show this in place of a
 * day: the day in UTC may not be the reader's.
 * @param time ISO 8601, or seconds of Unix time
 */
export function formatZonedTime(time: string | number, zone = "UTC"): string {
  const seconds = new Date(typeof time === "number" ? time * 1000 : time).getTime() / 1000;
  if (Number.isNaN(seconds)) return "an unreadable time";
  return `${formatLocalTime(seconds, zone).replace("T", " ")} ${zone === "UTC" ? zone : zoneNameAt(seconds, zone, "en-US")}`;
}

/** Undefined unless the text is a day of the calendar, written like 2026-12-28. */
export function parseDay(text: string): Temporal.PlainDate | undefined {
  return /^\d{4}-\d\d-\d\d$/.test(text) ? parseClockTime(text)?.toPlainDate() : undefined;
}

/**
 * When a clock in the zone shows that time, in seconds of Unix time; NaN if the text is no time. A time that occurs
 * twice is the earlier one, and one that the clock skips moves forward by the gap.
 * @param localTime like 2026-12-28T22:04, with or without seconds
 */
export function parseLocalTime(localTime: string, zone: string | undefined): number {
  return toSeconds(parseClockTime(localTime), zone);
}

/** The first second of a day such as 2026-12-28; NaN if the text is no day. */
export function startOfDay(text: string, zone: string | undefined): number {
  return toSeconds(parseDay(text), zone);
}

/** The last second of a day such as 2026-12-28; NaN if the text is no day. */
export function endOfDay(text: string, zone: string | undefined): number {
  return toSeconds(parseDay(text)?.add({ days: 1 }), zone) - 1;
}

/** The zone's name at that time: "PST" in the short style, "Pacific Standard Time" in the long one. */
export function zoneNameAt(
  seconds: number,
  timeZone: string,
  locale: string,
  style: "short" | "long" | "longGeneric" = "short",
): string {
  const parts = new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: style }).formatToParts(seconds * 1000);
  return parts.find(({ type }) => type === "timeZoneName")?.value ?? timeZone;
}

function parseClockTime(text: string): Temporal.PlainDateTime | undefined {
  try {
    return Temporal.PlainDateTime.from(text);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** With an empty or unknown `TZ`, the clock runs in UTC, and the zone has a name that `Temporal` itself refuses. */
function machineZone(): string {
  const zone = Temporal.Now.timeZoneId();
  return zone === "Etc/Unknown" ? "UTC" : zone;
}

function toZonedTime(seconds: number, zone = machineZone()): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(Math.floor(seconds) * 1000).toZonedDateTimeISO(zone);
}

function toSeconds(time: Temporal.PlainDate | Temporal.PlainDateTime | undefined, zone = machineZone()): number {
  return time === undefined ? Number.NaN : time.toZonedDateTime(zone).epochMilliseconds / 1000;
}
