/** The option `--since` of the commands that revoke a key: the earliest time at which the key may have been lost. */
import { AttestryError } from "@attestry/core";
import { startOfDay } from "@attestry/core/internal/time-zone";
import { parseTime } from "./parse-time.ts";

export const sinceOption = [
  "--since <time>",
  "when the key may have been lost, such as 2026-12-18T16:00Z; earlier entries stay valid (default: now)",
] as const;

/**
 * A time without a zone is the machine's local time. A day alone begins there or in UTC, whichever is earlier: the user
 * may mean either, and too late a start would leave a thief's signatures good.
 * @param timeZone for a day alone; default: the machine's
 * @throws USAGE if the text is not a time, or is in the future
 */
export function parsePastTime(text: string | undefined, option = "--since", timeZone?: string): Date | undefined {
  if (text === undefined) return undefined;
  parseTime(text.slice(0, 10), option); // throws unless the text begins with a day that exists
  const time = new Date(text.length > 10 ? text : Math.min(startOfDay(text, "UTC"), startOfDay(text, timeZone)) * 1000);
  if (time.getTime() >= 0 && time.getTime() <= Date.now()) return time;
  throw new AttestryError("USAGE", `${option} takes a past time such as 2026-12-18T16:00Z, not "${text}".`);
}
