/** Splits a scan's findings into alarms, so that acknowledging a migration or a batch acknowledges no forgery beside it. */
import type { GuardAlarm } from "@attestry/core/client";
import { findingTopics, groupTierOf, limitFindings, rankFindings, topicOf } from "@attestry/core/internal/findings";
import type { ScanFinding } from "@attestry/core/row";

/** At most this many findings are listed per alarm, and this many columns per finding. The guard has them all. */
const maxFindings = 100;
/** Large groups beyond this number share the last one's alarm. */
const maxGroups = 10;

/**
 * The findings of each alarm, in three lists: what stands out; the rest, by its topic; and each group of many like
 * changes that broke a rule.
 */
export function splitFindings(findings: readonly ScanFinding[]): ScanFinding[][][] {
  const tiers = Map.groupBy(rankFindings(findings), tierOfFinding);
  // A group that breaks two rules has two findings.
  const idOf = ({ table, kind, columns, rows }: ScanFinding): string => JSON.stringify([table, kind, columns, rows]);
  const largeGroups = [...Map.groupBy(tiers.get(2) ?? [], idOf).values()];
  const groups = [...largeGroups.slice(0, maxGroups - 1), largeGroups.slice(maxGroups - 1).flat()];
  const rest = findingTopics.map((topic) => tiers.get(1)?.filter((finding) => topicOf(finding) === topic) ?? []);
  return [[tiers.get(0) ?? []], rest, groups].map((alarms) =>
    alarms.filter((group) => group.length > 0).map(truncateFindings),
  );
}

const tierOfFinding = (finding: Pick<ScanFinding, "reason" | "kind" | "rows" | "isOdd">): number =>
  finding.kind === undefined || topicOf(finding) !== "rule" ? 1 : groupTierOf(finding);

/** Which of the three lists of `splitFindings` an alarm is from. */
export function tierOfAlarm({ findings }: GuardAlarm): number {
  const [first] = findings;
  return first === undefined ? 1 : tierOfFinding(first);
}

function truncateFindings(findings: readonly ScanFinding[]): ScanFinding[] {
  return limitFindings(findings, maxFindings).map((finding) => ({
    ...finding,
    columns: finding.columns.slice(0, maxFindings),
    ...(finding.detail && { detail: finding.detail.slice(0, 500).toWellFormed() }),
  }));
}
