/** Reports the recorder's status to the notary every minute, for its list of devices. */

import { setTimeout } from "node:timers/promises";
import { isAttestryError } from "@attestry/core";
import { createDeviceClient, type DeviceReport } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { RecorderHealth } from "./recorder-health.ts";

const reportIntervalMs = 60_000;
/** Milliseconds that each step of the last two reports may delay a stop. */
const stopTimeoutMs = 3000;

interface ReportTarget {
  readonly url: string;
  readonly token: string;
  /** Rejects unless the address served the recorder's own log at most that long ago. No other log gets the token. */
  connect(maxAgeMs: number): Promise<unknown>;
}

export interface HealthReports {
  /** Reports at once if need be, since the notary warns of a silent device whose last report had waiting uploads. */
  reportUploadsDone(): void;
  /** Reports at once, since staff must learn of an incomplete file before they see it among the stored files. */
  reportAlarm(): void;
  /** Ends the reports, and tells the notary that the silence to come is no failure, unless an input has failed. Never rejects. */
  reportStop(): Promise<void>;
}

/**
 * Reports now, and goes on until `stop` aborts. A report that is lost in an outage is not sent again.
 * @param onRefused gets any other failure, unless it repeats the one before
 */
export function reportHealth(
  { url, token, connect }: ReportTarget,
  getHealth: () => RecorderHealth,
  stop: AbortSignal,
  onRefused: (error: unknown) => void = () => {},
): HealthReports {
  const isOutage = (error: unknown): boolean => isAttestryError(error) && error.facts.retry;
  const secondsSince = (time: number): number => Math.floor((performance.now() - time) / 1000);
  const startedAt = performance.now();
  let problemsSince: number | undefined;
  let hasReportedUploads = false;
  let isEnding = false;
  async function report(isLast: boolean): Promise<void> {
    const contact = connect(reportIntervalMs).then(() => true);
    const isInTime = await (isLast
      ? Promise.race([contact, setTimeout(stopTimeoutMs, false, { ref: false })])
      : contact);
    if (!isInTime || (isEnding && !isLast)) return;
    const health = getHealth();
    hasReportedUploads = health.uploads.recordings > 0;
    problemsSince = health.problems.length === 0 ? undefined : (problemsSince ?? performance.now());
    const isStopping = isLast && !health.sources.some(({ input }) => input?.ending === "failed");
    const run = {
      runningFor: secondsSince(startedAt),
      ...(problemsSince !== undefined && { problemsFor: secondsSince(problemsSince) }),
      ...(isStopping && { isStopping }),
    };
    const devices = createDeviceClient({ url, token, ...(isLast && { timeout: stopTimeoutMs }) });
    await devices.report(summaryOf(health), run);
  }
  let lastRefusal: string | undefined;
  async function tryReport(isLast: boolean): Promise<void> {
    try {
      await report(isLast).catch(fallbackIf(isOutage, undefined));
      lastRefusal = undefined;
    } catch (error) {
      if (String(error) !== lastRefusal) onRefused(error);
      lastRefusal = String(error);
    }
  }
  const schedule = runEvery("reporting the status", reportIntervalMs, () => tryReport(false), { signal: stop });
  void schedule.run();
  return {
    reportUploadsDone() {
      if (hasReportedUploads) void schedule.run();
      hasReportedUploads = false;
    },
    reportAlarm: () => void schedule.run(),
    async reportStop() {
      isEnding = true;
      // A report that is under way must not arrive after the last one.
      await Promise.race([schedule.stop(), setTimeout(stopTimeoutMs, undefined, { ref: false })]);
      await tryReport(true);
    },
  };
}

function summaryOf({ problems, sources, uploads, disk }: RecorderHealth): DeviceReport {
  return {
    time: new Date().toISOString(),
    problems: problems.slice(0, 20).map((problem) => problem.slice(0, 500)),
    sources: sources.length,
    recording: sources.filter(({ trouble }) => trouble === undefined).length,
    waiting: sources.reduce((sum, source) => sum + source.waiting, 0),
    waitedFor: Math.max(0, ...sources.map(({ waitedFor }) => waitedFor)),
    uploads: uploads.recordings,
    uploadBytes: uploads.bytes,
    diskFree: disk?.free ?? 0,
    diskSize: disk?.size ?? 0,
  };
}
