/** Sends each scan's report to the notary, which alerts the people on duty. Reports contain no row keys or values. */
import { AttestryError } from "@attestry/core";
import type { GuardReport, NotaryClient } from "@attestry/core/client";
import type { GuardState } from "./state/guard-state.ts";
import { readScan } from "./state/stored-scans.ts";

/** The most scans in one request. */
const maxScansPerRequest = 100;
/** The length of a request in characters, beyond which no further scan is added. */
const maxRequestLength = 500_000;

/**
 * Sends the newest report, then any earlier ones that the notary lacks. All scans must already be in the log.
 * @throws UNAVAILABLE_*, and the notary's refusal
 */
export async function deliverReports(state: GuardState, notary: NotaryClient, newestScanNumber: number): Promise<void> {
  const reportOf = (number: number): GuardReport => {
    const { entry, texts } = readScan(state, number);
    return { entry: entry as number, scan: texts.document, report: texts.report };
  };
  const lastReport = reportOf(newestScanNumber);
  if (state.read<string>("delivered") === lastReport.scan) return;
  const selectScansAfter = state.db.prepare(
    `SELECT number FROM scans WHERE entry > ? ORDER BY number LIMIT ${maxScansPerRequest}`,
  );
  for (let deliveredEntry = (await notary.reportScans([lastReport])) ?? -1; deliveredEntry < lastReport.entry;) {
    const reports: GuardReport[] = [];
    let length = 0;
    for (const { number } of selectScansAfter.all(deliveredEntry)) {
      const report = reportOf(number as number);
      reports.push(report);
      length += report.scan.length + report.report.length;
      if (length > maxRequestLength) break;
    }
    const nextDeliveredEntry = (await notary.reportScans(reports)) ?? -1;
    if (nextDeliveredEntry <= deliveredEntry) {
      const message = "The notary has the report of a scan that this guard lacks. Is a second copy of it running?";
      throw new AttestryError("VERIFY_AUDIT", message);
    }
    deliveredEntry = nextDeliveredEntry;
  }
  state.write("delivered", lastReport.scan);
}
