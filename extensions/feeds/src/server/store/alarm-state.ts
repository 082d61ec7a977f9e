/** What has become of an alarm since it was raised. */
import type { FeedPast } from "./feed-past.ts";
import type { StoredAlarm } from "./feed-store.ts";
import { countMembers } from "./group-members.ts";

/** Whether later exports have brought back all that the alarm misses. Nothing is then under review, or left to accept. */
export function isRestored(alarm: StoredAlarm, past: FeedPast): boolean {
  if (alarm.state === "accepted" || !alarm.isLoss) return false;
  return alarm.hasMembers ? countMembers(alarm, past) === 0 : past.goneIds.has(alarm.id);
}
