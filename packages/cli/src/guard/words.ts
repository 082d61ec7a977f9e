/** Formats the results of a scan for a terminal. */
import { describeReason, type Finding } from "@attestry/core/row";
import type { Alarm, Change, ScanResult } from "@attestry/guard";
import { type Output, plain } from "../terminal/output.ts";

function meaningOf(reasons: readonly string[]): string {
  return reasons.map(describeReason).join("; ");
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

function noticeLine(notice: Finding): string {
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
