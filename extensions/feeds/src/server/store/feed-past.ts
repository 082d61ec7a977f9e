/** A feed's nights and alarms, and what later nights have shown about earlier alarms. */
import type { FeedStore, StoredAlarm, StoredNight } from "./feed-store.ts";

/** Both lists are oldest first. */
export interface FeedPast {
  readonly nights: readonly StoredNight[];
  readonly alarms: readonly StoredAlarm[];
  /** The alarms without a list whose differences have gone away, and have not come back. */
  readonly goneIds: ReadonlySet<string>;
}

export async function readFeedPast(
  store: Pick<FeedStore, "listNights" | "listAlarms">,
  feed: string,
): Promise<FeedPast> {
  const nights = await store.listNights(feed);
  const isGoneById = new Map(nights.flatMap(({ goneByAlarm }) => Object.entries<boolean>(goneByAlarm ?? {})));
  const goneIds = new Set(isGoneById.keys().filter((id) => isGoneById.get(id)));
  return { nights, alarms: await store.listAlarms(feed), goneIds };
}
