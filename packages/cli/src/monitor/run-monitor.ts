/**
 * Runs a monitor's passes. A report is on disk before the state moves past its entries, so after a crash an entry may
 * be reported twice, but is never skipped.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { encodeHex, type NoteSigner, sha256 } from "@attestry/core";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { msPerDay } from "@attestry/core/internal/units";
import { type MonitorOptions, type MonitorPass, monitorLog } from "@attestry/core/monitor";
import type { ExitCode } from "../command.ts";
import { fileError } from "../file-errors.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import type { Output } from "../terminal/output.ts";
import { createProgressLogger } from "../terminal/progress.ts";
import { createReport, signReport } from "./monitor-report.ts";
import type { MonitorStateFile } from "./monitor-state.ts";
import { printReport } from "./print-report.ts";
import type { SavedMap } from "./saved-map.ts";
import { createNotifier } from "./webhook-notifier.ts";

export interface MonitorRunOptions {
  readonly monitorOptions: MonitorOptions & { readonly signal: AbortSignal; readonly map: SavedMap };
  readonly stateFile: string;
  readonly reportsFolder: string;
  readonly signer: NoteSigner;
  readonly webhookUrl: URL | undefined;
  /** Seconds between passes. If undefined, the monitor reads to the log's end once, and exits. */
  readonly intervalSeconds: number | undefined;
}

export const exitCodeByVerdict: Readonly<Record<MonitorPass["verdict"], ExitCode>> = {
  consistent: 0,
  alarm: 1,
  incomplete: 3,
};

/** A service writes a report at this interval (milliseconds) even if nothing changed, to show that it runs. */
const heartbeatIntervalMs = msPerDay;

/** @throws UNAVAILABLE_STORAGE, USAGE_FILE when a report or the state cannot be written; USAGE */
export async function runMonitor(
  options: MonitorRunOptions,
  state: MonitorStateFile,
  output: Output,
): Promise<ExitCode> {
  const { monitorOptions, intervalSeconds, webhookUrl } = options;
  const exitCodes = new Set<ExitCode>();
  const notifier = webhookUrl && createNotifier(webhookUrl, options.reportsFolder, state, output);
  let lastReport = { summary: "", writtenAt: 0 };

  async function runPass(): Promise<number | undefined> {
    const onProgress = createProgressLogger(output, (readCount, size) => `Read ${readCount} of ${size} entries.`);
    const result = await monitorLog({ ...monitorOptions, state: state.saved.log, onProgress });
    const { size, findings, anchors, cosigned } = result.observed;
    const summary = JSON.stringify([
      size,
      result.state?.next,
      monitorOptions.map.covered.size,
      findings.map(({ message }) => message),
      anchors,
      cosigned,
    ]);
    if (summary !== lastReport.summary || performance.now() - lastReport.writtenAt > heartbeatIntervalMs) {
      await writeReport(result, state, options, output);
      lastReport = { summary, writtenAt: performance.now() };
    }
    await monitorOptions.map.save().catch((error: unknown) => {
      throw fileError(error, `${options.stateFile}.map`, "written");
    });
    notifier?.retryNow();
    exitCodes.add(exitCodeByVerdict[result.verdict]);
    return result.hasMore ? 0 : intervalSeconds && intervalSeconds * 1000;
  }

  try {
    await repeatUntilDone(runPass, monitorOptions.signal);
    await notifier?.waitUntilDrained();
  } finally {
    await notifier?.close();
  }
  if (intervalSeconds !== undefined) return 0;
  const isIncomplete = monitorOptions.signal.aborted || (webhookUrl !== undefined && state.saved.unsent.length > 0);
  if (exitCodes.has(1)) return 1;
  return exitCodes.has(3) || isIncomplete ? 3 : 0;
}

async function writeReport(
  result: MonitorPass,
  state: MonitorStateFile,
  options: MonitorRunOptions,
  output: Output,
): Promise<void> {
  const { monitorOptions, signer, reportsFolder, webhookUrl } = options;
  const report = createReport(monitorOptions.url, result, state.saved, signer);
  const signedReport = await signReport(report, signer);
  const hash = encodeHex(sha256(signedReport));
  const name = `${report.time.replace(/[-:]/g, "")}-${report.verdict}.txt`;
  try {
    writeFileAtomic(join(reportsFolder, name), signedReport, { durable: true });
  } finally {
    // A full disk must not hide an alarm.
    printReport(report, existsSync(join(reportsFolder, name)) ? join(reportsFolder, name) : "not written", output);
  }
  const shouldNotify = webhookUrl !== undefined && report.findings.length + report.entries.length > 0;
  const { lastAlarm, unsent } = state.saved;
  state.update({
    log: result.state,
    lastReport: hash,
    lastAlarm: report.verdict === "alarm" ? name : lastAlarm,
    unsent: shouldNotify ? [...unsent, name] : unsent,
  });
}
