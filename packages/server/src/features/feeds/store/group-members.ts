/** Which records a group, which is one alarm for many, keeps under review. */
import type { FeedPast } from "./feed-past.ts";
import { type FeedStore, recordKeyOf, type StoredAlarm } from "./feed-store.ts";

/** Their numbers. Undefined if the list is lost. */
export async function readReviewedMembers(
  store: Pick<FeedStore, "readMembers" | "loadHasher">,
  feed: string,
  group: StoredAlarm,
  { nights, alarms }: FeedPast,
): Promise<string[] | undefined> {
  if (group.memberPages === undefined || group.state === "rejected") return [];
  const shortenedBy = nights.findLast(({ memberPages }) => memberPages?.[group.id] !== undefined);
  const pageCount = shortenedBy?.memberPages?.[group.id] ?? group.memberPages;
  const wantedCount = group.state === "open" ? (group.withdrawnCount ?? 0) : Number.POSITIVE_INFINITY;
  const members: string[] = [];
  for (let page = 0; page < pageCount && members.length < wantedCount; page++) {
    const numbers = await store.readMembers({ alarm: group.id, night: shortenedBy?.id }, page);
    if (numbers === undefined) return undefined;
    members.push(...numbers);
  }
  if (group.state === "open" || members.length === 0) return members.slice(0, wantedCount);
  const hashText = await store.loadHasher();
  // Whoever rejects the alarms of a truncated export has decided nothing about what the office has withdrawn.
  const settles = ({ kind, state }: StoredAlarm): boolean =>
    kind !== "vanished" || group.kind === "vanished" || state === "accepted";
  const laterAlarms = alarms.filter((alarm) => alarm.raisedSize > group.raisedSize && settles(alarm));
  const alarmedKeys = new Set(laterAlarms.map(({ recordKey }) => recordKey));
  return members.filter((number) => !alarmedKeys.has(recordKeyOf(hashText, feed, number)));
}
