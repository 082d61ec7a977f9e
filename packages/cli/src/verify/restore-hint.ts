/** Advice for restoring a proof file that cannot be read. */
import { formatRestoreCommand } from "../files/read-proof.ts";
import type { FileReport } from "./judge-exhibit.ts";

/** Adds to the report on an unreadable proof file how to restore it. */
export function withRestoreHint(report: FileReport, proofPath: string, file: string | undefined): FileReport {
  const isUnreadable =
    report.statement === undefined && report.checks.some(({ code }) => code?.startsWith("MALFORMED_"));
  if (!isUnreadable || !proofPath.endsWith(".proof")) return report;
  const hint = `Restore it from a backup or, except for a recording or an extract, run: ${formatRestoreCommand(proofPath, file)}`;
  return { ...report, summary: `${report.summary} ${hint}` };
}
