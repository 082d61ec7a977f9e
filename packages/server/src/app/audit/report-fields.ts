/** What a report says of an audit's summary. */
import { encodeHex } from "@attestry/core";
import type { DataAuditSummary } from "./audit-data.ts";
import type { AuditReport } from "./audit-report.ts";

export function toReportFields(
  summary: DataAuditSummary,
): Required<Pick<AuditReport, "scope" | "limits" | "notChecked" | "unknown">> {
  const { head, vault, registers, limits, notChecked, unknown, unentitled } = summary;
  const { size = 0, rootHash, time } = head ?? {};
  const scope = {
    treeSize: size,
    ...(rootHash && { rootHash: encodeHex(rootHash) }),
    ...(time !== undefined && { checkpointTime: new Date(time * 1000).toISOString() }),
    ...(vault && { vault: { objects: vault.objects, events: vault.events, bytes: vault.bytes } }),
    ...(registers && { registers: { records: registers.records, steps: registers.steps } }),
  };
  return { scope, limits: [...unentitled, ...limits], notChecked, unknown };
}
