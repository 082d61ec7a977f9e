/** Reports the recorder's status to the notary every minute, for its list of devices. */

import { createDeviceClient, type DeviceReport } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import type { RecorderHealth } from "./health.ts";

const every = 60_000;

/** Ends when `stop` aborts. Delivery is best effort. */
export async function reportHealth(
  connection: { readonly url: string; readonly token: string },
  look: () => RecorderHealth,
  stop: AbortSignal,
): Promise<void> {
  const devices = createDeviceClient(connection);
  while (!stop.aborted) {
    await devices.report(summaryOf(look())).catch(() => {}); // harmless: tried again
    await pause(every, { signal: stop });
  }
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
