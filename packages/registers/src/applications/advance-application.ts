/**
 * Decides an application by the rules, and acts on the decision: the application waits, is refused, goes to the ledger,
 * or is registered.
 */
import { parseStepMeaning } from "@attestry/core/internal/register";
import {
  type Decision,
  type DecisionInput,
  encodeRegisteredStep,
  type Hash,
  isByName,
  nameFieldOf,
  type RegisterParty,
  type Rules,
  readApproval,
  recordsOf,
  type Step,
  signApproval,
  type WrittenApproval,
  writeApproval,
} from "@attestry/core/register";
import { alwaysAwaited, inChunks } from "@attestry/platform/internal/system";
import type { AcceptedStep, LedgerStepRequest } from "../ledger/register-ledgers.ts";
import { findLastingPapers } from "../records/lasting-papers.ts";
import { findOutdatedCopies } from "../records/outdated-copies.ts";
import type { EncryptedSecret } from "../store/register-store.ts";
import {
  type ApplicationStatus,
  isDecided,
  isPending,
  type RegisterApplication,
  stepHashOf,
  transition,
} from "../store/state/application-state.ts";
import { lockKeysOf, type ReadContext, type RegisterContext, type WriteLock } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { toApprovalInput } from "./approvals.ts";
import { describeComparisons, findBrokenComparisons } from "./compare-dates.ts";
import { awaitingClockStatus, decideOnConfirmedTime } from "./confirmed-time.ts";
import { applyCourtStep } from "./court-steps.ts";
import { decideTogether, maxPageSize, valuesOf } from "./decide-together.ts";
import { createEvaluator, isUnsigned } from "./evaluator.ts";
import { findSupportingOrders } from "./orders-in-force.ts";
import { keepInQueue, reviseIfOvertaken } from "./overtaken.ts";
import { withoutRemovedSigners } from "./removed-signers.ts";
import { holdIfUnlisted } from "./stranger-applications.ts";
import { redoesWholeImport } from "./takings/whole-import.ts";

/** An application after an operation on it. */
export interface ApplicationOutcome {
  readonly application: RegisterApplication;
  /** Why the application waits or is refused, if the rules have just decided that. */
  readonly decision?: Decision;
  /** See `CommittedStep.buildsOn`. Set only for an application that has just arrived. */
  readonly buildsOn?: string;
}

/**
 * Re-evaluates pending applications, of the register or of some records: time limits expire, and earlier applications
 * may have been decided.
 */
export async function reevaluatePending(tx: WriteLock, register: string, records?: readonly string[]): Promise<void> {
  checkLocksAll(tx);
  const waiting =
    records === undefined
      ? tx.reader.findWaiting(register).then(({ knownItems }) => knownItems)
      : tx.reader.listWaiting(register, records);
  const numbers = (await waiting.catch(skipMismatch([]))).map(({ number }) => number);
  await reevaluateInOrder(tx, register, numbers);

  for (const number of records === undefined ? [] : numbers) {
    const application = await tx.reader.readApplication(register, number).catch(skipMismatch(undefined));
    if (application && (await completesRedo(tx, application))) return reevaluatePending(tx, register);
  }
}

/** Whether the application has gone through as a part of an import's redo. The import's other titles must then follow. */
export async function completesRedo(tx: WriteLock, { register, state, step }: RegisterApplication): Promise<boolean> {
  const isApproved = state === "registered" || state === "submitted";
  return isApproved && (await redoesWholeImport(tx, tx.ruleBook.current(register).rules, step));
}

/** Re-evaluates those of the applications that are still pending. The transaction must lock all registers. */
export async function reevaluateInOrder(tx: WriteLock, register: string, numbers: readonly number[]): Promise<void> {
  const readPending = async (number: number): Promise<RegisterApplication | undefined> => {
    const application = await tx.reader.readApplication(register, number);
    return application && isPending(application) ? application : undefined;
  };
  // Deciding an earlier application may have changed this one.
  const reevaluate = async ({ number }: RegisterApplication): Promise<unknown> => {
    const application = await readPending(number);
    return application && advanceApplication(tx, application);
  };

  for await (const page of inChunks(numbers, maxPageSize, alwaysAwaited)) {
    const read = await Array.fromAsync(page, (number) => readPending(number).catch(skipMismatch(undefined)));
    const pending = read.filter((application) => application !== undefined);
    valuesOf(await decideTogether(tx, pending, (one) => reevaluate(one).catch(skipMismatch(undefined))));
  }
}

/**
 * Throws unless the transaction locks all registers. That is needed because an application that waits on one record may
 * also touch other records, which another transaction could be changing.
 */
function checkLocksAll({ locksAllRegisters }: WriteLock): void {
  if (!locksAllRegisters) throw new TypeError("this needs a transaction that locks all registers");
}

/** Re-evaluates the applications that may have been waiting for this step to be decided. */
export async function reevaluateAfter(tx: WriteLock, step: Step): Promise<void> {
  await reevaluatePending(tx, step.register, claimsNewParcels(step) ? undefined : recordsOf(step));
}

/**
 * Whether the step goes to a ledger and locks all registers, as a step that opens a title does. Applications on other
 * records may have been waiting for such a step, because they claim the same land.
 */
const claimsNewParcels = (step: Step): boolean => step.ledger !== undefined && lockKeysOf(step) === undefined;

/**
 * Re-evaluates the applications that waited for this step, after a transaction that locked only the step's records. It
 * starts a new transaction, because the waiting applications may touch other records too.
 */
export async function reevaluateWaiting(context: RegisterContext, step: Step): Promise<void> {
  const waiting = await context.reader.listWaiting(step.register, recordsOf(step)).catch(skipMismatch([]));
  if (claimsNewParcels(step) || waiting.length > 0) await context.transact((tx) => reevaluateAfter(tx, step));
}

/** Evaluates the application now and acts on the result. The transaction must lock all registers. */
export async function advanceApplication(tx: WriteLock, application: RegisterApplication): Promise<ApplicationOutcome> {
  checkLocksAll(tx);
  const outcome = await advanceInIsolation(tx, application);
  if (isDecided(outcome.application)) await reevaluateAfter(tx, application.step);
  return outcome;
}

/**
 * Evaluates the application and acts on the result, without re-evaluating the applications that waited for it. So the
 * transaction need lock only the application's own records.
 */
export async function advanceInIsolation(tx: WriteLock, application: RegisterApplication): Promise<ApplicationOutcome> {
  const { rules } = tx.ruleBook.current(application.register);
  if (application.state === "submitted") {
    const status = await tx.ledgers.submit(toLedgerRequest(tx, rules, application));
    if (status === "underway") return { application };
    if (status !== "void") return registerStep(tx, rules, application, status);
  }
  return decideAndAct(tx, rules, application);
}

async function decideAndAct(
  tx: WriteLock,
  rules: Rules,
  application: RegisterApplication,
): Promise<ApplicationOutcome> {
  const { register, number, step } = application;
  const enteredAt = tx.now();
  const { approvals, decision: decisionByClock } = await evaluateWithNotary(tx, rules, application, enteredAt);
  const decideAt = async (time: number): Promise<Decision> =>
    (await evaluateWithNotary(tx, rules, application, time)).decision;
  const ruling = await decideOnConfirmedTime(tx, step, decisionByClock, decideAt);
  if (ruling === undefined) return { application: await tx.putApplication(application, awaitingClockStatus) };

  const revised = await reviseIfOvertaken(tx, rules, application, ruling);
  if (revised !== undefined) return decideAndAct(tx, rules, await withNotaryAsApplicant(tx, revised));

  const decision = await keepInQueue(tx, rules, application, ruling);
  if (decision.decision !== "register") {
    // A damaged record hides its parties, which could cause a wrong refusal. So the records are read before refusing:
    // if one is damaged this throws, and the application keeps its priority.
    if (isPending(application) && decision.decision === "refuse")
      await tx.reader.readRecords(register, recordsOf(step));
    const heldApplication = await holdIfUnlisted(tx, application, statusOf(decision), decision);
    if (heldApplication !== undefined)
      return { application: heldApplication, ...(isDecided(heldApplication) && { decision }) };
    if (decision.decision === "wait") tx.ledgers.announceNotice(rules, step);
    return { application: await tx.putApplication(application, statusOf(decision)), decision };
  }

  const { refusals } = await findBrokenComparisons(tx, rules, { step });
  if (refusals.length > 0) {
    const message = describeComparisons(refusals).en;
    return { application: await tx.putApplication(application, { state: "refused", code: "DATES", message }) };
  }
  const approved = { ...application, approvals: await withoutRemovedSigners(tx, step, approvals) };
  if (step.ledger === undefined)
    return registerStep(tx, rules, approved, { decision, approvals: approved.approvals.map(readApproval), enteredAt });
  const message = describeSubmission(await createEvaluator(tx, rules).findSubmitted(step));
  const submitted = await tx.putApplication(approved, { state: "submitted", code: "ALLOWED", message });
  tx.ledgers.wake(register, number); // nothing is sent before the approvals are stored
  return { application: submitted };
}

/** The notary signs its own application again. Those who decide it must still review it. */
async function withNotaryAsApplicant(context: ReadContext, revised: RegisterApplication): Promise<RegisterApplication> {
  if (revised.step.applicant !== context.notaryParty) return revised;
  return { ...revised, approvals: [await approveAsNotary(context, revised)] };
}

/** @param earlierNumber an application that an urgent step has not waited for */
function describeSubmission(earlierNumber: number | undefined): string {
  const message = "The ledger has not taken the step yet.";
  if (earlierNumber === undefined) return message;
  return `${message} Application ${earlierNumber} on the same record was sent first. If that changes a right, this application must be approved again.`;
}

function statusOf(decision: Exclude<Decision, { decision: "register" }>): ApplicationStatus {
  let state: "waiting" | "received" | "refused" = "refused";
  if (decision.decision === "wait") state = "waiting";
  else if (isUnsigned(decision)) state = "received";
  return { state, code: decision.reason, message: decision.message };
}

/** Registers the step in the log, with any steps that a court's step entails. */
async function registerStep(
  tx: WriteLock,
  rules: Rules,
  application: RegisterApplication,
  accepted: AcceptedStep,
): Promise<ApplicationOutcome> {
  const { register, number, step, bytes } = application;
  const { decision, approvals, enteredAt } = accepted;
  const updatedRecords = [decision.record, ...decision.others];
  const body = encodeRegisteredStep({
    step: bytes,
    approvals,
    orders: await findSupportingOrders({ ...tx, now: () => enteredAt }, step),
    entered: enteredAt,
  });
  const voiding = await findOutdatedCopies(tx, application, decision.record);
  const lastingPapers = await findLastingPapers(tx, decision.record, parseStepMeaning(step).mistake);
  const courtEffects = await applyCourtStep(tx, { application, approvals, recordAfter: decision.record });
  const steps = [
    { register, number, body, recordsAfter: updatedRecords, application, voiding, lastingPapers },
    ...courtEffects.flatMap(({ newStep }) => newStep ?? []),
  ];
  const names = await findNamesToTransfer(tx, rules, step);
  await tx.withNamesLocked([...names.keys()], async () => tx.registerSteps(steps, await encryptNames(tx, names)));
  for (const effect of courtEffects) await reevaluatePending(tx, effect.register, [effect.number]);
  const effects = courtEffects.map((effect) => effect.message).join(" ");
  return { application: transition(application, { state: "registered", code: "ALLOWED", message: effects }) };
}

/**
 * Call this when the ledger has newer rules than the register, before they take effect here. It registers the steps
 * that the ledger accepted under the old rules. All other submitted steps go back to waiting, to be decided under the
 * new rules.
 * @returns the numbers of those that wait again
 */
export async function resolveSubmitted(tx: WriteLock, register: string): Promise<number[]> {
  const recalledNumbers: number[] = [];
  const { rules } = tx.ruleBook.current(register);
  const message = "The rules of the register have changed.";
  for (const { number } of (await tx.reader.findWaiting(register, true)).knownItems) {
    const application = await tx.reader.readApplication(register, number);
    if (application?.state !== "submitted") continue;
    const ledgerResult = await tx.ledgers.resolveUnderOldRules(toLedgerRequest(tx, rules, application));
    if (ledgerResult !== "void") await registerStep(tx, rules, application, ledgerResult);
    else {
      await tx.putApplication(application, { state: "waiting", code: "RULES_CHANGED", message });
      recalledNumbers.push(number);
    }
  }
  return recalledNumbers;
}

interface Evaluation {
  readonly approvals: readonly WrittenApproval[];
  readonly decision: Decision;
}

/** Evaluates the application. The notary adds its own approval if that is the only one missing. */
async function evaluateWithNotary(
  context: ReadContext,
  rules: Rules,
  application: RegisterApplication,
  enteredAt: number,
): Promise<Evaluation> {
  const { step, approvals } = application;
  const approvalInput = toApprovalInput(application);
  const evaluator = createEvaluator({ ...context, now: () => enteredAt }, rules);
  const decision = await evaluator.evaluate(step, approvalInput);
  const needsNotary = decision.decision === "wait" && decision.missing.some(({ as }) => as === "keeper");
  if (!needsNotary) return { approvals, decision };
  const decisionWithNotary = await evaluator.evaluate(step, {
    ...approvalInput,
    approvals: [...approvalInput.approvals, context.notaryParty],
  });
  if (decisionWithNotary.decision !== "register") return { approvals, decision };
  return { approvals: [...approvals, await approveAsNotary(context, application)], decision: decisionWithNotary };
}

function toLedgerRequest(context: ReadContext, rules: Rules, application: RegisterApplication): LedgerStepRequest {
  const { number, step, bytes, approvals } = application;
  const buildInput = (now: number): Promise<DecisionInput> =>
    createEvaluator({ ...context, now: () => now }, rules).buildDecisionInput(step, toApprovalInput(application), true);
  return { applicationNumber: number, step, bytes, approvals: approvals.map(readApproval), buildInput };
}

export async function approveAsNotary(
  { issuer }: ReadContext,
  application: RegisterApplication,
): Promise<WrittenApproval> {
  return writeApproval(await signApproval(stepHashOf(application), issuer.signer));
}

/** When holders who were known only by name are identified by keys, returns their names by those keys. */
async function findNamesToTransfer(
  context: ReadContext,
  rules: Rules,
  step: Step,
): Promise<Map<RegisterParty, string>> {
  const { register, name, change } = step;
  if (rules.steps[name]?.replaces !== true) return new Map();
  const secrets = await context.loadSecrets();
  const moves = change.filter((operation) => operation.verb === "move");
  // The records are passed to `secrets.decryptAll`, so that it throws if a name was deleted from storage. Otherwise the
  // step would be registered without the name, and the loss would go unnoticed.
  const records = await context.reader.readRecords(register, recordsOf(step));
  const hashesOf = (party: RegisterParty): Hash[] => [
    ...records.flatMap(({ fields }) => fields.find((field) => field.name === nameFieldOf(party))?.digest ?? []),
    party,
  ];
  const findOpening = await secrets.decryptAll(
    moves.flatMap(({ from }) => hashesOf(from.party)),
    undefined,
    records,
  );
  const names = moves.flatMap(({ from, to }) => {
    // The name of a party without a key is in a field if it was corrected.
    const hash = isByName(from.party) ? hashesOf(from.party)[0] : from.party;
    const holderName = findOpening(hash ?? from.party)?.value;
    return holderName === undefined ? [] : [[to.party, holderName] as const];
  });
  return new Map(names);
}

/** A key that already has a name keeps it. */
function encryptNames(context: ReadContext, names: ReadonlyMap<RegisterParty, string>): Promise<EncryptedSecret[]> {
  return Promise.all(
    [...names].map(async ([party, name]) => (await context.loadSecrets()).encryptPartyName(party, name)),
  );
}
