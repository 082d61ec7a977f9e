/** Approvals from the command line: each party signs exactly the step that it is shown. */

import { AttestryError, decodeBase64Url, encodeHex, isAttestryError, type Signer, sha256 } from "@attestry/core";
import type { ApplicationState, RegisterClient } from "@attestry/core/client";
import { signApproval } from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { type DescribedApplication, describeApplication } from "./describe-application.ts";
import { describeNameAccess, describeRequest } from "./format-application.ts";
import { connectParty, type SigningOptions } from "./party-session.ts";
import { printApplication, printWarnings } from "./print-application.ts";

export interface ApproveCommandOptions extends SigningOptions {
  readonly lift?: readonly string[];
  readonly answer?: string;
  readonly dryRun?: boolean;
}

export async function approveApplication(
  register: string,
  number: number,
  options: ApproveCommandOptions,
  output: Output,
): Promise<ExitCode> {
  // With the key's pass the notary also shows the names, and the warnings that concern its holder.
  const { signer, client } = await connectParty(options, output);
  const describedApplication = await describeApplication(client, register, number);
  printApproval(describedApplication, output, options.dryRun);
  if (options.dryRun)
    return printApplication(describedApplication.application, output, describedApplication.description);
  return printApplication(
    await signAndApprove(client, register, describedApplication.application, signer, options).catch(
      withAnswerHint(register),
    ),
    output,
    describedApplication.description,
  );
}

/** Prints what is about to be approved. @throws as `checkNotWithheld` */
export function printApproval(
  { application, step, description, identifyingFields }: DescribedApplication,
  output: Output,
  isDryRun = false,
): void {
  checkNotWithheld(application);
  const { application: number, state, warnings = [], requests = [] } = application;
  if (state !== "received" && state !== "waiting") return;
  output.line(
    `You ${isDryRun ? "would " : ""}approve application ${number}: ${sanitize(`${step.name} of ${step.register} ${step.record}`)}`,
  );
  if (identifyingFields.length > 0) output.line(`  ${sanitize(identifyingFields.join("; "))}`);
  // For an identification, the IDENTITY warning already explains the key that has no name.
  const unexplainedChanges = warnings.some(({ code }) => code === "IDENTITY") ? [] : description.changes;
  for (const line of [
    ...description.changes,
    ...describeNameAccess(application, unexplainedChanges),
    ...requests.map(describeRequest),
  ])
    output.line(`  ${sanitize(line)}`);
  printWarnings(application, output);
}

/** @throws POLICY_FORBIDDEN if the notary has sent only a placeholder for the step */
export function checkNotWithheld({ application, withheld }: ApplicationState): void {
  if (withheld !== true) return;
  const message = `What application ${application} would change is shown only to its parties. Read it with the key of one.`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

export async function signAndApprove(
  client: RegisterClient,
  register: string,
  { application, step }: ApplicationState,
  signer: Signer,
  { lift, answer }: { readonly lift?: readonly string[] | undefined; readonly answer?: string | undefined } = {},
): Promise<ApplicationState> {
  const hash = encodeHex(sha256(decodeBase64Url(step)));
  return client.approve(register, application, await signApproval(hash, signer, lift), answer);
}

/** Adds the command that answers a question. */
export function withAnswerHint(register: string): (error: unknown) => never {
  return (error) => {
    if (!isAttestryError(error) || error.code !== "POLICY_QUESTION") throw error;
    const command = `attestry register approve ${register} ${Number(error.data["application"])} --answer TEXT --key KEY.pem`;
    throw new AttestryError(error.code, `${error.message} Give it with: ${command}`, {
      data: error.data,
      cause: error,
    });
  };
}
