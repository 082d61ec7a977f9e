/** The alarms stored in a data folder: mismatches with the log, and failed audits. */

import { rmSync, statSync, writeFileSync } from "node:fs";
import type { Alarm } from "@attestry/core/client";
import { v } from "@attestry/core/internal/schema";
import { describeStoredItem, ledgerPart, type Mismatch, toAlarmItem } from "@attestry/notary/internal/map";
import { type DataFolder, dataFolder, isWitnessFolder } from "@attestry/platform/internal/data-folder";
import { readSavedJson, toIsoTime } from "@attestry/platform/internal/system";
import { type AuditReport, readAuditReport } from "../audit/audit-report.ts";
import { savedMismatchSchema } from "../upgrade/legacy-mismatches.ts";

export interface SavedAlarms {
  readonly mismatches: readonly Mismatch[];
  /** The times of the failed audits that the people on duty were notified of. */
  readonly toldAudits: readonly string[];
}

const schema = v.object({ mismatches: v.array(savedMismatchSchema), toldAudits: v.array(v.string()) });

export function readSavedAlarms({ alarms }: DataFolder): SavedAlarms {
  return readSavedJson<SavedAlarms>(alarms, schema) ?? { mismatches: [], toldAudits: [] };
}

/** All alarms of a folder, whether or not its notary runs. */
export function readAlarms(folder: DataFolder): Alarm[] {
  return [
    ...listAuditAlarms(folder, readAuditReport(folder.lastAudit)),
    ...readSavedAlarms(folder).mismatches.map(toAlarm),
  ];
}

export const toAlarm = (mismatch: Mismatch): Alarm => ({
  kind: mismatch.part === ledgerPart ? "ledger" : "mismatch",
  part: mismatch.part,
  what: describeStoredItem(mismatch),
  item: toAlarmItem(mismatch),
  time: toIsoTime(mismatch.time),
});

/** @param lastReport the notary's own last audit */
export function listAuditAlarms(folder: DataFolder, lastReport: AuditReport | undefined): Alarm[] {
  const alarms: Alarm[] = [];
  if (lastReport !== undefined && (lastReport.findings > 0 || lastReport.problem !== undefined)) {
    const kind = lastReport.findings > 0 ? "audit-failed" : "audit-stopped";
    const what = lastReport.named[0]?.message ?? lastReport.problem?.message ?? "";
    alarms.push({ kind, part: "audit", what, findings: lastReport.findings, time: lastReport.endedAt });
  }
  const markerStats = statSync(folder.failedAudit, { throwIfNoEntry: false });
  if (markerStats !== undefined) {
    const time = toIsoTime(Math.floor(markerStats.mtimeMs / 1000));
    alarms.push({ kind: "audit-failed", part: "audit", what: "Run attestry audit again to list them.", time });
  }
  return alarms;
}

/**
 * Saves an audit's result for the notary and its backup, as an empty file that exists while the last audit has failed.
 * If the folder is read-only, as in a snapshot, nothing is saved.
 */
export function saveAuditResult(dataPath: string, hasFailed: boolean): void {
  const folder = dataFolder(dataPath);
  try {
    if (!hasFailed) rmSync(folder.failedAudit, { force: true });
    // The file gets the default mode, so that the notary can read it whichever user runs the audit.
    else if (!isWitnessFolder(folder)) writeFileSync(folder.failedAudit, "");
  } catch {
    // harmless: optional; the exit code still reports the result to the user who ran the audit.
  }
}

/** A sentence for operators. */
export function describeAlarm({ kind, what, findings }: Alarm): string {
  if (kind === "mismatch") return `The stored copy of ${what} differs from the log, and is refused.`;
  if (kind === "ledger") return `The ledger has another version of ${what}, which gets no extract and takes no step.`;
  if (kind === "audit-stopped") return `The last audit did not finish. ${what}`;
  return `An audit found inconsistencies${findings === undefined ? "." : `: ${findings}. The first:`} ${what}`;
}

export function hintOfAlarm({ kind }: Alarm): string {
  return kind === "ledger" ? ledgerHint : repairHint;
}

const ledgerHint =
  "Restore a backup that has the ledger's newest steps; the server's log says why they cannot be read back (docs/reference/recovery.md#a-successor).";

const repairHint =
  "Save the audit's report at /admin/audit first. Then stop the notary, and run attestry repair (docs/operate/audit.md#repair-a-server).";
