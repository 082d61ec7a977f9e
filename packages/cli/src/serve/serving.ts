/** Options that `up` and `witness` share: address, passphrase, TLS and logs. */
import { join } from "node:path";
import { AttestryError, encodePemCertificates, isAttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type Logger, pino, stdSerializers } from "pino";
import { loadKeys } from "../settings/load-keys.ts";
import { passphraseOf } from "../settings/passphrase.ts";
import { dataFolder, readCertificates, readPem, wholeNumber } from "../settings/settings.ts";
import { askPassphrase } from "../terminal/prompt.ts";
import { createLogFile } from "./log-file.ts";

export interface ServingOptions {
  readonly data?: string;
  readonly host: string;
  readonly port: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly clientCa?: string;
  readonly passphraseFile?: string;
  readonly passphrase: boolean;
  readonly logLevel: string;
}

/**
 * The umask that keeps new files private: databases contain names, tokens and records, and others may have access to
 * the data folder.
 */
export const ownFilesOnly = 0o077;

const levels = ["silent", "error", "warn", "info", "debug"] as const;

export function addServingOptions(command: Command, port: string): Command {
  return command
    .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--port <n>", "port; 0 picks a free one", port)
    .option("--host <address>", "address to listen on; 0.0.0.0 makes the server accessible to others", "127.0.0.1")
    .option("--tls-cert <file>", "PEM certificate chain: serve HTTPS; SIGHUP reads it again")
    .option("--tls-key <file>", "PEM key of that certificate")
    .option("--passphrase-file <file>", "file with the passphrase of the keys (or set ATTESTRY_PASSPHRASE)")
    .option("--no-passphrase", "leave the keys unencrypted although others can reach the address")
    .option("--log-level <level>", `structured log on standard error: ${levels.join(", ")}`, "warn")
    .option("--json", "print one JSON object once the server listens");
}

export interface ServingSettings {
  readonly host: string;
  readonly port: number;
  readonly logger: Logger;
  readonly noPassphrase: boolean;
  readonly passphrase?: string;
  readonly tls?: { readonly cert: string; readonly key: string; readonly clientCa?: string };
}

/** @throws USAGE, USAGE_FILE, USAGE_PASSPHRASE */
export async function servingSettings(options: ServingOptions): Promise<ServingSettings> {
  const level = levels.find((name) => name === options.logLevel);
  if (level === undefined)
    throw new AttestryError("USAGE", `--log-level takes ${levels.join(", ")}, not "${options.logLevel}".`);
  const tls = readTls(options);
  const passphrase = options.passphrase ? await passphraseOfFolder(options) : undefined;
  return {
    host: options.host,
    port: wholeNumber(options.port, "--port", 0, 65_535),
    logger: pino({ level, serializers: { err: loggedError } }, createLogFile()),
    noPassphrase: !options.passphrase,
    ...(passphrase === undefined ? {} : { passphrase }),
    ...(tls === undefined ? {} : { tls }),
  };
}

/** Reads the current contents of the TLS files. @throws USAGE, USAGE_FILE, MALFORMED_CERTIFICATE */
export function readTls({ tlsCert, tlsKey, clientCa }: ServingOptions): ServingSettings["tls"] {
  if (tlsCert !== undefined && tlsKey !== undefined)
    return {
      cert: readPem(tlsCert),
      key: readPem(tlsKey),
      ...(clientCa !== undefined && { clientCa: readClientCa(clientCa) }),
    };
  if ((tlsCert ?? tlsKey) !== undefined)
    throw new AttestryError("USAGE", "--tls-cert and --tls-key require each other.");
  if (clientCa !== undefined) throw new AttestryError("USAGE", "--client-ca requires --tls-cert and --tls-key.");
  return undefined;
}

function readClientCa(file: string): string {
  try {
    return encodePemCertificates(readCertificates(file));
  } catch (cause) {
    if (!isAttestryError(cause) || cause.code !== "MALFORMED_CERTIFICATE") throw cause;
    throw new AttestryError(cause.code, `--client-ca ${file}: ${cause.message}`, { cause });
  }
}

/** The passphrase of all keys of the data folder. @throws USAGE_PASSPHRASE, USAGE_FILE */
export async function passphraseOfFolder(
  options: Pick<ServingOptions, "data" | "passphraseFile">,
): Promise<string | undefined> {
  const { listKeyFiles } = await loadKeys();
  const keys = await listKeyFiles(join(dataFolder(options.data), "keys"));
  return passphraseOf(options.passphraseFile, keys.find(({ encrypted }) => encrypted)?.path);
}

/** Serializes an error for the logger. A temporary error has no stack trace. The message includes the causes. */
function loggedError(error: Error): object {
  const logged = stdSerializers.err(error);
  const isForeseen = isAttestryError(error) && error.code.startsWith("UNAVAILABLE_");
  return isForeseen ? { code: error.code, message: logged.message } : logged;
}

/** Calls `start`. If the keys need a passphrase and none is configured, asks for it on the terminal and tries again. */
export async function withPassphrase<Settings extends { readonly passphrase?: string }, Running>(
  settings: Settings,
  start: (settings: Settings) => Promise<Running>,
): Promise<Running> {
  try {
    return await start(settings);
  } catch (error) {
    const wanted = isAttestryError(error) && error.code === "USAGE_PASSPHRASE" && settings.passphrase === undefined;
    if (!wanted || !process.stdin.isTTY) throw error;
    return start({ ...settings, passphrase: await askPassphrase("Passphrase of the keys: ") });
  }
}
