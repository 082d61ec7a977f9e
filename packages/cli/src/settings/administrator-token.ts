/**
 * The token of a command or a library call. One that the user names goes to any server, except in `findTokenOptions`. The
 * data folder's admin.token goes only to that folder's own notary.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import type { HttpOptions } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { createAdminTokenFetch, matchOwnNotary } from "@attestry/platform/internal/own-notary";
import type { Command } from "commander";
import { addOptions, serverFlag } from "../option-table.ts";
import { chooseServer, type ServerChoice } from "./choose-server.ts";
import { dataFolder, isLoopback, readText } from "./cli-settings.ts";

export interface AdministratorOptions {
  readonly data?: string;
  readonly tokenFile?: string;
}

export function addAdministratorOptions(command: Command): Command {
  return command
    .option(
      "--token-file <file>",
      "file with the administrator's token (default: $ATTESTRY_TOKEN, or admin.token in the data folder)",
    )
    .option("--data <dir>", "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)");
}

/** Adds the options of a command that calls a server with a token, including `--server` and `--json`. */
export function addClientOptions(command: Command, jsonHelp = "print one JSON object"): Command {
  return addAdministratorOptions(addOptions(command, serverFlag)).option("--json", jsonHelp);
}

/** Options for a client. Pass on both, since `fetch` is what keeps admin.token from other servers. */
export type TokenOptions = Pick<HttpOptions, "token" | "fetch">;

type TokenChoice = ServerChoice & Pick<AdministratorOptions, "tokenFile">;

const isNamed = ({ tokenFile }: TokenChoice): boolean =>
  tokenFile !== undefined || Boolean(process.env["ATTESTRY_TOKEN"]);

/**
 * The token from `--token-file`, else $ATTESTRY_TOKEN, else admin.token in the data folder.
 * @param tokenDescription describes the required token, for the error message
 * @throws POLICY_UNAUTHORISED if no token is found, USAGE_FILE, USAGE
 */
export function requiredTokenOptions(
  options: TokenChoice,
  tokenDescription = "the administrator's token",
): TokenOptions {
  const envToken = process.env["ATTESTRY_TOKEN"];
  if (options.tokenFile !== undefined) return { token: readTokenFile(options.tokenFile, tokenDescription) };
  if (envToken !== undefined) return { token: parseToken(envToken, "$ATTESTRY_TOKEN", tokenDescription) };
  const folder = dataFolder(options.data);
  const path = join(folder, "admin.token");
  if (existsSync(path))
    return {
      token: readTokenFile(path, tokenDescription),
      fetch: createAdminTokenFetch(folder, chooseServer(options)),
    };
  throw new AttestryError(
    "POLICY_UNAUTHORISED",
    `This requires ${tokenDescription}, but there is none in ${path}. Use --token-file, or --data with the server's folder.`,
  );
}

/**
 * For requests that anybody may make, but whose answers show more with a token. If admin.token is withheld, it warns once.
 * @throws as `requiredTokenOptions`, for a token that the user named
 */
export function optionalTokenOptions(
  options: TokenChoice,
  warn: (warning: string) => void = (warning) => void process.stderr.write(`attestry: ${warning}\n`),
): TokenOptions {
  if (isNamed(options)) return requiredTokenOptions(options, "a token");
  const token = ifValid(() => requiredTokenOptions(options))?.token;
  if (token === undefined) return {};
  const folder = dataFolder(options.data);
  const server = chooseServer(options);
  let hasWarned = false;
  function warnOnce(): void {
    if (!hasWarned)
      warn(
        `${server} was contacted without a token, since ${join(folder, "admin.token")} is sent only to that folder's own server.`,
      );
    hasWarned = true;
  }
  return { token, fetch: createAdminTokenFetch(folder, server, warnOnce) };
}

/**
 * For requests that are left out without a token: empty if there is none for this server. The server may be another
 * office's, so $ATTESTRY_TOKEN goes to another machine only with `data`, or to the folder's own notary.
 * @throws as `optionalTokenOptions`
 */
export async function findTokenOptions(options: TokenChoice): Promise<TokenOptions> {
  const tokenOptions = optionalTokenOptions(options);
  if (tokenOptions.token === undefined) return tokenOptions;
  const server = chooseServer(options);
  const isMeantForServer = (options.tokenFile ?? options.data) !== undefined || isLoopback(server);
  if (isNamed(options) && isMeantForServer) return tokenOptions;
  return (await matchOwnNotary(dataFolder(options.data), server)) === undefined ? {} : tokenOptions;
}

/** Whether the user sends the folder's admin.token to this server by name, and so takes it for the folder's notary. */
export function namesAdminToken(options: TokenChoice): boolean {
  const adminToken = ifValid(() => readTokenFile(join(dataFolder(options.data), "admin.token"), "a token"));
  return isNamed(options) && requiredTokenOptions(options).token === adminToken;
}

/** @throws POLICY_UNAUTHORISED, USAGE_FILE, USAGE */
export function readTokenFile(path: string, tokenDescription: string): string {
  // The error about a missing file would repeat the token.
  if (/\n|^\s*atk_[\w-]{43}\s*$/.test(path))
    throw new AttestryError("USAGE", "Give a token as the path of its file, or in $ATTESTRY_TOKEN.");
  return parseToken(readText(path), path, tokenDescription);
}

function parseToken(text: string, source: string, tokenDescription: string): string {
  // The file may hold the whole output of `token add`: JSON, or text with the token indented on a separate line.
  const candidates = [...text.matchAll(/"token": ?"([^"]+)"|^ {2}(\S+)[ \r]*$/gm)].map(
    ([, json, line]) => json ?? line,
  );
  const token = (candidates.length === 1 && candidates[0]) || text.trim();
  if (/^[\x21-\x7e]+$/.test(token)) return token;
  const message = `${source} has no valid token. This requires ${tokenDescription}: one word, as printed by "attestry token add".`;
  throw new AttestryError("POLICY_UNAUTHORISED", message);
}
