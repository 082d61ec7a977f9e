/** What scans found, summed up for a person. */

import { type ChangeGroup, createChangeGrouper, isRowReason } from "@attestry/core/internal/findings";
import type { RowCounts, ScanFinding } from "@attestry/core/row";
import { readNamedChanges } from "./catalogue/table-names.ts";
import type { Change } from "./state/change-list.ts";
import type { GuardState } from "./state/guard-state.ts";
import { readLastScanNumber, readScan, type StoredScan } from "./state/stored-scans.ts";

/** A finding about a whole table or the guard. */
type TableAlarm = Omit<ScanFinding, "reason"> & {
  readonly scan: number;
  readonly key: null;
  /** For a table that could not be read: why, with a hint. */
  readonly message?: string;
  readonly reasons: readonly string[];
};

/** A changed row that raised an alarm, or a finding about a whole table or the guard (then `key` is null). */
export type Alarm = Change | TableAlarm;

export interface ScanResult extends RowCounts {
  readonly guard: string;
  /** The newest scan's number, kind, time, and index in the log. */
  readonly scan: number;
  readonly kind: StoredScan["kind"];
  readonly time: string;
  readonly entry: number | undefined;
  /** `changes` and `alarms` each list at most a thousand rows: if there are more, the unusual ones first. */
  readonly changes: readonly Change[];
  readonly alarms: readonly Alarm[];
  readonly alarmCount: number;
  /** How many of the alarms are rows that could not be compared. */
  readonly notChecked: number;
  /** How many rows were changed or removed that no rule covers. They raise no alarm, even if they are forged. */
  readonly uncovered: number;
  /** False if no change of a row could have raised an alarm. Undefined if the newest scan does not say. */
  readonly hasRules: boolean | undefined;
  /** Groups of similar changes: those with an alarm first, and then by how unusual they are. At most a thousand. */
  readonly groups: readonly ChangeGroup<Change>[];
  readonly notices: readonly ScanFinding[];
}

const maxListedItems = 1000;

/** Sums up the findings of the scans numbered `from` to `to`, inclusive. @throws VERIFY_AUDIT */
export function summarizeScans(state: GuardState, from: number, to: number): ScanResult {
  const counts = { added: 0, changed: 0, removed: 0, alarmCount: 0, notChecked: 0 };
  const changes: Change[] = [];
  const rowAlarms: Change[] = [];
  const tableAlarms: TableAlarm[] = [];
  const notices: ScanFinding[] = [];
  const grouper = createChangeGrouper<Change>();
  const faults = to === readLastScanNumber(state) ? new Map(state.read<[string, string][]>("faults")) : undefined;
  function faultMessageOf(reason: string, table: string | null): Pick<TableAlarm, "message"> {
    const message = /^table-(missing|unreadable)$/.test(reason) ? faults?.get(table ?? "") : undefined;
    return message === undefined ? {} : { message };
  }
  for (let number = from; number <= to; number++) {
    const scan = readScan(state, number);
    for (const table of scan.report.tables)
      for (const kind of ["added", "changed", "removed"] as const) counts[kind] += table[kind];
    for (const { reason, ...finding } of scan.report.alarms)
      if (!isRowReason(reason))
        tableAlarms.push({
          scan: number,
          ...finding,
          ...faultMessageOf(reason, finding.table),
          key: null,
          reasons: [reason],
        });
    notices.push(...scan.report.notices);
    for (const change of readNamedChanges(state, scan)) {
      grouper.add(change);
      counts.notChecked += Number(change.reasons.includes("not-checked"));
      if (changes.length <= maxListedItems) changes.push(change);
      if (change.reasons.length > 0 && counts.alarmCount++ <= maxListedItems) rowAlarms.push(change);
    }
  }
  counts.alarmCount += tableAlarms.length;
  const { guard, kind, time, entry, tables, report } = readScan(state, to);
  const rows = tables.reduce((sum, table) => sum + table.rows, 0);
  const uncovered = notices.reduce((sum, notice) => sum + (notice.reason === "uncovered" ? notice.rows : 0), 0);
  const allGroups = grouper.getRankedGroups();
  const alarmGroups = allGroups.filter(({ reasons }) => reasons.length > 0);
  const groups = [...alarmGroups, ...allGroups.filter(({ reasons }) => reasons.length === 0)].slice(0, maxListedItems);
  const lists = {
    alarms: [...tableAlarms, ...limitChanges(rowAlarms, alarmGroups)],
    notices,
    changes: limitChanges(changes, allGroups),
    groups,
  };
  return { guard, scan: to, kind, time, entry, rows, ...counts, uncovered, hasRules: report.hasRules, ...lists };
}

function limitChanges(changes: Change[], groups: readonly ChangeGroup<Change>[]): Change[] {
  if (changes.length <= maxListedItems) return changes;
  return [...new Set([...groups.flatMap((group) => group.first), ...changes])].slice(0, maxListedItems);
}
