/** A feed's state, for its page and for the checks. It names no record. */
import type { FeedNight, FeedState } from "@attestry/core/client";
import { judgeRecency } from "@attestry/platform/internal/system";
import { defaultOverdueHours, type FeedDefinition, toSettings } from "./model/feed-definition.ts";
import type { FeedTarget } from "./model/feed-target.ts";
import { listAwaitedGroups } from "./store/accepted-groups.ts";
import { type FeedPast, readFeedPast } from "./store/feed-past.ts";
import type { FeedStore, StoredFeed, StoredNight } from "./store/feed-store.ts";
import { countMembers } from "./store/group-members.ts";
import { countOpenRefusals } from "./store/refusal-list.ts";

export function toNight(night: StoredNight): FeedNight {
  const { id, name, state, exportedAt, startedAt, endedAt, counts, missingColumn, unreadableTable } = night;
  return {
    id,
    name,
    state,
    exportedAt,
    startedAt,
    counts,
    ...(endedAt && { endedAt }),
    ...(missingColumn && { missingColumn }),
    ...(unreadableTable && { unreadableTable }),
  };
}

export async function findApproved(
  { definitions }: StoredFeed,
  target: FeedTarget,
): Promise<FeedDefinition | undefined> {
  for (const definition of definitions.toReversed())
    if ((await target.readApproval(definition)).isApproved) return definition;
  return undefined;
}

/** The last night's rejected rows, and those that were rejected since and that no export has put right. */
function countRejected(past: FeedPast): number {
  const { counts, startSize = 0 } = past.nights.at(-1) ?? {};
  return past.alarms
    .filter(
      ({ id, state, decidedSize = 0 }) => state === "rejected" && decidedSize >= startSize && !past.goneIds.has(id),
    )
    .reduce((sum, alarm) => sum + (alarm.hasMembers ? countMembers(alarm, past) : 1), counts?.rejected ?? 0);
}

/** @param now whole seconds of Unix time */
export async function describeFeed(
  feed: StoredFeed,
  target: FeedTarget,
  store: FeedStore,
  now: number,
): Promise<FeedState> {
  const { name, definitions, proposedAt } = feed;
  const approved = await findApproved(feed, target);
  const proposed = definitions.at(-1) === approved ? undefined : definitions.at(-1);
  const { proposal, ledgerWait } = (proposed && (await target.readApproval(proposed))) ?? {};
  const past = await readFeedPast(store, name);
  const { nights, alarms } = past;
  const lastNight = nights.at(-1);
  if (lastNight !== undefined) await store.checkNight(lastNight.id);
  // An export that repeats an earlier one, as an empty one does, still shows that the office's system runs.
  const times = nights.flatMap(({ state, completeAt }) => (state === "taken" || state === "older" ? completeAt : []));
  const takenAt = times.sort().at(-1);
  const lastSuccess = {
    succeededAt: takenAt === undefined ? undefined : Date.parse(takenAt) / 1000,
    expectedSince: Date.parse(proposedAt) / 1000,
    maxAgeSeconds: approved && (approved.overdueHours ?? defaultOverdueHours) * 3600,
  };
  const isOverdue = judgeRecency(lastSuccess, now) === "overdue";
  const awaitedRecords = listAwaitedGroups(past).reduce((sum, group) => sum + countMembers(group, past), 0);
  const rejectedRecords = countRejected(past);
  const openRefusals = countOpenRefusals(nights);
  return {
    name,
    ...(openRefusals > 0 && { openRefusals }),
    ...(approved && { settings: toSettings(approved) }),
    ...(proposed && {
      proposed: { settings: toSettings(proposed), ...(proposal && { proposal }), ...(ledgerWait && { ledgerWait }) },
    }),
    ...(lastNight && { lastNight }),
    ...(isOverdue && { overdueSince: takenAt ?? proposedAt }),
    openAlarms: alarms.filter(({ state }) => state === "open").length,
    ...(awaitedRecords > 0 && { awaitedRecords }),
    ...(rejectedRecords > 0 && { rejectedRecords }),
  };
}
