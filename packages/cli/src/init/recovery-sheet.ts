/** What `attestry init` prints at its end: the recovery sheet, and what to do next. */
import { existsSync, statSync } from "node:fs";
import { formatLocalDay, formatZonedTime } from "@attestry/core/internal/time-zone";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { listBucketLocations, toBucketSettings } from "../backup/bucket-settings.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { fingerprintOf } from "../witness/peer-lists.ts";
import { type FirstStartResult, generatedPassphrasePattern } from "./init-folder.ts";

export interface InitResult {
  readonly data: string;
  readonly settingsFile: SettingsFile;
  readonly address: string;
  /** Undefined for the folder of a notary that had run before. */
  readonly firstStart: FirstStartResult | undefined;
  readonly caddyfile: string | undefined;
}

export function printRecoverySheet(
  { data, settingsFile, address, firstStart, caddyfile }: InitResult,
  output: Output,
): void {
  const [passphraseFile, backupLocation, keysLocation] = ["passphraseFile", "backupTo", "backupKeys"].map((name) =>
    settingsFile.readValue(name)?.toString(),
  );
  // A passphrase that the operator chose is theirs to copy.
  const passphrase = passphraseFile && generatedPassphrasePattern.exec(firstStart?.passphrase ?? "")?.[0];
  const fingerprint = firstStart && fingerprintOf(firstStart.verifierKeys);
  const sheetFields = {
    data,
    settings: settingsFile.path,
    address,
    origin: firstStart?.origin,
    fingerprint,
    passphrase,
    passphraseFile,
    backups: backupLocation,
  };
  output.printJson({ ...sheetFields, caddyfile, ...firstStart?.invitation });
  const isUnencrypted = firstStart !== undefined && firstStart.passphrase === undefined;
  const rows = Object.entries({
    address,
    log: firstStart?.origin,
    fingerprint,
    "data folder": data,
    backups: backupLocation ?? "none: set backupTo in the settings",
    passphrase: isUnencrypted ? "none" : (passphrase ?? "(write it here) ______________________________"),
    "kept in": passphraseFile,
  }).flatMap(([name, value]) => (value === undefined ? [] : `  ${name.padEnd(13)}${value}`));
  const restoreOptions = `--from ${quotePath(backupLocation ?? "BACKUP")}${keysLocation === undefined ? "" : ` --keys ${quotePath(keysLocation)}`}`;
  const bucket = describeBucket(settingsFile);
  const dataOption = `--data ${quotePath(data)}`;
  const steps = [
    `Start the server, as root or Administrator: attestry service install ${dataOption}\n     To try it in this terminal instead: attestry up ${dataOption}`,
    caddyfile && `Let Caddy serve ${address}: install Caddy, and start it with a copy of ${caddyfile}`,
    firstStart === undefined
      ? `Invite the first administrator: attestry staff invite NAME --role administrator ${dataOption}`
      : `The first administrator opens this link. It works once, until ${formatZonedTime(firstStart.invitation.expiresAt)}:\n     ${firstStart.invitation.link}`,
    "In the portal, Administration lists what is left to do.",
  ].filter(Boolean);
  const lines = [
    `✓ The server is set up. Its settings are in ${settingsFile.path}`,
    "",
    `──────── RECOVERY SHEET, ${formatLocalDay(Date.now() / 1000, undefined)} ────────`,
    "Print this, and keep it in a safe. Without the passphrase, no one can open the keys or a backup.",
    "",
    ...rows,
    "",
    "If this machine is lost: install Attestry on another, save the passphrase in a file, and run",
    `  attestry restore ${restoreOptions}${bucket.options} --data NEW_FOLDER --passphrase-file FILE`,
    ...bucket.lines,
    "The command prints how to start the restored server and open its portal. The server asks your witnesses,",
    "partner agencies and ledgers what is missing. The portal then shows what to confirm, repeat and publish.",
    "To practice, add --rehearsal. A rehearsal does not affect the production server.",
    "────────────────────────────────────────────",
    "",
    ...(isOnSameDisk(data, backupLocation)
      ? [`! The backups are on the server's own disk. Set another location in ${settingsFile.locate("backupTo")}.`, ""]
      : []),
    "Next:",
    ...steps.flatMap((step, index) => `  ${index + 1}. ${step}`.split("\n")),
  ];
  for (const line of lines) output.line(sanitize(line));
}

/** What a restore from S3 needs. The access key is not printed, since it changes more often than the sheet. */
function describeBucket(settingsFile: SettingsFile): { readonly options: string; readonly lines: readonly string[] } {
  const values = settingsFile.readAllValues();
  if (listBucketLocations(values).length === 0) return { options: "", lines: [] };
  const { endpoint, region } = toBucketSettings(values);
  const options = Object.entries({ "--endpoint": endpoint, "--region": region, "--credentials-file": "KEY_FILE" });
  return {
    options: options.map(([flag, value]) => (value === undefined ? "" : ` ${flag} ${quotePath(value)}`)).join(""),
    lines: [
      "  KEY_FILE is a file that only you can read, with an access key from the bucket's administrator:",
      "    [default]",
      "    aws_access_key_id = ID",
      "    aws_secret_access_key = SECRET",
    ],
  };
}

function isOnSameDisk(data: string, backupLocation: string | undefined): boolean {
  return (
    backupLocation !== undefined && existsSync(backupLocation) && statSync(backupLocation).dev === statSync(data).dev
  );
}
