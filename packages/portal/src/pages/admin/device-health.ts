/** A recorder's state in the list, and the problems that need attention. */
import type { DeviceState } from "@attestry/core/client";
import type { AdminWords } from "./admin-context.ts";

export interface DeviceProblem {
  readonly kind: keyof AdminWords["devices"]["problems"];
  /** The size of the problem: a duration in seconds or, for the kind `sources`, a count. */
  readonly amount: number;
}

export interface DeviceHealth {
  readonly state: keyof AdminWords["devices"]["states"];
  readonly problems: readonly DeviceProblem[];
}

/** A recorder reports every minute. After this long without a report, it is shown as away. */
const awayAfterSeconds = 300;
/** After this long, it is shown as having a problem. One in a bus may be in a garage, offline, for some hours. */
const problemAfterSeconds = 24 * 3600;
const clockToleranceSeconds = 60;
const minFreeDiskRatio = 0.05;

/** @param now milliseconds of Unix time */
export function assessDevice(device: DeviceState, now: number): DeviceHealth {
  const { enrolledAt, lastSeen, report } = device;
  const silentSeconds = (now - Date.parse(lastSeen ?? enrolledAt)) / 1000;
  const detected = [...findSilenceProblems(device, silentSeconds), ...findReportedProblems(device)];
  const problems =
    detected.length === 0 && report?.problems.length ? [{ kind: "other", amount: 0 } as const] : detected;
  if (problems.length > 0) return { state: "trouble", problems };
  if (lastSeen === undefined) return { state: "new", problems };
  if (silentSeconds > awayAfterSeconds) return { state: "away", problems };
  return { state: report !== undefined && report.recording > 0 ? "recording" : "connected", problems };
}

function findSilenceProblems({ lastSeen }: DeviceState, silentSeconds: number): DeviceProblem[] {
  return silentSeconds > problemAfterSeconds
    ? [{ kind: lastSeen === undefined ? "unstarted" : "silent", amount: silentSeconds }]
    : [];
}

function findReportedProblems({ report, clockAhead = 0 }: DeviceState): DeviceProblem[] {
  if (report === undefined) return [];
  const { sources, recording, waitedFor, diskFree, diskSize } = report;
  const candidates: readonly (DeviceProblem & { readonly applies: boolean })[] = [
    { kind: "sources", amount: sources - recording, applies: recording < sources },
    { kind: "unregistered", amount: waitedFor, applies: waitedFor > problemAfterSeconds },
    { kind: "disk", amount: 0, applies: diskFree < minFreeDiskRatio * diskSize },
    {
      kind: clockAhead > 0 ? "ahead" : "behind",
      amount: Math.abs(clockAhead),
      applies: Math.abs(clockAhead) >= clockToleranceSeconds,
    },
  ];
  return candidates.filter(({ applies }) => applies);
}
