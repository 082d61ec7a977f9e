/** Shared by the guard's commands: their options, the guard, and its signer. */

import {
  addIdentityOptions,
  addOptions,
  asAttestryError,
  connectVault,
  contactNotary,
  dataFolder,
  explainRefusal,
  type IdentityOptions,
  loadIdentity,
  type Output,
  parseWholeNumber,
  sanitize,
  serverFlag,
  serverUrl,
} from "@attestry/cli/internal/commands";
import type { VaultClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type Guard, type GuardIssuer, openGuard } from "../scanner/index.ts";
import { drivers } from "./source-drivers.ts";

export interface GuardOptions {
  readonly server?: string;
  readonly data?: string;
  readonly tokenFile?: string;
}

export function parseScanNumber(text: string | undefined, option: string): number | undefined {
  return text === undefined ? undefined : parseWholeNumber(text, option, 1, Number.MAX_SAFE_INTEGER);
}

export function addGuardOptions(command: Command, jsonHelp: string): Command {
  return addOptions(command, serverFlag)
    .option("--data <dir>", "folder with the guard's state and key (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", jsonHelp);
}

export function addTokenOption(command: Command, role: string, helpPrefix = ""): Command {
  const fallback = "default: $ATTESTRY_TOKEN, or admin.token in the data folder";
  return command.option("--token-file <file>", `${helpPrefix}file with a token of the role ${role} (${fallback})`);
}

/** The options of a command that signs scans. */
export function addScanOptions(command: Command, jsonHelp: string): Command {
  return addGuardOptions(addIdentityOptions(addTokenOption(command, "creator", "with --vault: ")), jsonHelp);
}

export type ScanOptions = GuardOptions & IdentityOptions;

/** Returns a function that opens the vault. The token is read only then, since only `--vault` needs one. */
export function createVaultGetter(options: GuardOptions, role: string): () => VaultClient {
  return () => connectVault(options, `a token with the role ${role}`);
}

export async function withGuard<T>(
  options: GuardOptions,
  name: unknown,
  work: (guard: Guard) => Promise<T>,
): Promise<T> {
  const guard = openGuard(dataFolder(options.data), String(name), drivers);
  try {
    return await work(guard);
  } finally {
    guard.state.close();
  }
}

export async function connectNotary(options: GuardOptions): Promise<GuardIssuer["notary"]> {
  return (await contactNotary(serverUrl(options.server), dataFolder(options.data))).notary;
}

export async function loadIssuer(options: ScanOptions, output: Output): Promise<GuardIssuer> {
  const target = {
    server: serverUrl(options.server),
    dataDir: dataFolder(options.data),
    notary: await connectNotary(options),
  };
  const identity = await loadIdentity(options, target, output);
  return {
    ...identity,
    notary: target.notary,
    explainRefusal: (error) => explainRefusal(identity, error),
    vault: createVaultGetter(options, "creator"),
    warn: (message, error) =>
      void process.stderr.write(`attestry: ${message} ${sanitize(asAttestryError(error).message)}\n`),
  };
}
