/** Reads a time of RFC 3339. */

const timePattern = /^\s*(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,3})\d*)?(Z|[+-]\d\d:\d\d)?\s*$/;

/**
 * Milliseconds of Unix time. A time without a zone is in UTC. `Date.parse` alone would make a track's table depend on
 * the verifier's browser and time zone.
 */
export function parseUtcTime(text: string): number | undefined {
  const [, wholeSeconds, fraction = "", zone = "Z"] = timePattern.exec(text) ?? [];
  const time =
    wholeSeconds === undefined ? Number.NaN : Date.parse(`${wholeSeconds}.${fraction.padEnd(3, "0")}${zone}`);
  return Number.isNaN(time) ? undefined : time;
}
