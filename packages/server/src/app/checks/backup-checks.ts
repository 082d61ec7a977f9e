/** The checks of a data folder's backup. They never read the backup itself, since its share may hang. */

import { secondsPerDay } from "@attestry/core/internal/units";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import {
  type BackupState,
  readBackupState,
  readChangeTimes,
  readLastBackupTime,
  readLockState,
} from "@attestry/platform/internal/folder";
import { isRehearsalFolder } from "@attestry/platform/internal/own-notary";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { isLoopback, toIsoTime } from "@attestry/platform/internal/system";
import type { BackupPlan, BackupsState } from "../backup/backups.ts";
import { type IncrementState, maxLagSeconds } from "../backup/increments/increment-schedule.ts";
import { isNewLocation, readLocationHealth } from "../backup/known-snapshots.ts";
import { readOmissions } from "../backup/omissions.ts";
import { findLockWarning } from "./codes/backup-lock-codes.ts";
import { secondsOf } from "./expiry.ts";
import type { CheckResult, Checks } from "./finding.ts";

export interface BackupSubject {
  readonly folder: DataFolder;
  /** Seconds of Unix time. */
  readonly now: number;
  hasRecords(): Promise<boolean>;
  /**
   * The state that a running notary holds in memory. It is preferred to the folder's files, because a failure cannot
   * be saved to a full disk.
   */
  readonly running?: {
    readonly backupState: BackupState & Pick<BackupsState, "next">;
    /** Seconds of Unix time. */
    readonly startedAt?: number | undefined;
    /** Whether its options show that it is no trial, even without a settings file. */
    readonly isInProduction?: boolean | undefined;
    readonly isBackupDeclined?: boolean | undefined;
    readonly backupPlan: Pick<BackupPlan, "location" | "intervalSeconds"> | undefined;
    /** As `readChangeTimes`, if another notary's folder is the one that is backed up. */
    readonly changeTimes?: Readonly<Record<string, number>> | undefined;
    readonly incrementState?: IncrementState | undefined;
  };
}

/** How long after a start the first snapshot may take before its absence is a failure. */
const firstSnapshotSeconds = 600;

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

    const lapse = findLapse(subject, snapshotTime);
    if (lapse !== undefined && (await needsBackup(subject))) return { ...lapse, code: "backup-needed" };
    if (snapshotTime === undefined) return { code: "backup-missing" };

    const omissions = await readOmissions(folder);
    const notedTime = Math.max(snapshotTime, secondsOf(omissions.completeUntil ?? "") || 0);
    const progress = checkProgress(subject, notedTime);
    if (progress.code !== "backup-recent") return progress;
    if (isOld(subject, snapshotTime)) return { code: "backup-old", time: toIsoTime(snapshotTime) };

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
    return { code: now - secondsOf(time) > 366 * secondsPerDay ? "restore-old" : "restore-tried", time };
  },
};

/** Why the backup does not work, or undefined if it does. It works if it is recent, and is not stuck on an error. */
function findLapse(subject: BackupSubject, snapshotTime: number | undefined): Omit<CheckResult, "code"> | undefined {
  if (snapshotTime === undefined) return isFirstSnapshotPending(subject) ? undefined : {};

  const { lagSeconds = Number.POSITIVE_INFINITY, problem } = subject.running?.incrementState ?? {};
  const time = toIsoTime(snapshotTime);
  if (problem !== undefined && lagSeconds > maxLagSeconds) return { time, problem };
  return isOld(subject, snapshotTime) ? { time } : undefined;
}

function isFirstSnapshotPending({ now, running }: BackupSubject): boolean {
  if (running?.backupState.next === undefined || running.startedAt === undefined) return false;
  return Math.abs(now - running.startedAt) < firstSnapshotSeconds; // the clock may have been set back
}

function isOld({ folder: { folder }, now, running }: BackupSubject, snapshotTime: number): boolean {
  const intervalSeconds =
    running?.backupPlan?.intervalSeconds ?? (Number(loadSettings(folder)?.readValue("backupEvery")) || 0) * 3600;
  return now - snapshotTime > Math.max(secondsPerDay, intervalSeconds) + 7200;
}

interface StartOptions {
  readonly backups?: BackupPlan | undefined;
  readonly publicUrl?: string | undefined;
  readonly isDemo?: boolean | undefined;
}

/** A trial has no backup location, and no HTTPS address that other machines use. */
export function isInProduction({ backups, publicUrl = "", isDemo }: StartOptions): boolean {
  const url = URL.parse(publicUrl);
  const isPublic = url?.protocol === "https:" && !isLoopback(url.hostname.replace(/[[\]]/g, ""));
  return !isDemo && (backups !== undefined || isPublic);
}

/**
 * A server needs a backup from its first record on, unless it declines one. A trial needs none: it is a rehearsal, or
 * it has neither the settings file that `attestry init` writes nor the options of a server in production.
 */
async function needsBackup({ folder: { folder }, running, hasRecords }: BackupSubject): Promise<boolean> {
  const settings = loadSettings(folder);
  if ((settings === undefined && !running?.isInProduction) || isRehearsalFolder(folder)) return false;

  const location = running?.backupPlan?.location ?? settings?.readValue("backupTo");
  const isOff = running?.isBackupDeclined || settings?.readValue("backupEvery") === "off";
  return (location !== undefined || !isOff) && (await hasRecords());
}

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
