/**
 * Makes a notary's data folder from the answers. No file is ever replaced. A marker file stays in the folder until the
 * recovery sheet is printed; while it exists, `attestry init` continues with what is missing.
 */
import { randomInt } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { isOnWindowsShare, makeFolder } from "@attestry/files";
import type { SettingsFile, SettingValue } from "@attestry/platform/internal/settings-file";
import { settingsByName, settingsFileName } from "@attestry/platform/internal/settings-schema";
import { startServer } from "@attestry/server";
import * as setUp from "@attestry/server/internal/set-up";
import type { BucketVariables } from "../backup/bucket-settings.ts";
import { withFileErrors } from "../file-errors.ts";
import { readTls } from "../serve/read-tls.ts";
import { privateUmask, readFolderPassphrase } from "../serve/serving-options.ts";
import { databaseUrl } from "../settings/cli-settings.ts";
import { localAddressOf } from "../settings/folder-settings.ts";
import { readNewPassphrase } from "../settings/passphrase.ts";
import { readPfx } from "../settings/read-pfx.ts";
import { promptPassphrase } from "../terminal/prompt-passphrase.ts";
import { renderCaddyfile } from "./caddyfile.ts";
import { memberOptions } from "./init-questions.ts";

const markerPathOf = (data: string): string => join(data, "init.tmp");
export const isUnfinished = (data: string): boolean => existsSync(markerPathOf(data));
export const markAsFinished = (data: string): void => rmSync(markerPathOf(data), { force: true });
const markerTexts = {
  new: "attestry init has not finished. Run it again.\n",
  existing: "attestry init is adding settings.\n",
};
/** Whether the folder had a notary before the unfinished run began, or has one before the first run. */
export function hasRunBefore(data: string): boolean {
  return isUnfinished(data) ? readFileSync(markerPathOf(data), "utf8") === markerTexts.existing : hasKeys(data);
}
const hasKeys = (data: string): boolean => existsSync(join(data, "keys", "log-es256.pem"));

/** Crockford's base 32, which has no letters that look like digits. Six groups of five are 150 bits. */
const alphabet = "0123456789abcdefghjkmnpqrstvwxyz";
export const generatedPassphrasePattern: RegExp = /^([\da-z]{5}-){5}[\da-z]{5}$/;

function generatePassphrase(): string {
  const letters = Array.from({ length: 30 }, () => alphabet[randomInt(alphabet.length)]).join("");
  return letters.replace(/.{5}(?!$)/g, "$&-");
}

async function writeIfMissing(path: string, content: string): Promise<void> {
  if (!existsSync(path)) await setUp.writePrivateFile(path, content);
}

/**
 * Checks the files that the answers name, and then writes the passphrase, other secrets and the settings.
 * @param canPrompt whether passwords may be asked for
 * @throws USAGE, USAGE_FILE, USAGE_PASSPHRASE, UNAVAILABLE_STORAGE
 */
export async function writeFolder(
  data: string,
  inputAnswers: Readonly<Record<string, SettingValue>>,
  canPrompt: boolean,
  bucketKeyFile?: BucketVariables["keyFile"],
): Promise<void> {
  const answers = { ...inputAnswers };
  const textOf = (name: string): string | undefined => answers[name]?.toString();
  const secrets = new Map<string, string>();
  async function promptForSecret(name: string, file: string, question: string): Promise<string> {
    if (!canPrompt) throw new AttestryError("USAGE", "--mail-user requires --mail-password-file.");
    const secret = await promptPassphrase(question);
    secrets.set(file, secret);
    answers[name] = file;
    return secret;
  }
  await checkTls(
    textOf,
    canPrompt ? () => promptForSecret("tlsPasswordFile", "tls.secret", "The .pfx file's password: ") : undefined,
  );
  if (textOf("mailUser") !== undefined && textOf("mailPasswordFile") === undefined)
    await promptForSecret("mailPasswordFile", "mail.secret", "That user's password: ");
  const database = textOf("database");
  if (database !== undefined) secrets.set("database.secret", database);
  const isNew = !hasRunBefore(data);
  if (isNew && answers["passphrase"] !== false && !process.env["ATTESTRY_PASSPHRASE"])
    answers["passphraseFile"] ??= `${data}.passphrase`;
  const passphraseFile = textOf("passphraseFile");
  if (passphraseFile !== undefined) {
    setUp.checkOutsideDataFolder(passphraseFile, data);
    if (hasKeys(data) || existsSync(passphraseFile)) await readFolderPassphrase({ data, passphraseFile });
  }
  const backupFolders = [textOf("backupTo"), textOf("backupKeys")].flatMap((location) =>
    location && isAbsolute(location) ? location : [],
  );
  await setUp.checkSharesMounted(data, backupFolders);
  // The folders above stay open, so that a service's account can pass through them.
  for (const path of [data, passphraseFile ?? data, ...backupFolders]) createFolder(dirname(path), 0o755);
  process.umask(privateUmask);
  // A private folder on a share would exclude the computer's account, which the service has there.
  for (const path of backupFolders) createFolder(path, isOnWindowsShare(path) ? 0o777 : 0o700);

  setUp.createDataFolder(data);
  await writeIfMissing(markerPathOf(data), isNew ? markerTexts.new : markerTexts.existing);
  if (passphraseFile !== undefined)
    await writeIfMissing(passphraseFile, `${generatePassphrase()}\n`).catch((cause: AttestryError) => {
      throw new AttestryError(cause.code, `${cause.message} Name another place: --passphrase-file FILE.`, { cause });
    });
  for (const [name, secret] of secrets) {
    const path = join(data, name);
    if (existsSync(path) && readNewPassphrase(path) !== secret)
      throw new AttestryError("CONFLICT_EXISTS", `${path} has another secret, and is never overwritten. Remove it.`);
    await writeIfMissing(path, `${secret}\n`);
  }
  if (bucketKeyFile !== undefined) {
    const { path, content } = bucketKeyFile;
    if (!existsSync(path) || readFileSync(path, "utf8") !== content) await setUp.writePrivateFile(path, content);
  }
  const values = Object.fromEntries(Object.entries(answers).filter(([name]) => settingsByName.has(name)));
  const content = setUp.formatSettings({
    values: { ...values, ...(database !== undefined && { database: { file: "database.secret" } }) },
    sectionValues: Object.fromEntries(
      Object.entries(memberOptions).map(([name, memberPath]) => [memberPath, textOf(name)]),
    ),
  });
  await setUp.writePrivateFile(join(data, settingsFileName), content);
}

async function checkTls(
  textOf: (name: string) => string | undefined,
  promptForPassword?: () => Promise<string>,
): Promise<void> {
  const files = Object.fromEntries(
    ["tlsCert", "tlsKey", "tlsPfx", "tlsPasswordFile", "clientCa"].map((name) => [name, textOf(name)]),
  );
  try {
    const tls = readTls(files);
    if (tls !== undefined) setUp.toTlsOptions(tls);
  } catch (error) {
    const pfx = textOf("tlsPfx");
    const lacksPassword = textOf("tlsPasswordFile") === undefined && String(error).includes("--tls-password-file");
    if (pfx === undefined || promptForPassword === undefined || !lacksPassword) throw error;
    readPfx(pfx, await promptForPassword());
  }
}

function createFolder(folder: string, mode: number): void {
  withFileErrors(folder, "written", () => makeFolder(folder, mode));
}

export interface FirstStartResult {
  readonly origin: string;
  readonly verifierKeys: readonly string[];
  readonly passphrase: string | undefined;
  /** The first administrator's. */
  readonly invitation: { readonly link: string; readonly expiresAt: string };
}

/**
 * Starts the new notary for a moment, on this machine only and without its ledgers. That makes its keys and its log.
 * @param address where the first administrator will reach it
 * @throws as `startServer`
 */
export async function startOnce(data: string, file: SettingsFile, address: string): Promise<FirstStartResult> {
  const textOf = (name: string): string | undefined => file.readValue(name)?.toString();
  const passphraseFile = textOf("passphraseFile");
  const registers = textOf("registers");
  const passphrase = await readFolderPassphrase({ data, ...(passphraseFile !== undefined && { passphraseFile }) });
  const serverOptions = {
    passphrase,
    origin: textOf("origin"),
    publicUrl: textOf("publicUrl"),
    timeZone: textOf("timeZone"),
    registers: registers && setUp.parseRegisters(registers.split(",")),
    database: databaseUrl(undefined) ?? textOf("database"),
  };
  const definedOptions = Object.fromEntries(Object.entries(serverOptions).filter(([, value]) => value !== undefined));
  const server = await startServer({ ...definedOptions, data, port: 0 });
  const invitation = await server.inviteAdministrator({ address }).finally(server.close);
  return { origin: server.notary.origin, verifierKeys: server.notary.verifierKeys, passphrase, invitation };
}

/** Writes Caddy's configuration if the address is HTTPS and the notary has no certificate. Returns its path then. */
export async function writeCaddyfile(data: string, file: SettingsFile): Promise<string | undefined> {
  const publicUrl = String(file.readValue("publicUrl"));
  const localAddress = localAddressOf(file);
  if (
    !publicUrl.startsWith("https:") ||
    localAddress.startsWith("https:") ||
    file.readValue("trustProxy") !== "127.0.0.1"
  )
    return undefined;
  const path = join(data, "Caddyfile");
  await writeIfMissing(path, renderCaddyfile(publicUrl, localAddress));
  return path;
}
