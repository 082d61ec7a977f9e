/** Formats times for the server's JSON. */

/**
 * Converts whole seconds of Unix time to ISO 8601. That format ends with the year 9999, so later times become its last
 * second.
 */
export function isoTime(seconds: number): string {
  return new Date(Math.min(seconds, 253_402_300_799) * 1000).toISOString();
}
