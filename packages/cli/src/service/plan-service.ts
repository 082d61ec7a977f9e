/** Works out a service from its data folder and the options of `attestry service install`. It changes nothing. */
import { existsSync, readdirSync } from "node:fs";
import { basename, isAbsolute, join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { isWitnessFolder, dataFolder as pathsOf } from "@attestry/platform/internal/data-folder";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { describeMissingShare, listSectionFiles } from "@attestry/server/internal/set-up";
import { Command } from "commander";
import type { CommandModule } from "../command.ts";
import { readFolderPassphrase } from "../serve/serving-options.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { applySettings, loadFolderSettings } from "../settings/folder-settings.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import { isInside } from "../settings/is-inside.ts";
import { checkDedicatedDataFolder, outputPathSettings, resolveDedicatedFolder } from "../settings/service-folders.ts";
import { quotePath } from "../terminal/output.ts";
import { acceptedLogsPath } from "../witness/peer-lists.ts";
import { chooseTls, type SettingValues, type TlsChoice } from "./choose-tls.ts";
import { removeOptions } from "./installed-unit.ts";
import { planProxySteps } from "./proxy-steps.ts";
import type { Service, ServiceManager, ServiceStep } from "./service-manager.ts";
import { planStorageSteps } from "./storage-variables.ts";
import { tlsSettings } from "./tls-copies.ts";

export interface InstallOptions extends TlsChoice {
  readonly data?: string;
  readonly name?: string;
  readonly witness?: boolean;
  readonly user?: string;
  readonly passphraseFile?: string;
}

export interface ServicePlan {
  readonly service: Service;
  /** The address at which people reach it. */
  readonly publicUrl: string;
  /** The steps that record the choice of TLS, and the terminal's variables for a bucket and a proxy. */
  readonly settingsSteps: readonly ServiceStep[];
  readonly manualSteps: readonly string[];
  /** The options that it keeps from the installed service. */
  readonly keptArgs: readonly string[];
}

/** @throws USAGE */
export function serviceName({ name, witness: isWitness }: Pick<InstallOptions, "name" | "witness">): string {
  if (name === undefined) return isWitness ? "attestry-witness" : "attestry";
  if (/^[a-z][a-z\d-]{0,30}$/.test(name)) return name;
  throw new AttestryError("USAGE", `--name takes up to 31 lowercase letters, digits and hyphens, not "${name}".`);
}

/**
 * Throws if the service would fail to start, as far as that can be detected beforehand.
 * @param givenArgs options for `up` or `witness`; without any, those of the installed service stay
 * @param commandLoaders those two commands
 * @throws USAGE, USAGE_FILE, USAGE_PASSPHRASE
 */
export async function planService(
  options: InstallOptions,
  givenArgs: readonly string[],
  manager: Pick<ServiceManager, "readInstalled" | "status">,
  commandLoaders: Readonly<Record<"up" | "witness", () => Promise<CommandModule>>>,
): Promise<ServicePlan> {
  const dataDir = dataFolder(options.data);
  const isWitness = options.witness === true || isWitnessFolder(pathsOf(dataDir));
  const settingsFile = isWitness ? undefined : await loadFolderSettings(dataDir);
  if (!isWitness && settingsFile === undefined && !existsSync(join(dataDir, "keys")))
    refuse(`${dataDir} has no server. Set one up first: attestry init --data ${quotePath(dataDir)}`);
  checkDedicatedDataFolder(dataDir, isWitness && hasUnrelatedFiles(dataDir));
  if (options.user !== undefined && !/^\w[\w.-]*$/.test(options.user))
    refuse(`"${options.user}" is not a user's name.`);
  const name = serviceName({ ...options, witness: isWitness });
  const installed = [manager.readInstalled?.(name)].find((service) => service?.dataDir === dataDir);
  const keptArgs =
    givenArgs.length === 0 || installed?.isCopied ? dropReplacedTls(installed?.extraArgs ?? [], options) : [];
  const extraArgs = [...keptArgs, ...givenArgs];
  const serverCommand = await parseExtraArgs(
    isWitness,
    extraArgs,
    isWitness ? commandLoaders.witness : commandLoaders.up,
  );
  applySettings(serverCommand, settingsFile);
  const tls = chooseTls(options, { dataDir, settingsFile, currentValues: serverCommand.opts() });
  const values: SettingValues = { ...serverCommand.opts(), ...tls.changedSettings };
  const passphraseFile =
    options.passphraseFile === undefined
      ? ((values["passphraseFile"] as string | undefined) ?? installed?.passphraseFile)
      : resolve(options.passphraseFile);
  await checkSecrets(dataDir, passphraseFile, values);
  const externalPaths = [...listPaths(values), ...listSectionFiles(dataDir)].filter(
    ([key, path]) => key !== "passphraseFile" && !isInside(dataDir, path),
  );
  const writableFolders = externalPaths
    .filter(([key]) => outputPathSettings.includes(key))
    .map(([key, path]) => resolveDedicatedFolder(key, path));
  const { host, port, publicUrl } = values;
  const isPublic = !/^(localhost|::1|127\.[\d.]+)$/.test(String(host));
  if (isPublic && passphraseFile === undefined && values["passphrase"] !== false)
    refuse("Others can reach this address, so the keys need a passphrase. Name its file: --passphrase-file FILE");
  const service: Service = {
    name,
    role: isWitness ? "witness" : "notary",
    dataDir,
    args: [isWitness ? "witness" : "up", "--data", dataDir, ...extraArgs, ...tls.args],
    passphraseFile,
    readPaths: externalPaths.filter(([key]) => !outputPathSettings.includes(key)).map(([, path]) => path),
    writableFolders,
    missingShares: await findMissingShares(dataDir, writableFolders),
    tlsFiles: Object.fromEntries(tlsSettings.flatMap((key) => (values[key] === undefined ? [] : [[key, values[key]]]))),
    publicPort: isPublic ? String(port) : undefined,
    user: options.user,
  };
  const scheme = (values["tlsCert"] ?? values["tlsPfx"]) === undefined ? "http" : "https";
  const address = String(tls.publicUrl ?? publicUrl ?? `${scheme}://localhost:${port}`);
  const isInstalled = (): boolean => manager.status(name).state !== "missing";
  const settingsSteps = [
    ...tls.steps,
    ...planStorageSteps(dataDir, settingsFile, values, isInstalled),
    ...(isWitness ? [] : planProxySteps(dataDir)),
  ];
  return { service, publicUrl: address, settingsSteps, manualSteps: tls.manualSteps, keptArgs };
}

/** A new choice of TLS replaces the earlier one. */
function dropReplacedTls(args: readonly string[], { caddy, tlsCert, tlsPfx }: TlsChoice): readonly string[] {
  return (caddy ?? tlsCert ?? tlsPfx) === undefined ? args : removeOptions(args, (flag) => flag.startsWith("--tls-"));
}

async function findMissingShares(dataDir: string, folders: readonly string[]): Promise<Map<string, string>> {
  const problems = new Map<string, string>();
  for (const folder of folders) {
    const problem = await describeMissingShare(dataDir, folder);
    if (problem !== undefined) problems.set(folder, problem);
  }
  return problems;
}

/** Whether a new witness's folder has anything but the logs that it has accepted. */
function hasUnrelatedFiles(dataDir: string): boolean {
  const names = existsSync(dataDir) && !isWitnessFolder(pathsOf(dataDir)) ? readdirSync(dataDir) : [];
  return names.some(
    (name) => ![basename(acceptedLogsPath(dataDir)), "Caddyfile", "service.log", "lost+found"].includes(name),
  );
}

function refuse(message: string): never {
  throw new AttestryError("USAGE", message);
}

async function parseExtraArgs(
  isWitness: boolean,
  extraArgs: readonly string[],
  load: () => Promise<CommandModule>,
): Promise<Command> {
  const serverCommand = new Command(isWitness ? "witness" : "up").exitOverride();
  (await load()).configure(serverCommand);
  const { operands, unknown } = serverCommand.parseOptions([...extraArgs]);
  const [unexpectedArg] = [...unknown, ...operands];
  if (unexpectedArg !== undefined) refuse(`attestry ${serverCommand.name()} takes no ${unexpectedArg}.`);
  const optionValues = serverCommand.opts();
  if ((optionValues["data"] ?? optionValues["passphraseFile"]) !== undefined)
    refuse("Write --data and --passphrase-file before the --.");
  const oneTimeSetting = [...settingsByName].find(
    ([key, { isForOneStart }]) => isForOneStart && optionValues[key] !== undefined,
  );
  if (oneTimeSetting !== undefined)
    refuse(`${oneTimeSetting[1].flags} confirms one start. Give it to attestry up by hand.`);
  // Every user of a machine can read its services' command lines.
  if (optionValues["database"] !== undefined)
    refuse('A database URL contains its password. Put "database" into settings.yaml.');
  const relativePath = listPaths(optionValues).find(([, path]) => !isAbsolute(path));
  if (relativePath !== undefined)
    refuse(`A service starts in another folder. Write ${resolve(relativePath[1])} in full.`);
  return serverCommand;
}

/** A service sees none of this terminal's environment variables, and cannot prompt for a passphrase. */
async function checkSecrets(dataDir: string, passphraseFile: string | undefined, values: SettingValues): Promise<void> {
  if (process.env["ATTESTRY_DATABASE"])
    refuse('The service will not see $ATTESTRY_DATABASE. Put "database" into settings.yaml, and remove the variable.');
  if (passphraseFile !== undefined) return void (await readFolderPassphrase({ data: dataDir, passphraseFile }));
  const keys = await (await importKeysModule()).listKeyFiles(join(dataDir, "keys"));
  if (values["passphrase"] !== false && keys.some(({ encrypted }) => encrypted))
    refuse(
      "The keys are encrypted, and a service cannot ask for their passphrase. Name its file: --passphrase-file FILE",
    );
}

/** The files and folders that these values name, each with its setting. "-" and addresses are no paths. */
function listPaths(values: SettingValues): [setting: string, path: string][] {
  return Object.entries(values).flatMap(([key, value]) => {
    const kind = key === "logList" ? "whole" : settingsByName.get(key)?.path;
    if (kind === undefined || value === undefined) return [];
    const items: unknown[] = Array.isArray(value) ? value : [value];
    const texts = items.map(String).map((text) => (kind === "whole" ? text : text.slice(text.lastIndexOf("=") + 1)));
    return texts.filter((text) => !/^(-$|[a-z][a-z\d]+:)/.test(text)).map((path): [string, string] => [key, path]);
  });
}
