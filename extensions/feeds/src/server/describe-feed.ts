/** A feed's state, for its page and for the checks. It names no record. */
import type { FeedNight, FeedState } from "@attestry/core/client";
import { judgeRecency } from "@attestry/platform/internal/system";
import { defaultOverdueHours, type FeedDefinition, toSettings } from "./model/feed-definition.ts";
import type { FeedTarget } from "./model/feed-target.ts";
import { listAwaitedGroups } from "./store/accepted-groups.ts";
import type { FeedStore, StoredFeed, StoredNight } from "./store/feed-store.ts";
import { countMembers } from "./store/group-members.ts";
import { countOpenRefusals } from "./store/refusal-list.ts";

export type FeedCondition =
  | "working"
  | "untried"
  | "unapproved"
  | "unchosen"
  | "overdue"
  | "unreadable"
  | "refused"
  | "unread"
  | "failed"
  | "alarm"
  | "differs"
  | "awaited";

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
  const times = nights.flatMap(({ state, exportedAt }) => (state === "taken" || state === "older" ? exportedAt : []));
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

interface ConditionFacts {
  readonly condition: FeedCondition;
  readonly count?: number;
  readonly time?: string;
}

/** Empty for a feed that is stopped, and awaits no export. */
export function listConditions({
  settings,
  proposed,
  lastNight,
  overdueSince,
  openAlarms,
  openRefusals,
  unread = [],
  waiting,
  awaitedRecords,
  publication,
}: FeedState): ConditionFacts[] {
  const conditions: ConditionFacts[] = openAlarms > 0 ? [{ condition: "alarm", count: openAlarms }] : [];
  // A notice tells of a feed's last problem, and this one follows from a person's own decision.
  if (awaitedRecords !== undefined) conditions.unshift({ condition: "awaited", count: awaitedRecords });
  if (settings === undefined) return proposed === undefined ? conditions : [...conditions, { condition: "unapproved" }];
  if (openRefusals !== undefined) conditions.push({ condition: "refused", count: openRefusals });
  if (unread.some(({ isListed }) => !isListed)) conditions.push({ condition: "unread" });
  if (waiting?.code === "failed") conditions.push({ condition: "failed" });
  if (overdueSince !== undefined) conditions.push({ condition: "overdue", time: overdueSince });
  if (lastNight?.state === "unreadable") conditions.push({ condition: "unreadable" });
  if (lastNight?.counts.rejected) conditions.push({ condition: "differs", count: lastNight.counts.rejected });
  if (conditions.length === 0) conditions.push({ condition: lastNight === undefined ? "untried" : "working" });
  // A notice tells of a feed's last problem, which the question must not displace.
  return publication?.needsChoice ? [{ condition: "unchosen" }, ...conditions] : conditions;
}
