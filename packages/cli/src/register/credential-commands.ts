/**
 * `attestry register credential` and `disclose`: a record as a credential for its holder's wallet, and selective
 * disclosure.
 */
import { existsSync } from "node:fs";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { discloseOnly, readCredential } from "@attestry/core/credential";
import { describeValue } from "@attestry/core/internal/report";
import type { ExitCode } from "../command.ts";
import { writeFileAtomic, writeWithProof } from "../files/write-file.ts";
import { type AdministratorOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { readBytes, readText, serverUrl } from "../settings/cli-settings.ts";
import { readPublicKey } from "../settings/public-key.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { checkServedProof, reachPinnedLog } from "../trust/served-proof.ts";

export interface CredentialOptions extends AdministratorOptions {
  readonly server?: string;
  readonly out: string;
  readonly before?: readonly string[];
  readonly holderKey?: string;
  readonly disclose?: readonly string[];
}

export async function makeCredential(
  [register, number]: readonly [register: string, number: string],
  options: CredentialOptions,
  output: Output,
): Promise<ExitCode> {
  const { before, holderKey, disclose, out } = options;
  const tokenOptions = requiredTokenOptions(options, "a token with the role registrar");
  const client = createRegisterDataClient({ url: serverUrl(options.server), checkVersion: true, ...tokenOptions });
  const key = holderKey === undefined ? undefined : encodeBase64Url(encodeCoseKey(readPublicKey(holderKey)));
  const log = await reachPinnedLog(options);
  const { credential, proof } = await client.credential(register, number, { before, holderKey: key });
  await checkServedProof(proof, {}, log, "the credential");
  await writeCredential(
    disclose === undefined ? credential : await discloseOnly(credential, disclose),
    proof,
    out,
    output,
  );
  return 0;
}

/** Discloses parts of a credential, offline. */
export async function discloseParts(
  path: string,
  { out, only }: { readonly out: string; readonly only: readonly string[] },
  output: Output,
): Promise<ExitCode> {
  const proof = existsSync(`${path}.proof`) ? readBytes(`${path}.proof`) : undefined;
  await writeCredential(await discloseOnly(readText(path), only), proof, out, output);
  return 0;
}

async function writeCredential(
  text: string,
  proof: Uint8Array | undefined,
  out: string,
  output: Output,
): Promise<void> {
  const { claims, hidden: hiddenCount } = await readCredential(text);
  const content = new TextEncoder().encode(`${text}\n`);
  if (proof === undefined) writeFileAtomic(out, content);
  else writeWithProof(out, content, proof);
  output.printJson({ file: out, ...(proof && { proof: `${out}.proof` }), shown: claims, hidden: hiddenCount });
  output.line(`Wrote ${sanitize(out)}${proof === undefined ? "" : ` and ${sanitize(out)}.proof`}. It shows:`);
  for (const { name, value } of claims) output.line(`  ${sanitize(name)}: ${sanitize(describeValue(value))}`);
  if (hiddenCount > 0) output.line(`  ${hiddenCount === 1 ? "1 part is" : `${hiddenCount} parts are`} hidden.`);
}
