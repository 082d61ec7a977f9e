/** The settings that all ledgers share: the schedule, and an address. */
import { AttestryError } from "@attestry/core";
import type { Schedule } from "./ledger-config.ts";

/** This gives some 1,400 anchors on a busy day. On a consortium's own chain they cost only storage. */
export const defaultSchedule: Schedule = { everyMs: 60_000, everyEntries: 1_000_000 };

export function scheduleOf({ everyMs, everyEntries }: Partial<Schedule>): Schedule {
  return { everyMs: everyMs ?? defaultSchedule.everyMs, everyEntries: everyEntries ?? defaultSchedule.everyEntries };
}

/** @throws USAGE for an invalid address */
export function hostOf(text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol)) return url.host;
  throw new AttestryError("USAGE", `"${text}" is not an address like https://node.example.gov.`);
}
