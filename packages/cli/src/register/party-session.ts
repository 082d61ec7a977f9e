/** Opens the user's key for the commands of `attestry register`, and signs the passes that authenticate reads. */

import { AttestryError, type Signer } from "@attestry/core";
import type { RegisterClient } from "@attestry/core/client";
import { encodePass, isPublicRegister, parseRules, passHash, passSeconds, signApproval } from "@attestry/core/register";
import { claimsOwnLog } from "@attestry/platform/internal/own-notary";
import type { Command } from "commander";
import { namesAdminToken, readTokenFile } from "../settings/administrator-token.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { type IdentityOptions, issuerKeyPath, loadIdentity } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { warnOfNewAddress } from "./pass-address.ts";
import { createReaderClient, type RegisterOptions } from "./register-client.ts";

export interface SigningOptions extends IdentityOptions {
  readonly server?: string;
  readonly data?: string;
}

export type ReadingOptions = RegisterOptions & SigningOptions;

/** Adds the options `--key` and `--passphrase-file` to a command that only reads. */
export function addReaderKeyOptions(command: Command): Command {
  return command
    .option("--key <file>", "read as the party or official with this private key")
    .option("--passphrase-file <file>", "file with the key's passphrase (or set ATTESTRY_PASSPHRASE)");
}

export async function loadSigner(options: SigningOptions, output: Output): Promise<Signer> {
  return (await loadKeyAndOrigin(options, output)).signer;
}

async function loadKeyAndOrigin(options: SigningOptions, output: Output): Promise<{ signer: Signer; origin: string }> {
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const { notary, status } = await contactNotary(server, dataDir);
  return { signer: (await loadIdentity(options, { dataDir, server, notary }, output)).signer, origin: status.origin };
}

/** A client that presents a pass if `--key` was given. */
export async function connectReader(options: ReadingOptions, output: Output): Promise<RegisterClient> {
  return options.key === undefined ? createReaderClient(options) : (await connectParty(options, output)).client;
}

/**
 * For commands that read and then sign: a client, and the key, which is opened once. The client presents a pass if
 * `--key` was given, or if the register is not public.
 */
export async function connectApplicant(
  register: string,
  options: ReadingOptions,
  output: Output,
): Promise<{ readonly client: RegisterClient; getSigner(): Promise<Signer> }> {
  const anonymousClient = createReaderClient(options);
  if (options.key === undefined && (await isPublic(anonymousClient, register)))
    return { client: anonymousClient, getSigner: () => loadSigner(options, output) };
  const { client, signer } = await connectParty(options, output);
  return { client, getSigner: async () => signer };
}

async function isPublic(client: RegisterClient, register: string): Promise<boolean> {
  return isPublicRegister(parseRules((await client.rules(register)).text));
}

/** The user's key, and a client that presents the key's pass. */
export async function connectParty(
  options: ReadingOptions,
  output: Output,
): Promise<{ readonly signer: Signer; readonly client: RegisterClient }> {
  const { signer, origin } = await loadPassKey(options, output);
  return { signer, client: createReaderClient(options, () => signPass(signer, origin)) };
}

/** The key, and the log for which it signs passes. It warns of a new address on standard error, even with `--json`. */
export async function loadPassKey(
  options: ReadingOptions,
  output: Output,
): Promise<{ signer: Signer; origin: string }> {
  const key = await loadKeyAndOrigin(options, output);
  if (options.key === undefined) await checkPassStaysAtHome(options, key.origin);
  await warnOfNewAddress(dataFolder(options.data), serverUrl(options.server), key.origin, (warning) =>
    process.stderr.write(`attestry: WARNING: ${sanitize(warning)}\n`),
  );
  return key;
}

/** Whoever gets a pass can present it at its log's notary, where the folder's key may hold an office. @throws POLICY_UNAUTHORISED */
async function checkPassStaysAtHome(options: ReadingOptions, origin: string): Promise<void> {
  const folder = dataFolder(options.data);
  const server = serverUrl(options.server);
  if (!(await claimsOwnLog(folder, server, origin)) || namesAdminToken(options)) return;
  throw new AttestryError(
    "POLICY_UNAUTHORISED",
    `${server} claims the log of ${folder}, but is not that folder's own server. To sign in there all the same, add --key ${issuerKeyPath(folder)}`,
  );
}

/** The headers by which a notary knows the user of `--key` or `--token-file`. No other token is sent unasked. */
export async function createViewerHeaders(options: ReadingOptions, output: Output): Promise<Record<string, string>> {
  const key = options.key === undefined ? undefined : await loadPassKey(options, output);
  return {
    ...(key && { "x-attestry-pass": await signPass(key.signer, key.origin) }),
    ...(options.tokenFile && { authorization: `Bearer ${readTokenFile(options.tokenFile, "a registrar's token")}` }),
  };
}

/** Signs a pass, with which the notary of the log `origin` recognizes the key's holder for a short time. */
export async function signPass(signer: Signer, origin: string): Promise<string> {
  const expiresAt = Math.floor(Date.now() / 1000) + passSeconds;
  return encodePass(expiresAt, [await signApproval(passHash(origin, expiresAt), signer)]);
}
