/** What accepting a group does, or has yet to do. The command prints the same sentences. */
import type { FeedAlarm } from "@attestry/core/client";
import type { words as en } from "../words/en/register-feeds.ts";

export function describeGroup({ groupEffects, remaining }: typeof en.alarm, alarm: FeedAlarm): string[] {
  const { kind, state, isUniform, isLoss, isRestored, remainingCount } = alarm;
  if (state === "accepted") return remainingCount ? [remaining(remainingCount)] : [];
  if (isRestored) return [];
  if (!isUniform) return [groupEffects.mixed];
  return [kind === "file" && isLoss ? groupEffects.withheld : groupEffects[kind]];
}
