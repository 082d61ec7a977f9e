/** `attestry witness`: runs a witness, which cosigns a log's checkpoints only if each extends the last one. */
import { flushCompileCache } from "node:module";
import { parseVerifierKey } from "@attestry/core";
import { settingGroups } from "@attestry/platform/internal/settings-schema";
import type { RunningWitness, WitnessServerOptions } from "@attestry/server";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { announceListening, formatStopHint } from "../serve/announce-listening.ts";
import { reloadTlsOnChange } from "../serve/reload-tls.ts";
import {
  addServingOptions,
  privateUmask,
  readServingSettings,
  type ServingOptions,
  withPassphrase,
} from "../serve/serving-options.ts";
import { watchFiles } from "../serve/watch-files.ts";
import { readLogLists } from "../serve/witness-files.ts";
import { dataFolder, parseOptionValue } from "../settings/cli-settings.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { addPairingCommands } from "../witness/pairing-commands.ts";
import { acceptedLogsPath, fingerprintOf, readPeers } from "../witness/peer-lists.ts";

const flags = {
  "--log <vkey...>": "cosign for the log with this verifier key, which /v1/status shows",
  "--log-list <file...>": "cosign for the logs in this list of the witness network (logs/v0)",
  "--name <name>": "name of its keys, like a URL without scheme (default: the name of its last start)",
};

type Options = OptionsOf<typeof flags> & ServingOptions;

const notes: readonly string[] = [
  "--log-list is read at the start. Keys of unsupported types, and a log's second key, are skipped. A list's limit " +
    "of requests per day (qpd) is not enforced.",
];

export function configure(command: Command): void {
  command.description(
    "Runs a witness (C2SP tlog-witness). It cosigns a log's checkpoints only if each extends the last one, so that no one can " +
      "be shown another history. Run it on another machine, with its own data folder and different administrators from the log's.",
  );
  addServingOptions(command, [settingGroups.serving], { port: "8081" });
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry witness --data /srv/witness --name witness.example.org": "starts it, and prints its fingerprint",
    "attestry witness accept https://notary.example.gov --data /srv/witness": "it cosigns for that server's log",
    "attestry witness add https://witness.example.org --data /var/lib/attestry": "on the server: it asks that witness",
  });
  addNotesHelp(command, notes);
  setAction<Options>(command, runWitness, false);
  addPairingCommands(command);
}

async function runWitness(context: CommandContext, options: Options): Promise<ExitCode> {
  process.umask(privateUmask);
  const { output } = context;
  const nameOption = options.name === undefined ? {} : { name: options.name };
  const explicitKeys = (options.log ?? []).map((vkey) => parseOptionValue("--log", () => parseVerifierKey(vkey)).text);
  const { logs: listedLogs, skipped } = readLogLists(options.logList ?? [], explicitKeys);
  for (const line of skipped) output.note(sanitize(line));
  const { noPassphrase, ...servingSettings } = await readServingSettings(options);
  const data = dataFolder(options.data);
  const logsWatcher = watchFiles("reading the accepted logs", [acceptedLogsPath(data)], servingSettings.logger);
  const readLogKeys = (): string[] => [
    ...new Set([...explicitKeys, ...readPeers(acceptedLogsPath(data)).flatMap((log) => log.verifierKeys)]),
  ];
  const settings: WitnessServerOptions = {
    ...servingSettings,
    data,
    logs: readLogKeys(),
    listed: listedLogs,
    ...nameOption,
  };
  const { passphraseRequiredError, startWitness } = await import("@attestry/server");
  if (settings.passphrase === undefined && !noPassphrase && !isLocal(options.host)) {
    throw passphraseRequiredError(options.host);
  }
  const interrupted = context.untilInterrupted();
  await using resources = new AsyncDisposableStack();
  const server = await reloadTlsOnChange(
    withPassphrase(settings, startWitness),
    options,
    servingSettings.logger,
    resources,
  );
  resources.use(logsWatcher.start(() => server.witness.replaceLogs(readLogKeys())));
  printWelcome(server, settings.data, output);
  announceListening();
  flushCompileCache(); // Node saves the compile cache only at an orderly exit, which a server may never have
  await interrupted;
  await resources.disposeAsync();
  await server.close();
  output.note("Stopped.");
  return 0;
}

function printWelcome({ url, witness }: RunningWitness, data: string, output: Output): void {
  const keys = witness.verifierKeys.map(({ text }) => text);
  const fingerprint = fingerprintOf(keys);
  output.printJson({ url, data, verifierKeys: keys, fingerprint, origins: witness.origins });
  output.line(`${output.style(["green", "bold"], "The witness is running.")}

  URL          ${url}
  fingerprint  ${fingerprint}
  logs         ${sanitize(witness.origins.join(", ") || "none yet")}
  data         ${sanitize(data)}

Tell a server's operator the URL and the fingerprint. Then, in either order:
  you:   attestry witness accept SERVER_URL --data ${quotePath(data)}
  they:  attestry witness add ${url} --fingerprint ${fingerprint}

${formatStopHint()}`);
}

function isLocal(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}
