/** A recorder's state in the list, and the problems that need attention. */
import type { DeviceState } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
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

/** A recorder in a bus may be in a garage, offline, for some hours. */
const maxWaitSeconds = secondsPerDay;
const clockToleranceSeconds = 60;
const minFreeDiskRatio = 0.05;

/** The notary's `health` decides, so that the list agrees with the checks. @param now milliseconds of Unix time */
export function assessDevice(device: DeviceState, now: number): DeviceHealth {
  const { enrolledAt, lastSeen, health = "away" } = device;
  if (health === "stopped" || health === "away" || health === "new") return { state: health, problems: [] };
  if (device.isUnenrolled) return { state: "trouble", problems: [{ kind: "unenrolled", amount: 0 }] };
  const amount = (now - Date.parse(lastSeen ?? enrolledAt)) / 1000;
  const silence: DeviceProblem = { kind: lastSeen === undefined ? "unstarted" : "silent", amount };
  const problems = [...(health === "silent" ? [silence] : []), ...findReportedProblems(device)];
  if (problems.length > 0) return { state: "trouble", problems };
  if (health === "failing") return { state: "trouble", problems: [{ kind: "other", amount: 0 }] };
  return { state: "recording", problems };
}

/** How many of the recorder's own messages these problems stand for. Any further message must not be folded away. */
export function countExplainedMessages(problems: readonly DeviceProblem[]): number {
  return problems
    .filter(({ kind }) => kind !== "other" && kind !== "silent")
    .reduce((sum, { kind, amount }) => sum + (kind === "sources" ? amount : 1), 0);
}

function findReportedProblems({ report, clockAhead = 0 }: DeviceState): DeviceProblem[] {
  if (report === undefined) return [];
  const { sources, recording, waitedFor, diskFree, diskSize } = report;
  const candidates: readonly (DeviceProblem & { readonly applies: boolean })[] = [
    { kind: "sources", amount: sources - recording, applies: recording < sources },
    { kind: "unregistered", amount: waitedFor, applies: waitedFor > maxWaitSeconds },
    { kind: "disk", amount: 0, applies: diskFree < minFreeDiskRatio * diskSize },
    {
      kind: clockAhead > 0 ? "ahead" : "behind",
      amount: Math.abs(clockAhead),
      applies: Math.abs(clockAhead) >= clockToleranceSeconds,
    },
  ];
  return candidates.filter(({ applies }) => applies);
}
