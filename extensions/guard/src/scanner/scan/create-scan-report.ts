/** Summarizes a step's changes in a report, which contains no row's key or values. */
import { randomBytes } from "node:crypto";
import { createChangeGrouper, findingsOf, limitFindings } from "@attestry/core/internal/findings";
import type { ScanFinding, ScanReport, TableDescription } from "@attestry/core/row";
import { hashChanges, isCountedChange } from "../state/change-list.ts";
import type { ScanStep } from "./table-step.ts";

/** The most groups of similar changes that a report lists. Beyond that, the more common ones are summarized. */
const maxGroups = 300;

/**
 * @param firstScanTables the tables with no earlier scan to compare with: all their rows are new, and none is listed
 * @param nameOf a report is read by people, so it has the names that the tables have now
 */
export function createReport(
  { state, scanNumber, alarms, notices }: ScanStep,
  descriptions: readonly TableDescription[],
  firstScanTables: ReadonlySet<string>,
  intervalSeconds: number | null,
  nameOf: (table: string) => string,
): ScanReport {
  const tables = descriptions.map(({ name, rows }) => ({
    name,
    rows,
    added: firstScanTables.has(name) ? rows : 0,
    changed: 0,
    removed: 0,
  }));
  const countsByTable = new Map(tables.map((counts) => [counts.name, counts]));
  const grouper = createChangeGrouper();
  const changesHash = hashChanges(state, scanNumber, (change) => {
    const counts = countsByTable.get(change.table);
    if (counts !== undefined && isCountedChange(change)) counts[change.kind] += 1;
    grouper.add(change);
  });
  const rowFindings = limitFindings(grouper.getRankedGroups().flatMap(findingsOf), maxGroups);
  const withCurrentName = (finding: ScanFinding): ScanFinding => ({
    ...finding,
    table: finding.table === null ? null : nameOf(finding.table),
  });
  return {
    salt: randomBytes(32).toString("hex"),
    every: intervalSeconds,
    tables: tables.map((counts) => ({ ...counts, name: nameOf(counts.name) })),
    alarms: [...alarms, ...rowFindings].map(withCurrentName),
    notices: notices.map(withCurrentName),
    changes: changesHash,
  };
}
