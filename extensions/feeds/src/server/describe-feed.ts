/** A feed's state, for its page and for the checks. It names no record. */
import type { FeedNight, FeedState } from "@attestry/core/client";
import { judgeRecency } from "@attestry/platform/internal/system";
import { defaultOverdueHours, type FeedDefinition, toSettings } from "./model/feed-definition.ts";
import type { FeedTarget } from "./model/feed-target.ts";
import { listAwaitedGroups } from "./store/accepted-groups.ts";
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
  const nights = await store.listNights(name);
  const lastNight = nights.at(-1);
  if (lastNight !== undefined) await store.checkNight(lastNight.id);
  // An export that repeats an earlier one, as an empty one does, still shows that the office's system runs.
  const times = nights.flatMap(({ state, exportedAt, completeAt = exportedAt }) =>
    state === "taken" || state === "older" ? completeAt : [],
  );
  const takenAt = times.sort().at(-1);
  const lastSuccess = {
    succeededAt: takenAt === undefined ? undefined : Date.parse(takenAt) / 1000,
    expectedSince: Date.parse(proposedAt) / 1000,
    maxAgeSeconds: approved && (approved.overdueHours ?? defaultOverdueHours) * 3600,
  };
  const isOverdue = judgeRecency(lastSuccess, now) === "overdue";
  const alarms = await store.listAlarms(name);
  const awaitedRecords = listAwaitedGroups({ nights, alarms }).reduce(
    (sum, group) => sum + countMembers(group, { nights }),
    0,
  );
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
  };
}
