/** Formats and parses times in the server's JSON. */
import { parseDay } from "@attestry/core/internal/time-zone";

/**
 * Converts whole seconds of Unix time to ISO 8601. That format ends with the year 9999, so later times become its last
 * second.
 */
export function toIsoTime(seconds: number): string {
  return new Date(Math.min(seconds, 253_402_300_799) * 1000).toISOString();
}

/** As `Date.parse`, but NaN unless the text begins with a day that exists: `Date` reads 30 February as a day in March. */
export function parseIsoTime(text: string): number {
  return parseDay(text.slice(0, 10)) === undefined ? Number.NaN : Date.parse(text);
}
