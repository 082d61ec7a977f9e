/** Sentences that the pages and the command share. */
import type { FeedAlarm, FeedState } from "@attestry/core/client";
import type { words as en } from "../words/en/register-feeds.ts";

export function describeGroup({ groupEffects, remaining }: typeof en.alarm, alarm: FeedAlarm): string[] {
  const { kind, state, isUniform, isLoss, isRestored, remainingCount } = alarm;
  if (state === "accepted") return remainingCount ? [remaining(remainingCount)] : [];
  if (isRestored) return [];
  if (!isUniform) return [groupEffects.mixed];
  return [kind === "file" && isLoss ? groupEffects.withheld : groupEffects[kind]];
}

export function describeProblems(
  { conditions, refusal }: typeof en,
  feed: FeedState,
  formatTime: (time: string) => string,
): string[] {
  const { overdueSince, waiting, rejectedRecords, awaitedRecords, unread = [] } = feed;
  return [
    overdueSince !== undefined && conditions.overdue(formatTime(overdueSince)),
    waiting !== undefined && conditions.waiting[waiting.code](waiting.name, waiting.file ?? ""),
    ...unread.map(({ path, code, isListed }) => !isListed && `${path}: ${refusal.problems[code]}`),
    awaitedRecords !== undefined && conditions.awaited(awaitedRecords),
    rejectedRecords !== undefined && conditions.differs,
  ].filter((text) => text !== false);
}
