/**
 * Responses to an application other than approval: objection, refusal and withdrawal. Each is signed with its author's
 * key.
 */

import { AttestryError } from "@attestry/core";
import {
  type AnswerKind,
  answerHash,
  checkApprovals,
  type Hash,
  isByName,
  isPublicRegister,
  partiesOf as partiesOn,
  partyOf,
  type RegisterParty,
  readApproval,
} from "@attestry/core/register";
import { readRecordsForRights } from "../records/audience/hide-damage.ts";
import { placeholderStepHash } from "../records/audience/placeholder-step.ts";
import type { Objection, StoredApproval } from "../store/register-store.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import { type RegisterApplication, stepHashOf } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { type ApplicationOutcome, advanceApplication } from "./advance-application.ts";
import { endApplication, requireUndecided } from "./application-actions.ts";
import { toApprovalInput } from "./approvals.ts";
import { canDecide } from "./describe-application.ts";
import { createEvaluator } from "./evaluator.ts";
import { keepInQueue } from "./overtaken.ts";
import { dropIfUnlisted, isSignedByKnownParty, readKnownParties } from "./stranger-applications.ts";
import { findTaking, takingObjectionMessage } from "./takings/guard-taking.ts";

export interface SignedResponse {
  readonly reason: string;
  readonly signed: StoredApproval;
  /** The IP address that the response came from. */
  readonly clientIp?: string;
  /** Set if a registrar sends the response for its signer, such as an owner at the counter. */
  readonly isByRegistrar?: boolean;
}

type Respond = (
  context: RegisterContext,
  register: string,
  number: number,
  response: SignedResponse,
) => Promise<ApplicationOutcome>;

/** `act` runs under the write lock, once the application is known to be undecided and the signature is checked. */
function defineResponse(
  kind: AnswerKind,
  act: (
    tx: WriteLock,
    application: RegisterApplication,
    signer: RegisterParty,
    response: SignedResponse,
  ) => Promise<ApplicationOutcome>,
): Respond {
  return (context, register, number, response) =>
    context.transact(async (tx) => {
      const application = await requireUndecided(tx, register, number);

      const approval = readApproval(response.signed);
      const { page: passkeyOrigin } = tx.ruleBook.current(register).rules;
      const checkSignature = (stepHash: Hash): Promise<unknown> =>
        checkApprovals(answerHash({ kind, about: stepHash, reason: response.reason }), [approval], passkeyOrigin);
      await checkSignature(stepHashOf(application)).catch(() => checkSignature(placeholderStepHash(application.step))); // harmless: probe

      return act(tx, application, partyOf(approval.key), response);
    });
}

/**
 * Objects to an application. It then waits until the objection is withdrawn, dismissed by a registrar, or overruled by
 * a court.
 * @throws VERIFY_SIGNATURE, MALFORMED_STEP, NOT_FOUND, CONFLICT_EXISTS when it is already decided, POLICY_FORBIDDEN
 * when the signer may not object, POLICY_TOO_LARGE when strangers' objections have reached the limit
 */
export const fileObjection: Respond = defineResponse("objection", async (tx, application, party, response) => {
  await checkMayObject(tx, application, party);
  if (application.state === "received")
    throw new AttestryError("POLICY_FORBIDDEN", "The application is not listed yet, so there is nothing to object to.");
  const { register, number } = application;
  const strangerObjections = await listStrangersObjections(tx, application, party);
  const pendingObjections = strangerObjections?.filter(({ settled }) => settled === undefined) ?? [];
  if (pendingObjections.some((objection) => objection.party === party)) return advanceApplication(tx, application);
  // An objection over the limit is refused only if another objection is open. The open one still blocks the
  // application, and at this limit only a registrar can end it.
  if (
    strangerObjections !== undefined &&
    !isWithinObjectionLimits(tx, application, strangerObjections, response) &&
    pendingObjections.length > 0
  )
    throw new AttestryError(
      "POLICY_TOO_LARGE",
      "Many have objected already. The application waits until a registrar has decided. Ask the registrar to file yours.",
    );
  const { reason, signed } = response;
  await tx.putObjection({ register, application: number, party, reason, time: tx.now(), signed, settled: undefined });
  return advanceApplication(tx, application);
});

/**
 * A required approver refuses the application, which ends it.
 * @throws as `fileObjection`
 */
export const refuseAsParty: Respond = defineResponse("refusal", async (tx, application, party, response) => {
  const { rules } = tx.ruleBook.current(application.register);
  const ruling = await createEvaluator(tx, rules).evaluate(application.step, toApprovalInput(application));
  const decision = await keepInQueue(tx, rules, application, ruling);
  const missing = decision.decision === "wait" ? decision.missing : [];
  if (!(await canDecide(tx, await withoutRemovedOfficials(tx, rules), application.step, party, missing)))
    throw new AttestryError("POLICY_FORBIDDEN", "Only a required approver can refuse the application.");
  const reason = (await shouldStoreText(tx, application, party)) ? response.reason : "A party has refused it.";
  return endApplication(tx, application, "REFUSED_BY_PARTY", reason);
});

/** Withdraws an application (by its applicant) or an objection (by its author). @throws as `fileObjection` */
export const withdrawAsParty: Respond = defineResponse("withdrawal", async (tx, application, party, response) => {
  if (party === application.step.applicant) return withdrawApplication(tx, application, response.reason);
  await checkMayWithdraw(tx, application, party, response);
  const objection = await findObjection(tx, application, party);
  if (objection === undefined)
    throw new AttestryError("POLICY_FORBIDDEN", "Only the applicant can withdraw an application.");
  await tx.putObjection({ ...objection, settled: response.reason });
  return advanceApplication(tx, application);
});

async function withdrawApplication(
  tx: WriteLock,
  application: RegisterApplication,
  reason: string,
): Promise<ApplicationOutcome> {
  const message = `The applicant has withdrawn it: ${reason}`;
  const dropped = await dropIfUnlisted(tx, application, { state: "refused", code: "WITHDRAWN", message });
  if (dropped !== undefined) return { application: dropped };
  const storesReason = await shouldStoreText(tx, application, application.step.applicant);
  return endApplication(tx, application, "WITHDRAWN", storesReason ? message : "The applicant has withdrawn it.");
}

/** Whether to store the party's free text. A stranger's text is stored only if an official or a holder has signed. */
async function shouldStoreText(
  context: ReadContext,
  application: RegisterApplication,
  party: RegisterParty,
): Promise<boolean> {
  return (await readKnownParties(context, application.step)).has(party) || isSignedByKnownParty(context, application);
}

/**
 * Strangers' objections, settled ones included; undefined if this party is not a stranger. An owner who is registered
 * only by name counts as a stranger.
 */
async function listStrangersObjections(
  context: ReadContext,
  { register, number, step }: RegisterApplication,
  party: RegisterParty,
): Promise<Objection[] | undefined> {
  const nonStrangers = await readKnownParties(context, step);
  if (nonStrangers.has(party)) return undefined;
  return (await context.reader.listObjections(register, number)).filter(
    (objection) => !nonStrangers.has(objection.party),
  );
}

/**
 * Whether a stranger's objection is within the limits. Anybody can use up the usual limits with new keys, so even then
 * each IP network's first objection is accepted, until `maxTotalObjections` is reached. Objections that a registrar files
 * are exempt.
 */
function isWithinObjectionLimits(
  context: ReadContext,
  application: RegisterApplication,
  strangerObjections: readonly Objection[],
  { clientIp, isByRegistrar }: SignedResponse,
): boolean {
  const { strangerQuota } = context;
  if (isByRegistrar === true) return true;
  if (strangerObjections.length >= strangerQuota.limits.maxTotalObjections) return false;
  if (clientIp !== undefined && strangerQuota.countObjection(application, clientIp)) return true;
  return (
    !isAtObjectionLimit(context, strangerObjections) ||
    (strangerObjections.length < strangerQuota.limits.maxObjections && strangerQuota.admitChange(clientIp))
  );
}

/** Whether strangers' objections have reached a limit, so that a further one may be refused. */
function isAtObjectionLimit({ strangerQuota }: ReadContext, strangerObjections: readonly Objection[]): boolean {
  const { limits } = strangerQuota;
  const pendingObjections = strangerObjections.filter(({ settled }) => settled === undefined);
  return strangerObjections.length >= limits.maxObjections || pendingObjections.length >= limits.maxOpenObjections;
}

/**
 * Refuses a stranger's withdrawal of an objection once a limit on objections is reached. Otherwise an attacker could
 * use up the limit so that the owner cannot object, and then withdraw to unblock the application.
 */
async function checkMayWithdraw(
  context: ReadContext,
  application: RegisterApplication,
  party: RegisterParty,
  { clientIp }: SignedResponse,
): Promise<void> {
  const strangerObjections = await listStrangersObjections(context, application, party);
  if (!strangerObjections?.some((objection) => objection.party === party && objection.settled === undefined)) return;
  if (!isAtObjectionLimit(context, strangerObjections) && context.strangerQuota.admitChange(clientIp)) return;
  throw new AttestryError("POLICY_FORBIDDEN", "Only a registrar can end this objection now. Write to the registrar.");
}

/**
 * A registrar dismisses an objection as unfounded or resolved.
 * @param logAction called first; the change is made only after it resolves
 * @throws NOT_FOUND, CONFLICT_EXISTS, POLICY_FORBIDDEN if only the notice period guards a right
 */
export function dismissObjection(
  context: RegisterContext,
  register: string,
  number: number,
  {
    party,
    reason,
    logAction,
  }: { readonly party: RegisterParty; readonly reason: string; readonly logAction: () => Promise<void> },
): Promise<ApplicationOutcome> {
  return context.transact(async (tx) => {
    const application = await requireUndecided(tx, register, number);
    const objection = await findObjection(tx, application, party);
    if (objection === undefined)
      throw new AttestryError("NOT_FOUND", `Application ${number} has no objection signed with that key.`);
    // Otherwise the officials who take a right could also silence its holder.
    if (await takesUnconfirmedRight(tx, application))
      throw new AttestryError("POLICY_FORBIDDEN", takingObjectionMessage);
    await logAction();
    await tx.putObjection({ ...objection, settled: reason });
    return advanceApplication(tx, application);
  });
}

/**
 * Checks that the party may object. Anybody with a right in the record may, and everybody during a notice period. In a
 * public register everybody may also object if a holder is known only by name, since that holder has no key with which
 * to prove who they are.
 */
async function checkMayObject(
  context: ReadContext,
  application: RegisterApplication,
  party: RegisterParty,
): Promise<void> {
  const { register, step } = application;
  const { rules } = context.ruleBook.current(register);
  const { notice: noticeDays = 0 } = rules.steps[step.name] ?? {};
  const records = await readRecordsForRights(context, rules, step);
  const parties = records.flatMap((record) => [...partiesOn(record)]);
  if (noticeDays > 0 || parties.includes(party)) return;
  if (isPublicRegister(rules) && (parties.some(isByName) || (await takesUnconfirmedRight(context, application))))
    return;
  const message = "Only someone with a right in the record can object to this change. Write to the registrar instead.";
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

async function takesUnconfirmedRight(context: ReadContext, application: RegisterApplication): Promise<boolean> {
  const { rules } = context.ruleBook.current(application.register);
  const input = await createEvaluator(context, rules).buildDecisionInput(
    application.step,
    toApprovalInput(application),
  );
  return (await findTaking(context, input))?.isConfirmed === false;
}

async function findObjection(
  { reader }: ReadContext,
  { register, number }: RegisterApplication,
  party: RegisterParty,
): Promise<Objection | undefined> {
  return (await reader.listObjections(register, number)).find(
    (objection) => objection.party === party && objection.settled === undefined,
  );
}
