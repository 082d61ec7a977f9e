/** The codes of the checks of what is stored: keys, settings, disks, backups and audits. */

import { type CodeDefinition, type Facts, fail, pass, toDo, unknown, warn } from "@attestry/notary/internal/feature";
import { snapshotsOffProblem, snapshotsOffRemedy } from "@attestry/platform/internal/sqlserver";
import { registersKeyMissingMessage, vaultKeyMissingMessage } from "@attestry/vault/internal/vault";

export type StorageCode =
  | `permissions-${"private" | "open" | "foreign"}`
  | `keys-${"encrypted" | "exposed" | "of-user" | "replaced"}`
  | "folder-retired"
  | `settings-${"valid" | "invalid" | "seal"}`
  | `disk-${"free" | "low" | "full" | "shared" | "held"}`
  | "rotation-due"
  | `backup-${"recent" | "missing" | "needed" | "old" | "behind" | "lagging" | "copying" | "skipped" | "failed"}`
  | `backup-${"on-own-disk" | "repaired"}`
  | `restore-${"tried" | "untried" | "old" | "failed"}`
  | `audit-${"passed" | "missing" | "old" | "failed" | "stopped"}`
  | `objects-${"listed" | "unavailable"}`
  | `log-${"readable" | "unreadable"}`
  | `indexes-${"present" | "missing"}`
  | `snapshots-${"on" | "off"}`
  | `replicas-${"synchronous" | "asynchronous" | "unknown"}`
  | `ffmpeg-${"present" | "missing" | "unusable"}`
  | "vault-key-missing"
  | `registers-key-${"present" | "unfinished" | "missing"}`;

const describeSpace = ({ about, freeMegabytes = 0 }: Facts): string =>
  `${about} has ${(freeMegabytes / 1000).toFixed(1)} GB free.`;
const spaceAdvice =
  "Enlarge the disk. Delete only what docs/reference/operations.md#what-you-can-delete lists, and never a backup's files by hand. Nothing can be stored on a full disk.";
const backupsAdvice =
  "The server backs itself up if settings.yaml has backupTo, and backupEvery is not off. Restart it after a change (docs/operate/backup.md#turn-it-on).";
const trialAdvice =
  'Choose "Try a restore" at /admin, or run attestry restore --trial. The running server is not affected.';
const auditAdvice = "Start one at /admin/audit, and check --audit-every.";
const keyAdvice =
  "Start another server of this database that has the key, or copy the file from a backup. Keep the current file until an audit has passed.";
/** Two hours, in which the next scheduled backup or audit mends it. */
const afterNextJob = { runsBeforeNotice: 25 };

export const storageCodes: Readonly<Record<StorageCode, CodeDefinition>> = {
  "permissions-private": pass(() => "Only the server's user can read the keys."),
  "permissions-open": fail("others can read a secret", ({ about, remedy }) => [
    `Others can read or change ${about}.`,
    `Restrict it: ${remedy}`,
  ]),
  "permissions-foreign": fail("a file belongs to another user", ({ about, ownerId }) => [
    `${about} belongs to another user.`,
    `Give it to the owner of the folder keys: chown ${ownerId} FILE.`,
  ]),
  "keys-encrypted": pass(() => "The keys are encrypted, and their passphrase is elsewhere."),
  "keys-exposed": toDo(({ names = [] }) => [
    `A copy of the folder exposes these secrets: ${names.join(", ")}.`,
    "Set a passphrase, and keep it elsewhere: attestry key replace passphrase.",
  ]),
  "keys-of-user": toDo(({ names = [] }) => [
    `A copy of the folder exposes these secrets: ${names.join(", ")}.`,
    "That is a user's key, which the server does not need. Move it to that user's folder.",
  ]),
  "keys-replaced": warn("a replaced key is still there", ({ about }) => [
    `${about} is a replaced key.`,
    "Delete it only once the ledgers have the new one (docs/operate/keys.md#the-logs-keys).",
  ]),
  "folder-retired": fail("a retired server is running", ({ problem }) => [
    `${problem} It registers nothing.`,
    "Use the folder in which the log continues (docs/operate/move.md#to-another-machine-or-database).",
  ]),
  "settings-valid": pass(() => "The configuration files are valid."),
  "settings-invalid": fail("the settings contain an error", ({ problem = "" }) => [
    problem,
    "Fix this before you restart: the next start may fail.",
  ]),
  "settings-seal": toDo(({ problem = "", remedy = "" }) => [problem, remedy]),
  "disk-free": pass(describeSpace),
  "disk-low": warn("a disk is nearly full", (facts) => [describeSpace(facts), spaceAdvice]),
  "disk-full": fail("a disk is full", (facts) => [describeSpace(facts), spaceAdvice]),
  "disk-shared": toDo(({ about }) => [
    `The folder is on a network share (${about}).`,
    "Stop the server, and move it to a local disk (docs/operate/move.md#to-another-machine-or-database).",
  ]),
  "disk-held": warn("a program holds a database open", ({ about }) => [
    `${about}-wal is larger than 200 MB.`,
    `Stop the program that holds a transaction open on ${about}. Never delete that file.`,
  ]),
  "rotation-due": warn("the security log is large", ({ about }) => [
    `${about} is larger than 200 MB.`,
    "Rotate it (docs/operate/operate.md#keep-the-security-log).",
  ]),
  "backup-recent": pass(({ time, count }) =>
    count === undefined
      ? `The last backup is from ${time}.`
      : `The backup has everything until ${time}, ${count} seconds ago.`,
  ),
  "backup-lagging": warn("the backup is behind", ({ time, count, problem }) => [
    `Changes since ${time}, ${count} seconds ago, may not be in the backup. ${problem ?? "The backup has not caught up yet."}`,
    "Check the backup's storage, and the connection to it. The server keeps trying, and catches up automatically (docs/operate/backup.md#troubleshooting).",
  ]),
  "backup-copying": warn(
    "stored files are still being copied to the backup",
    ({ time, count }) => [
      `The backup has all entries until ${time}. Stored files still being copied: ${count}.`,
      "The running server copies large files after their entries. If this lasts, it needs a faster connection to the backup.",
    ],
    afterNextJob,
  ),
  "backup-skipped": warn("the backup leaves out a file", ({ about, problem }) => [
    `The backup leaves out ${about}, which is not one of the server's files, and cannot be read: ${problem}.`,
    "Move it out of the data folder, or let the server's user read it.",
  ]),
  "backup-on-own-disk": warn("the backup is on the server's own disk", ({ about }) => [
    `The backup in ${about} would be lost with this server's disk.`,
    "Mount the backup's share, or put backupTo, and any backupKeys, on another machine (docs/operate/backup.md#turn-it-on).",
  ]),
  "backup-repaired": warn("files in the backup were damaged", ({ about, count }) => [
    `Missing or damaged files that the last snapshot found in ${about}: ${count}. It has written them again.`,
    "Have the backup's storage checked. To test all of the backup, run attestry backup --reread.",
  ]),
  "backup-missing": warn(
    "there is no backup",
    () => [
      "No backup of this folder is known.",
      `${backupsAdvice} The first backup begins within a minute of the start.`,
    ],
    afterNextJob,
  ),
  "backup-needed": fail("records have no working backup", ({ time, problem }) => [
    ["This server has records, and no working backup.", time && `The last snapshot is from ${time}.`, problem]
      .filter(Boolean)
      .join(" "),
    `${backupsAdvice} To try now, choose "Back up now" at /admin. If other tools back up this server, set "backupEvery: off", and no backupTo.`,
  ]),
  "backup-old": warn("the last backup is old", ({ time }) => [`The last backup is from ${time}.`, backupsAdvice], {
    runsBeforeNotice: 7,
  }),
  "backup-behind": warn(
    "new keys are not backed up",
    ({ names = [], time }) => [
      `The last backup is from ${time}. Newer: ${names.join(", ")}.`,
      'Choose "Back up now" at /admin, or run attestry backup.',
    ],
    afterNextJob,
  ),
  "backup-failed": fail("the backup failed", ({ problem, time }) => [
    `The backup of ${time} failed. ${problem}`,
    'Fix that. The server tries again every ten minutes; to try now, choose "Back up now" at /admin (docs/operate/backup.md#troubleshooting).',
  ]),
  "restore-tried": pass(({ time }) => `A backup was restored and audited on trial at ${time}.`),
  "restore-untried": toDo(() => ["No backup has been restored on trial.", trialAdvice]),
  "restore-old": warn("a trial restore is due", ({ time }) => [
    `The last trial restore is over a year old: ${time}.`,
    trialAdvice,
  ]),
  "restore-failed": fail("the trial restore failed", ({ problem, time }) => [
    `The trial restore at ${time} failed. ${problem}`,
    `Fix that, and make a new backup. ${trialAdvice}`,
  ]),
  "audit-passed": pass(({ time }) => `The last audit ended at ${time} without findings.`),
  "audit-missing": warn(
    "no audit has run",
    () => ["The server has not audited itself yet.", auditAdvice],
    afterNextJob,
  ),
  "audit-old": warn(
    "the last audit is old",
    ({ time }) => [`The last audit ended at ${time} without findings.`, auditAdvice],
    afterNextJob,
  ),
  "audit-failed": fail(
    "an audit failed",
    ({ count }) => [`Inconsistencies in the last audit: ${count}.`, "Run attestry audit: it lists them."],
    { hasOwnNotice: true },
  ),
  "audit-stopped": fail(
    "an audit failed",
    ({ problem }) => [`The last audit did not finish: ${problem}`, "Run attestry audit."],
    { hasOwnNotice: true },
  ),
  "objects-listed": pass(
    ({ about, hasObjectLock }) =>
      `The records' bucket ${about} can be listed, and has ${hasObjectLock ? "" : "no "}Object Lock.`,
  ),
  "objects-unavailable": fail("stored records cannot be reached", ({ problem = "" }) => [
    problem,
    "No record can be stored until this is fixed (docs/set-up/storage.md#vaultjson).",
  ]),
  "log-readable": pass(({ about, count }) => `The log ${about} can be read; its size is ${count}.`),
  "log-unreadable": fail("the log cannot be read", ({ problem = "" }) => [
    problem,
    "If the log is in a database, check --database. Otherwise see docs/operate/restore.md#restore.",
  ]),
  "indexes-present": pass(() => "The catalog of stored files has its indexes."),
  "indexes-missing": toDo(({ names = [], problem: statements }) => [
    `Lists of stored files are slow without these indexes: ${names.join(", ")}.`,
    statements === undefined
      ? "Restart the server: it adds them."
      : `As the database's owner, run each statement by itself: ${statements}`,
  ]),
  "snapshots-on": pass(() => "The database lets reads and backups continue during a write."),
  "snapshots-off": warn("the database needs a setting", ({ names = [] }) => [
    snapshotsOffProblem,
    `${snapshotsOffRemedy} ${names.join(" ")}`,
  ]),
  "replicas-synchronous": pass(() => "A receipt is issued only after a replica of the database has the entry."),
  "replicas-asynchronous": warn("a failover of the database can lose entries", ({ names = [] }) => [
    `PostgreSQL waits for none of its replicas: ${names.join(", ")}. If one takes over, the newest entries can be lost.`,
    "Name the replicas, and nothing else, in synchronous_standby_names (docs/reference/deployment.md#postgresql-failover).",
  ]),
  "replicas-unknown": unknown(() => [
    "PostgreSQL's synchronous_standby_names also covers a receiver that is not a replica, so PostgreSQL may not wait for any replica.",
    "Name only the replicas there, or grant pg_monitor to the server's login (docs/reference/deployment.md#postgresql-failover).",
  ]),
  "ffmpeg-present": pass(() => "ffmpeg has redacted a trial frame."),
  "ffmpeg-missing": toDo(() => [
    "The stored files include recordings, and none can be redacted without the program ffmpeg.",
    "Install it: apt-get install ffmpeg. Build a container's image without FFMPEG=no (docs/reference/deployment.md#container-image).",
  ]),
  "ffmpeg-unusable": toDo(({ problem }) => [
    `The installed ffmpeg could not redact a trial frame, so no video can be redacted. ${problem}`,
    "Install an ffmpeg that has the encoders libx264 and aac, such as Debian's: apt-get install ffmpeg.",
  ]),
  "vault-key-missing": fail("a key is missing", () => [vaultKeyMissingMessage, keyAdvice]),
  "registers-key-present": pass(() => "The keyring has the key that encrypts names in the registers."),
  "registers-key-unfinished": warn("a key's replacement was not finished", () => [
    "The replacement of the registers' key was not finished.",
    "Run attestry key replace registers.",
  ]),
  "registers-key-missing": fail("a key is missing", () => [registersKeyMissingMessage, keyAdvice]),
};
