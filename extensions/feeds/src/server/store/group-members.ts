/**
 * The members of a group, which is one alarm for many records. Each night shortens a group's list to the records that
 * still differ, so a later export ends their review, and a difference that returns raises a new alarm.
 */
import type { FeedPast } from "./feed-past.ts";
import type { FeedStore, GroupMember, StoredAlarm, StoredNight } from "./feed-store.ts";

type Nights = Pick<FeedPast, "nights">;

/** @param night the night that has shortened the list, if any */
export const memberListOf = (alarm: string, night = ""): string => `members ${alarm} ${night}`;

const findShorteningNight = ({ id }: StoredAlarm, { nights }: Nights): StoredNight | undefined =>
  nights.findLast(({ memberCounts }) => memberCounts?.[id] !== undefined);

/** How many records the list has now. Zero for an alarm without a list. */
export function countMembers(group: StoredAlarm, past: Nights): number {
  if (!group.hasMembers) return 0;
  return findShorteningNight(group, past)?.memberCounts?.[group.id] ?? group.count ?? 0;
}

/** Many missing rows or images point to a truncated export, until a person accepts that the office has withdrawn them. */
export function putsUnderReview({ state, kind, isWithdrawal = false }: StoredAlarm): boolean {
  return state === "accepted" ? isWithdrawal || kind !== "changed" : state === "open" && isWithdrawal;
}

export const countReviewed = (group: StoredAlarm, past: Nights): number =>
  putsUnderReview(group) ? countMembers(group, past) : 0;

/** Undefined if the list is lost. */
export async function readMembers(
  store: Pick<FeedStore, "readListPage">,
  group: StoredAlarm,
  past: Nights,
): Promise<GroupMember[] | undefined> {
  const list = memberListOf(group.id, findShorteningNight(group, past)?.id);
  const count = countMembers(group, past);
  const members: GroupMember[] = [];
  for (let page = 0; members.length < count; page++) {
    const next = await store.readListPage<GroupMember>(list, page);
    if (next === undefined) return undefined;
    members.push(...next);
  }
  return members;
}
