/** Reports the recorder's status to the notary every minute, for its list of devices. */

import { isAttestryError } from "@attestry/core";
import { createDeviceClient, type DeviceReport } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { RecorderHealth } from "./recorder-health.ts";

const reportIntervalMs = 60_000;

/**
 * Reports now, and goes on until `stop` aborts. A report that is lost in an outage is not sent again.
 * @param onRefused gets any other failure, unless it repeats the one before
 */
export function reportHealth(
  connection: { readonly url: string; readonly token: string },
  getHealth: () => RecorderHealth,
  stop: AbortSignal,
  onRefused: (error: unknown) => void = () => {},
): Promise<void> {
  const devices = createDeviceClient(connection);
  const isOutage = (error: unknown): boolean => isAttestryError(error) && error.facts.retry;
  const report = (): Promise<void> => devices.report(summaryOf(getHealth())).catch(fallbackIf(isOutage, undefined));
  const logger = { warn: ({ err }: { err: unknown }) => onRefused(err) };
  return runEvery("reporting the status", reportIntervalMs, report, { signal: stop, logger }).run();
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
