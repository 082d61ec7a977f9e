/** `attestry witness`: runs a witness, which cosigns a log's checkpoints only if each extends the last one. */
import { flushCompileCache } from "node:module";
import { AttestryError, parseVerifierKey } from "@attestry/core";
import type { RunningWitness, WitnessServerOptions } from "@attestry/server";
import { settingGroups } from "@attestry/server/internal/settings";
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { reloadOnHangUp } from "../serve/reload.ts";
import {
  addServingOptions,
  ownFilesOnly,
  readTls,
  type ServingOptions,
  servingSettings,
  withPassphrase,
} from "../serve/serving.ts";
import { readLogLists } from "../serve/witness-files.ts";
import { dataFolder, optionValue } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";

interface Options extends ServingOptions {
  readonly log?: readonly string[];
  readonly logList?: readonly string[];
  readonly name?: string;
}

export function configure(command: Command): void {
  command.description(
    "Runs a witness (C2SP tlog-witness). It cosigns a log's checkpoints only if each extends the last one, so that nobody can " +
      "be shown another history. Run it on another machine, under other administrators than the log's, with its own data folder.",
  );
  addServingOptions(command, [settingGroups.serving], { port: "8081" })
    .option("--log <vkey...>", "cosign for the log with this verifier key, which /v1/status shows")
    .option("--log-list <file...>", "cosign for the logs in this list of the witness network (logs/v0)")
    .option("--name <name>", "name of its keys, like a URL without scheme (default: derived from its key)")
    .addHelpText(
      "after",
      examples([
        "attestry witness --data /srv/witness --port 8081 --log 'notary.example.gov+1a2b…'",
        "prints the options for the log's operator (attestry up --witness)",
      ]),
    );
  action<Options>(command, witness, false);
}

async function witness(context: Context, options: Options): Promise<ExitCode> {
  process.umask(ownFilesOnly);
  const { output } = context;
  const name = options.name === undefined ? {} : { name: options.name };
  const logs = (options.log ?? []).map((vkey) => optionValue("--log", () => parseVerifierKey(vkey)).text);
  const { logs: listed, skipped } = readLogLists(options.logList ?? [], logs);
  for (const line of skipped) output.note(plain(line));
  if (logs.length + listed.length === 0)
    throw new AttestryError("USAGE", "There is no log to cosign for. Name one with --log VKEY or --log-list FILE.");
  const { noPassphrase, ...rest } = await servingSettings(options);
  const settings: WitnessServerOptions = { ...rest, data: dataFolder(options.data), logs, listed, ...name };
  const { passphraseWanted, startWitness } = await import("@attestry/server");
  if (settings.passphrase === undefined && !noPassphrase && !isLocal(options.host)) {
    throw passphraseWanted(options.host);
  }
  const interrupted = context.untilInterrupted();
  const running = await reloadOnHangUp(withPassphrase(settings, startWitness), () => readTls(options), rest.logger);
  welcome(running, settings.data, output);
  flushCompileCache(); // Node saves the compile cache only at an orderly exit, which a server may never have
  await interrupted;
  await running.close();
  output.note("Stopped.");
  return 0;
}

function welcome({ url, witness }: RunningWitness, data: string, output: Output): void {
  const keys = witness.verifierKeys.map(({ text }) => text);
  output.value({ url, data, verifierKeys: keys, origins: witness.origins });
  output.line(`${output.style(["green", "bold"], "The witness is running.")}

  address   ${url}
  logs      ${plain(witness.origins.join(", "))}
  data      ${plain(data)}

The log's operator starts the notary with:
  attestry up ${keys.map((key) => `--witness '${key}=${url}'`).join(" ")}

Ctrl-C stops it; starting it again continues.`);
}

function isLocal(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}
