/** `attestry register approve --all`: approves an identification, or the corrections of an import, a page at a time. */

import { AttestryError, type Signer } from "@attestry/core";
import { type ApplicationState, type ApprovedSet, type RegisterClient, withinRate } from "@attestry/core/client";
import { isSameSet } from "@attestry/core/internal/register";
import { checkEffectMatches, checkUndecidedOnLedger, judgeLedgerEffect, stepOf } from "@attestry/core/internal/signing";
import { type Approval, signApproval } from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { addAnswerHint, checkNotWithheld, checkSameStep, showApproval } from "./approve.ts";
import { type DescribedApplication, describeFetched, fetchRules } from "./describe-application.ts";
import { connectParty, type ReadingOptions } from "./party-session.ts";
import { findProfile } from "./profile-commands.ts";
import { combineHashes, type Review } from "./review.ts";

export async function approveAll(
  register: string,
  number: number,
  options: ReadingOptions,
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  const { signer, client } = await connectParty(options, output);
  const pages = await readPages(client, register, number);
  const pending = pages.flat().map(({ application }) => application);
  if (pending.length === 0) throw new AttestryError("NOT_FOUND", `Nothing is pending with application ${number}.`);

  review.bind(combineHashes(pending.map((application) => stepOf(application).hash)));
  for (const described of pages.flat()) showApproval(described, review);
  if (!(await review.confirm())) return review.finish({ applications: pending });

  const results = await Array.fromAsync(pages, (page) => approvePage(client, register, page, signer));
  const applications = results.flatMap((result) => result.applications);
  const unsigned = results.flatMap((result) => result.unsigned).map(({ code, message }) => ({ code, message }));

  output.printJson({ applications, unsigned });
  const exitCode = printStates(applications, output);
  for (const { message } of unsigned) output.line(`${output.style("red", "✗")} ${sanitize(message)}`);
  // The last approval may have registered the applications that were reported as waiting.
  const rest = await withinRate(() => client.applications(register, { with: number }));
  if (rest.applications.length === 0 && applications.some(({ state }) => state === "waiting"))
    output.line("The last approval has completed the set. None of its applications is waiting now.");
  return unsigned.length > 0 ? 1 : exitCode;
}

/** The pending applications of the set, oldest first. */
async function readPages(client: RegisterClient, register: string, number: number): Promise<DescribedApplication[][]> {
  const rules = await fetchRules(client, register);
  const profile = await findProfile(client, register);
  const firstStep = stepOf(await client.application(register, number)).step;
  if (!isSameSet(rules, firstStep, firstStep))
    throw new AttestryError(
      "USAGE",
      `--all is for identifications and for the corrections of a whole import. Approve application ${number} without it.`,
    );

  const pages: DescribedApplication[][] = [];
  let before: number | undefined;
  do {
    const { applications, records, next } = await withinRate(() => client.readSet(register, number, { before }));
    const page = applications.toReversed().map((application) => {
      if (!isSameSet(rules, firstStep, stepOf(application).step))
        throw new AttestryError(
          "VERIFY_DIGEST",
          `Application ${application.application} is not part of this set. Nothing was signed.`,
        );
      checkNotWithheld(application);
      const effect = judgeLedgerEffect(application, rules, records);
      checkEffectMatches(application, effect?.status);
      const storedRecord = records.find((record) => record.number === application.record);
      return describeFetched({ application, rules, profile, storedRecord, effect });
    });
    pages.unshift(page);
    before = next;
  } while (before !== undefined);
  return pages;
}

async function approvePage(
  client: RegisterClient,
  register: string,
  page: readonly DescribedApplication[],
  signer: Signer,
): Promise<ApprovedSet> {
  const approvals = new Map<number, Approval>();
  for (const { application } of page) {
    checkUndecidedOnLedger(application);
    approvals.set(application.application, await signApproval(stepOf(application).hash, signer));
  }

  const { applications, unsigned } = await withinRate(() => client.approveAll(register, approvals));
  const signed = new Map(page.map(({ application }) => [application.application, application]));
  const signedOf = ({ application }: { application: number }) => signed.get(application) as ApplicationState;
  return {
    applications: applications.map((answer) => checkSameStep(signedOf(answer), answer)),
    unsigned: unsigned.map((error) =>
      error.code === "POLICY_QUESTION" ? { ...error, message: addAnswerHint(error.message, signedOf(error)) } : error,
    ),
  };
}

export function printStates(applications: readonly ApplicationState[], output: Output): ExitCode {
  for (const { application, record, state, message } of applications)
    output.line(sanitize(`Application ${application} on ${record}: ${state}. ${message}`).trimEnd());
  return applications.some(({ state }) => state === "refused") ? 1 : 0;
}
