/** What a report says of an audit's summary. */
import { encodeHex, errorCatalogue } from "@attestry/core";
import type { DataAuditSummary } from "./audit-data.ts";
import type { AuditReport } from "./audit-report.ts";

export type ReportFields = Pick<AuditReport, "scope" | "limits" | "notChecked" | "unknown" | "problem">;

const gapProblem = { code: "UNAVAILABLE_AUDIT", message: errorCatalogue.UNAVAILABLE_AUDIT.meaning };

/** An audit with a gap has a `problem`, so whatever shows its report shows that it did not finish. */
export function toReportFields(summary: DataAuditSummary): ReportFields {
  const { head, vault, registers, limits, notChecked, unknown, unentitled, gaps } = summary;
  const { size = 0, rootHash, time } = head ?? {};
  const scope = {
    treeSize: size,
    ...(rootHash && { rootHash: encodeHex(rootHash) }),
    ...(time !== undefined && { checkpointTime: new Date(time * 1000).toISOString() }),
    ...(vault && { vault: { objects: vault.objects, events: vault.events, bytes: vault.bytes } }),
    ...(registers && { registers: { records: registers.records, steps: registers.steps } }),
  };
  return {
    scope,
    limits: [...unentitled, ...limits],
    notChecked,
    unknown,
    ...(gaps.length > 0 && { problem: gapProblem }),
  };
}
