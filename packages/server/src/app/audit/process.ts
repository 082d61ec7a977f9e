/**
 * The process that runs one audit: the same as `attestry audit` beside the notary, controlled by messages. It is a
 * process instead of a thread, since it needs its own storage, keys and memory, and runs at a lower priority than the
 * notary.
 */
import { errorCatalogue, isAttestryError } from "@attestry/core";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { routeRequests } from "@attestry/platform/internal/process-proxy";
import { type AuditDataOptions, runDataAudit } from "./audit-data.ts";
import { type AuditPart, type AuditReport, maxListedFindings } from "./audit-report.ts";
import { type ReportFields, toReportFields } from "./report-fields.ts";

export type AuditTask = Pick<AuditDataOptions, "data" | "database" | "witnessKeys" | "passphrase"> & {
  /** Those of the audit that is continued. */
  readonly bookmarks?: ReadonlyMap<string, unknown>;
};

export interface AuditProgress {
  readonly part: AuditPart;
  /** The number of the log's entries that have been checked, out of `total`. */
  readonly entries: number;
  readonly total: number;
  /** The number of stored objects that have been checked. */
  readonly objects: number;
  /** The number of the registers' records that have been replayed. */
  readonly records: number;
  /** The number of findings so far. */
  readonly findings: number;
}

export type AuditMessage =
  | { readonly progress: AuditProgress; readonly bookmarks: ReadonlyMap<string, unknown> }
  | { readonly finding: AuditFinding }
  | { readonly ended: ReportFields & Pick<AuditReport, "findings"> }
  | { readonly problem: NonNullable<AuditReport["problem"]> };

/** Milliseconds between two progress messages. */
const progressIntervalMs = 200;

async function runAudit(task: AuditTask): Promise<AuditMessage> {
  let progress: AuditProgress = { part: "log", entries: 0, total: 0, objects: 0, records: 0, findings: 0 };
  const bookmarks = new Map(task.bookmarks);
  let lastSentAt = 0;
  const updateProgress = (change: Partial<AuditProgress>): void => {
    progress = { ...progress, ...change };
    if (change.part === undefined && Date.now() < lastSentAt + progressIntervalMs) return;
    lastSentAt = Date.now();
    send({ progress, bookmarks });
  };
  const options: AuditDataOptions = {
    ...task,
    bookmarks: {
      get: (name) => bookmarks.get(name),
      set: (name, value) => void (progress.findings === 0 && bookmarks.set(name, value)),
    },
    onPart: (part) => updateProgress({ part }),
    onRecords: (records) => updateProgress({ records }),
    onProgress: (entries, total) => updateProgress({ entries, total }),
    onObjects: (objects) => updateProgress({ objects }),
  };
  const summary = await runDataAudit(options, (finding) => {
    if (progress.findings < maxListedFindings) send({ finding });
    updateProgress({ findings: progress.findings + 1 });
  });
  if (summary.gaps.length > 0) console.error(summary.gaps.join("\n"));
  return { ended: { ...toReportFields(summary), findings: progress.findings } };
}

function send(message: AuditMessage): void {
  process.send?.(message);
}

/** The full error may contain paths, so it goes into the notary's log only. */
function toProblem(error: unknown): AuditMessage {
  console.error(error);
  const code = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
  return { problem: { code, message: errorCatalogue[code].meaning } };
}

process.once("disconnect", () => process.exit(1)); // the notary has ended
routeRequests();
process.once("message", (task: AuditTask) => {
  void runAudit(task)
    .catch(toProblem)
    .then((finalMessage) => process.send?.(finalMessage, () => process.exit(0)));
});
