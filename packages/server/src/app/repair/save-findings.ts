/** Before a repair changes anything, it audits the data as it is, and keeps the findings as evidence. */
import { isAttestryError } from "@attestry/core";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { type AuditDataOptions, runDataAudit } from "../audit/audit-data.ts";
import { type AuditReport, maxListedFindings } from "../audit/audit-report.ts";
import { toReportFields } from "../audit/report-fields.ts";
import type { RepairEvidence } from "./repair-evidence.ts";

/**
 * @returns the report's file; undefined if the audit has no findings
 * @throws USAGE_PASSPHRASE; if the report cannot be written, so that nothing is repaired without it
 */
export async function saveFindings(options: AuditDataOptions, evidence: RepairEvidence): Promise<string | undefined> {
  const startedAt = new Date().toISOString();
  const named: AuditFinding[] = [];
  let findings = 0;
  let outcome: Pick<AuditReport, "limits" | "scope" | "problem">;
  try {
    const summary = await runDataAudit(options, (finding) => {
      if (++findings <= maxListedFindings) named.push(finding);
    });
    if (findings === 0) return undefined;
    outcome = toReportFields(summary);
  } catch (error) {
    if (isAttestryError(error) && error.code === "USAGE_PASSPHRASE") throw error;
    // Damage that stops the audit must not stop the repair, which may mend it.
    const code = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
    outcome = { limits: [], problem: { code, message: (error as Error).message } };
  }
  const endedAt = new Date().toISOString();
  return evidence.saveReport({ startedAt, endedAt, by: "attestry repair", findings, ...outcome, named });
}
