/** The codes of a backup that Object Lock should protect, and does not. */

import { type CodeDefinition, warn } from "@attestry/notary/internal/feature";
import type { LockState } from "@attestry/platform/internal/folder";

export type BackupLockCode = `backup-lock-${"refused" | "partial" | "behind" | "fixed"}`;

const subject = "the backup is not kept locked";

export const backupLockCodes: Readonly<Record<BackupLockCode, CodeDefinition>> = {
  "backup-lock-refused": warn(subject, ({ problem }) => [
    `The backup's locks could not be read or extended. Once they expire, the backup can be deleted. ${problem}`,
    "Allow s3:GetBucketObjectLockConfiguration, s3:GetObjectRetention and s3:PutObjectRetention. The next snapshot tries again (docs/reference/deployment.md#s3-credentials).",
  ]),
  "backup-lock-partial": warn(subject, () => [
    "The backup's bucket has Object Lock, but not all files of the backup get a lock.",
    "Give the bucket a default retention. If backupKeys is set, both locations need one (docs/reference/deployment.md#a-backup-stays-locked).",
  ]),
  "backup-lock-behind": warn(subject, () => [
    "Some of the backup's locks have not been extended in time.",
    "Each snapshot extends more of them. If this warning persists, lower backupEvery, or lengthen the bucket's default retention (docs/reference/deployment.md#a-backup-stays-locked).",
  ]),
  "backup-lock-fixed": warn(subject, () => [
    "The backup's locks cannot be extended. The container's policy counts from the first snapshot, and then the backup can be deleted.",
    "Back up to a new folder before then, or keep a copy that another machine fetches (docs/reference/deployment.md#backups-in-blob-storage).",
  ]),
};

/** Undefined if there is nothing to warn of. */
export function findLockWarning(
  locks: LockState | undefined,
  nowMs: number,
): { readonly code: BackupLockCode; readonly problem?: string } | undefined {
  if (locks === undefined) return undefined;
  if (locks.state === "locked") return locks.untilMs > nowMs ? undefined : { code: "backup-lock-behind" };
  return { code: `backup-lock-${locks.state}`, ...(locks.state === "refused" && { problem: locks.problem }) };
}

/** The warning with its cure, for a command's output. */
export function describeLockWarning(locks: LockState | undefined): string | undefined {
  const warning = findLockWarning(locks, Date.now());
  return warning && backupLockCodes[warning.code].describe(warning).join(" ");
}
