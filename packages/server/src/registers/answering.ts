/**
 * What those concerned say of an application besides approving it: an objection, a refusal, or that they take back what they asked for.
 * Each signs it with their own key.
 */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import {
  type AnswerKind,
  answerHash,
  checkApprovals,
  isByName,
  type Party,
  parseStep,
  partiesOf as partiesOn,
  partyOf,
  readApproval,
  recordsOf,
} from "@attestry/core/register";
import { canApprove } from "./application-state.ts";
import { end, findOpen } from "./applications.ts";
import type { RegisterContext } from "./context.ts";
import { createDecider } from "./decider.ts";
import { partiesOf } from "./kept-approval.ts";
import { settle } from "./settling.ts";
import type { Application, KeptApproval, Objection } from "./store.ts";

export interface SignedAnswer {
  readonly reason: string;
  readonly signed: KeptApproval;
}

/** Objections to one application. */
const maxObjections = 64;

/**
 * The application then waits until the objection is taken back, set aside by a registrar, or overruled by a court.
 * @throws VERIFY_SIGNATURE, MALFORMED_STEP, NOT_FOUND, CONFLICT_EXISTS when it was decided before, POLICY_FORBIDDEN for who has no part in it
 */
export function object(
  context: RegisterContext,
  register: string,
  number: number,
  answer: SignedAnswer,
): Promise<ApplicationState> {
  return context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    const party = await checkAnswer(context, application, "objection", answer);
    await checkMayObject(context, application, party);
    const { store, now } = context;
    const others = (await store.listObjections(register, number)).filter((one) => one.party !== party);
    if (others.length >= maxObjections)
      throw new AttestryError("POLICY_TOO_LARGE", `An application takes ${maxObjections} objections at most.`);
    const { reason, signed } = answer;
    await store.putObjection({ register, application: number, party, reason, time: now(), signed, settled: undefined });
    return settle(context, application);
  });
}

/**
 * Somebody whose approval is asked for refuses it: nothing more comes of the application.
 * @throws as `object`
 */
export function refuseAsParty(
  context: RegisterContext,
  register: string,
  number: number,
  answer: SignedAnswer,
): Promise<ApplicationState> {
  return context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    const party = await checkAnswer(context, application, "refusal", answer);
    const { rules } = context.rules.current(register);
    const decision = await createDecider(context, rules).ask(
      parseStep(application.step),
      partiesOf(application.approvals),
    );
    if (decision.decision !== "wait" || !canApprove(party, decision.missing, rules))
      throw new AttestryError("POLICY_FORBIDDEN", "Only who is asked to approve the application can refuse it.");
    return end(context, application, answer.reason);
  });
}

/** The applicant takes the application back, or somebody their objection to it. @throws as `object` */
export function withdraw(
  context: RegisterContext,
  register: string,
  number: number,
  answer: SignedAnswer,
): Promise<ApplicationState> {
  return context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    const party = await checkAnswer(context, application, "withdrawal", answer);
    if (party === parseStep(application.step).applicant)
      return end(context, application, `The applicant has withdrawn it: ${answer.reason}`);
    if (await settleObjection(context, application, party, answer.reason)) return settle(context, application);
    throw new AttestryError("POLICY_FORBIDDEN", "Only the applicant can withdraw an application.");
  });
}

/**
 * A registrar finds that an objection is groundless, or settled.
 * @param announce told before it is done, which it is only when that resolves @throws NOT_FOUND, CONFLICT_EXISTS
 */
export function setAside(
  context: RegisterContext,
  register: string,
  number: number,
  {
    party,
    reason,
    announce,
  }: { readonly party: Party; readonly reason: string; readonly announce: () => Promise<void> },
): Promise<ApplicationState> {
  return context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    if ((await findObjection(context, application, party)) === undefined)
      throw new AttestryError("NOT_FOUND", `Nobody with that key objects to application ${number}.`);
    await announce();
    await settleObjection(context, application, party, reason);
    return settle(context, application);
  });
}

/** Who has signed the answer. */
async function checkAnswer(
  { rules }: RegisterContext,
  { register, step }: Application,
  kind: AnswerKind,
  { reason, signed }: SignedAnswer,
): Promise<Party> {
  const approval = readApproval(signed);
  const hash = answerHash({ kind, about: encodeHex(sha256(step)), reason });
  await checkApprovals(hash, [approval], rules.current(register).rules.page);
  return partyOf(approval.key);
}

/**
 * Whoever has a right in the record, and anybody while a notice runs. Where a holder is known by name alone, nobody can show by a key that
 * they are that holder, so anybody may.
 */
async function checkMayObject(
  { store, rules }: RegisterContext,
  { register, step: bytes }: Application,
  party: Party,
): Promise<void> {
  const step = parseStep(bytes);
  const { notice = 0 } = rules.current(register).rules.steps[step.name] ?? {};
  const records = await store.readRecords(register, recordsOf(step));
  const parties = records.flatMap((record) => [...partiesOn(record)]);
  if (notice > 0 || parties.includes(party) || parties.some(isByName)) return;
  const message = "Only somebody with a right in the record can object to this step. Write to the registrar instead.";
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

async function findObjection(
  { store }: RegisterContext,
  { register, number }: Application,
  party: Party,
): Promise<Objection | undefined> {
  return (await store.listObjections(register, number)).find((one) => one.party === party && one.settled === undefined);
}

async function settleObjection(
  context: RegisterContext,
  application: Application,
  party: Party,
  reason: string,
): Promise<boolean> {
  const objection = await findObjection(context, application, party);
  if (objection === undefined) return false;
  await context.store.putObjection({ ...objection, settled: reason });
  return true;
}
