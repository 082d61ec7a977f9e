/** Why a guard is not watching. These are states: acknowledging an alarm ends none of them. */
import { judgeRecency } from "@attestry/platform/internal/system";
import { countUnreadableTables, type GuardSummary } from "./guard-summaries.ts";

/** The more urgent come later, since a notice tells of a guard's last problem. */
export const guardProblems = ["unreported", "unscheduled", "no-rules", "unreadable", "overdue"] as const;
export type GuardProblem = (typeof guardProblems)[number];

/**
 * Seconds that a guard may be late before an alarm is raised; the same delay applies after the notary starts. It is
 * twice a guard's longest pause between retries.
 */
export const graceSeconds = 600;

/** A nightly job need not name its interval, so a guard without one passes for this long after each scan. */
const maxUnscheduledAgeSeconds = 36 * 3600;

/** @param now seconds of Unix time */
export function listGuardProblems(summary: GuardSummary | undefined, now: number): GuardProblem[] {
  if (summary === undefined) return ["unreported"];
  const { every, scannedAt } = summary;
  const isJustScanned = now - scannedAt <= maxUnscheduledAgeSeconds;
  // Half an interval is added, since a scan may take longer than the one before.
  const maxAgeSeconds = every === null ? undefined : 1.5 * every + graceSeconds;
  const recency =
    every === null && isJustScanned
      ? "recent"
      : judgeRecency({ succeededAt: scannedAt, expectedSince: scannedAt, maxAgeSeconds }, now);
  const isPresent: Partial<Record<GuardProblem, boolean>> = {
    [recency]: true,
    // A guard that does not state its rules may have none.
    "no-rules": summary.hasRules !== true,
    unreadable: unreadableTablesOf(summary) > 0,
  };
  return guardProblems.filter((problem) => isPresent[problem]);
}

export function unreadableTablesOf({ unreadableTables, notices }: GuardSummary): number {
  return unreadableTables ?? countUnreadableTables(notices);
}
