/** Whether a device works, by its last report and by how long it may be silent. */
import type { DeviceReport, DeviceRun } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { judgeRecency } from "@attestry/platform/internal/system";

export interface ReceivedReport {
  readonly report: DeviceReport;
  /** A report may lack it. */
  readonly run?: DeviceRun | undefined;
  /** When it arrived, in whole seconds of Unix time. */
  readonly at: number;
  /** Since when each of its runs has ended early, and without a clean stop. */
  readonly unsteadySince?: number | undefined;
}

/** The most problems that a report lists. */
export const maxProblems = 20;

export const deviceHealths = ["working", "failing", "silent", "stopped", "away", "new"] as const;
export type DeviceHealth = (typeof deviceHealths)[number];

/** Times are whole seconds of Unix time. */
export interface DeviceFacts {
  readonly enrolledAt: number;
  readonly lastSeenAt: number | undefined;
  readonly lastReport: ReceivedReport | undefined;
  /** The longest silence that an administrator has allowed; infinite if any is allowed. */
  readonly statedSilenceSeconds: number | undefined;
}

const weekSeconds = 7 * secondsPerDay;
/** A recorder reports every minute. */
const awayAfterSeconds = 300;
/** A camera may lose its power a little before its recorder does. */
const shutdownSeconds = 120;
/** A run that lasts for this long has had the time to find and report its own problems. */
const steadyRunSeconds = 300;
/** The time from a recorder's last report to its next start, if a service manager restarts it. */
const restartSeconds = 120;
const maxUnsteadySeconds = 900;

/** Adds to a report what only the earlier ones show, since a recorder forgets all at each start. */
export function continueReports(previous: ReceivedReport | undefined, received: ReceivedReport): ReceivedReport {
  const { report, run, at } = received;
  if (run?.runningFor === undefined || run.isStopping || run.runningFor >= steadyRunSeconds) return received;

  const pauseSeconds = at - run.runningFor - (previous?.at ?? Number.NEGATIVE_INFINITY);
  const unsteadySince = pauseSeconds <= restartSeconds ? (previous?.unsteadySince ?? at) : at;
  const ownProblems = at - unsteadySince >= maxUnsteadySeconds ? ["Its recorder keeps restarting."] : [];
  const problems = [...ownProblems, ...report.problems].slice(0, maxProblems);
  return { ...received, report: { ...report, problems }, unsteadySince };
}

/** A week, or a day if the device lost contact while it held recordings that the notary lacks. */
export function defaultSilenceSecondsOf({ report, run }: ReceivedReport): number {
  const hasBacklog = report.uploads > 0 || report.waitedFor > awayAfterSeconds;
  return hasBacklog && !run?.isStopping ? secondsPerDay : weekSeconds;
}

export function maxSilenceSecondsOf({ statedSilenceSeconds, lastReport }: DeviceFacts): number {
  return statedSilenceSeconds ?? (lastReport === undefined ? secondsPerDay : defaultSilenceSecondsOf(lastReport));
}

export function judgeDevice(facts: DeviceFacts, now: number): DeviceHealth {
  const { enrolledAt, lastSeenAt, lastReport, statedSilenceSeconds } = facts;
  const maxAgeSeconds = maxSilenceSecondsOf(facts);
  const recency = judgeRecency({ succeededAt: lastSeenAt, expectedSince: enrolledAt, maxAgeSeconds }, now);
  if (recency === "overdue") return "silent";
  if (lastSeenAt === undefined) return "new";
  if (lastReport === undefined) return "away";
  const { report, run, at } = lastReport;
  const isLasting = statedSilenceSeconds !== Number.POSITIVE_INFINITY && !isBrief(run);
  // Each source that does not record is one problem, which a stop ends. It does not end others, like a refused upload.
  const hasOtherProblem = report.problems.length > report.sources - report.recording;
  if (run?.isStopping) return hasOtherProblem && isLasting ? "failing" : "stopped";
  const hasProblem = report.problems.length > 0 || report.recording < report.sources;
  if (now - at <= awayAfterSeconds) return hasProblem ? "failing" : "working";
  return hasProblem && isLasting ? "failing" : "away";
}

/** Whether the problems began so shortly before the last report that switching the device off explains them. */
export const isBrief = (run: DeviceRun | undefined): boolean => (run?.problemsFor ?? shutdownSeconds) < shutdownSeconds;
