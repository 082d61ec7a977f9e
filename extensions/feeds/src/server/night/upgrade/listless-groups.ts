/**
 * A group of version 0.5.0 has no list of its members. It stands for exactly the rows of its kind that it was raised with.
 * Only an export has those rows, so a night must settle such a group, and the store cannot.
 */
import { createHash } from "node:crypto";
import type { FeedPast } from "../../store/feed-past.ts";
import type { StoredAlarm } from "../../store/feed-store.ts";
import type { DifferingRow } from "../classify-difference.ts";
import type { NightContext } from "../night-context.ts";

export const isListlessGroup = ({ count, hasMembers }: StoredAlarm): boolean => count !== undefined && !hasMembers;

/** @param rows all of the night's differences of one kind */
export async function findListlessGroup(
  { hashText }: NightContext,
  knownAlarms: ReadonlyMap<string, StoredAlarm>,
  rows: AsyncIterable<DifferingRow>,
): Promise<StoredAlarm | undefined> {
  if (!knownAlarms.values().some(isListlessGroup)) return undefined;
  const hasher = createHash("sha256");
  for await (const { fingerprint } of rows) hasher.update(fingerprint);
  const group = knownAlarms.get(hashText(hasher.digest("hex")));
  return group?.hasMembers ? undefined : group;
}

/** Whether such a group was accepted since the last night. That asks for an alarm for each of its records. */
export function areSingleAlarmsRequested({ nights, alarms }: FeedPast, kind: StoredAlarm["kind"]): boolean {
  const lastSize = nights.findLast(({ state }) => state === "taken")?.startSize ?? 0;
  return alarms
    .filter(isListlessGroup)
    .some((group) => group.kind === kind && group.state === "accepted" && (group.decidedSize ?? 0) > lastSize);
}
