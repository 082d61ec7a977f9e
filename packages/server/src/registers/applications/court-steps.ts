/**
 * Applies a court's decisions in its own register to the records of other registers: a title named by an order is
 * frozen, and unfrozen when the order is set aside. Both steps enter the log together, so neither exists without the
 * other.
 */

import { AttestryError } from "@attestry/core";
import {
  type Approval,
  changeHash,
  commitStep,
  decide,
  encodeRegisteredStep,
  encodeStep,
  frozenBy,
  isAboutFreeze,
  isForOthers,
  isPublicRegister,
  type OrderedStep,
  orderedBy,
  partyOf,
  type RecordState,
  type Step,
  signApproval,
  writeApproval,
} from "@attestry/core/register";
import { type Application, createApplication, hashOf, type Status } from "../state/application.ts";
import type { NewStep } from "../state/changes.ts";
import { noRecord, type ReadContext, type Transaction } from "../state/context.ts";
import { createEvaluator } from "./evaluator.ts";

/** A step of the court's register that is about to be registered. */
export interface CourtStep {
  readonly application: Application;
  readonly approvals: readonly Approval[];
  /** The order's record after the step. */
  readonly after: RecordState;
}

/** The effect of a court's step on one record of another register. */
export interface Followed {
  readonly register: string;
  readonly number: string;
  /** To be registered with the court's step; undefined when the rules do not allow it, or not yet. */
  readonly event: NewStep | undefined;
  /** Describes the effect to the person who signed the order. */
  readonly message: string;
}

/** Refuses an order on a record that cannot be frozen, before anybody signs it. @throws NOT_FOUND, MALFORMED_STEP */
export async function checkFreezable({ reader, rules: book }: ReadContext, step: Step): Promise<void> {
  const isCourt = book.registers.some((one) => book.current(one).rules.ordersFrom === step.register);
  if (!isCourt || !isForOthers(step)) return;
  for (const change of step.change) {
    if (change.verb !== "link" || change.kind !== "freeze") continue;
    const [named] = frozenBy([change]);
    if (named === undefined)
      throw new AttestryError("MALFORMED_STEP", 'Write what the order freezes as REGISTER/NUMBER, like "land/4711".');
    const { register, number } = named;
    const { rules } = book.current(register);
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
    const record = await reader.readRecord(register, number);
    if (record === undefined) throw noRecord(register, number);
    if (rules.steps["freeze"].from.includes(record.state)) continue;
    throw new AttestryError("MALFORMED_STEP", `${register} ${number} cannot be frozen: it is ${record.state}.`);
  }
}

/** Applies a court's step to the records that its order names. The transaction must lock all registers. */
export async function followCourt(tx: Transaction, court: CourtStep): Promise<Followed[]> {
  const { step } = court.application;
  const followed: Followed[] = [];
  if (!isForOthers(step)) return followed;
  for (const { register, number } of frozenBy(court.after.links)) {
    if (!tx.rules.registers.includes(register) || tx.rules.current(register).rules.ordersFrom !== step.register)
      continue;
    const record = await tx.reader.readRecord(register, number);
    const wanted = record && orderedBy(step, record, step.register);
    if (record === undefined) continue;
    if (wanted !== undefined) followed.push(await follow(tx, court, record, wanted));
    else if (court.after.state === "ended") followed.push(...(await refuseFreezes(tx, court.after, record)));
  }
  return followed;
}

/** Refuses the pending applications that would freeze the record under an order that has ended. */
async function refuseFreezes(tx: Transaction, order: RecordState, record: RecordState): Promise<Followed[]> {
  const { register, number } = record;
  const waiting = (await tx.reader.listWaiting(register, [number])).filter(({ step }) =>
    isAboutFreeze(step.change, order, record),
  );
  for (const one of waiting)
    await tx.putApplication(one, {
      state: "refused",
      code: "ORDER_ENDED",
      message: `The order ${order.number} has ended.`,
    });
  return waiting.map(() => ({
    register,
    number,
    event: undefined,
    message: `${register} ${number} was never frozen.`,
  }));
}

async function follow(
  tx: Transaction,
  court: CourtStep,
  { register, number, version }: RecordState,
  { name, change, order }: OrderedStep,
): Promise<Followed> {
  const { issuer, notaryParty } = tx;
  const { rules } = await tx.beginRegister(register);
  const evaluator = createEvaluator(tx, rules);
  const made = await findMade(tx, register, number, change);
  const at = made ?? { number: await tx.nextNumber(register), time: tx.now() };
  const instruments = [hashOf(court.application), ...court.application.step.instruments.slice(0, 255)];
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
  const step = commitStep(await evaluator.question(draft, []));
  const bytes = encodeStep(step);
  const application = createApplication(step, bytes);
  const approval = await signApproval(hashOf(application), issuer.signer);
  const question = await evaluator.question(step, [notaryParty]);
  const sealed = { order, approvals: court.approvals.map(({ key }) => partyOf(key)), state: "in force" as const };
  const decision = decide({ ...question, orders: [...(question.orders ?? []), sealed] });
  const isOver = decision.decision === "refuse";
  const status: Status =
    decision.decision === "register"
      ? { state: "waiting", code: "ALLOWED", message: "" }
      : { state: isOver ? "refused" : "waiting", code: decision.reason, message: decision.message };
  const stored = await tx.putApplication({ ...application, approvals: [writeApproval(approval)] }, status);
  const title = `${register} ${number}`;
  const done = name === "freeze" ? "frozen" : "free again";
  if (decision.decision !== "register") {
    const next = isOver ? decision.message : `application ${at.number} waits for a court of that register to sign it.`;
    return { register, number, event: undefined, message: `${title} is not ${done} yet: ${next}` };
  }
  const orders = [{ order, approvals: court.approvals, by: court.application.bytes }];
  const body = encodeRegisteredStep({ step: bytes, approvals: [approval], orders, entered: question.now });
  const event: NewStep = { register, number: at.number, body, after: [decision.record], application: stored };
  return { register, number, event, message: `${title} is ${done}.` };
}

/** Finds the notary's pending application for this change, left by a crash, so that it can be reused. */
async function findMade(
  { reader, notaryParty }: ReadContext,
  register: string,
  record: string,
  change: Step["change"],
): Promise<Step["at"] | undefined> {
  const wanted = changeHash(change);
  const steps = (await reader.listWaiting(register, [record])).map((one) => one.step);
  return steps.find((one) => one.applicant === notaryParty && changeHash(one.change) === wanted)?.at;
}
