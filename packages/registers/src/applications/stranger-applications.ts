/**
 * Applications that only strangers have signed. Some are made in good faith, such as a buyer's or a parent's, so they
 * are listed as long as the strangers' allowance lasts. If it is used up, or if listing would publish text that a
 * stranger chose, they stay unlisted until an official or a holder signs. Officers can still see unlisted applications,
 * so nobody is turned away.
 */

import { AttestryError } from "@attestry/core";
import { canHideRecords } from "@attestry/core/internal/register";
import {
  type Decision,
  isGranted,
  isPublicRegister,
  partiesIn,
  type RegisterParty,
  recordsOf,
  type Step,
  type WrittenApproval,
} from "@attestry/core/register";
import { hasApplicantText, knownPartiesOf } from "../records/audience/applicant-text.ts";
import { readRecordsForRights } from "../records/audience/hide-damage.ts";
import { hasKnownSigner, isOfficial } from "../records/audience/viewer-grants.ts";
import { readActingRules } from "../store/state/agreed-rules.ts";
import { type ApplicationStatus, type RegisterApplication, transition } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { allSignersOf, signersOf } from "./approvals.ts";

/** Once an application has this many signatures, only officials and holders can add theirs. */
const maxApprovals = 64;

/** The officials, and the parties with a right in the step's records. Everybody else is a stranger to the step. */
export async function readKnownParties(context: ReadContext, step: Step): Promise<Set<RegisterParty>> {
  const rules = await readActingRules(context, step.register);
  return knownPartiesOf(rules, await readRecordsForRights(context, rules, step));
}

/** Returns the first of these parties that holds an office in the register, or a right in one of its records. */
export async function findKnownParty(
  { ruleBook, reader }: ReadContext,
  register: string,
  parties: readonly RegisterParty[],
): Promise<RegisterParty | undefined> {
  for (const party of parties) {
    const rules = await readActingRules({ ruleBook, reader }, register);
    if (isOfficial(rules, { parties: [party] })) return party;
    if ((await reader.findRecords(register, [`party:${party}`], 1)).knownItems.length > 0) return party;
  }
  return undefined;
}

/** Whether an official or a holder has signed the application. */
export async function isSignedByKnownParty(context: ReadContext, application: RegisterApplication): Promise<boolean> {
  const { step } = application;
  const rules = await readActingRules(context, step.register);
  return hasKnownSigner(rules, allSignersOf(application), step, await readRecordsForRights(context, rules, step));
}

/**
 * Adds an already verified signature to the application. A stranger's signature is ignored if the step does not name
 * that stranger, or if they have signed before.
 * @throws POLICY_TOO_LARGE
 */
export async function withSignature(
  context: ReadContext,
  application: RegisterApplication,
  newApproval: WrittenApproval,
): Promise<RegisterApplication> {
  const { step, approvals, state } = application;
  const [party = "", ...signers] = signersOf([newApproval, ...approvals]);
  const knownPartySet = await readKnownParties(context, step);
  if (!knownPartySet.has(party)) {
    const isNamedInStep = party === step.applicant || partiesIn(step.change).includes(party);
    if (!isNamedInStep || signers.includes(party)) return application;
    if (approvals.length >= maxApprovals)
      throw new AttestryError("POLICY_TOO_LARGE", `An application can have at most ${maxApprovals} signatures.`);
  }
  if (state === "received" && !signers.includes(party))
    context.strangerQuota.countStored(application, sizeOf(newApproval));
  return { ...application, approvals: [...approvals.filter((_, index) => signers[index] !== party), newApproval] };
}

const sizeOf = (approval: WrittenApproval): number => JSON.stringify(approval).length;

/**
 * Keeps a received application out of the lists and the log if only strangers have signed it, and it is refused,
 * exceeds their allowance, or would publish text that they chose. Returns undefined if the application may move to the
 * given status instead.
 */
export async function holdIfUnlisted(
  tx: WriteLock,
  application: RegisterApplication,
  nextStatus: ApplicationStatus,
  decision: Decision,
): Promise<RegisterApplication | undefined> {
  if (application.state !== "received" || nextStatus.state === "received") return undefined;
  const isSignedByKnown = await isSignedByKnownParty(tx, application);
  if (!isSignedByKnown && decision.decision === "refuse") return dropIfUnlisted(tx, application, nextStatus);
  const publishesText = !isSignedByKnown && (await publishesApplicantText(tx, application.step));
  if (isSignedByKnown || (!publishesText && (await admitToList(tx, application))))
    return void tx.strangerQuota.stopCounting(application);
  const reason = publishesText ? "It names a new field or record" : "The register is busy";
  const message = `${reason}, so this is listed only once an officer or a holder signs it. Send them its number or its link today.`;
  return tx.putApplication(application, { state: "received", code: "UNSIGNED", message });
}

async function publishesApplicantText(context: ReadContext, step: Step): Promise<boolean> {
  const { rules } = context.ruleBook.current(step.register);
  const { public: grants } = rules.visibility;
  if (canHideRecords(rules) || !isGranted(grants, "application", step.name)) return false;
  return hasApplicantText(rules, step, await readRecordsForRights(context, rules, step));
}

async function admitToList(context: ReadContext, application: RegisterApplication): Promise<boolean> {
  const { reader, ruleBook, strangerQuota } = context;
  const { register, step, bytes } = application;
  const knownPartySet = await readKnownParties(context, step);
  // In a register that is not public, this count would reveal applications that the signer may not see.
  if (isPublicRegister(ruleBook.current(register).rules)) {
    const waiting = await reader.listWaiting(register, recordsOf(step));
    const strangerApplications = waiting.filter(
      (other) => !allSignersOf(other).some((party) => knownPartySet.has(party)),
    );
    if (strangerApplications.length >= strangerQuota.limits.maxWaitingPerRecord) return false;
  }
  // The signatures of all strangers that the step names are charged to the allowance now, so that none is refused
  // later.
  const signerCount = new Set([step.applicant, ...partiesIn(step.change)]).difference(knownPartySet).size;
  return strangerQuota.admitListing(
    application,
    Math.min(signerCount, maxApprovals),
    strangerQuota.sizeOf(application) || bytes.length,
  );
}

/**
 * Deletes an application that was never listed, and returns it with the given final status. Undefined if it was listed.
 */
export async function dropIfUnlisted(
  tx: WriteLock,
  application: RegisterApplication,
  finalStatus: ApplicationStatus,
): Promise<RegisterApplication | undefined> {
  if ((await tx.dropUnlogged(application.register, [application.number])) === 0) return undefined;
  tx.strangerQuota.stopCounting(application);
  return transition(application, finalStatus);
}

/** Deletes some unlisted applications if their total size exceeds the limit. Call it outside a transaction. */
export async function evictUnlisted(context: RegisterContext): Promise<void> {
  const excess = Map.groupBy(context.strangerQuota.takeExcess(), ({ register }) => register);
  for (const [register, applications] of excess) {
    const numbers = applications.map(({ number }) => number);
    await context.transact((tx) => tx.dropUnlogged(register, numbers));
  }
}
