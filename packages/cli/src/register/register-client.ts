/** Connects the commands of `attestry register` to the notary, and defines their shared options. */

import { createRegisterClient, type RegisterClient, type RegisterClientOptions } from "@attestry/core/client";
import type { Command } from "commander";
import {
  type AdministratorOptions,
  addAdministratorOptions,
  optionalTokenOptions,
  requiredTokenOptions,
} from "../settings/administrator-token.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";

export interface RegisterOptions extends AdministratorOptions {
  readonly server?: string;
}

/** `<register>`, `--server` and `--json`. */
export function addRegisterOptions(command: Command): Command {
  return addNotaryOptions(command.argument("<register>", "its name, such as land"));
}

export function addNotaryOptions(command: Command): Command {
  return command
    .option(
      "--server <url>",
      "the server (default: $ATTESTRY_SERVER, the data folder's server, or http://127.0.0.1:8080)",
    )
    .option("--json", "print one JSON object");
}

/** A command about one record, for which a role may be needed: `<register> <number>`. */
export function addRecordCommand(command: Command, name: string): Command {
  return addAdministratorOptions(addRegisterOptions(command.command(name)).argument("<number>", "the record's number"));
}

/** Adds the options for signing with the user's key. */
export function addSignerOptions(command: Command): Command {
  return addIdentityOptions(command).option(
    "--data <dir>",
    "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  );
}

/** Without a token or a pass, the client reads public data. @throws as `optionalTokenOptions` */
export function createReaderClient(options: RegisterOptions, pass?: RegisterClientOptions["pass"]): RegisterClient {
  return createRegisterClient({ ...notaryClientOptions(options.server), ...optionalTokenOptions(options), pass });
}

/**
 * @param tokenDescription describes the required token, for the error
 * @throws POLICY_UNAUTHORISED when there is none
 */
export function createRoleClient(
  options: RegisterOptions,
  tokenDescription: string = "a token with the role registrar",
): RegisterClient {
  return createRegisterClient({
    ...notaryClientOptions(options.server),
    ...requiredTokenOptions(options, tokenDescription),
  });
}
