/** Approvals from the command line: each party signs exactly the step that it is shown. */

import { AttestryError, isAttestryError, type Signer } from "@attestry/core";
import type { ApplicationState, RegisterClient } from "@attestry/core/client";
import {
  checkAgreement,
  checkEffectMatches,
  checkUndecidedOnLedger,
  quoteTerm,
  stepOf,
} from "@attestry/core/internal/signing";
import { signApproval } from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { type DescribedApplication, describeApplication } from "./describe-application.ts";
import { connectParty, type SigningOptions } from "./party-session.ts";
import { formatApproveCommand, printApplication, printWarnings } from "./print-application.ts";
import type { Review } from "./review.ts";

export interface ApproveCommandOptions extends SigningOptions {
  readonly lift?: readonly string[];
  readonly answer?: string;
}

export async function approveApplication(
  register: string,
  number: number,
  options: ApproveCommandOptions,
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  // With the key's pass the notary also shows the names, and the warnings that concern its holder.
  const { signer, client } = await connectParty(options, output);
  const described = await describeApplication(client, register, number);
  const { application, description } = described;
  checkNotWithheld(application);
  checkEffectMatches(application, described.ledgerEffect);
  review.bind(stepOf(application).hash);
  showApproval(described, review, options.lift);
  const state = (await review.confirm())
    ? await signAndApprove(client, application, signer, options).catch(withAnswerHint(application))
    : application;
  const exitCode = printApplication(state, output, description);
  review.printCommand();
  return exitCode;
}

/** Shows what is about to be approved, whatever state the notary reports. @param lift is signed with the step */
export function showApproval(
  { application, shown }: DescribedApplication,
  review: Review,
  lift: readonly string[] = [],
): void {
  const details = [...shown.details, ...lift.map((id) => `your approval overrides entry ${quoteTerm(id)}`)];
  review.show({ ...shown, action: `approve application ${application.application}`, details });
  printWarnings(application, review.output);
}

/** @throws POLICY_FORBIDDEN if the notary has sent only a placeholder for the step */
export function checkNotWithheld({ application, withheld }: ApplicationState): void {
  if (withheld !== true) return;
  const message = `What application ${application} would change is shown only to its parties. Read it with a party's key.`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

export async function signAndApprove(
  client: RegisterClient,
  application: ApplicationState,
  signer: Signer,
  { lift, answer }: { readonly lift?: readonly string[] | undefined; readonly answer?: string | undefined } = {},
): Promise<ApplicationState> {
  checkUndecidedOnLedger(application);
  const { step, hash } = stepOf(application);
  const approval = await signApproval(hash, signer, lift);
  return checkSameStep(application, await client.approve(step.register, step.at.number, approval, answer));
}

/** Returns the answer to a signature. @throws VERIFY_DIGEST if it reports on another step than the signed one */
export function checkSameStep(signed: ApplicationState, answer: ApplicationState): ApplicationState {
  checkAgreement(`your signature on application ${signed.application}`, {
    record: answer.record === signed.record,
    name: answer.name === signed.name,
    step: signed.withheld === true || answer.withheld === true || stepOf(answer).hash === stepOf(signed).hash,
  });
  return answer;
}

/** Adds the command that answers a question. */
export function withAnswerHint(application: ApplicationState): (error: unknown) => never {
  return (error) => {
    if (!isAttestryError(error) || error.code !== "POLICY_QUESTION") throw error;
    throw new AttestryError(error.code, addAnswerHint(error.message, application), { data: error.data, cause: error });
  };
}

export function addAnswerHint(question: string, application: ApplicationState): string {
  return `${question} Give it with: ${formatApproveCommand(application)} --answer TEXT --key KEY.pem --expect ${stepOf(application).hash}`;
}
