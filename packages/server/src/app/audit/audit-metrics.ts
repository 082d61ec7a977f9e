import { addLabeledGauge } from "@attestry/notary/internal/metrics";
import type { Registry } from "prom-client";
import type { AuditReport } from "./audit-report.ts";

/** The last audit's result. Before the first audit there is no sample, since a 0 would look like a clean result. */
export function addAuditMetrics(registry: Registry, getLastReport: () => AuditReport | undefined): void {
  const addReportGauge = (name: string, help: string, value: (report: AuditReport) => number): void =>
    addLabeledGauge(registry, name, help, "result", () => {
      const report = getLastReport();
      return report === undefined ? {} : { [resultOf(report)]: value(report) };
    });
  addReportGauge("attestry_audit_findings", "Inconsistencies that the last audit found.", ({ findings }) => findings);
  addReportGauge(
    "attestry_audit_ended_seconds",
    "When the last audit ended (Unix time).",
    ({ endedAt }) => Date.parse(endedAt) / 1000,
  );
}

function resultOf({ findings, problem }: AuditReport): "holds" | "fails" | "stopped" {
  if (findings > 0) return "fails";
  return problem === undefined ? "holds" : "stopped";
}
