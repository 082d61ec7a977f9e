/** `attestry init`: sets up an office's notary from a few questions. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { settingGroups, settingsByName, settingsFileName } from "@attestry/platform/internal/settings-schema";
import { checkNoDemo, checkNoWitness, dataFolder as pathsOf } from "@attestry/server/internal/set-up";
import { type Command, Option } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { type BucketAnswers, completeBucket } from "../init/init-bucket.ts";
import { type DeploymentOptions, initDeployment } from "../init/init-deployment.ts";
import {
  hasRunBefore,
  isUnfinished,
  markAsFinished,
  startOnce,
  writeCaddyfile,
  writeFolder,
} from "../init/init-folder.ts";
import { type CliValues, completeAnswers, deriveSettings, memberOptions, parseAnswer } from "../init/init-questions.ts";
import { printInitResult } from "../init/init-result.ts";
import { privateUmask } from "../serve/serving-options.ts";
import { dataFolder, toBrowserUrl } from "../settings/cli-settings.ts";
import { addSettings, loadFolderSettings, localAddressOf } from "../settings/folder-settings.ts";
import { checkDedicatedDataFolder } from "../settings/service-folders.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { canPrompt, type Prompt, withPrompts } from "../terminal/prompts.ts";

interface Options extends Partial<DeploymentOptions> {
  readonly data?: string;
  readonly yes?: boolean;
}

const notes: readonly string[] = [
  "With --for azure, Azure shows a guided form only if it can read both files. Put them into a blob container that " +
    "allows CORS, and run init again with that URL as --files-url.",
  "On Azure, a custom image needs the drivers azure and postgres. The server there uses a ledger only if you " +
    "name one to init.",
];

export function configure(command: Command): void {
  const { office, backups, serving, clients, storage, anchoring, pdf } = settingGroups;
  const { join: _, ...storageRows } = storage.settingsByName;
  command
    .description(
      "Sets up a server for your agency. It asks a few questions, writes settings.yaml and the keys, and prints a recovery " +
        "sheet and a sign-up link for the first administrator. It never overwrites keys or settings; if it is interrupted, run it again " +
        "(docs/set-up/go-live.md#1-answer-the-questions).",
    )
    .option("--data <dir>", "the new data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option(
      "--yes",
      "skip the questions, and use the defaults: this machine's time zone, no registers, backups in DIR-backups, no public time stamps",
    )
    .addOption(
      new Option(
        "--for <place>",
        "write a template for Azure or a chart for Kubernetes, instead of setting up this machine",
      )
        .choices(["azure", "kubernetes"])
        .conflicts("data"),
    )
    .option("--out <dir>", "with --for: the folder for those files (default: attestry-PLACE)")
    .option("--region <name>", "with --for azure (default: usgovvirginia)")
    .option(
      "--files-url <url>",
      "with --for azure: where you will put the files, so that the Azure portal shows a form",
    )
    .option(
      "--notices <file>",
      "with --for: a YAML file with the whole notices section, for example for Microsoft 365 OAuth (docs/reference/operations.md#on-azure-or-kubernetes)",
    )
    .option("--name <text>", "the agency's name")
    .option("--mail-server <host:port>", "the mail server that sends failure notices")
    .option("--mail-to <address>", "the email address that receives the notices")
    .option("--mail-from <address>", "the sender's email address (default: the same address)")
    .option("--mail-user <name>", "the user name on the mail server")
    .option("--mail-password-file <file>", "file with that user's password");
  addSettings(command, [
    office,
    backups,
    serving,
    clients,
    { ...storage, settingsByName: storageRows },
    anchoring,
    pdf,
  ]).option("--json", "print one JSON object");
  addExamplesHelp(command, {
    "attestry init --data /var/lib/attestry": "interactive setup",
    'attestry init --name "Kent County" --public-url records.example.gov --registers land --backup-to /mnt/backup --yes':
      "HTTPS through Caddy; also writes the Caddy configuration",
    "attestry init --for azure": "a template for Azure Government, and a link to the Azure portal",
  });
  addNotesHelp(command, notes);
  const readCliValues = (): CliValues =>
    Object.fromEntries(
      [...settingsByName.keys(), ...Object.keys(memberOptions)]
        .filter((name) => command.getOptionValueSource(name) === "cli")
        .map((name) => [name, command.getOptionValue(name)]),
    );
  setAction<Options>(command, (context, options) => init(context, options, readCliValues()), false);
}

async function init({ output }: CommandContext, options: Options, cliValues: CliValues): Promise<ExitCode> {
  if (options.for !== "azure" && (options.region ?? options.filesUrl) !== undefined)
    throw new AttestryError("USAGE", "--region and --files-url require --for azure.");
  if (options.for !== undefined) {
    const writeDeployment = (prompt?: Prompt): Promise<void> =>
      initDeployment(options as DeploymentOptions, cliValues, output, prompt);
    checkCanPrompt(options.yes === true);
    await (options.yes ? writeDeployment() : withPrompts(writeDeployment));
    return 0;
  }
  if (options.out !== undefined) throw new AttestryError("USAGE", "--out requires --for. The data folder is --data.");
  if (options.notices !== undefined)
    throw new AttestryError("USAGE", "--notices requires --for. On this machine, put the section into settings.yaml.");
  const data = dataFolder(options.data);
  checkNoWitness(pathsOf(data));
  checkNoDemo(pathsOf(data));
  const isResumed = existsSync(join(data, settingsFileName));
  if (!isResumed) await promptAndWrite(data, cliValues, options.yes === true, output);
  process.umask(privateUmask);
  const settingsFile = await loadFolderSettings(data);
  if (settingsFile === undefined || !isUnfinished(data))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `${data} is set up already, and nothing was changed. To change a setting, edit ${join(data, settingsFileName)}. ` +
        `For another link: attestry staff invite NAME --role administrator --data ${quotePath(data)}`,
    );
  if (isResumed) {
    checkMatchesSettings(settingsFile, cliValues, data);
    output.note(sanitize(`Continuing with the answers in ${settingsFile.path}.`));
  }
  settingsFile.readAllValues();
  const address = String(settingsFile.readValue("publicUrl") ?? toBrowserUrl(localAddressOf(settingsFile)));
  // A notary that has run must not start without the ledgers and the address that its options name.
  const firstStart = hasRunBefore(data) ? undefined : await startOnce(data, settingsFile, address);
  printInitResult(
    { data, settingsFile, address, firstStart, caddyfile: await writeCaddyfile(data, settingsFile) },
    output,
  );
  markAsFinished(data);
  return 0;
}

function checkCanPrompt(skipPrompts: boolean): void {
  if (!skipPrompts && !canPrompt())
    throw new AttestryError(
      "USAGE",
      "There is no terminal for the questions. Give the answers as options, and add --yes.",
    );
}

async function promptAndWrite(data: string, cliValues: CliValues, skipPrompts: boolean, output: Output): Promise<void> {
  checkCanPrompt(skipPrompts);
  checkDedicatedDataFolder(data);
  for (const [name, memberPath] of Object.entries(memberOptions)) {
    const path = join(data, `${memberPath.split(".")[0]}.json`);
    if (cliValues[name] !== undefined && existsSync(path))
      throw new AttestryError(
        "CONFLICT_EXISTS",
        `${path} has that setting, and is never overwritten. Edit it instead.`,
      );
  }
  const isNew = !hasRunBefore(data);
  const complete = async (prompt?: Prompt): Promise<BucketAnswers> =>
    completeBucket(await completeAnswers(cliValues, data, isNew, prompt), cliValues, data, prompt);
  const { answers, keyFile, notes: bucketNotes } = await (skipPrompts ? complete() : withPrompts(complete));
  const declinedBackup = answers["backupTo"] === undefined && { backupEvery: "off" };
  await writeFolder(data, { ...deriveSettings(answers, isNew), ...declinedBackup, ...answers }, !skipPrompts, keyFile);
  for (const note of bucketNotes) output.note(sanitize(note));
}

/** An option must not be silently ignored because an interrupted run has written another value. */
function checkMatchesSettings(file: SettingsFile, cliValues: CliValues, data: string): void {
  const normalize = (value: unknown): string => String(value ?? "none").replaceAll(", ", ",");
  for (const [name, value = "none"] of Object.entries(cliValues)) {
    const memberPath = memberOptions[name];
    const storedValue = memberPath === undefined ? file.readValue(name) : file.textAt(memberPath);
    if (normalize(storedValue) === normalize(value === "none" ? value : parseAnswer(name, value, data))) continue;
    const message = `An earlier run wrote another value, which is never overwritten. Edit ${file.locate(memberPath ?? name)}, and run this again.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
}
