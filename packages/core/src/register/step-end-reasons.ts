/** The words for what a step ends, by the step's name (docs/format/standing.md). */
import type { EndReason } from "../statement/standing-marks.ts";

const reasonsByName: readonly (readonly [RegExp, EndReason])[] = [
  [/^(set-aside|vacate|take-over-vacated|feed-\w+ to vacated)\b/, "vacated"],
  [/^(release|satisfy|discharge|lift|unfreeze)\b/, "released"],
  [/^expire\b/, "expired"],
  [/^revoke\b/, "revoked"],
  [/^(replace|split|merge)\b/, "replaced"],
];

export function endReasonOfStep(name: string): EndReason | undefined {
  return reasonsByName.find(([pattern]) => pattern.test(name))?.[1];
}
