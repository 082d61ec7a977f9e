/** Formats and parses times in the server's JSON. */

/**
 * Converts whole seconds of Unix time to ISO 8601. That format ends with the year 9999, so later times become its last
 * second.
 */
export function toIsoTime(seconds: number): string {
  return new Date(Math.min(seconds, 253_402_300_799) * 1000).toISOString();
}

/** As `Date.parse`, but NaN unless the text begins with a day that exists: `Date` reads 30 February as a day in March. */
export function parseIsoTime(text: string): number {
  const day = text.slice(0, 10);
  return new Date(`${day}T00:00Z`).toJSON()?.slice(0, 10) === day ? Date.parse(text) : Number.NaN;
}
