/** The accepted groups whose records still wait for an export, and the exports that are taken again for them. */
import type { FeedPast } from "./feed-past.ts";
import type { StoredAlarm, StoredNight } from "./feed-store.ts";
import { countMembers } from "./group-members.ts";

type Past = Pick<FeedPast, "nights" | "alarms">;

export const listAwaitedGroups = (past: Past): StoredAlarm[] =>
  past.alarms.filter((alarm) => alarm.state === "accepted" && countMembers(alarm, past) > 0);

export const findLastDecidedSize = (past: Past): number =>
  Math.max(0, ...listAwaitedGroups(past).map(({ decidedSize = 0 }) => decidedSize));

const knewOf = ({ lastDecidedSize = 0 }: StoredNight, { decidedSize = 0 }: StoredAlarm): boolean =>
  lastDecidedSize >= decidedSize;

/** Whether the night has ended without knowing of an acceptance, so that its export counts anew if it comes again. */
export const precedesAcceptance = (night: StoredNight, past: Past): boolean =>
  night.state !== "running" && listAwaitedGroups(past).some((group) => !knewOf(night, group));

/** The nights that had this one's tables, and had ended before an acceptance. So its export is taken again for that. */
export const listRepeatedNights = (night: StoredNight, past: Past): StoredNight[] =>
  past.nights.filter(
    (other) =>
      other.tablesDigest === night.tablesDigest &&
      other.definition === night.definition &&
      precedesAcceptance(other, past),
  );

/**
 * The signatures of the exports in a folder that are due again. For each group, that is the last export that had its
 * differences, and then the one that raised it.
 */
export function listSignaturesToRepeat(past: Past): Set<string> {
  const ended = past.nights.filter(({ state }) => state !== "running");
  return new Set(
    listAwaitedGroups(past).flatMap((group) => {
      const isDue = (signature: string | undefined): boolean =>
        signature !== undefined && !ended.some((night) => night.signature === signature && knewOf(night, group));
      const last = ended.findLast(({ groupIds }) => groupIds?.includes(group.id));
      const first = past.nights.find(({ id }) => id === group.night);
      return [last?.signature, first?.signature].find(isDue) ?? [];
    }),
  );
}
