/** `attestry key`: creates, imports and lists the private keys that sign statements. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  AttestryError,
  encodeBase64Url,
  encodeCoseKey,
  isAttestryError,
  keysFingerprint,
  keyThumbprint,
  type PublicKey,
  thumbprintUri,
} from "@attestry/core";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { configureAccept } from "../keys/accept-command.ts";
import { configureReplace } from "../keys/replace-command.ts";
import { dataFolder, readPem, rethrowAsUsageError } from "../settings/cli-settings.ts";
import { issuerKeyPath } from "../settings/identity.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import { readNewPassphrase, unlockWithPassphrase } from "../settings/passphrase.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { promptNewPassphrase, promptPassphrase } from "../terminal/prompt-passphrase.ts";

interface Options {
  readonly data?: string;
  readonly out?: string;
  readonly algorithm?: string;
  readonly passphrase: boolean;
  readonly passphraseFile?: string;
  readonly openWithFile?: string;
}

export function configure(command: Command): void {
  command.description(
    "Creates, imports, lists and replaces signing keys. They are PKCS#8 files that only you can read (mode 0600), encrypted with a " +
      "passphrase unless --no-passphrase is given.",
  );
  const newCommand = addNewKeyOptions(command.command("new").description("Creates a key."));
  newCommand.option("--algorithm <name>", "ES256, ES384 or EdDSA", "ES256");
  addExamplesHelp(newCommand, {
    "attestry key new --out officer.pem": "asks for a passphrase",
    "attestry key new --no-passphrase --out device.pem": "a key for a machine that starts without a user",
  });
  setAction<Options>(newCommand, ({ output }, options) => createKey(options, output));
  const importCommand = addNewKeyOptions(
    command.command("import").description("Imports a PEM private key (PKCS#8 or SEC 1)."),
  );
  importCommand.argument("<pem>", "the key file");
  importCommand.option("--open-with-file <file>", "file with the key's current passphrase");
  addExamplesHelp(importCommand, {
    "attestry key import earlier.pem --out officer.pem": "a key that another program created",
  });
  setAction<Options>(importCommand, ({ output }, options, pem) => importKey(options, pem as string, output));
  const listCommand = command
    .command("list")
    .description("Lists the keys of the data folder, without decrypting them.");
  listCommand.option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)");
  listCommand.option("--json", "print one JSON object");
  addExamplesHelp(listCommand, { "attestry key list": "each with the command to enroll it" });
  setAction<Options>(listCommand, ({ output }, options) => listKeys(options, output));
  configureReplace(command.command("replace"));
  configureAccept(command.command("accept"));
}

function addNewKeyOptions(command: Command): Command {
  return command
    .option("--out <file>", "where to write it (default: keys/issuer.pem in the data folder)")
    .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--passphrase-file <file>", "file with the passphrase (or set ATTESTRY_PASSPHRASE)")
    .option("--no-passphrase", "do not encrypt the key")
    .option("--json", "print one JSON object");
}

async function createKey(options: Options, output: Output): Promise<ExitCode> {
  const algorithm = (["ES256", "ES384", "EdDSA"] as const).find((name) => name === options.algorithm);
  if (algorithm === undefined) throw new AttestryError("USAGE", "--algorithm takes ES256, ES384 or EdDSA.");
  const path = resolveNewKeyPath(options);
  const { createKeyFile } = await importKeysModule();
  return reportNewKey(
    path,
    await createKeyFile(path, { algorithm, passphrase: await obtainNewPassphrase(options, path) }),
    output,
  );
}

async function importKey(options: Options, file: string, output: Output): Promise<ExitCode> {
  const path = resolveNewKeyPath(options);
  const pem = readPem(file);
  const isEncrypted = /ENCRYPTED/.test(pem);
  const currentPassphraseFile = options.openWithFile ?? options.passphraseFile;
  const hasPassphrase = currentPassphraseFile !== undefined || process.env["ATTESTRY_PASSPHRASE"];
  if (isEncrypted && !hasPassphrase && !process.stdin.isTTY)
    throw new AttestryError(
      "USAGE_PASSPHRASE",
      `${file} is encrypted. Name the file with its passphrase: --open-with-file.`,
    );
  const prompt = (): Promise<string> => promptPassphrase(`Current passphrase of ${file}: `);
  const typedPassphrase = isEncrypted && !hasPassphrase ? await prompt() : undefined;
  const passphrase = await obtainNewPassphrase(options, path);
  const { importKeyFile } = await importKeysModule();
  const importWith = (currentPassphrase: string | undefined): Promise<PublicKey> =>
    importKeyFile(path, pem, {
      passphrase,
      ...(currentPassphrase === undefined ? {} : { openWith: currentPassphrase }),
    });
  const importing =
    isEncrypted && hasPassphrase
      ? unlockWithPassphrase(currentPassphraseFile, importWith)
      : importWith(typedPassphrase);
  const key = await importing.catch((error: unknown) => {
    const isWrongPassphrase =
      isAttestryError(error) && error.code === "USAGE_PASSPHRASE" && options.openWithFile === undefined;
    if (!isWrongPassphrase || typedPassphrase !== undefined) return rethrowAsUsageError(file)(error);
    if (process.stdin.isTTY) return prompt().then(importWith);
    const message = `The passphrase of ${file} is wrong. Name the file with the right one: --open-with-file.`;
    throw new AttestryError("USAGE_PASSPHRASE", message, { cause: error });
  });
  return reportNewKey(path, key, output);
}

function resolveNewKeyPath(options: Options): string {
  const path = options.out ?? issuerKeyPath(dataFolder(options.data));
  if (!existsSync(path)) return path;
  throw new AttestryError(
    "CONFLICT_EXISTS",
    `${path} already exists, and keys are never overwritten. Choose another file with --out.`,
  );
}

async function obtainNewPassphrase(options: Options, path: string): Promise<string | undefined> {
  if (!options.passphrase) return undefined;
  try {
    return readNewPassphrase(options.passphraseFile) ?? (await promptNewPassphrase(path));
  } catch (error) {
    if (!isAttestryError(error) || process.stdin.isTTY) throw error;
    throw new AttestryError(
      "USAGE_PASSPHRASE",
      `${error.message} Or use --no-passphrase to leave the key unencrypted.`,
    );
  }
}

function reportNewKey(path: string, key: PublicKey, output: Output): ExitCode {
  output.printJson({ path, ...toKeyJson(key) });
  output.line(`Wrote ${sanitize(path)}`);
  printKey(key, output);
  return 0;
}

async function listKeys(options: Options, output: Output): Promise<ExitCode> {
  const folder = join(dataFolder(options.data), "keys");
  const { listKeyFiles } = await importKeysModule();
  const keys = await listKeyFiles(folder);
  const isReplaced = existsSync(join(folder, "log.changes"));
  const logHistory = isReplaced
    ? await (await import("@attestry/server/replace-keys")).readLogHistory(dataFolder(options.data))
    : undefined;
  const fingerprint = logHistory && keysFingerprint(logHistory);
  output.printJson({
    fingerprint,
    keys: keys.map(({ path, encrypted, publicKey }) => ({ path, encrypted, ...(publicKey && toKeyJson(publicKey)) })),
  });
  if (keys.length === 0) output.line(`There is no key in ${sanitize(folder)}. Create one: attestry key new`);
  for (const { path, encrypted, publicKey } of keys) {
    output.line(`${sanitize(path)} (${encrypted ? "encrypted" : "not encrypted"})`);
    if (publicKey === undefined) output.line("  has no readable public key");
    else printKey(publicKey, output);
  }
  if (fingerprint !== undefined) output.line(`Fingerprint of the log's keys: ${fingerprint}`);
  return 0;
}

function toKeyJson(key: PublicKey): object {
  if (key.algorithm === "ML-DSA-44") return { algorithm: key.algorithm };
  return {
    algorithm: key.algorithm,
    thumbprint: thumbprintUri(keyThumbprint(key)),
    key: encodeBase64Url(encodeCoseKey(key)),
  };
}

function printKey(key: PublicKey, output: Output): void {
  output.line(`  algorithm   ${key.algorithm}`);
  if (key.algorithm === "ML-DSA-44") return;
  output.line(`  thumbprint  ${thumbprintUri(keyThumbprint(key))}`);
  output.line(`  to enroll   attestry issuer add --key ${encodeBase64Url(encodeCoseKey(key))}`);
}
