/** An audit's report as one principal may see it. */
import { isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { can, type Principal, withRegisterRoles } from "@attestry/notary/internal/access";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { accountViewerFor, createRegisterView, showRecordDifferences } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import type { AuditReport } from "./audit-report.ts";
import { redactReport } from "./redact-items.ts";

/** The most findings whose values are looked up. The report's paper lists the same number of findings. */
export const maxFindingsWithValues = 100;

/** The report without the items of registers that the principal may not know. The result has no values of records. */
export function showReport(report: AuditReport, principal: Principal, registers: Registers | undefined): AuditReport {
  return can(principal, "register:read") ? report : redactReport(report, (name) => registers?.isPublic(name) === true);
}

/** As `showReport`, with the values in which records differ now. Damage that prevents a look-up is no error. */
export async function showReportWithValues(
  report: AuditReport,
  principal: Principal,
  registers: Registers | undefined,
): Promise<AuditReport> {
  const named = [...showReport(report, principal, registers).named];
  for (const [index, finding] of named.slice(0, maxFindingsWithValues).entries()) {
    if (finding.code !== "record-changed" && finding.code !== "record-missing") continue;
    const values = await readValues(finding, principal, registers).catch(fallbackIf(isAttestryError, undefined));
    const unknown = { status: "unknown" } as const;
    const differences = finding.differences?.map(({ field }) => ({ field, logged: unknown, stored: unknown }));
    named[index] = { ...finding, ...(values ?? (differences && { differences })) };
    await yieldToRequests();
  }
  return { ...report, named };
}

async function readValues({ at }: AuditFinding, principal: Principal, registers: Registers | undefined) {
  if (registers === undefined) return undefined;
  const register = String(at["register"]);
  const { context } = registers.keeper;
  const view = createRegisterView(context, register, accountViewerFor(withRegisterRoles(principal, register)));
  return showRecordDifferences(context, view, String(at["record"]));
}
