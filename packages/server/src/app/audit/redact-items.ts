/**
 * Administrators and the people on duty may not read registers. So alarms and audit reports tell them that a non-public
 * register is damaged, but not which of its items.
 */
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import type { Mismatch } from "@attestry/notary/internal/map";
import type { AuditReport } from "./audit-report.ts";

/** Whether the reader may know of every record of that register. */
export type IsRegisterVisible = (register: string) => boolean;

export function redactMismatch(mismatch: Mismatch, isVisible: IsRegisterVisible): Mismatch {
  const { part, kind, register, time } = mismatch;
  if (register === undefined || isVisible(register)) return mismatch;
  return { part, kind: kind === "rules" ? kind : "hidden", register, time };
}

export function redactReport(report: AuditReport, isVisible: IsRegisterVisible): AuditReport {
  const named = report.named.map((finding) => redactFinding(finding, isVisible));
  if (!report.notChecked?.some(({ code }) => code === "lost-paper")) return { ...report, named };
  const notChecked = report.notChecked.map((limit) => redactLimit(limit, isVisible));
  return { ...report, named, notChecked, limits: notChecked.map(({ message }) => message) };
}

function redactLimit(limit: AuditLimit, isVisible: IsRegisterVisible): AuditLimit {
  const isHidden = limit.code === "lost-paper" && !isVisible(String(limit.params["register"]));
  return isHidden ? createAuditLimit("lost-paper-hidden") : limit;
}

function redactFinding(finding: AuditFinding, isVisible: IsRegisterVisible): AuditFinding {
  const { record, problem, at } = finding;
  if (!["step", "record", "casework"].includes(record) || isVisible(String(at["register"] ?? ""))) return finding;
  const message = "Stored data of a register differs from the log. An auditor, or attestry audit, can see which.";
  return { code: "register-hidden", record, problem, at: {}, message };
}
