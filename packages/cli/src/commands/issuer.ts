/** `attestry issuer`: manages the issuers whose statements a notary accepts. */

import {
  AttestryError,
  encodeBase64Url,
  encodePemCertificates,
  keyThumbprint,
  parseThumbprintUri,
  thumbprintUri,
  tidyText,
} from "@attestry/core";
import { createNotaryClient, type EnrolledIssuer, issuerId, type NotaryClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, serverFlag } from "../option-table.ts";
import { type AdministratorOptions, addClientOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import {
  checkFormat,
  checkText,
  parseOptionValue,
  readCertificates,
  rethrowRefusalAsUsageError,
  serverUrl,
} from "../settings/cli-settings.ts";
import { readPublicKey } from "../settings/public-key.ts";
import { parsePastTime, sinceOption } from "../settings/since-option.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly key?: string;
  readonly root?: string;
  readonly name?: string;
  readonly reason?: string;
  readonly since?: string;
  readonly server?: string;
}

export function configure(command: Command): void {
  command.description("Manages the issuers whose statements a server registers.");
  const addCommand = addClientOptions(
    command.command("add").description("Enrolls a key, or everyone with a certificate under a root."),
  );
  addCommand.option("--key <key>", "the public key: a PEM file, or its text from `attestry key list`");
  addCommand.option("--root <file>", "certificate of a root (PEM, DER or PKCS #7)");
  addCommand.option("--name <uri>", "name in the statements (default for a key: its thumbprint)", tidyText);
  addExamplesHelp(addCommand, {
    "attestry issuer add --key clerk.pem --name https://clerk.example.gov": "enrolls a key",
    "attestry issuer add --root agency-ca.pem": "everyone with a certificate under that root may register",
  });
  setAction<Options>(addCommand, ({ output }, options) => addIssuer(options, output));
  const listCommand = command.command("list").description("Lists the enrolled issuers, including revoked ones.");
  addOptions(listCommand, {
    ...serverFlag,
    "--data <dir>": "the data folder whose server is the default for --server",
    "--json": "print one JSON object",
  });
  addExamplesHelp(listCommand, { "attestry issuer list": "who may register, with the ids that revoke takes" });
  setAction<Options>(listCommand, ({ output }, options) => listIssuers(options, output));
  const revokeCommand = addClientOptions(command.command("revoke").description("Revokes an enrollment."));
  revokeCommand.argument("<id>", "the id from `attestry issuer list`, or the key's thumbprint");
  revokeCommand.requiredOption("--reason <text>", "why");
  revokeCommand.option(...sinceOption);
  addExamplesHelp(revokeCommand, {
    'attestry issuer revoke ID --reason "left the agency"': "their earlier records remain valid",
  });
  setAction<Options>(revokeCommand, ({ output }, options, id) => revokeIssuer(options, id as string, output));
}

async function addIssuer(options: Options, output: Output): Promise<ExitCode> {
  if ((options.key === undefined) === (options.root === undefined)) {
    throw new AttestryError("USAGE", "Specify what to enroll: either --key or --root.");
  }
  const { key, root, name } = options;
  checkText("--name", name);
  if (root !== undefined) {
    const certificateRoot = readRoot(root);
    const enrolling = createAdminClient(options).addIssuer({
      certificateRoot,
      ...(name === undefined ? {} : { issuer: name }),
    });
    return reportIssuer(await enrolling.catch(rethrowRefusalAsUsageError(`--root ${root}`)), output);
  }
  const publicKey = parseOptionValue("--key", () => readPublicKey(key ?? ""));
  const issuer = name ?? thumbprintUri(keyThumbprint(publicKey));
  return reportIssuer(await createAdminClient(options).addIssuer({ key: publicKey, issuer }), output);
}

function readRoot(file: string): string {
  return encodePemCertificates(parseOptionValue(`--root ${file}`, () => readCertificates(file)));
}

async function listIssuers(options: Options, output: Output): Promise<ExitCode> {
  const issuers = await createNotaryClient(notaryClientOptions(options.server)).listIssuers();
  output.printJson({ issuers });
  if (issuers.length === 0) output.line("There are no issuers.");
  for (const issuer of issuers) printIssuer(issuer, output);
  return 0;
}

async function revokeIssuer(options: Options, id: string, output: Output): Promise<ExitCode> {
  const thumbprint = parseThumbprintUri(id);
  const { reason = "" } = options;
  const normalizedId = thumbprint ? encodeBase64Url(thumbprint) : id;
  checkFormat("<id>", normalizedId, issuerId);
  checkText("--reason", reason);
  return reportIssuer(
    await createAdminClient(options).revokeIssuer(normalizedId, reason, parsePastTime(options.since)),
    output,
  );
}

function createAdminClient(options: Options): NotaryClient {
  return createNotaryClient({ url: serverUrl(options.server), checkVersion: true, ...requiredTokenOptions(options) });
}

function reportIssuer(issuer: EnrolledIssuer, output: Output): ExitCode {
  output.printJson(issuer);
  printIssuer(issuer, output);
  return 0;
}

function printIssuer({ id, issuer, kind, enrolledAt, revokedAt, reason }: EnrolledIssuer, output: Output): void {
  output.line(output.style("bold", sanitize(issuer ?? "every certificate under this root")));
  output.line(`  id          ${sanitize(id)} (${kind === "key" ? "a key" : "a root certificate"})`);
  output.line(`  enrolled    ${sanitize(enrolledAt)}`);
  if (revokedAt !== undefined)
    output.line(output.style("red", `  revoked     ${sanitize(revokedAt)}: ${sanitize(reason ?? "no reason given")}`));
}
