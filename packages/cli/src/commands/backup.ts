/** `attestry backup`: adds a snapshot of everything that a notary stores to a folder, to S3 or to Blob Storage. */

import { formatSize } from "@attestry/core/internal/units";
import { describeRootOwned } from "@attestry/files/internal/owner";
import type { BackupResult } from "@attestry/server/backup";
import type { Command } from "commander";
import {
  describeSnapshot,
  isExtraLocation,
  loadBackupPlan,
  parseBackupLocation,
  toSnapshotJson,
} from "../backup/backup-options.ts";
import { loadBucketSettings } from "../backup/bucket-settings.ts";
import { addFolderOptions, formatOptions, formatRestoreCommand } from "../backup/printed-commands.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { privateUmask, readFolderPassphrase, withPassphrase } from "../serve/serving-options.ts";
import { databaseUrl, dataFolder, parseWholeNumber } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";
import { createProgress, formatNumber } from "../terminal/progress.ts";

const flags = {
  "--to <location>":
    "a folder, s3://BUCKET/FOLDER, or https://ACCOUNT.blob.core.windows.net/CONTAINER (default: as in the settings)",
  "--data <dir>": "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)",
  "--database <url>": "the server's database, if it has one (or set ATTESTRY_DATABASE)",
  "--keys <location>": "store the keys in this separate location",
  "--passphrase-file <file>": "the server's passphrase, which encrypts the backup (or set ATTESTRY_PASSPHRASE)",
  "--keep <n>": "remove all but the newest n snapshots (default: keep all)",
  "--reread": "also read what earlier backups wrote, and replace what is damaged",
  "--final": "before a move: the server must be stopped, and this folder never registers again",
  "--scratch <dir>": "folder for a temporary copy of the databases (default: the data folder)",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

const notes: readonly string[] = [
  "No snapshot is deleted during an alarm, if the server's data is damaged, or if only that snapshot holds an entry.",
  "After an interruption, run it again.",
  "Each snapshot rereads the small files. An automatic one also rereads a part of a backup folder. For a bucket, the server relies on checksums, and --reread downloads everything.",
  "On a shared database, a backup of one server covers all servers, and needs only SELECT.",
];

const repairAdvice = "  Run attestry audit, and attestry repair. No earlier snapshot was removed.";

export function configure(command: Command): void {
  command.description(
    "Backs up everything that a server stores, as of one moment. The server may be running. Only what has changed since " +
      "the last backup is written; it is checked and encrypted (docs/operate/backup.md).",
  );
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry backup --data /var/lib/attestry --to /mnt/backup": "a full backup first, then incremental ones",
    "attestry backup --to /mnt/backup --keys /mnt/safe --keep 48": "separate keys; two days of hourly snapshots",
  });
  addExitCodesHelp(command, "0 done · 1 the server's data is damaged, or older than the backup · 3 try again later");
  addNotesHelp(command, notes);
  setAction<Options>(command, backup);
}

async function backup({ output }: CommandContext, options: Options): Promise<ExitCode> {
  process.umask(privateUmask);
  const passphrase = await readFolderPassphrase(options);
  const progress = createProgress("Backing up", !output.json, "records");
  const data = dataFolder(options.data);
  const plan = options.to === undefined ? await loadBackupPlan(data, "--to") : undefined;
  const location = parseBackupLocation(options.to ?? plan?.location ?? "", options.keys ?? plan?.keysLocation);
  const settings = {
    ...location,
    bucket: plan?.bucket ?? (await loadBucketSettings(data, location)),
    ...(passphrase !== undefined && { passphrase }),
    data,
    database: databaseUrl(options.database),
    keep: options.keep === undefined ? plan?.keep : parseWholeNumber(options.keep, "--keep", 1, 1_000_000),
    reread: options.reread,
    isFinal: options.final,
    allowsLostSnapshots: options.to !== undefined,
    isExtra: await isExtraLocation(data, location.location),
    isFollowed: plan && plan.intervalSeconds !== undefined,
    scratch: options.scratch ?? plan?.scratch,
    onObject: () => progress.addFiles(1),
  };
  const rootOwned = describeRootOwned(
    data,
    [plan?.location, plan?.keysLocation, plan?.scratch].flatMap((path) => path ?? []),
  );
  if (rootOwned !== undefined) output.note(sanitize(rootOwned)); // root's backup succeeds, while the notary's own fail
  const { backUp } = await import("@attestry/server/backup");
  const result = await withPassphrase(settings, backUp).finally(progress.finish);
  const { snapshot, bytesWritten, repaired, skippedFiles, warnings, isProtected, keptByStorage, locks } = result;
  const ok = snapshot.problems.length === 0;
  output.printJson({
    ok,
    ...toSnapshotJson(snapshot),
    bytesWritten,
    repaired,
    protected: isProtected,
    ...(skippedFiles.length > 0 && { skippedFiles }),
    ...(warnings.length > 0 && { warnings }),
    ...(keptByStorage.erased + keptByStorage.snapshots > 0 && { keptByStorage }),
    locks: locks?.state,
  });
  output.line(sanitize(`${ok ? "✓" : "✗"} Wrote ${describeSnapshot(snapshot)}; ${formatSize(bytesWritten)} new.`));
  for (const problem of snapshot.problems) output.line(sanitize(`  ${problem}`));
  if (!ok) output.line(sanitize(addFolderOptions(repairAdvice, formatOptions({ "--data": options.data }))));
  for (const { path, reason } of skippedFiles)
    output.line(sanitize(`  Left out ${path}, which is not one of the server's files, and cannot be read: ${reason}.`));
  for (const warning of warnings) output.note(sanitize(`Warning: ${warning}`));
  for (const line of describeStorage(result)) output.line(line);
  if (snapshot.isFinal) {
    const restoreCommand = formatRestoreCommand(settings, "NEW_FOLDER", options.passphraseFile);
    output.line(sanitize(`  This folder can no longer register anything. Next, on the new machine: ${restoreCommand}`));
  }
  const lockWarning = locks && (await import("@attestry/server/internal/set-up")).describeLockWarning(locks);
  if (lockWarning !== undefined) output.note(sanitize(`Warning: ${lockWarning}`));
  if (!isProtected) {
    const keysLocation = sanitize(settings.keysLocation ?? settings.location);
    output.note(
      `Warning: anyone who can read ${keysLocation} has the server's keys. Back up to a new location with a passphrase: --passphrase-file FILE.`,
    );
  }
  return ok ? 0 : 1;
}

/** What the snapshot has repaired in the backup, and what it has not removed. */
function* describeStorage({
  snapshot,
  repaired,
  keptByStorage: { erased, snapshots },
}: BackupResult): Generator<string> {
  const abandoned = snapshot.writer?.abandoned ?? [];
  if (repaired > 0) yield `  Damaged files in the backup: ${formatNumber(repaired)}. Check its storage.`;
  if (erased > 0)
    yield `  Erased records that the backup still has, because its storage locks them: ${formatNumber(erased)}.`;
  if (snapshots > 0) yield `  Old snapshots that are kept until their lock ends: ${formatNumber(snapshots)}.`;
  if (abandoned.length > 0)
    yield `  Snapshots that are kept, since they have entries that this server lacks: ${abandoned.join(", ")}.`;
}
