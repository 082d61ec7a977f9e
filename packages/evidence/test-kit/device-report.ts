/** The report of a recorder that has no problem. */
import type { DeviceReport } from "@attestry/core/client";

export const wellReport: DeviceReport = {
  time: "2026-12-18T16:00:00Z",
  problems: [],
  sources: 1,
  recording: 1,
  waiting: 30,
  waitedFor: 60,
  uploads: 0,
  uploadBytes: 0,
  diskFree: 90,
  diskSize: 100,
};
