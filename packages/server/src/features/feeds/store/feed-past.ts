/** A feed's nights and alarms, and what later nights have shown about earlier alarms. */
import type { FeedStore, StoredAlarm, StoredNight } from "./feed-store.ts";

/** Both lists are oldest first. */
export interface FeedPast {
  readonly nights: readonly StoredNight[];
  readonly alarms: readonly StoredAlarm[];
}

export async function readFeedPast(
  store: Pick<FeedStore, "listNights" | "listAlarms">,
  feed: string,
): Promise<FeedPast> {
  return { nights: await store.listNights(feed), alarms: await store.listAlarms(feed) };
}

/** The alarms whose differences have gone away, and have not come back. */
export function listGoneAlarmIds({ nights }: Pick<FeedPast, "nights">): Set<string> {
  const isGoneById = new Map(nights.flatMap(({ goneByAlarm }) => Object.entries<boolean>(goneByAlarm ?? {})));
  return new Set(isGoneById.keys().filter((id) => isGoneById.get(id)));
}

/** Whether a later export has brought back all that an open alarm misses. Its record is then under review no more. */
export const isRestored = ({ id, state, isLoss = false }: StoredAlarm, goneIds: ReadonlySet<string>): boolean =>
  state === "open" && isLoss && goneIds.has(id);
