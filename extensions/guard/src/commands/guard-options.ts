/** Shared by the guard's commands: their options, the guard, and its signer. */

import { userInfo } from "node:os";
import {
  addExamplesHelp,
  addIdentityOptions,
  addNotesHelp,
  addOptions,
  asAttestryError,
  type CommandContext,
  checkText,
  connectVault,
  contactNotary,
  dataFolder,
  type ExitCode,
  explainRefusal,
  type IdentityOptions,
  loadIdentity,
  type Output,
  parseWholeNumber,
  sanitize,
  serverFlag,
  serverUrl,
  setAction,
} from "@attestry/cli/internal/commands";
import type { VaultClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type Guard, type GuardIssuer, openGuard } from "../scanner/index.ts";
import { drivers } from "./source-drivers.ts";

export interface GuardOptions extends IdentityOptions {
  readonly server?: string;
  readonly data?: string;
  readonly tokenFile?: string;
}

export function parseScanNumber(text: string | undefined, option: string): number | undefined {
  return text === undefined ? undefined : parseWholeNumber(text, option, 1, Number.MAX_SAFE_INTEGER);
}

interface GuardCommand {
  readonly summary: string;
  readonly description: string;
  /** The help of each argument. Default: `nameArgument`. */
  readonly args?: Readonly<Record<string, string>>;
  readonly flags?: Parameters<typeof addOptions>[1];
  /** The role of the token that it needs, or `"signer"` if it signs scans. */
  readonly role?: string;
  /** When it needs the token, if not always. */
  readonly tokenUse?: string;
  /** What `--json` prints. */
  readonly json: string;
  readonly examples: Readonly<Record<string, string>>;
  readonly notes?: readonly string[];
}

export const nameArgument = { "<name>": "the guard's name" };

export function addGuardCommand(guard: Command, name: string, definition: GuardCommand): Command {
  const {
    summary,
    description,
    args = nameArgument,
    flags = {},
    role,
    tokenUse = "",
    json,
    examples,
    notes,
  } = definition;
  const command = guard.command(name).summary(summary).description(description);
  for (const [syntax, help] of Object.entries(args)) command.argument(syntax, help);

  addOptions(command, flags);
  if (role === "signer") addIdentityOptions(command);
  else if (role !== undefined) addTokenOption(command, role, tokenUse);
  addOptions(command, {
    ...serverFlag,
    "--data <dir>": "folder with the guard's state and key (default: $ATTESTRY_DATA or ~/.attestry)",
    "--json": `print ${json}`,
  });

  addExamplesHelp(command, examples);
  if (notes !== undefined) addNotesHelp(command, notes);
  return command;
}

function addTokenOption(command: Command, role: string, helpPrefix: string): Command {
  const fallback = "default: $ATTESTRY_TOKEN, or admin.token in the data folder";
  return command.option("--token-file <file>", `${helpPrefix}file with a token of the role ${role} (${fallback})`);
}

/** What the action of a command that opens a guard gets. */
export interface GuardAction<Options> extends CommandContext {
  readonly guard: Guard;
  readonly name: string;
  readonly options: Options & GuardOptions;
}

export function setGuardAction<Options>(
  command: Command,
  action: (context: GuardAction<Options>, ...args: string[]) => Promise<ExitCode>,
): void {
  setAction<Options & GuardOptions, [string, ...string[]]>(command, (context, options, name, ...args) =>
    withGuard(options, name, (guard) => action({ ...context, guard, name, options }, ...args)),
  );
}

/** The person whom `--by` names. */
export function deciderOf({ by = userInfo().username }: { readonly by?: string | undefined }): string {
  checkText("--by", by);
  return by;
}

/** Returns a function that opens the vault. The token is read only then, since only values in the vault need one. */
export function createVaultGetter(options: GuardOptions, role: string): () => VaultClient {
  return () => connectVault(options, `a token with the role ${role}`);
}

export async function withGuard<T>(
  options: GuardOptions,
  name: string,
  work: (guard: Guard) => Promise<T>,
): Promise<T> {
  const guard = openGuard(dataFolder(options.data), name, drivers);
  try {
    return await work(guard);
  } finally {
    guard.state.close();
  }
}

export async function connectNotary(options: GuardOptions): Promise<GuardIssuer["notary"]> {
  return (await contactNotary(serverUrl(options.server), dataFolder(options.data))).notary;
}

export async function loadIssuer(options: GuardOptions, output: Output): Promise<GuardIssuer> {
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
    warn: (message, error) =>
      void process.stderr.write(`attestry: ${message} ${sanitize(asAttestryError(error).message)}\n`),
  };
}
