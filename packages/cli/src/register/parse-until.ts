/**
 * The option `--until` of a record's entries (such as restrictions) and of court orders. A signature cannot be undone,
 * so ambiguous dates such as 01/03/2027 are refused.
 */
import { tidyText } from "@attestry/core";
import { createNotaryClient, type NotaryClientOptions } from "@attestry/core/client";
import { endOfDay, startOfDay } from "@attestry/core/internal/time-zone";
import { parseTime } from "../settings/parse-time.ts";

const isDayAlone = (text: string): boolean => /^\d{4}-\d\d-\d\d$/.test(tidyText(text));

/** The agency's time zone, if it has named one. The notary is asked only if `until` needs a zone. */
export async function fetchZoneFor(
  until: string | undefined,
  notary: NotaryClientOptions,
): Promise<string | undefined> {
  if (until === undefined || !isDayAlone(until)) return undefined;
  return (await createNotaryClient(notary).status()).timeZone;
}

/**
 * When an entry ends, in seconds of Unix time: at the start of the given day in the zone, or at the given time.
 * @throws USAGE
 */
export function parseEntryEnd(text: string, timeZone = "UTC"): number {
  return parseUntil(text, (day) => startOfDay(day, timeZone));
}

/**
 * When an order ends, in seconds of Unix time: at the last second of the given day in the zone, or at the given time.
 * @throws USAGE
 */
export function parseOrderEnd(text: string, timeZone = "UTC"): number {
  return parseUntil(text, (day) => endOfDay(day, timeZone));
}

function parseUntil(text: string, secondsOf: (day: string) => number): number {
  const time = parseTime(text, "--until");
  return isDayAlone(text) ? secondsOf(tidyText(text)) : Math.floor(time.getTime() / 1000);
}
