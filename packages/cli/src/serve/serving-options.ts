/** Options that `up` and `witness` share: address, passphrase, TLS and logs. */
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { logLevels, type SettingGroup } from "@attestry/platform/internal/settings-schema";
import type { Command } from "commander";
import { type Logger, pino, stdSerializers } from "pino";
import { dataFolder, parseWholeNumber } from "../settings/cli-settings.ts";
import { addSettings } from "../settings/folder-settings.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import { readExistingPassphrase } from "../settings/passphrase.ts";
import { promptPassphrase } from "../terminal/prompt-passphrase.ts";
import { createLogFile } from "./log-file.ts";
import { readTls, type TlsCredentials, type TlsFiles } from "./read-tls.ts";

export interface ServingOptions extends TlsFiles {
  readonly data?: string;
  readonly host: string;
  readonly port: string;
  readonly passphraseFile?: string;
  readonly passphrase: boolean;
  readonly logLevel: string;
}

/**
 * The umask that keeps new files private: databases contain names, tokens and records, and others may have access to
 * the data folder.
 */
export const privateUmask = 0o077;

/** Adds `--data`, `--json`, and the options of these settings. @param defaults as for `addSettings` */
export function addServingOptions(
  command: Command,
  groups: readonly SettingGroup[],
  defaults?: Readonly<Record<string, string>>,
): Command {
  command.option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)");
  return addSettings(command, groups, defaults).option("--json", "print one JSON object once the server listens");
}

export interface ServingSettings {
  readonly host: string;
  readonly port: number;
  readonly logger: Logger;
  readonly noPassphrase: boolean;
  readonly passphrase?: string;
  readonly tls?: TlsCredentials;
}

/** @throws USAGE, USAGE_FILE, USAGE_PASSPHRASE */
export async function readServingSettings(options: ServingOptions): Promise<ServingSettings> {
  const level = logLevels.find((name) => name === options.logLevel);
  if (level === undefined)
    throw new AttestryError("USAGE", `--log-level takes ${logLevels.join(", ")}, not "${options.logLevel}".`);
  const tls = readTls(options);
  const passphrase = options.passphrase ? await readFolderPassphrase(options) : undefined;
  return {
    host: options.host,
    port: parseWholeNumber(options.port, "--port", 0, 65_535),
    logger: pino({ level, serializers: { err: serializeError } }, createLogFile()),
    noPassphrase: !options.passphrase,
    ...(passphrase === undefined ? {} : { passphrase }),
    ...(tls === undefined ? {} : { tls }),
  };
}

/** The passphrase of all keys of the data folder. @throws USAGE_PASSPHRASE, USAGE_FILE */
export async function readFolderPassphrase(
  options: Pick<ServingOptions, "data" | "passphraseFile">,
): Promise<string | undefined> {
  const { listKeyFiles } = await importKeysModule();
  const keys = await listKeyFiles(join(dataFolder(options.data), "keys"));
  return readExistingPassphrase(options.passphraseFile, keys.find(({ encrypted }) => encrypted)?.path);
}

/** Serializes an error for the logger. A temporary error has no stack trace. The message includes the causes. */
function serializeError(error: Error): object {
  const serialized = stdSerializers.err(error);
  const isTemporary = isAttestryError(error) && error.code.startsWith("UNAVAILABLE_");
  return isTemporary ? { code: error.code, message: serialized.message } : serialized;
}

/** Calls `start`. If the keys need a passphrase and none is configured, asks for it on the terminal and tries again. */
export async function withPassphrase<Settings extends { readonly passphrase?: string }, Running>(
  settings: Settings,
  start: (settings: Settings) => Promise<Running>,
): Promise<Running> {
  try {
    return await start(settings);
  } catch (error) {
    const needsPassphrase =
      isAttestryError(error) && error.code === "USAGE_PASSPHRASE" && settings.passphrase === undefined;
    if (!needsPassphrase || !process.stdin.isTTY) throw error;
    return start({ ...settings, passphrase: await promptPassphrase("Passphrase of the keys: ") });
  }
}
