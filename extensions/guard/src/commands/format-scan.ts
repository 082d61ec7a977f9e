/** Formats the results of a scan for a terminal. */

import { formatCount, type Output, quotePath, sanitize } from "@attestry/cli/internal/commands";
import { type ChangeGroup, isLargeGroup } from "@attestry/core/internal/findings";
import { describeReason, type ScanFinding } from "@attestry/core/row";
import {
  type Alarm,
  type Change,
  type CommandOption,
  type Guard,
  type ScanResult,
  toCommandOptions,
} from "../scanner/index.ts";

function describeReasons(reasons: readonly string[]): string {
  return reasons.map(describeReason).join("; ");
}

export function formatChange({ table, key, kind, columns, reasons }: Change): string {
  const summary = `${table} ${key} ${kind}${kind === "changed" ? ` (${columns.join(", ")})` : ""}`;
  return markLine(summary, reasons);
}

function markLine(text: string, reasons: readonly string[]): string {
  if (reasons.length === 0) return sanitize(`  ${text}`);
  return sanitize(`${reasons.includes("not-checked") ? "?" : "✗"} ${text}: ${describeReasons(reasons)}`);
}

function formatFinding(
  finding: Omit<ScanFinding, "reason"> & { readonly message?: string },
  reasons: readonly string[],
): string {
  const { table, columns, rows, detail, message } = finding;
  const location = table === null ? "" : `${table}${columns.length === 0 ? "" : ` (${columns.join(", ")})`}: `;
  const rowsText = rows === 0 ? "" : `; ${formatCount(rows, "row")}`;
  return sanitize(
    `${location}${describeReasons(reasons)}${detail ? `: ${detail}` : ""}${rowsText}${message ? `. ${message}` : ""}`,
  );
}

export function formatAlarm(alarm: Alarm): string {
  return alarm.key === null ? `✗ ${formatFinding(alarm, alarm.reasons)}` : formatChange(alarm);
}

export function formatOption([option, value]: CommandOption): string {
  return value === undefined ? option : `${option} ${quotePath(value)}`;
}

export function formatReplaceCommand(name: string, options: readonly CommandOption[]): string {
  return sanitize(`  attestry guard add ${name} --replace ${options.map(formatOption).join(" ")}`);
}

/** Prints the command that guards the files which the notices have found. */
export function printFileOffer({ state }: Guard, notices: readonly ScanFinding[], output: Output): void {
  const findings = notices.filter(({ reason }) => reason === "files-unguarded");
  const columns = findings.flatMap(({ table, columns }) => columns.map((column) => `${table}:${column}`));
  if (columns.length === 0) return;

  const keptOptions = toCommandOptions(state).options.filter(
    ([option, value]) => option !== "--file" || !columns.some((column) => value?.startsWith(`${column}=`)),
  );
  const fileOptions = columns.map((column): CommandOption => ["--file", `${column}=FOLDER`]);
  output.line(sanitize(`To guard the files of ${columns.join(", ")}, put their folder in place of FOLDER, and run:`));
  output.line(formatReplaceCommand(state.settings().name, [...keptOptions, ...fileOptions]));
}

export const noRulesWarning =
  "! The guard has no rule, so a deletion or forgery raises no alarm. On its machine, run the command that " +
  "attestry guard list prints, without its --allow options.";

/** "No alarm" never stands alone if a forgery could have passed. */
function formatOutcome({ alarmCount, uncovered, hasRules }: ScanResult): string {
  const alarms = alarmCount === 0 ? "no alarm" : formatCount(alarmCount, "alarm");
  if (hasRules === false) return alarmCount === 0 ? "NO RULE to check them against" : `${alarms}, and NO RULE`;
  if (uncovered === 0) return alarms;
  return `${alarms}, ${alarmCount === 0 ? "but" : "and"} ${formatCount(uncovered, "change")} that no rule covers`;
}

export function formatScanSummary(result: ScanResult): string {
  const { guard, scan, time, entry, rows, added, changed, removed, notChecked } = result;
  const notCheckedText = notChecked === 0 ? "" : `, ${notChecked} not checked`;
  const changes = `${added} added, ${changed} changed, ${removed} removed${notCheckedText}`;
  const entryText = entry === undefined ? "not registered yet" : `entry ${entry}`;
  return `${guard}, scan ${scan} of ${time.slice(0, 19)}Z (${entryText}): ${formatCount(rows, "row")}; ${changes}; ${formatOutcome(result)}.`;
}

/** One line for a large group of similar changes, and otherwise one line for each change. */
export function formatGroup(group: ChangeGroup<Change>): string[] {
  const { table, kind, columns, reasons, rows, isOdd, first: firstChanges } = group;
  if (!isLargeGroup(group))
    return firstChanges.map((change) => `${formatChange(change)}${isOdd ? "  ← stands out" : ""}`);
  const keys = firstChanges.slice(0, 3).map(({ key }) => key);
  const summary = `${table}: ${formatCount(rows, "row")} ${kind} alike${kind === "changed" ? ` (${columns.join(", ")})` : ""}`;
  const text = `${summary}, such as ${keys.join(", ")}`;
  return [markLine(text, reasons)];
}

/** The most lines about tables, about rows with an alarm, and about other rows. */
const maxLines = 20;

export function printScanResult(result: ScanResult, output: Output): void {
  const { guard, scan, alarms, notices, changes, groups } = result;
  output.printJson(result);
  output.line(formatScanSummary(result));
  const sections = [
    notices.map((notice) => `! ${formatFinding(notice, [notice.reason])}`),
    alarms.filter(({ key }) => key === null).map(formatAlarm),
    groups.filter(({ reasons }) => reasons.length > 0).flatMap(formatGroup),
    groups.filter(({ reasons }) => reasons.length === 0).flatMap(formatGroup),
  ];
  for (const lines of sections) for (const line of lines.slice(0, maxLines)) output.line(line);
  const firstScan = changes.reduce((earliest, change) => Math.min(earliest, change.scan), scan);
  const command = `attestry guard changes ${guard} --from ${firstScan}`;
  if (sections.some((lines) => lines.length > maxLines)) output.line(`… and more. All of them: ${command} --groups`);
  else if (groups.some(isLargeGroup)) output.line(`Each row: ${command}`);
  for (const { reasons, table, columns } of alarms)
    for (const column of reasons.includes("rule-idle") ? columns : []) {
      const moveCommand = `attestry guard move-rule ${guard} ${quotePath(table ?? "")} ${quotePath(column)}`;
      output.line(sanitize(`To clear the alarm about ${column}: ${moveCommand} --to NEW_COLUMN (or --remove)`));
    }
  if (result.hasRules === false) output.line(noRulesWarning);
  if (result.notChecked > 0)
    output.line(`Rows that were not checked raise an alarm until they are accepted: attestry guard accept ${guard}`);
}
