/**
 * Calendar days and clock times in a zone of the IANA time zone database. Pages, papers, mails and an office's checks of
 * dates all use these functions, so that they agree on the day. An undefined zone is that of this device.
 */

const secondsPerDay = 86_400;
const formattersByZone = new Map<string, Intl.DateTimeFormat>();

/** What a clock in the zone shows, like 2026-12-28T22:04:00. @param seconds of Unix time */
export function formatLocalTime(seconds: number, zone: string | undefined): string {
  return new Date((Math.floor(seconds) + utcOffsetSecondsAt(seconds, zone)) * 1000).toISOString().slice(0, -5);
}

/** The day in the zone, like 2026-12-28. @param seconds of Unix time */
export function formatLocalDay(seconds: number, zone: string | undefined): string {
  return formatLocalTime(seconds, zone).slice(0, -9);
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

/**
 * When a clock in the zone shows that time, in seconds of Unix time; NaN if the text is no time. A time that occurs
 * twice is the earlier one, and one that the clock skips moves forward by the gap.
 * @param toLocalTimeText like 2026-12-28T22:04, with or without seconds
 */
export function parseLocalTime(localTime: string, zone: string | undefined): number {
  const wallClockSeconds = Date.parse(`${localTime}Z`) / 1000;
  if (Number.isNaN(wallClockSeconds)) return wallClockSeconds;
  const earlierCandidate = wallClockSeconds - utcOffsetSecondsAt(wallClockSeconds - secondsPerDay, zone);
  const laterCandidate = wallClockSeconds - utcOffsetSecondsAt(wallClockSeconds + secondsPerDay, zone);
  return (
    [earlierCandidate, laterCandidate].find((time) => time + utcOffsetSecondsAt(time, zone) === wallClockSeconds) ??
    earlierCandidate
  );
}

/** The first second of a day such as 2026-12-28; NaN if the text is no day. */
export function startOfDay(text: string, zone: string | undefined): number {
  return parseLocalTime(`${text}T00:00`, zone);
}

/** The last second of a day such as 2026-12-28; NaN if the text is no day. */
export function endOfDay(text: string, zone: string | undefined): number {
  const next = new Date(Date.parse(`${text}T00:00Z`) + secondsPerDay * 1000).toJSON() as string | null;
  return next === null ? Number.NaN : parseLocalTime(next.slice(0, -1), zone) - 1;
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

/** Seconds by which the zone is ahead of UTC at that time. */
function utcOffsetSecondsAt(seconds: number, timeZone: string | undefined): number {
  if (timeZone === "UTC") return 0; // spares a command the loading of the zones
  if (timeZone === undefined) return -60 * new Date(seconds * 1000).getTimezoneOffset();
  const format =
    formattersByZone.get(timeZone) ?? new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  formattersByZone.set(timeZone, format);
  const offset = /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(format.format(seconds * 1000));
  const [, sign, hours = 0, minutes = 0, offsetSeconds = 0] = offset ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(offsetSeconds));
}
