/** `attestry devices`: enrolls recorders with a code, and shows their status. */

import { AttestryError } from "@attestry/core";
import type { HttpOptions } from "@attestry/core/client";
import {
  createAccessClient,
  createDeviceClient,
  createNotaryClient,
  type DeviceReport,
  type DeviceState,
  recordClassName,
  tokenName,
} from "@attestry/core/client";
import { formatDuration, formatSize, secondsPerDay } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { serverHelp } from "../option-table.ts";
import { type EnrollOptions, enrollDevice } from "../recording/enroll-device.ts";
import { parseDurationMs } from "../recording/parse-size.ts";
import { type AdministratorOptions, addClientOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { checkFormat, checkText, rethrowRefusalAsUsageError, serverUrl } from "../settings/cli-settings.ts";
import { parsePastTime, sinceOption } from "../settings/since-option.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly server?: string;
  readonly reason?: string;
  readonly since?: string;
  readonly recordClass?: string;
  readonly maxSilence?: string;
}

export function configure(command: Command): void {
  command.description(
    "Enrolls cameras and other devices, and shows their status. An administrator creates a code. The device uses it to enroll a key that is generated on the device " +
      "and never leaves it. The device's name is public.",
  );
  const listCommand = addClientOptions(
    command.command("list", { isDefault: true }).description("Lists the devices and their status. It is the default."),
  );
  addExamplesHelp(listCommand, { "attestry devices list": "last contact, backlog, disk and clock of each device" });
  setAction<Options>(listCommand, ({ output }, options) => listDevices(options, output));
  const addCommand = addClientOptions(command.command("add").description("Creates a code that enrolls one device."));
  addCommand.argument("<name>", "the device's name: public, so no personal data");
  addCommand.option("--record-class <name>", "the class of everything that the device stores (attestry vault classes)");
  addCommand.option(
    "--max-silence <time>",
    'warn if it is off for longer: 15min, 4d or "unlimited" (default: 7d at most)',
  );
  addExamplesHelp(addCommand, {
    "attestry devices add cam-7": "prints a code that enrolls it once, valid for a day",
    "attestry devices add gate-1 --max-silence 15min": "a fixed camera, which is always on",
  });
  setAction<Options>(addCommand, ({ output }, options, name) => addDevice(options, name as string, output));
  const setClassCommand = addClientOptions(
    command.command("set-class").description("Sets the record class of what a device stores from now on."),
  );
  setClassCommand.argument("<name>", "the device's name, as listed").argument("<class>", "see attestry vault classes");
  addExamplesHelp(setClassCommand, {
    "attestry devices set-class cam-7 body-camera": "its recordings get that class's retention",
  });
  setAction<Options>(setClassCommand, async ({ output }, options, name, recordClass) => {
    checkFormat("<name>", name as string, tokenName);
    checkFormat("<class>", recordClass as string, recordClassName);
    const devices = createDeviceClient(adminConnectionOf(options));
    output.printJson(
      await devices
        .setClass(name as string, recordClass as string)
        .catch(rethrowRefusalAsUsageError("devices set-class")),
    );
    output.line(sanitize(`${name} now stores in the class ${recordClass}.`));
    return 0;
  });
  configureSetSilence(command);
  const revokeCommand = addClientOptions(command.command("revoke").description("Revokes a device's key and token."));
  revokeCommand.argument("<name>", "the device's name, as listed");
  revokeCommand.option("--reason <text>", "shown to anyone who verifies its recordings", "the device was taken back");
  revokeCommand.option(...sinceOption);
  addExamplesHelp(revokeCommand, {
    'attestry devices revoke cam-7 --since 2026-12-18T16:00Z --reason "stolen from a car"':
      "signatures made after that time are not valid",
  });
  setAction<Options>(revokeCommand, ({ output }, options, name) => revokeDevice(options, name as string, output));
  const enrollCommand = command
    .command("enroll")
    .alias("enrol")
    .description("On the device: creates its key and enrolls it with the code.");
  enrollCommand
    .argument("<code>", "the code from attestry devices add")
    .option("--server <url>", serverHelp)
    .option("--data <dir>", "data folder for the key (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--key <address>", "vbs:NAME: keep the key in Windows' VBS, not in a file; attestry record needs it too")
    .option("--passphrase-file <file>", "encrypt the key (or set ATTESTRY_PASSPHRASE); attestry record needs it too")
    .option("--json", "print one JSON object");
  addExamplesHelp(enrollCommand, {
    "attestry devices enroll CODE --server https://records.example.gov": "on the device itself",
  });
  setAction<EnrollOptions>(enrollCommand, ({ output }, options, code) => enrollDevice(options, code as string, output));
}

function configureSetSilence(devices: Command): void {
  const command = addClientOptions(
    devices.command("set-silence").description("Sets how long a device may be silent before the checks warn."),
  );
  command.argument("<name>", "the device's name, as listed");
  command.argument("<time>", 'such as 15min, 18h or 4d; or "unlimited"; or "default"');
  addExamplesHelp(command, {
    "attestry devices set-silence bus-9 4d": "it is never off for more than a long weekend",
    "attestry devices set-silence cam-7 unlimited": "it is retired, but its key stays valid",
  });
  addNotesHelp(command, [
    "By default a device may be silent for 7 days, or for one day if it has never reported or lost contact with uploads waiting.",
  ]);
  setAction<Options>(command, async ({ output }, options, name, time) => {
    checkFormat("<name>", name as string, tokenName);
    const maxSilence = parseMaxSilence("<time>", time as string);
    await createDeviceClient(adminConnectionOf(options))
      .setMaxSilence(name as string, maxSilence)
      .catch(rethrowRefusalAsUsageError("devices set-silence"));
    output.printJson({ name, maxSilence });
    output.line(sanitize(`The longest silence of ${name} is now: ${time}.`));
    return 0;
  });
}

/** @throws USAGE */
function parseMaxSilence(option: string, text: string): number | "unlimited" | "default" {
  if (text === "unlimited" || text === "default") return text;
  return (parseDurationMs(text, option, 300, 366 * secondsPerDay) as number) / 1000;
}

function adminConnectionOf(options: Options): HttpOptions {
  return { url: serverUrl(options.server), checkVersion: true, ...requiredTokenOptions(options) };
}

async function listDevices(options: Options, output: Output): Promise<ExitCode> {
  const devices = await createDeviceClient({
    ...notaryClientOptions(options.server),
    ...requiredTokenOptions(options),
  }).list();
  output.printJson({ devices });
  if (devices.length === 0) output.line("No devices. To add one: attestry devices add NAME");
  for (const device of devices)
    for (const line of [...describeDevice(device), ...describeWarnings(device)]) output.line(sanitize(line));
  return 0;
}

async function addDevice(options: Options, name: string, output: Output): Promise<ExitCode> {
  checkFormat("<name>", name, tokenName);
  checkFormat("--record-class", options.recordClass, recordClassName);
  const maxSilence =
    options.maxSilence === undefined ? undefined : parseMaxSilence("--max-silence", options.maxSilence);
  const connection = adminConnectionOf(options);
  const invitation = await createDeviceClient(connection)
    .invite(name, options.recordClass, maxSilence)
    .catch(rethrowRefusalAsUsageError("devices add"));
  output.printJson(invitation);
  output.line(`On ${sanitize(name)}, until ${sanitize(formatMinute(invitation.expiresAt))}, type:\n`);
  output.line(
    `  attestry devices enroll ${quotePath(sanitize(invitation.code))} --server ${quotePath(connection.url)}\n`,
  );
  output.line("The code works once.");
  return 0;
}

/**
 * Revokes the key before the token. A device is listed as revoked once its token is, so after a failure midway the list
 * shows that this command must be run again.
 */
async function revokeDevice(options: Options, name: string, output: Output): Promise<ExitCode> {
  const { reason = "" } = options;
  const since = parsePastTime(options.since);
  checkText("--reason", reason);
  const connection = adminConnectionOf(options);
  const access = createAccessClient(connection);
  const notary = createNotaryClient(connection);
  const tokens = (await access.listTokens()).filter((token) => token.name === name && token.roles.includes("device"));
  if (tokens.length === 0) throw new AttestryError("NOT_FOUND", `There is no device "${name}". See: attestry devices`);
  const keys = (await notary.listIssuers()).filter(({ issuer }) => issuer === name);
  const areKeysRevoked = keys.every(({ revokedAt }) => revokedAt !== undefined);
  const earlierRevocation = areKeysRevoked ? keys[0]?.revokedAt : undefined;
  if (earlierRevocation !== undefined && tokens.every(({ revokedAt }) => revokedAt !== undefined)) {
    const message = `${name} was revoked already. What it registered before ${formatMinute(earlierRevocation)} stays valid, and that time cannot be changed.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  for (const { id, revokedAt } of keys) if (revokedAt === undefined) await notary.revokeIssuer(id, reason, since);
  for (const { id, revokedAt } of tokens) if (revokedAt === undefined) await access.revokeToken(id);
  const validUntil = earlierRevocation ?? since?.toISOString();
  output.printJson({ revoked: name, since: validUntil });
  if (earlierRevocation !== undefined && since !== undefined)
    output.note("Its key was revoked before, and that time cannot be changed: --since has no effect.");
  const untilText = validUntil === undefined ? "so far" : `before ${formatMinute(validUntil)}`;
  output.line(
    `${sanitize(name)} can no longer register or store anything. What it registered ${untilText} stays valid.`,
  );
  return 0;
}

/** Formats a time like "2026-11-22 10:41 UTC". */
function formatMinute(time: string): string {
  return time.replace("T", " ").replace(/:\d\d(\.\d+)?Z$/, " UTC");
}

function formatSilence(seconds: number | undefined): string {
  return seconds === undefined ? "any time" : formatDuration(seconds);
}

function describeWarnings(device: DeviceState): string[] {
  const { name, recordClass, revokedAt, health, maxSilence, isSilenceStated, isUnenrolled } = device;
  if (revokedAt !== undefined) return [];
  if (isUnenrolled)
    return [
      `  ! Its code has expired. Add it again. If it is not needed: attestry devices set-silence ${quotePath(name)} unlimited`,
    ];
  const limit = formatSilence(maxSilence);
  return [
    ...(health === "silent"
      ? [`  ! It has been silent for more than ${limit}. Check its power and its connection.`]
      : []),
    `  may be silent for ${limit}${isSilenceStated ? "" : " (the default)"}`,
    ...(recordClass === undefined ? [] : [`  stores in the class ${recordClass}`]),
  ];
}

/** Segments are registered about once a minute, so a shorter wait is no backlog. */
const usualWaitSeconds = 120;

/** In these states, the last report does not say what records now. */
const offTexts: Partial<Record<NonNullable<DeviceState["health"]>, string>> = {
  stopped: "switched off",
  away: "off or offline",
  silent: "off or offline",
};

function describeBacklog(report: DeviceReport, health: DeviceState["health"]): string[] {
  const { waiting, waitedFor, uploads, uploadBytes } = report;
  const isRegistered = waiting === 0 || waitedFor < usualWaitSeconds;
  const pending = isRegistered ? undefined : `${waiting} segments pending for ${formatDuration(waitedFor)}`;
  const unstored = uploads === 0 ? undefined : `${uploads} recordings to store (${formatSize(uploadBytes)})`;
  if (health !== "away" && health !== "silent") return [pending ?? "all registered", unstored ?? "no uploads waiting"];
  // No report has the file that was open when the power was cut, or what is recorded out of reach.
  const known = [pending, unstored].filter((text) => text !== undefined);
  return known.length > 0 ? known : ["backlog unknown"];
}

function describeDevice(device: DeviceState): string[] {
  const { name, enrolledAt, lastSeen, revokedAt, report, health, clockAhead = 0 } = device;
  if (revokedAt !== undefined) return [`${name}  revoked ${formatMinute(revokedAt)}`];
  const formatAgo = (time: string): string =>
    `${formatDuration(Math.max(0, (Date.now() - Date.parse(time)) / 1000))} ago`;
  if (device.isUnenrolled) return [`${name}  added ${formatAgo(enrolledAt)}, never enrolled`];
  if (lastSeen === undefined) return [`${name}  enrolled ${formatAgo(enrolledAt)}, not seen yet`];
  if (report === undefined) return [`${name}  seen ${formatAgo(lastSeen)}`];
  const { sources, recording, diskFree, diskSize, problems } = report;
  const statusTexts = [
    `seen ${formatAgo(lastSeen)}`,
    offTexts[health ?? "new"] ?? `${recording} of ${sources} ${sources === 1 ? "source records" : "sources record"}`,
    ...describeBacklog(report, health),
    diskSize === 0 ? "disk unknown" : `disk ${Math.round((100 * diskFree) / diskSize)} % free`,
    Math.abs(clockAhead) < 60
      ? "clock correct"
      : `clock ${formatDuration(Math.abs(clockAhead))} ${clockAhead > 0 ? "ahead" : "behind"}`,
  ];
  return [`${name}  ${statusTexts.join(" · ")}`, ...problems.map((problem) => `  ! ${problem}`)];
}
