/** The checks of a data folder's backup. They read only the folder's notes, since the backup's share may hang. */
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import {
  type BackupState,
  readBackupState,
  readChangeTimes,
  readLastBackupTime,
  readLockState,
} from "@attestry/platform/internal/folder";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { BackupPlan } from "../backup/backups.ts";
import { type IncrementState, maxLagSeconds } from "../backup/increments/increment-schedule.ts";
import { isNewLocation, readLocationHealth } from "../backup/known-snapshots.ts";
import { readOmissions } from "../backup/omissions.ts";
import { findLockWarning } from "./codes/backup-lock-codes.ts";
import { daySeconds, secondsOf } from "./expiry.ts";
import type { CheckResult, Checks } from "./finding.ts";

export interface BackupSubject {
  readonly folder: DataFolder;
  /** Seconds of Unix time. */
  readonly now: number;
  /**
   * The state that a running notary holds in memory. It is preferred to the folder's files, because a failure cannot
   * be saved to a full disk.
   */
  readonly running?: {
    readonly backupState: BackupState;
    readonly backupPlan: Pick<BackupPlan, "location" | "intervalSeconds"> | undefined;
    /** As `readChangeTimes`, if another notary's folder is the one that is backed up. */
    readonly changeTimes?: Readonly<Record<string, number>> | undefined;
    readonly incrementState?: IncrementState | undefined;
  };
}

export const backupChecks: Checks<BackupSubject> = {
  async backup(subject) {
    const {
      folder: { folder },
      now,
      running,
    } = subject;
    const ownLocation = running?.changeTimes === undefined ? running?.backupPlan?.location : undefined;
    const snapshotTime = ownLocation && isNewLocation(folder, ownLocation) ? undefined : readLastBackupTime(folder);
    const { failure } = running?.backupState ?? readBackupState(folder);
    if (failure !== undefined && secondsOf(failure.time) >= (snapshotTime ?? 0))
      return { code: "backup-failed", time: failure.time, problem: failure.message };
    if (snapshotTime === undefined) return { code: "backup-missing" };

    const omissions = await readOmissions(folder);
    const notedTime = Math.max(snapshotTime, secondsOf(omissions.completeUntil ?? "") || 0);
    const progress = checkProgress(subject, notedTime);
    if (progress.code !== "backup-recent") return progress;

    const maxAgeSeconds = Math.max(daySeconds, running?.backupPlan?.intervalSeconds ?? 0) + 7200;
    if (now - snapshotTime > maxAgeSeconds) return { code: "backup-old", time: toIsoTime(snapshotTime) };

    const lockWarning = findLockWarning(readLockState(folder), now * 1000);
    const count = running?.incrementState?.pendingCount ?? omissions.pendingCount;
    if (count === 0) return lockWarning ?? progress;
    const copying: CheckResult = { ...progress, code: "backup-copying", about: "objects", count };
    return lockWarning === undefined ? copying : [copying, lockWarning];
  },

  "backup-disk"({ folder: { folder }, running }) {
    const health = readLocationHealth(folder, running?.backupPlan?.location);
    const findings: CheckResult[] = [];
    if (health?.isOnOwnDisk) findings.push({ code: "backup-on-own-disk", about: health.location });
    if (health?.repairedCount)
      findings.push({ code: "backup-repaired", about: health.location, count: health.repairedCount });
    return findings;
  },

  async "backup-files"({ folder: { folder } }) {
    const { skippedFiles } = await readOmissions(folder);
    return skippedFiles.map(({ path, reason }) => ({ code: "backup-skipped", about: path, problem: reason }));
  },

  restore({ folder: { folder }, now }) {
    const { trial } = readBackupState(folder);
    if (trial === undefined) return { code: "restore-untried" };
    const { time, problem } = trial;
    if (problem !== undefined) return { code: "restore-failed", time, problem };
    return { code: now - secondsOf(time) > 366 * daySeconds ? "restore-old" : "restore-tried", time };
  },
};

/**
 * How far the backup reaches. Increments pass only once one has succeeded since the start, and until one fails.
 * @param notedTime of the last snapshot or increment that the folder has a note of
 */
function checkProgress({ folder: { folder }, now, running }: BackupSubject, notedTime: number): CheckResult {
  if (running?.incrementState === undefined) {
    const changeTimes = Object.entries(running?.changeTimes ?? readChangeTimes(folder));
    const names = changeTimes.flatMap(([path, changedAt]) => (changedAt > notedTime ? path : []));
    const time = toIsoTime(notedTime);
    return names.length > 0 ? { code: "backup-behind", time, names } : { code: "backup-recent", time };
  }

  const { lagSeconds, problem } = running.incrementState;
  const count = lagSeconds ?? Math.max(0, Math.floor(now - notedTime));
  const time = toIsoTime(lagSeconds === undefined ? notedTime : now - lagSeconds);
  const isCurrent = problem === undefined && lagSeconds !== undefined && lagSeconds <= maxLagSeconds;
  return { code: isCurrent ? "backup-recent" : "backup-lagging", count, time, ...(problem && { problem }) };
}
