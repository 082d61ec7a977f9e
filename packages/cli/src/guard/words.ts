/** What a scan found, in words. */
import type { Finding } from "@attestry/core/row";
import type { Alarm, Change, ScanResult } from "@attestry/guard";
import { type Output, plain } from "../terminal/output.ts";

const unseen = "so a change that was undone may have gone unseen";

const meanings: Readonly<Record<string, string>> = {
  "append-only": "the table may only grow",
  fixed: "the column may never change",
  closed: "the row was closed",
  unvouched: "the application did not vouch for it",
  unstreamed: "the stream did not show it",
  "column-added": "new column; it is guarded from now on",
  "column-removed": "the column was dropped or renamed",
  "column-retyped": "the column has another type",
  "key-changed": "the table has another key, so its rows were not compared with the previous scan",
  "rule-idle": "a rule names this column, which the table does not have",
  "settings-changed": "the guard's settings were changed",
  restarted: "the guard began anew, so nothing was compared with its earlier scans",
  "gap-slot-lost": `gap in the stream: its slot was dropped or fell too far behind, ${unseen}`,
  "gap-slot-moved": `gap in the stream: its slot was moved or the server restored, ${unseen}`,
  "gap-publication": `gap in the stream: the publication was changed, or leaves something out, ${unseen}`,
  "gap-late": `gap in the stream: a commit reached the disk too late, ${unseen}`,
  "slot-unbounded": "the slot could fill the server's disk: set max_slot_wal_keep_size again",
};

function meaningOf(reasons: readonly string[]): string {
  return reasons.map((reason) => meanings[reason] ?? reason).join("; ");
}

export function changeLine({ table, key, kind, columns, reasons }: Change): string {
  const what = `${table} ${key} ${kind}${kind === "changed" ? ` (${columns.join(", ")})` : ""}`;
  return plain(reasons.length === 0 ? `  ${what}` : `✗ ${what}: ${meaningOf(reasons)}`);
}

function findingText({ table, columns, rows }: Omit<Finding, "reason">, reasons: readonly string[]): string {
  const where = table === null ? "" : `${table} (${columns.join(", ")}): `;
  return plain(`${where}${meaningOf(reasons)}${rows === 0 ? "" : `; ${count(rows, "row")} read differently`}`);
}

export function alarmLine(alarm: Alarm): string {
  return alarm.key === null ? `✗ ${findingText(alarm, alarm.reasons)}` : changeLine(alarm);
}

export function noticeLine(notice: Finding): string {
  return `! ${findingText(notice, [notice.reason])}`;
}

export function count(number: number, noun: string): string {
  return `${number.toLocaleString("en-US")} ${noun}${number === 1 ? "" : "s"}`;
}

export function summaryLine({
  guard,
  scan,
  time,
  entry,
  rows,
  added,
  changed,
  removed,
  alarmCount,
}: ScanResult): string {
  const changes = `${added} added, ${changed} changed, ${removed} removed`;
  const alarms = alarmCount === 0 ? "no alarm" : count(alarmCount, "alarm");
  const where = entry === undefined ? "not registered yet" : `entry ${entry}`;
  return `${guard}, scan ${scan} of ${time.slice(0, 19)}Z (${where}): ${count(rows, "row")}; ${changes}; ${alarms}.`;
}

const mostLines = 20;

export function showResult(result: ScanResult, output: Output): void {
  const { guard, scan, alarms, alarmCount, notices, changes } = result;
  output.value(result);
  output.line(summaryLine(result));
  for (const notice of notices) output.line(noticeLine(notice));
  const lines = [...alarms.map(alarmLine), ...changes.filter(({ reasons }) => reasons.length === 0).map(changeLine)];
  for (const line of lines.slice(0, mostLines)) output.line(line);
  if (lines.length > mostLines || alarmCount > alarms.length)
    output.line(`… and more. All of them: attestry guard changes ${guard} --from ${changes[0]?.scan ?? scan}`);
}
