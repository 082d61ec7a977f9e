/** Which records a group, which is one alarm for many, keeps under review. */
import { type FeedStore, recordKeyOf, type StoredAlarm, type StoredNight } from "./feed-store.ts";

/** Both lists are oldest first. */
export interface FeedPast {
  readonly nights: readonly StoredNight[];
  readonly alarms: readonly StoredAlarm[];
}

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
  const members: string[] = [];
  for (let page = 0; page < pageCount; page++) {
    const numbers = await store.readMembers({ alarm: group.id, night: shortenedBy?.id }, page);
    if (numbers === undefined) return undefined;
    members.push(...numbers);
  }
  if (group.state === "open" || members.length === 0) return members;
  const hashText = await store.loadHasher();
  // Whoever rejects the alarms of a truncated export has decided nothing about what the office has withdrawn.
  const laterAlarms = alarms.filter(
    ({ kind, state, raisedSize }) => raisedSize > group.raisedSize && (kind !== "vanished" || state === "accepted"),
  );
  const alarmedKeys = new Set(laterAlarms.map(({ recordKey }) => recordKey));
  return members.filter((number) => !alarmedKeys.has(recordKeyOf(hashText, feed, number)));
}
