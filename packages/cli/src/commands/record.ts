/** `attestry record`: signs recordings segment by segment as they are made, and registers them when online. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { fileError } from "../file-errors.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, flagOf, type OptionsOf, serverFlag } from "../option-table.ts";
import { type AttestOptions, addAttestOptions, createAttesterFromOptions } from "../recording/attest-options.ts";
import { connectRecorder } from "../recording/connect-recorder.ts";
import { parseByteSize } from "../recording/parse-size.ts";
import { loadTools } from "../recording/record-source.ts";
import {
  parseHealthAddress,
  parseSourceSettings,
  type RecorderSettings,
  readRecorderSettings,
  type SourceInput,
} from "../recording/recorder-settings.ts";
import { runRecorder } from "../recording/run-recorder.ts";
import { upgradeDeviceFolder } from "../recording/upgrade-device-folder.ts";
import { requiredTokenOptions, type TokenOptions } from "../settings/administrator-token.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { type DeviceToken, readDeviceToken } from "../settings/device-token.ts";
import { addIdentityOptions, type IdentityOptions } from "../settings/identity.ts";

const flags = {
  "--config <file>": "record the sources in this file until stopped",
  "--name <name>": "the device's name; it is public, so no personal data",
  "--out <dir>": "folder for the recordings and their proofs",
  "--public-names": "put the names of files into the public log, permanently (default: a keyed hash of each name)",
  "--segment <size>": 'length of a segment: seconds (2s), bytes (64k) or "100 messages" (default: 2s)',
  "--every <time>": "poll the URL at this interval, as for GTFS-realtime: 15s; each response is a segment",
  "--channels": "sign each video track separately, so that one can be removed later (attestry clip)",
  "--length <time>": "start a new recording after this time: 1h",
  "--register-every <time>":
    'register a running recording this often, besides at its start and end: 10s, or "segment" for each one (default: 1min)',
  "--store":
    "also upload the recordings to the server's stored files; on a full disk the oldest uploaded recording is deleted",
  "--keep <size>": "with --store: delete the oldest uploaded recordings above this size, such as 50G",
  "--bandwidth <size>": "with --store: upload limit per second, such as 500k",
  "--max-silence <time>":
    "how long a live source may be silent before a problem is reported: 12h (docs/reference/recordings-reference.md#problems-that-a-device-reports)",
  "--allow-repeats": "with --every: an unchanged answer is no silence, as from a sensor whose value is steady",
  "--health <address>": "serve a status page and metrics: a port, or HOST:PORT",
  ...serverFlag,
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--token-file <file>":
    "file with a token that has the role creator (default: the enrolled device's token, $ATTESTRY_TOKEN, or admin.token in the data folder)",
  "--json": "print one JSON line per recording",
};

type Options = OptionsOf<typeof flags> &
  IdentityOptions &
  AttestOptions &
  Omit<SourceInput, "name" | "source" | "headers">;

const notes: readonly string[] = [
  "Recording also works offline. After a power cut, or if the server was unreachable, the next run with the same " +
    "name and folder finishes the pending work. Without a source it does only that.",
  "--attest-from is by default /dev/attestation for sgx, /sys/kernel/config/tsm/report for tdx and sev-snp, " +
    "0x81000003 for azure-vm, and 0x81010002 for tpm. For azure-token and vbs, give the URL of Azure Attestation.",
  "Hardware attestation needs Intel's or AMD's certificates. If they cannot be downloaded when a finished recording is " +
    "registered, its attestation stays unproven. Azure's machines ask the metadata service; --collateral azure=URL " +
    "changes that service's URL.",
  'In the --config file, paths are relative to that file. "data" and "bandwidth" go at the top level. "every", ' +
    '"length" (default: 1h), "registerEvery", "channels", "publicNames", "maxSilence", and a feed\'s "headers" and ' +
    '"allowRepeats" go into a source.',
  "A segment that is counted in messages lasts at most a minute. With --segment in bytes, frames are not signed.",
  "In a folder, a file is signed once it has not changed for five seconds. Fragmented MP4, MPEG-TS and logs are " +
    "signed as they grow. Hidden, empty, .part and system files and links are skipped.",
  "If copying stalls, or an MPEG-TS file was copied without its date, the command waits up to two minutes. It then " +
    "signs the file. If the file is cut short, the command also raises an alarm.",
  "The key that hides the names of files is file-names.key in the data folder. A name whose proof is in --out " +
    "already keeps the form in which it was signed, and so do its sidecars.",
  "If a file name is reused, the new proof is NAME.proof.1. But a file that still has over half of its signed " +
    "content counts as edited, unless it only grew.",
  "An MQTT 5 broker is asked to keep messages for a week while the device is disconnected.",
  "--health also serves /metrics. Exit code 3 means that something is not registered yet.",
];

/** @param restrict is called with the settings before recording starts. It returns those to use, or throws to refuse them. */
export function configure(
  command: Command,
  restrict = (settings: RecorderSettings): RecorderSettings => settings,
): void {
  command
    .description(
      "Records on a device: splits the input into segments, signs each segment's hash as it ends, and registers the newest with the " +
        "server once a minute when online. At the end, DIR holds the content and the proof of all its segments. For an existing " +
        "file, only the proof is written. attestry verify then reports what is missing or changed, and where.",
    )
    .argument(
      "[source]",
      'a file, a folder that a camera fills, "-" for standard input, MQTT topics as mqtt://HOST/TOPIC, a feed (with --every), or ' +
        "a URL that ffmpeg reads",
    );
  addOptions(command, flags);
  addIdentityOptions(addAttestOptions(command));
  addExamplesHelp(command, {
    "camera | attestry record - --name cam-7 --out recordings": "from standard input, until it ends",
    "attestry record rtsp://10.0.0.7/main --name cam-7 --out recordings --store": "a camera's stream, until Ctrl-C",
    "attestry record /media/bodycam --name unit-12 --out proofs":
      "records each file that the camera writes into the folder",
    "attestry record --config recorder.json": "all sources in the file (docs/files/recordings.md#set-up-a-device)",
    "attestry record --name cam-7 --out recordings": "only registers pending recordings of earlier runs",
  });
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options, argument) => {
    const source = argument as string | undefined;
    const settings =
      options.config === undefined ? settingsFromOptions(options, source) : settingsFromFile(options, source);
    return record(context, options, restrict(settings));
  });
}

const tokenDescription = "a token with the role creator, or an enrolled device (attestry devices)";

async function record(context: CommandContext, options: Options, settings: RecorderSettings): Promise<ExitCode> {
  const { output } = context;
  const target = { server: chooseServer(settings), data: dataFolder(settings.data) };
  const usesVault = settings.sources.some(({ shouldStore }) => shouldStore);
  if (!usesVault && options.tokenFile !== undefined) throw new AttestryError("USAGE", "--token-file requires --store.");
  const outFolder = ensureFolder(settings.outFolder);
  upgradeDeviceFolder(target.data);
  const device = readDeviceToken(target.data, target.server);
  const tokenOptions = usesVault ? chooseVaultToken({ ...options, ...target }, device) : undefined;
  if (device.refusal !== undefined) output.note(`This device's status is not reported. ${device.refusal}`);
  const stop = new AbortController();
  context.untilInterrupted().then(() => stop.abort());
  const attester = await createAttesterFromOptions(options, target.data, output);
  const connection = await connectRecorder(options, target, output);
  const tools = await loadTools(settings.sources);
  return runRecorder(
    { ...settings, outFolder },
    { ...target, ...tools, tokenOptions, deviceToken: device.token, attester },
    connection,
    stop.signal,
    output,
  );
}

/** @throws POLICY_UNAUTHORISED, USAGE_FILE */
function chooseVaultToken(options: Options, { token, refusal }: DeviceToken): TokenOptions {
  if (options.tokenFile === undefined) {
    if (token !== undefined) return { token };
    if (refusal !== undefined && !process.env["ATTESTRY_TOKEN"])
      throw new AttestryError("POLICY_UNAUTHORISED", refusal);
  }
  return requiredTokenOptions(options, tokenDescription);
}

function settingsFromOptions(options: Options, source: string | undefined): RecorderSettings {
  const { name, out: outFolder, bandwidth, health, server, data } = options;
  const missingOption = name === undefined ? "--name <name>" : "--out <dir>";
  if (name === undefined || outFolder === undefined)
    throw new AttestryError("USAGE", `required option '${missingOption}' not specified, nor a file with --config.`);
  const singleSource = parseSourceSettings({ ...options, name, source }, flagOf);
  if (bandwidth !== undefined && !singleSource.shouldStore)
    throw new AttestryError("USAGE", "--bandwidth requires --store.");
  return {
    outFolder,
    server,
    data,
    sources: [singleSource],
    isService: false,
    bytesPerSecond: parseByteSize(bandwidth, "--bandwidth"),
    healthAddress: parseHealthAddress(health, "--health"),
  };
}

/** Options that are allowed together with `--config`. */
const allowedWithConfig = new Set([
  ...["config", "server", "data", "tokenFile", "json", "key", "passphraseFile", "issuer", "chain"],
  ...["attest", "attestFrom", "collateral"],
]);

function settingsFromFile(options: Options, source: string | undefined): RecorderSettings {
  const disallowedOption = Object.keys(options).find((name) => !allowedWithConfig.has(name));
  if (source !== undefined || disallowedOption !== undefined)
    throw new AttestryError(
      "USAGE",
      `With --config, ${disallowedOption === undefined ? "the source" : flagOf(disallowedOption)} belongs in the file.`,
    );
  const settings = readRecorderSettings(options.config as string);
  return { ...settings, server: options.server ?? settings.server, data: options.data ?? settings.data };
}

/** @throws USAGE_FILE */
function ensureFolder(path: string): string {
  const folder = resolve(path);
  try {
    makeFolder(folder);
    if (statSync(folder).isDirectory()) return folder;
  } catch (error) {
    throw fileError(error, path, "used for recordings");
  }
  throw new AttestryError("USAGE_FILE", `${path} is not a folder.`, { data: { path } });
}
