/** Brings a data folder's `settings.yaml` into a command's options. Precedence: option, environment, file, default. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core/errors";
import { findOwnNotary, isRehearsalFolder } from "@attestry/platform/internal/own-notary";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import {
  type Setting,
  type SettingGroup,
  settingsByName,
  settingsFileName,
} from "@attestry/platform/internal/settings-schema";
import { type Command, Option } from "commander";
import { dataFolder, defaultDataFolder, serverUrl } from "./cli-settings.ts";

/** Adds the options of these settings to a command. @param defaults defaults that differ from the notary's */
export function addSettings(
  command: Command,
  groups: readonly SettingGroup[],
  defaults: Readonly<Record<string, string>> = {},
): Command {
  for (const [name, setting] of groups.flatMap(({ settingsByName }) => Object.entries(settingsByName))) {
    const { flags, description, variable, offDescription, list } = setting;
    if (offDescription !== undefined) command.option(`--no-${name}`, offDescription);
    const option = new Option(flags, variable === undefined ? description : `${description} (or set ${variable})`);
    if (list === "repeated") option.argParser((item, previous: readonly string[] = []) => [...previous, item]);
    command.addOption(
      setting.defaultValue === undefined ? option : option.default(defaults[name] ?? setting.defaultValue),
    );
  }
  return command;
}

/** Undefined if the folder has no settings file that this user can see. @throws as `loadSettings` */
export async function loadFolderSettings(dataDir: string | undefined): Promise<SettingsFile | undefined> {
  if (dataDir === undefined || !existsSync(join(dataDir, settingsFileName))) return undefined;
  return (await import("@attestry/platform/internal/settings-file")).loadSettings(dataDir);
}

const isSetExplicitly = (command: Command, name: string): boolean =>
  command.getOptionValueSource(name) === "cli" || Boolean(process.env[settingsByName.get(name)?.variable ?? ""]);

export interface AppliedSettings {
  /** Warnings about the file. */
  readonly warnings: readonly string[];
  /** A `catch` handler. If the error is about a setting from the file, it adds the line where that is set. */
  rethrowWithLocation(error: unknown): never;
}

/** Sets every option that the file has, and that neither command line nor environment gives. @throws USAGE, USAGE_FILE */
export function applySettings(command: Command, file: SettingsFile | undefined): AppliedSettings {
  const replacedNames = [...settingsByName].flatMap(([name, { replaces = [] }]) =>
    command.getOptionValueSource(name) === "cli" ? replaces : [],
  );
  const fileEntries = Object.entries(file?.readAllValues() ?? {}).filter(
    ([name]) => !isSetExplicitly(command, name) && !replacedNames.includes(name),
  );
  for (const [name, value] of fileEntries) command.setOptionValueWithSource(name, value, "config");
  const oneTimeEntries = fileEntries.filter(
    ([name, value]) => value === true && settingsByName.get(name)?.isForOneStart,
  );
  return {
    warnings: oneTimeEntries.map(
      ([name]) => `${file?.locate(name)}: "${name}" would apply to every start. Remove it now.`,
    ),
    rethrowWithLocation(error) {
      if (!isAttestryError(error) || file === undefined || error.message.includes(file.path)) throw error;
      const mentionedEntries = fileEntries.filter(([name, value]) =>
        isMentionedIn(error.message, settingsByName.get(name), value),
      );
      if (mentionedEntries.length === 0) throw error;
      const lines = mentionedEntries.map(([name]) => `"${name}" is set in ${file.locate(name)}.`);
      throw new AttestryError(error.code, [error.message, ...lines].join(" "), { cause: error, data: error.data });
    },
  };
}

function isMentionedIn(message: string, setting: Setting | undefined, value: unknown): boolean {
  const [flag = ""] = setting?.flags.split(" ") ?? [];
  const texts = [value]
    .flat()
    .map((item) => String(item).replace(/^.*=/, ""))
    .flatMap((item) => item.split(","));
  const isQuoted = (text: string): boolean => message.includes(text.length > 5 ? text : `"${text}"`);
  return new RegExp(`${flag}(?![\\w-])`).test(message) || texts.some(isQuoted);
}

/** With one of these options, a command ignores the notary of its data folder, or reads its settings elsewhere. */
const standaloneOptions = ["offline", "config"];

/**
 * Gives a command that takes `--data` the address, passphrase file and database of the notary in that folder. Its
 * `publicUrl` is set as well, for links.
 * @throws USAGE, USAGE_FILE, UNAVAILABLE_SERVER
 */
export async function applyFolderDefaults(command: Command): Promise<void> {
  const hasOption = (name: string): boolean => command.options.some((option) => option.attributeName() === name);
  const options = command.opts();
  const unsetOptions = ["server", "passphraseFile", "database"].filter(
    (name) => hasOption(name) && !isSetExplicitly(command, name),
  );
  if (!hasOption("data") || unsetOptions.length === 0 || standaloneOptions.some((name) => options[name] !== undefined))
    return;
  const dataDir = options["data"] ? dataFolder(options["data"]) : defaultDataFolder();
  const file = await loadFolderSettings(dataDir);
  const set = (name: string, value: unknown): void => {
    if (value !== undefined) command.setOptionValueWithSource(name, value, "config");
  };
  const needsServer = unsetOptions.includes("server") && !process.env["ATTESTRY_SERVER"];
  const server = needsServer && dataDir ? findFolderServer(dataDir, file) : undefined;
  if (dataDir && server !== undefined) {
    const publicUrl = file?.readValue("publicUrl");
    const isRehearsal = isRehearsalFolder(dataDir);
    set("server", server);
    if (!isRehearsal) set("publicUrl", publicUrl);
    set("data", dataDir);
    // A rehearsal shows the office's certificate at another address.
    const certifiedName = isRehearsal ? URL.parse(String(publicUrl))?.hostname : undefined;
    if (file !== undefined) await trustFolderCertificate(file, server, certifiedName);
  }
  if (file === undefined) return;
  // The passphrase is that of the folder's keys. A card or a module locks itself after a few wrong PINs.
  const usesFolderKey = options["key"] === undefined && options["passphrase"] !== false;
  if (unsetOptions.includes("passphraseFile") && usesFolderKey) set("passphraseFile", file.readValue("passphraseFile"));
  if (unsetOptions.includes("database")) set("database", file.readValue("database"));
}

/** @throws UNAVAILABLE_SERVER for a stopped rehearsal, since the real office would accept what its keys sign */
function findFolderServer(dataDir: string, file: SettingsFile | undefined): string | undefined {
  const runningServer = findOwnNotary(dataDir);
  if (runningServer !== undefined) return runningServer;
  if (!isRehearsalFolder(dataDir)) return file && localAddressOf(file);
  const message = `The rehearsal in ${dataDir} is not running here, and its settings name the production server. Start the rehearsal, or give its URL with --server.`;
  throw new AttestryError("UNAVAILABLE_SERVER", message);
}

async function trustFolderCertificate(
  file: SettingsFile,
  server: string,
  certifiedName: string | undefined,
): Promise<void> {
  const [pem, pfx, passwordFile] = ["tlsCert", "tlsPfx", "tlsPasswordFile"].map((name) =>
    file.readValue(name)?.toString(),
  );
  if ((pem ?? pfx) === undefined) return;
  const { trustOwnCertificate } = await import("./own-certificate.ts");
  try {
    trustOwnCertificate(server, pfx === undefined ? { pem: String(pem) } : { pfx, passwordFile }, certifiedName);
  } catch (error) {
    // Often only root may read the file. The system's authorities then decide alone.
    if (!isAttestryError(error) || !error.code.startsWith("USAGE")) throw error;
  }
}

/** Lets a command that takes `--server` trust the certificate in $ATTESTRY_SERVER_CERT. @throws USAGE, USAGE_FILE */
export async function applyServerCertificate(command: Command): Promise<void> {
  const pem = process.env["ATTESTRY_SERVER_CERT"];
  if (!pem || !command.options.some(({ long }) => long === "--server")) return;
  const { server } = command.opts();
  const { trustOwnCertificate } = await import("./own-certificate.ts");
  trustOwnCertificate(serverUrl(typeof server === "string" ? server : undefined), { pem });
}

/** The notary's address from its own machine. It bypasses a proxy, but a certificate is only valid for the public name. */
export function localAddressOf(file: SettingsFile): string {
  const hasTls = (file.readValue("tlsCert") ?? file.readValue("tlsPfx")) !== undefined;
  const host = String(file.readValue("host") ?? "127.0.0.1");
  const port = file.readValue("port") ?? "8080";
  const urlHost = host.includes(":") ? `[${host}]` : host;
  const reachableHost = /^(0\.0\.0\.0|::)$/.test(host) ? "localhost" : urlHost;
  return hasTls
    ? String(file.readValue("publicUrl") ?? `https://${reachableHost}:${port}`)
    : `http://${reachableHost}:${port}`;
}
