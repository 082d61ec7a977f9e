/**
 * The reasons of a guard's alarms and notices (docs/format/guard.md), in English. A reason is an alarm, except:
 *
 * - `table-added`, `column-added`, `partition-added`, `partition-removed`, `source-restored`, `table-unfollowed`,
 *   `table-keyless`, `table-linked`, `column-unsupported`, `files-unguarded`, `uncovered`, `slot-unbounded` and
 *   `undelivered` are notices.
 * - `rule-idle` is a notice between scans, while only the stream is read.
 * - `gap-slot-waiting` is a notice while the guard is waiting for its first slot.
 * - `column-withheld` and `content-unreadable` are notices if the column or content was not guarded before.
 * - `table-unreadable` is a notice if the table has been unreadable ever since `guard add`.
 * - `definition-…` is a notice for constraints, defaults, a new view, and a function that starts or stops being called.
 *   It is an alarm for policies, triggers, rules, existing views, the functions that these call, and a `search_path`.
 */

import type { ScanFinding } from "./scan-report.ts";

const gapConsequence = "so a change that was undone may have gone unseen";

const reasonDescriptions: Readonly<Record<string, string>> = {
  "append-only": "the table may only grow",
  "no-delete": "rows may not be removed",
  "no-delete-keyless":
    "rows may not be removed, and without a key an update looks like a removal; if rows are updated, run attestry guard add --replace with --row-key TABLE:COLUMN or --allow TABLE:delete",
  fixed: "the column may never change",
  closed: "the row was closed",
  unvouched: "the application did not vouch for it",
  uncovered: "no rule covers these changes, so even a forged one would raise no alarm",
  unstreamed: "the stream did not show it",
  "not-checked": "not checked: after the migration, the earlier value cannot be compared",
  "not-accepted": "these rows were not checked, and wait for attestry guard accept",
  "rows-accepted": "a person accepted rows that were not checked",
  "column-added": "new column; it is guarded from now on",
  "column-removed": "the column was dropped or renamed",
  "column-retyped": "the column has another type",
  "key-changed": "the table has another key, so its rows were not compared with the previous scan",
  "rule-idle":
    "a rule covers nothing in this column, so a forgery would pass; move or remove the rule with attestry guard move-rule",
  "rule-moved": "a person moved or removed the column's rules",
  "settings-changed": "the guard's settings were changed",
  "rule-accepted": "a person accepted a rule that the guard proposed",
  "ignore-accepted": "a person accepted a proposal, so the column is no longer guarded",
  restarted: "the guard began anew, so nothing was compared with its earlier scans",
  "gap-slot-lost": `gap in the stream: its slot was dropped or fell too far behind, ${gapConsequence}`,
  "gap-slot-moved": `gap in the stream: its slot was moved or the server restored, ${gapConsequence}`,
  "gap-publication": `gap in the stream: the publication was changed, or leaves something out, ${gapConsequence}`,
  "gap-late": `gap in the stream: a commit reached the disk too late, ${gapConsequence}`,
  "column-renamed": "the column was renamed, and stays guarded under its new name",
  "column-replaced": "another column now has this name",
  "column-withheld": "the login may not read the column, so it is not guarded",
  "column-unsupported": "the guard cannot read attachments or lists of values, so the column is not guarded",
  "content-unreadable": "the guard may not read the file or large object that the column names",
  "files-unguarded": "the column seems to name files, which are not guarded until --file names their folder",
  "key-repeated": "the key is null, or another row has it too",
  "key-replaced": "the table has another key, or none; its rows were compared by the earlier one",
  "table-keyless": "the table has no key, so the application cannot vouch for its rows",
  "table-linked": "the table is a link, so it is not guarded; guard the source that it links to",
  "table-added": "new table; it is guarded from now on",
  "table-renamed": "the table was renamed or moved; its rows were compared all the same",
  "table-replaced": "another table now has this name; its rows were compared with the earlier one's",
  "table-shadowed": "another schema has a new table or view of this name, which the application may read instead",
  "table-missing": "the table is gone",
  "table-unreadable": "the table could not be read, so its rows were not compared",
  "table-unfollowed": "the stream does not have this table, so only scans guard it",
  "partition-added": "new partition",
  "partition-removed": "the partition was detached or dropped",
  "definition-added": "this definition is new",
  "definition-changed": "this definition was changed",
  "definition-removed": "this definition was removed",
  "source-restored": "the database was restored or moved, so its tables were recognized by their names",
  "source-stale": "the source is older than the time between scans, so newer changes were not seen",
  "gap-table": `gap in the stream: the table was altered, or could not be followed, ${gapConsequence}`,
  "gap-partition": `gap in the stream: the partition was attached, detached, emptied or rewritten, ${gapConsequence}`,
  "gap-slot-waiting": `gap in the stream: it cannot begin until a transaction that is open on the server ends, ${gapConsequence}`,
  "slot-unbounded": "the slot could fill the server's disk: set max_slot_wal_keep_size again",
  undelivered: "the notary did not take this scan's report, so nobody on duty was told; the next scan sends it again",
  silent: "no scan has followed it in time",
  unreported: "the scan is in the log, but its report has not reached the notary, so its alarms are unknown",
};

export const reasonCodes: readonly string[] = Object.keys(reasonDescriptions);

const brokenRuleReasons = [
  "append-only",
  "no-delete",
  "no-delete-keyless",
  "fixed",
  "closed",
  "unvouched",
  "unstreamed",
  "key-repeated",
];

/** Whether the guard's list of changes has the rows of a finding with this reason. */
export function isRowReason(reason: string): boolean {
  return reason === "not-checked" || brokenRuleReasons.includes(reason);
}

/**
 * What a finding is about: rows that broke a rule, rows that were not checked, a migration, or the guard and its view of
 * the source. An alarm has findings of one topic, so that acknowledging planned work clears nothing else.
 */
export type FindingTopic = (typeof findingTopics)[number];

/** The most urgent first. */
export const findingTopics = ["rule", "not-checked", "guard", "migration"] as const;

export function topicOf({ reason, kind }: Pick<ScanFinding, "reason" | "kind">): FindingTopic {
  if (reason === "not-checked" || reason === "not-accepted") return "not-checked";
  if (kind !== undefined || brokenRuleReasons.includes(reason)) return "rule";
  return /^(column|definition|key|table)-(?!withheld|unreadable)/.test(reason) ? "migration" : "guard";
}

/** The meaning of a reason's code. An unknown code is returned unchanged. */
export function describeReason(reason: string): string {
  return (Object.hasOwn(reasonDescriptions, reason) && reasonDescriptions[reason]) || reason;
}

type DescribableFinding = Omit<ScanFinding, "table"> & { readonly table?: string | null | undefined };

/** One line, such as: table "deeds", 1 row ("owner"): the table may only grow. */
export function describeFinding({ reason, table, columns, rows, kind, more, detail }: DescribableFinding): string {
  const meaning = `${detail === undefined ? "" : `${detail}: `}${describeReason(reason)}`.replace(/\p{C}/gu, " ");
  const kindText = kind === undefined || kind === "changed" ? "" : ` ${kind}`;
  const rowsText = rows === 0 ? "" : `, ${rows.toLocaleString("en-US")} ${rows === 1 ? "row" : "rows"}${kindText}`;
  if (more !== undefined) return `${more} more findings${rowsText}: ${meaning}`;
  if (typeof table !== "string") return meaning;
  const columnsText = columns.length === 0 ? "" : ` (${columns.map((name) => JSON.stringify(name)).join(", ")})`;
  return `table ${JSON.stringify(table)}${rowsText}${columnsText}: ${meaning}`;
}

/** Describes findings in sentences, with a prefix if the findings stand out. */
export function describeFindings(findings: readonly DescribableFinding[]): string {
  const prefix = findings[0]?.isOdd ? "STANDS OUT among many like changes: " : "";
  return `${prefix}${findings.map(describeFinding).join(". ")}.`;
}
