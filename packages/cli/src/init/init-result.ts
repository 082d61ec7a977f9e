/** What `attestry init` prints at its end: the recovery sheet, and what to do next. */
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { isOnOwnDisk } from "@attestry/server/internal/set-up";
import { formatRecoverySheet } from "../backup/recovery-sheet.ts";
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

export function printInitResult(
  { data, settingsFile, address, firstStart, caddyfile }: InitResult,
  output: Output,
): void {
  const [passphraseFile, backupLocation] = ["passphraseFile", "backupTo"].map((name) =>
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
  const sheetFacts = { ...sheetFields, passphrase: isUnencrypted ? "none" : passphrase };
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
    ...formatRecoverySheet(sheetFacts, settingsFile),
    "",
    ...(backupLocation !== undefined && isOnOwnDisk(backupLocation, data)
      ? [`! The backups are on the server's own disk. Set another location in ${settingsFile.locate("backupTo")}.`, ""]
      : []),
    "Next:",
    ...steps.flatMap((step, index) => `  ${index + 1}. ${step}`.split("\n")),
  ];
  for (const line of lines) output.line(sanitize(line));
}
