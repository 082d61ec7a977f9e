/** The key of the record that a single alarm is about. */
import { type FeedStore, recordKeyOf, type StoredAlarm } from "./feed-store.ts";

/** An alarm that lacks `recordKey` has its record only in its details. Undefined if those are lost, and for a group. */
export async function findRecordKey(
  store: Pick<FeedStore, "readAlarmDetails" | "loadHasher">,
  feed: string,
  { id, recordKey }: StoredAlarm,
): Promise<string | undefined> {
  if (recordKey !== undefined) return recordKey;
  const number = (await store.readAlarmDetails(id))?.number;
  return number === undefined ? undefined : recordKeyOf(await store.loadHasher(), feed, number);
}
