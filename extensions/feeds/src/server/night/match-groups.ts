/** Finds the earlier groups that stand for a night's differences, so that those raise no new alarm. */
import type { FeedAlarm } from "@attestry/core/client";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { FeedPast } from "../store/feed-past.ts";
import type { StoredAlarm } from "../store/feed-store.ts";
import { countMembers } from "../store/group-members.ts";
import { type DifferingRow, isTooMany, isTruncated } from "./classify-difference.ts";
import { findGroupId } from "./group-lists.ts";
import type { NightContext } from "./night-context.ts";
import { findListlessGroup } from "./upgrade/listless-groups.ts";

export interface MatchDeps {
  readonly past: FeedPast;
  /** As in `NightRun`. */
  readonly knownAlarms: ReadonlyMap<string, StoredAlarm>;
  readonly followedCount: number;
}

interface MatchedGroups {
  readonly groups: readonly StoredAlarm[];
  findGroup(row: DifferingRow): StoredAlarm | undefined;
}

export async function* readRows({ scratch }: NightContext, kind: FeedAlarm["kind"]): AsyncGenerator<DifferingRow> {
  for (const page of scratch.readPages<DifferingRow>(kind)) {
    await yieldToRequests();
    yield* page;
  }
}

/**
 * Matches the scratch's list of that kind. If an export has brought back all but a few of what a truncated one lacked, the
 * office may have withdrawn those few. So their group no longer stands for them.
 */
export async function matchGroups(
  context: NightContext,
  deps: MatchDeps,
  kind: FeedAlarm["kind"],
): Promise<MatchedGroups> {
  const { past, knownAlarms, followedCount } = deps;
  const listless = await findListlessGroup(context, knownAlarms, readRows(context, kind));
  if (listless !== undefined) return { groups: [listless], findGroup: () => listless };
  const counts = new Map<string | undefined, number>();
  for await (const row of readRows(context, kind)) {
    const id = findGroupId(context, row);
    counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  const groups = past.alarms.filter((group) => {
    const count = counts.get(group.id) ?? 0;
    if (group.state === "accepted") return count > 0;
    const isDamaged = isTooMany(count, followedCount) || (group.isLoss && isTruncated(count, followedCount));
    return count > 0 && (group.isWithdrawal || count >= countMembers(group, past) || isDamaged);
  });
  const groupsById = new Map(groups.map((group) => [group.id, group]));
  return { groups, findGroup: (row) => groupsById.get(findGroupId(context, row) ?? "") };
}
