/** Proposes rules, and columns to ignore, from the changes that scans have seen. It decides nothing. */

import { isLargeGroup } from "@attestry/core/internal/findings";
import type { TableDescription } from "@attestry/core/row";
import type { GuardRule } from "../guard-settings.ts";
import type { Change } from "../state/change-list.ts";

export interface Proposal {
  /** What `--rule` or `--ignore` would take. A person accepts it by this name, which a later scan does not change. */
  readonly name: string;
  readonly kind: "ignore" | Exclude<GuardRule["kind"], "closed">;
  readonly table: string;
  /** Null for a rule about the whole table. */
  readonly column: string | null;
  /** The table's rows now, and how many were added and changed in the scans. */
  readonly rows: number;
  readonly added: number;
  readonly changed: number;
  /** For a column to ignore: in how many of the changes it changed. */
  readonly touched: number;
  /** The proposals without which this rule would have raised alarms. */
  readonly needs: readonly string[];
  /** Whether the scans saw so few writes to the table that they would fit nearly any rule. */
  readonly hasLittleEvidence: boolean;
}

/** What has happened to one table. */
export interface TableActivity {
  added: number;
  changed: number;
  removed: number;
  /** For each column that has changed: how often, and how often alone in each scan. */
  readonly columns: Map<string, { touched: number; readonly soleChangesByScan: Map<number, number> }>;
}

const createEmptyActivity = (): TableActivity => ({ added: 0, changed: 0, removed: 0, columns: new Map() });

export function countChange(activityByTable: Map<string, TableActivity>, { scan, table, kind, columns }: Change): void {
  const activity = activityByTable.get(table) ?? createEmptyActivity();
  activityByTable.set(table, activity);
  activity[kind] += 1;
  for (const name of kind === "changed" ? columns : []) {
    const column = activity.columns.get(name) ?? { touched: 0, soleChangesByScan: new Map<number, number>() };
    activity.columns.set(name, column);
    column.touched += 1;
    if (columns.length === 1) column.soleChangesByScan.set(scan, (column.soleChangesByScan.get(scan) ?? 0) + 1);
  }
}

/** Names of columns in which an application notes that it has written a row. A date of sale or birth is not among them. */
const bookkeepingNamePattern =
  /updat|modif|changed?_?(at|on|time|date)|touch|sync|refresh|last_?(seen|run|access)|row_?version/i;

/**
 * A column is noise if its name says so and nearly every change has it, or if nothing else changed in half of the rows,
 * in two scans.
 */
function isNoise(name: string, { changed, columns }: TableActivity, rows: number): boolean {
  const { touched = 0, soleChangesByScan = new Map<number, number>() } = columns.get(name) ?? {};
  const bulkUpdateCounts = [...soleChangesByScan.values()].filter(
    (count) => isLargeGroup({ rows: count }) && 2 * count >= rows,
  );
  return (
    bulkUpdateCounts.length >= 2 ||
    (bookkeepingNamePattern.test(name) && isLargeGroup({ rows: touched }) && touched >= 0.9 * changed)
  );
}

/**
 * @param description with only the columns that no rule names
 * @param ruleKinds of the rules that the table has
 */
export function proposeRules(
  description: TableDescription,
  { ruleKinds, hasFiles }: { readonly ruleKinds: readonly GuardRule["kind"][]; readonly hasFiles: boolean },
  activity: TableActivity = createEmptyActivity(),
): Proposal[] {
  const { name: table, rows, key, keyless } = description;
  const { added, changed, removed } = activity;
  const hasLittleEvidence = !isLargeGroup({ rows: added + changed });
  const commonFields = { table, rows, added, changed, touched: 0, needs: [], hasLittleEvidence };
  const proposeRule = (kind: Proposal["kind"], column: string | null = null): Proposal => ({
    name: `${table}:${kind}${column === null ? "" : `:${column}`}`,
    kind,
    column,
    ...commonFields,
  });

  const nonKeyColumns = description.columns.map(({ name }) => name).filter((name) => !key.includes(name));
  // In a pattern, a star would match other names too.
  const noiseColumns = nonKeyColumns.filter(
    (name) => !`${table}${name}`.includes("*") && isNoise(name, activity, rows),
  );
  const proposals = noiseColumns.map((column): Proposal => {
    const touched = activity.columns.get(column)?.touched ?? 0;
    return { name: `${table}.${column}`, kind: "ignore", column, ...commonFields, touched };
  });
  if (ruleKinds.includes("append-only")) return proposals;

  const hasOnlyGrown = removed === 0 && activity.columns.keys().every((name) => noiseColumns.includes(name));
  if ((rows > 0 || keyless) && hasOnlyGrown) {
    proposals.push({ ...proposeRule("append-only"), needs: proposals.map(({ name }) => name) });
    if (changed === 0) return proposals;
  } else if (rows > 0 && changed > 0)
    for (const column of nonKeyColumns) if (!activity.columns.has(column)) proposals.push(proposeRule("fixed", column));

  if (removed === 0 && !ruleKinds.includes("no-delete")) proposals.push(proposeRule("no-delete"));
  if (hasFiles && !ruleKinds.includes("fixed-files")) proposals.push(proposeRule("fixed-files"));
  return proposals;
}
