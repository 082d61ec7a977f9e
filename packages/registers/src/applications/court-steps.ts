/**
 * Applies a court's decisions in its own register to the records of other registers: a title named by an order is
 * frozen, and unfrozen when the order is set aside. Both steps enter the log together, so neither exists without the
 * other.
 */

import { AttestryError } from "@attestry/core";
import { orderSteps } from "@attestry/core/internal/register";
import {
  type Approval,
  changeHash,
  commitStep,
  decide,
  encodeRegisteredStep,
  encodeStep,
  findOrderedStep,
  freezesBy,
  frozenBy,
  isAboutFreeze,
  isForOthers,
  isPublicRegister,
  type OrderedStep,
  partyOf,
  type RecordState,
  type Step,
  signApproval,
  writeApproval,
} from "@attestry/core/register";
import {
  type ApplicationStatus,
  createApplication,
  type ReasonCode,
  type RegisterApplication,
  stepHashOf,
} from "../store/state/application-state.ts";
import type { NewStep } from "../store/state/draft-changes.ts";
import { type ReadContext, requireRecord, type WriteLock } from "../store/state/register-context.ts";
import { createEvaluator } from "./evaluator.ts";

/** A step of the court's register that is about to be registered. */
export interface CourtStep {
  readonly application: RegisterApplication;
  readonly approvals: readonly Approval[];
  /** The order's record after the step. */
  readonly recordAfter: RecordState;
}

/** The effect of a court's step on one record of another register. */
export interface CourtEffect {
  readonly register: string;
  readonly number: string;
  /** To be registered with the court's step; undefined when the rules do not allow it, or not yet. */
  readonly newStep: NewStep | undefined;
  /** Describes the effect to the person who signed the order. */
  readonly message: string;
}

/** Refuses an order on a record that cannot be frozen, before anybody signs it. @throws NOT_FOUND, MALFORMED_STEP */
export async function checkFreezable(context: ReadContext, step: Step): Promise<void> {
  const isCourt = context.ruleBook.registers.some(
    (register) => context.ruleBook.current(register).rules.ordersFrom === step.register,
  );
  if (!isCourt || !isForOthers(step)) return;
  for (const change of step.change) {
    if (change.verb !== "link" || change.kind !== "freeze") continue;
    const [frozenRecord] = frozenBy([change]);
    if (frozenRecord === undefined)
      throw new AttestryError("MALFORMED_STEP", 'Write what the order freezes as REGISTER/NUMBER, like "land/4711".');
    const { register, number } = frozenRecord;
    const { rules } = context.ruleBook.current(register);
    if (rules.ordersFrom !== step.register)
      throw new AttestryError(
        "MALFORMED_STEP",
        `${register} takes its orders from the register "${rules.ordersFrom}".`,
      );
    if (rules.steps["freeze"] === undefined)
      throw new AttestryError(
        "MALFORMED_STEP",
        `${register} ${number} cannot be frozen: its register has no freeze step.`,
      );
    if (!isPublicRegister(rules)) continue; // an error would tell any applicant whether the record exists
    const record = await requireRecord(context, register, number);
    if (rules.steps["freeze"].from.includes(record.state)) continue;
    throw new AttestryError("MALFORMED_STEP", `${register} ${number} cannot be frozen: it is ${record.state}.`);
  }
}

/** Applies a court's step to the records that its order names. The transaction must lock all registers. */
export async function applyCourtStep(tx: WriteLock, courtStep: CourtStep): Promise<CourtEffect[]> {
  const { step } = courtStep.application;
  const effects: CourtEffect[] = [];
  if (!isForOthers(step)) return effects;
  for (const { register, number } of frozenBy(courtStep.recordAfter.links)) {
    if (!tx.ruleBook.registers.includes(register) || tx.ruleBook.current(register).rules.ordersFrom !== step.register)
      continue;
    const record = await tx.reader.readRecord(register, number);
    const orderedStep = record && findOrderedStep(step, record, step.register);
    if (record === undefined) continue;
    if (orderedStep !== undefined) effects.push(await applyOrderedStep(tx, courtStep, record, orderedStep));
    else if (courtStep.recordAfter.state === "ended")
      effects.push(...(await refuseFreezes(tx, courtStep.recordAfter, record)));
    else if (step.name === orderSteps.reinstate) effects.push(await keepFreeze(tx, courtStep.recordAfter, record));
  }
  return effects;
}

/**
 * A reinstated order keeps a freeze whose release still waits. A released record may have been sold meanwhile, so it is
 * frozen again only if the court names it again.
 */
async function keepFreeze(tx: WriteLock, order: RecordState, record: RecordState): Promise<CourtEffect> {
  const { register, number } = record;
  const isFrozen = freezesBy(order, record).length > 0;
  const releases = isFrozen ? await listFreezeApplications(tx, order, record) : [];
  await refuseUnsent(tx, releases, "WITHDRAWN", `The order ${order.number} was reinstated.`);
  const sentRelease = releases.find(isSent);
  let result = isFrozen ? "stays frozen." : "is not frozen. To freeze it again, name it in an amendment of the order.";
  if (sentRelease !== undefined)
    result = `will be released: ${describeSent(sentRelease)} Once it is registered, name the record in an amendment of the order to freeze it again.`;
  return { register, number, newStep: undefined, message: `${register} ${number} ${result}` };
}

/** The ledger may have such a step already. If it were refused or replaced here, the record would differ there for good. */
function isSent({ state }: RegisterApplication): boolean {
  return state === "submitted";
}

async function refuseUnsent(tx: WriteLock, pending: RegisterApplication[], code: ReasonCode, message: string) {
  for (const application of pending)
    if (!isSent(application)) await tx.putApplication(application, { state: "refused", code, message });
}

function describeSent({ number }: RegisterApplication): string {
  return `application ${number} was sent to the ledger, and cannot be taken back.`;
}

/** The pending applications that would set up the order's freeze on the record, or end it. */
async function listFreezeApplications(
  { reader }: ReadContext,
  order: RecordState,
  record: RecordState,
): Promise<RegisterApplication[]> {
  const waiting = await reader.listWaiting(record.register, [record.number]);
  return waiting.filter(({ step }) => isAboutFreeze(step.change, order, record));
}

/** Refuses the pending applications that would freeze the record under an order that has ended. */
async function refuseFreezes(tx: WriteLock, order: RecordState, record: RecordState): Promise<CourtEffect[]> {
  const { register, number } = record;
  const waiting = await listFreezeApplications(tx, order, record);
  await refuseUnsent(tx, waiting, "ORDER_ENDED", `The order ${order.number} has ended.`);
  return waiting.map((application) => {
    const result = isSent(application)
      ? `will be frozen: ${describeSent(application)} Once it is registered, release the record with attestry register order.`
      : "was never frozen.";
    return { register, number, newStep: undefined, message: `${register} ${number} ${result}` };
  });
}

async function applyOrderedStep(
  tx: WriteLock,
  courtStep: CourtStep,
  { register, number, version }: RecordState,
  { name, change, order }: OrderedStep,
): Promise<CourtEffect> {
  const { issuer, notaryParty } = tx;
  const { rules } = await tx.beginRegister(register);
  const evaluator = createEvaluator(tx, rules);
  const title = `${register} ${number}`;
  const resultLabel = name === "freeze" ? "frozen" : "free again";
  const existing = await findExistingApplication(tx, register, number, change);
  if (existing !== undefined && isSent(existing)) {
    const message = `${title} is not ${resultLabel} yet: application ${existing.number} waits for the ledger.`;
    return { register, number, newStep: undefined, message };
  }
  const at = existing?.step.at ?? { number: await tx.nextApplicationNumber(register), time: tx.now() };
  const instruments = [stepHashOf(courtStep.application), ...courtStep.application.step.instruments.slice(0, 255)];
  const draft = {
    register,
    rules: rules.hash,
    record: number,
    version,
    name,
    change,
    instruments,
    applicant: notaryParty,
    at,
  };
  const step = commitStep(await evaluator.buildDecisionInput(draft, []));
  const bytes = encodeStep(step);
  const application = {
    ...createApplication(step, bytes),
    ...(existing && { time: existing.time, notes: existing.notes }),
  };
  const approval = await signApproval(stepHashOf(application), issuer.signer);
  const input = await evaluator.buildDecisionInput(step, [notaryParty]);
  const approvedOrder = {
    order,
    approvals: courtStep.approvals.map(({ key }) => partyOf(key)),
    state: "in force" as const,
  };
  const decision = decide({ ...input, orders: [...(input.orders ?? []), approvedOrder] });
  const isRefused = decision.decision === "refuse";
  const status: ApplicationStatus =
    decision.decision === "register"
      ? { state: "waiting", code: "ALLOWED", message: "" }
      : { state: isRefused ? "refused" : "waiting", code: decision.reason, message: decision.message };
  const stored = await tx.putApplication({ ...application, approvals: [writeApproval(approval)] }, status);
  if (decision.decision !== "register") {
    const explanation = isRefused
      ? decision.message
      : `application ${at.number} waits for a court of that register to sign it.`;
    return { register, number, newStep: undefined, message: `${title} is not ${resultLabel} yet: ${explanation}` };
  }
  const orders = [{ order, approvals: courtStep.approvals, by: courtStep.application.bytes }];
  const body = encodeRegisteredStep({ step: bytes, approvals: [approval], orders, entered: input.now });
  const newStep: NewStep = { register, number: at.number, body, recordsAfter: [decision.record], application: stored };
  return { register, number, newStep, message: `${title} is ${resultLabel}.` };
}

/** Finds the notary's pending application for this change, such as one left by a crash, so that it can be reused. */
async function findExistingApplication(
  { reader, notaryParty }: ReadContext,
  register: string,
  record: string,
  change: Step["change"],
): Promise<RegisterApplication | undefined> {
  const expectedHash = changeHash(change);
  const waiting = await reader.listWaiting(register, [record]);
  const matches = waiting.filter(
    ({ step }) => step.applicant === notaryParty && changeHash(step.change) === expectedHash,
  );
  return matches.find(isSent) ?? matches[0];
}
