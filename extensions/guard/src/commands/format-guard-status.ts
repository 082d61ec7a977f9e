/** Formats a guard's status, as the notary reports it, for a terminal. */

import { formatCount, sanitize } from "@attestry/cli/internal/commands";
import type { GuardAlarm, GuardState } from "@attestry/core/client";
import { describeFindings } from "@attestry/core/internal/findings";
import { describeFinding } from "@attestry/core/row";

const maxAlarmLines = 20;

function formatAlarmLine({ id, time, scan, entry, findings, acknowledged }: GuardAlarm): string {
  const source = scan === undefined ? `entry ${entry}` : `scan ${scan}`;
  const text = `alarm ${id} of ${time}, ${source}: ${describeFindings(findings)}`;
  return acknowledged === undefined
    ? `  ✗ ${text}`
    : `  ✓ ${text} Acknowledged by ${acknowledged.who}: ${acknowledged.reason}`;
}

export function formatGuardLines(guard: GuardState): string[] {
  const { name, issuer, scans, every, isOverdue, unreported, openAlarms, alarms, notices, retired } = guard;
  const { problems = [], unreadableTables = 0 } = guard;
  const lastScan = scans.at(-1);
  const scanText =
    lastScan === undefined
      ? "no report"
      : `scan ${lastScan.number} of ${lastScan.time}, ${formatCount(lastScan.rows, "row")}`;
  const intervalText = every === undefined ? "no interval, so silence raises no alarm" : `scans every ${every} s`;
  return [
    `${name} (${issuer}): ${scanText}; ${intervalText}; ${openAlarms === 0 ? "no open alarm" : formatCount(openAlarms, "open alarm")}.`,
    ...(lastScan?.age !== undefined && lastScan.age >= 60
      ? [`  ! Its rows are as of ${new Date(Date.parse(lastScan.time) - lastScan.age * 1000).toISOString()}.`]
      : []),
    ...(retired ? [`  Retired by ${retired.who} at ${retired.time}: ${retired.reason}`] : []),
    ...(problems.includes("no-rules")
      ? [
          "  ! It has reported no rule, so a deletion or forgery may raise no alarm. Run guard scan, which says what to do.",
        ]
      : []),
    ...(unreadableTables > 0 ? [`  ! Its last scan could not read ${formatCount(unreadableTables, "table")}.`] : []),
    ...(isOverdue ? ["  ! Its next scan is overdue. Start it again, or retire it with attestry guard retire."] : []),
    ...(unreported > 0 ? [`  ! The server lacks the reports of ${formatCount(unreported, "scan")}.`] : []),
    ...notices.map((notice) => `  ! ${describeFinding(notice)}`),
    ...alarms.slice(0, maxAlarmLines).map(formatAlarmLine),
    ...(alarms.length > maxAlarmLines ? ["  … and more: attestry guard status --json"] : []),
    ...(problems.includes("unscheduled")
      ? ["  ! It has not scanned for over 36 hours. Start it with guard run, or guard scan --every."]
      : []),
  ].map(sanitize);
}
