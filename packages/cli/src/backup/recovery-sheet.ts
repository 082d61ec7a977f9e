/** The page that an operator keeps in a safe: all that a restore needs. */
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { databaseUrl } from "../settings/cli-settings.ts";
import { listBucketLocations, toBucketSettings } from "./bucket-settings.ts";
import { formatOptions, formatRestoreCommand } from "./printed-commands.ts";

export interface SheetFacts {
  readonly data: string;
  readonly address: string | undefined;
  readonly origin?: string | undefined;
  readonly fingerprint?: string | undefined;
  /** "none" for unencrypted keys. Undefined for a passphrase that the operator has chosen, and must copy. */
  readonly passphrase?: string | undefined;
  /** Whether the backup is yet to get a new location, which the operator must copy. */
  readonly needsNewLocation?: boolean;
}

const blank = "(write it here) ______________________________";

/** The access key is not printed, since it changes more often than the sheet. */
const keyFileLines = [
  "  KEY_FILE is a file that only you can read, with an access key from the bucket's administrator:",
  "    [default]",
  "    aws_access_key_id = ID",
  "    aws_secret_access_key = SECRET",
];

export function formatRecoverySheet(facts: SheetFacts, settings: SettingsFile | undefined): string[] {
  const { data, address, origin, fingerprint, passphrase, needsNewLocation } = facts;
  const read = (name: string): string | undefined => settings?.readValue(name)?.toString();
  const [location, keysLocation] = needsNewLocation ? [] : [read("backupTo"), read("backupKeys")];
  const advice = `set backupTo in the settings${read("backupEvery") === "off" ? ', and remove "backupEvery: off"' : ""}`;
  const rows = Object.entries({
    address,
    log: origin,
    fingerprint,
    "data folder": data,
    backups: location ?? (needsNewLocation ? blank : `none: ${advice}`),
    passphrase: passphrase ?? blank,
    "kept in": read("passphraseFile"),
  }).flatMap(([name, value]) => (value === undefined ? [] : `  ${name.padEnd(13)}${value}`));

  const isOnS3 = listBucketLocations({ backupTo: read("backupTo"), backupKeys: read("backupKeys") }).length > 0;
  const bucket = isOnS3 ? { ...toBucketSettings(settings?.readAllValues() ?? {}), credentialsFile: "KEY_FILE" } : {};
  const backup = { location: location ?? "BACKUP", keysLocation, bucket };
  const hasDatabase = settings?.listNames().includes("database") || databaseUrl(undefined) !== undefined;
  const command = formatRestoreCommand(backup, "NEW_FOLDER", passphrase === "none" ? undefined : "FILE");
  return [
    `──────── RECOVERY SHEET, ${formatLocalDay(Date.now() / 1000, undefined)} ────────`,
    "Print this, and keep it in a safe. Without the passphrase, no one can open the keys or a backup.",
    "",
    ...rows,
    "",
    "If this machine is lost: install Attestry on another, save the passphrase in a file, and run",
    `  ${command}${hasDatabase ? " --database URL" : ""}`,
    ...(isOnS3 ? keyFileLines : []),
    ...(hasDatabase ? ["  URL names the server's database if that has survived, and otherwise an empty one."] : []),
    `  To practice, add --rehearsal to that command${hasDatabase ? ", and name an empty database" : ""}. It does not affect the production server.`,
    "If you put back an image of this machine, stop the server, and run",
    `  attestry restore --copied${formatOptions({ "--data": data })}`,
    "Each command prints the next one. The server asks your witnesses, partner agencies and ledgers what is",
    "missing. The portal then shows what to confirm, repeat and publish.",
    "────────────────────────────────────────────",
  ];
}
