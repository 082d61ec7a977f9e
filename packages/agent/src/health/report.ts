/** Reports the recorder's status to the notary every minute, for its list of devices. */

import { createDeviceClient, type DeviceReport } from "@attestry/core/client";
import { every } from "@attestry/core/internal/every";
import type { RecorderHealth } from "./health.ts";

const period = 60_000;

/** Reports now, and goes on until `stop` aborts. Delivery is best effort. */
export function reportHealth(
  connection: { readonly url: string; readonly token: string },
  look: () => RecorderHealth,
  stop: AbortSignal,
): Promise<void> {
  const devices = createDeviceClient(connection);
  const report = (): Promise<void> => devices.report(summaryOf(look())).catch(() => {}); // harmless: tried again
  return every("reporting the status", period, report, { signal: stop }).run();
}

function summaryOf({ problems, sources, uploads, disk }: RecorderHealth): DeviceReport {
  return {
    time: new Date().toISOString(),
    problems: problems.slice(0, 20).map((problem) => problem.slice(0, 500)),
    sources: sources.length,
    recording: sources.filter(({ trouble }) => trouble === undefined).length,
    waiting: sources.reduce((sum, one) => sum + one.waiting, 0),
    waitedFor: Math.max(0, ...sources.map(({ waitedFor }) => waitedFor)),
    ...{ uploads: uploads.recordings, uploadBytes: uploads.bytes, diskFree: disk.free, diskSize: disk.size },
  };
}
