/** `attestry token`: manages access to a notary, and opens the portal. */

import { AttestryError } from "@attestry/core";
import {
  type AccessClient,
  type AccessToken,
  certificateName,
  createAccessClient,
  tokenId,
  tokenName,
} from "@attestry/core/client";
import { msPerDay } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { type AdministratorOptions, addClientOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import {
  checkFormat,
  parseWholeNumber,
  rethrowRefusalAsUsageError,
  serverUrl,
  toBrowserUrl,
} from "../settings/cli-settings.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly role: readonly string[];
  readonly days: string;
  readonly certificate?: string;
  readonly server?: string;
  /** From the settings of the data folder. */
  readonly publicUrl?: string;
}

const roleNames = ["reader", "creator", "custodian", "administrator", "auditor", "registrar", "issuer"];

export function configure(command: Command): void {
  command.description(
    "Tokens give programs access to a server's stored files and administration, each with its own roles; so do client certificates. Every " +
      "change is recorded in the log.",
  );
  const addCommand = addClientOptions(
    command.command("add").description("Creates a token, or enrolls a client certificate."),
  );
  addCommand.argument("<name>", "its owner: a person, a device, a program");
  addCommand.requiredOption("--role <role...>", roleNames.join(", "));
  addCommand.option("--days <n>", "its lifetime", "365");
  addCommand.option("--certificate <name>", "its subject (CN=…,O=…), or DNS:…, URI:…, email:…");
  addExamplesHelp(addCommand, {
    'attestry token add "Permit system" --role issuer --days 365':
      "for a vendor's program (docs/develop/vendors.md); the token is shown once",
    "attestry token add gateway --role reader --certificate 'CN=gateway,O=Kent County'":
      "gives access to a client certificate (attestry up --client-ca)",
  });
  setAction<Options>(addCommand, ({ output }, options, name) => addToken(options, name as string, output));
  const listCommand = addClientOptions(
    command.command("list").description("Lists tokens and certificates, including revoked ones."),
  );
  addExamplesHelp(listCommand, { "attestry token list": "names, roles, ids, last use and expiry, but no secrets" });
  setAction<Options>(listCommand, ({ output }, options) => listTokens(options, output));
  const revokeCommand = addClientOptions(command.command("revoke").description("Revokes a token or certificate."));
  revokeCommand.argument("<id>", "the id from `attestry token list`");
  addExamplesHelp(revokeCommand, { "attestry token revoke ID": "it stops working at once" });
  setAction<Options>(revokeCommand, ({ output }, options, id) => revokeToken(options, id as string, output));
  const takeOverCommand = addClientOptions(
    command
      .command("take-over")
      .description("Makes you a token's owner, so that it keeps working after its creator loses access."),
  );
  takeOverCommand.argument("<id>", "the id from `attestry token list`");
  addExamplesHelp(takeOverCommand, { "attestry token take-over ID": "its secret and its roles stay the same" });
  setAction<Options>(takeOverCommand, ({ output }, options, id) => takeOverToken(options, id as string, output));
  const linkCommand = addClientOptions(
    command.command("link").description("Creates a link that opens the portal, signed in."),
  );
  addExamplesHelp(linkCommand, { "attestry token link": "valid once, for ten minutes" });
  setAction<Options>(linkCommand, ({ output }, options) => makeLink(options, output));
}

function createAdminClient(options: Options): AccessClient {
  return createAccessClient({ ...notaryClientOptions(options.server), ...requiredTokenOptions(options) });
}

async function addToken(options: Options, name: string, output: Output): Promise<ExitCode> {
  const { role, days, certificate } = options;
  checkFormat("<name>", name, tokenName);
  checkFormat("--certificate", certificate, certificateName);
  const unknownRole = role.find((roleName) => !roleNames.includes(roleName));
  if (unknownRole !== undefined) {
    const note = unknownRole.includes(":")
      ? " A token cannot be limited to a case or register: see attestry staff."
      : "";
    throw new AttestryError("USAGE", `--role takes ${roleNames.join(", ")}, not "${unknownRole}".${note}`);
  }
  const expiresAt = new Date(Date.now() + parseWholeNumber(days, "--days", 1, 3650) * msPerDay);
  const request = { name, roles: role, expiresAt, ...(certificate === undefined ? {} : { certificate }) };
  const newToken = await createAdminClient(options).addToken(request).catch(rethrowRefusalAsUsageError("token add"));
  output.printJson(newToken);
  output.line(describeToken(newToken));
  if (newToken.token !== undefined) {
    output.line(`\n  ${sanitize(newToken.token)}\n`);
    output.line("It is not shown again. Programs send it as: Authorization: Bearer TOKEN");
  }
  return 0;
}

async function listTokens(options: Options, output: Output): Promise<ExitCode> {
  const tokens = await createAdminClient(options).listTokens();
  output.printJson({ tokens });
  if (tokens.length === 0) output.line("There are no tokens.");
  for (const token of tokens) output.line(describeToken(token));
  return 0;
}

async function revokeToken(options: Options, id: string, output: Output): Promise<ExitCode> {
  checkFormat("<id>", id, tokenId);
  const revoked = await createAdminClient(options).revokeToken(id);
  output.printJson(revoked);
  output.line(describeToken(revoked));
  return 0;
}

async function takeOverToken(options: Options, id: string, output: Output): Promise<ExitCode> {
  checkFormat("<id>", id, tokenId);
  const token = await createAdminClient(options).takeOverToken(id);
  output.printJson(token);
  output.line(describeToken(token));
  return 0;
}

async function makeLink(options: Options, output: Output): Promise<ExitCode> {
  const url =
    toBrowserUrl(serverUrl(options.publicUrl ?? options.server)) + (await createAdminClient(options).makePortalLink());
  output.printJson({ url });
  output.line(sanitize(url));
  return 0;
}

function describeOwner({ madeBy, owner, needsOwner, lostRoles }: AccessToken): string {
  return [
    madeBy && `, created by ${madeBy}`,
    owner && owner !== madeBy && `, taken over by ${owner}`,
    needsOwner && "; it has no owner: take it over, or revoke it",
    lostRoles && `; lost with its owner's rights: ${lostRoles.join(", ")}`,
  ]
    .filter(Boolean)
    .join("");
}

function describeToken(token: AccessToken): string {
  const { id, kind, name, roles, certificate, expiresAt, lastUsedAt, revokedAt } = token;
  const state = revokedAt
    ? `revoked ${revokedAt}`
    : `${expiresAt ? `until ${expiresAt}` : "no expiry"}, ${lastUsedAt ? `last used ${lastUsedAt}` : "not used yet"}`;
  const kindText = certificate === undefined ? kind : `${kind} ${certificate}`;
  return sanitize(`${id}  ${name}: ${roles.join(", ")} (${kindText}; ${state})${describeOwner(token)}`);
}
