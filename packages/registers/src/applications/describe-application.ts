/**
 * An application's status, for people and programs: what it requests, what it is waiting for, and what an officer
 * should check.
 */
import { encodeBase64Url } from "@attestry/core";
import type { ApplicationState, ApplicationSummary } from "@attestry/core/client";
import { parseStepMeaning, withoutInterestedOfficials } from "@attestry/core/internal/register";
import {
  type Decision,
  findVacancies,
  type Missing,
  type RegisterParty,
  type Rules,
  recordsOf,
  type Step,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { isDecided, isPending, type RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { ApplicationOutcome } from "./advance-application.ts";
import { findApplicationWarnings, findDuplicates, type WarningCode } from "./application-warnings.ts";
import { signersOf, toApprovalInput } from "./approvals.ts";
import { awaitingClockStatus, decideOnConfirmedTime } from "./confirmed-time.ts";
import { createEvaluator } from "./evaluator.ts";
import { describeReapproval, keepInQueue } from "./overtaken.ts";
import { answersOf } from "./questions.ts";

/** The fields of an application's status that do not depend on the current time. */
function toApplicationState(application: RegisterApplication): ApplicationState {
  const { number, record, time, state, message, step, bytes, approvals } = application;
  const set = parseStepMeaning(step).mistake?.set;
  return {
    application: number,
    record,
    name: step.name,
    state: state === "submitted" ? "waiting" : state,
    message,
    lodgedAt: toIsoTime(time),
    step: encodeBase64Url(bytes),
    ...(set !== undefined && { set }),
    ...(state === "received" && signersOf(approvals).includes(step.applicant) && { signedByApplicant: true }),
    ...answersOf(application),
    ...(isPending(application) && describeReapproval(application)),
  };
}

export function describeOutcome(
  context: ReadContext,
  rules: Rules,
  { application, decision }: ApplicationOutcome,
): ApplicationState {
  const state = { ...toApplicationState(application), ...(decision && describeDecision(decision)) };
  return isDecided(application) ? state : { ...state, ...describeLedgerWait(context, rules, application, state) };
}

/** The rules' decision: a stable code, a message for people, the missing approvals, and the deadline. */
function describeDecision(
  decision: Decision,
): Partial<Pick<ApplicationSummary, "reason" | "message" | "missing" | "until">> {
  if (decision.decision === "register") return {};
  const { reason, message } = decision;
  if (decision.decision === "refuse") return { reason, message };
  const { missing, until } = decision;
  return { reason, message, missing, ...(until === undefined ? {} : { until: toIsoTime(until) }) };
}

/** @param warningCodes the kinds of warning that the reader may be shown */
export type DescribeApplication = (
  application: RegisterApplication,
  warningCodes?: readonly WarningCode[],
) => Promise<ApplicationState>;

/** Describes applications as the rules evaluate them now. */
export function createDescriber(context: ReadContext, rules: Rules): DescribeApplication {
  const evaluator = createEvaluator(context, rules);
  // A request may describe an application twice: by itself, and on its record.
  const decisions = new WeakMap<RegisterApplication, Promise<Decision>>();
  return async (application, warningCodes = []) => {
    const state = toApplicationState(application);
    if (isDecided(application))
      return warningCodes.includes("DUPLICATE")
        ? { ...state, ...(await findDeclarationWarnings(context, application)) }
        : state;
    const { number, step } = application;
    const approvalInput = toApprovalInput(application);
    const decisionByClock = await decisions.getOrInsertComputed(application, () =>
      evaluator.evaluate(step, approvalInput),
    );
    const evaluateAt = (time: number) =>
      createEvaluator({ ...context, now: () => time }, rules).evaluate(step, approvalInput);
    const confirmed = await decideOnConfirmedTime(context, step, decisionByClock, evaluateAt);
    if (confirmed === undefined)
      return { ...state, reason: awaitingClockStatus.code, message: awaitingClockStatus.message };

    const decision = await keepInQueue(context, rules, application, confirmed);
    const isHeldBack = application.state === "received" && decision.decision === "wait";
    const problem = isHeldBack ? application.message : context.ledgers.problemOf(rules.register, number);
    // A submitted step is decided: it lacks no approval, even if its officer was removed since.
    const ruling = application.state === "submitted" ? {} : describeDecision(decision);
    const decisionFields = problem === undefined ? ruling : { ...ruling, message: problem };
    const description = {
      ...state,
      ...decisionFields,
      ...describeLedgerWait(context, rules, application, decisionFields),
      ...(await readPendingObjections(context, application)),
      ...requestsOf(application),
      ...(isOfficesTurn(rules, application, decisionFields.missing) && { officesTurn: true }),
    };
    if (warningCodes.length === 0) return description;
    const warningInput = { context, rules, number, step, decision, readRecord: evaluator.readRecord };
    return { ...description, warnings: await findApplicationWarnings(warningInput, warningCodes) };
  };
}

/**
 * Warns of a possible duplicate on a birth declaration that is already registered. A single signature by a clerk can
 * register a declaration, before anybody could see a warning. So the warning stays until the record's next step.
 */
async function findDeclarationWarnings(
  context: ReadContext,
  { register, number, state, step }: RegisterApplication,
): Promise<Pick<ApplicationSummary, "warnings">> {
  const { rules } = context.ruleBook.current(register);
  const rule = rules.steps[step.name];
  if (state !== "registered" || rule?.to === undefined) return {};
  if ((await context.profiles.readParsed(register)).states[rule.to]?.next === undefined) return {};
  const [record] = await context.reader.readIntactRecords(register, [step.record]);
  if (record?.version !== step.version + 1) return {};
  const warnings = await findDuplicates({ context, rules, number, step }, record);
  return warnings.length === 0 ? {} : { warnings };
}

/** Whether an approval is missing that this party can give. */
export function canApprove(party: RegisterParty, missing: readonly Missing[], { officials }: Rules): boolean {
  return missing.some(({ as, party: requiredParty }) =>
    requiredParty === undefined
      ? officials[as === "order" ? "court" : as]?.includes(party) === true
      : requiredParty === party,
  );
}

/** As `canApprove`, but an official who has an interest in the step does not count as one. @param rules the acting rules */
export async function canDecide(
  { reader }: ReadContext,
  rules: Rules,
  step: Step,
  party: RegisterParty,
  missing: readonly Missing[],
): Promise<boolean> {
  if (!canApprove(party, missing, rules)) return false;
  const records = await reader.readIntactRecords(step.register, recordsOf(step));
  return canApprove(party, missing, withoutInterestedOfficials(rules, step, records));
}

export function hasPendingRequest(application: RegisterApplication): boolean {
  const lastNote = application.notes?.findLast(({ kind }) => kind === "request" || kind === "document");
  return isPending(application) && lastNote?.kind === "request";
}

/** Whether every request for more is answered, and an official has yet to approve. */
function isOfficesTurn(
  { officials }: Rules,
  application: RegisterApplication,
  missing: readonly Missing[] = [],
): boolean {
  const wasAsked = application.notes?.some(({ kind }) => kind === "request") === true;
  return wasAsked && !hasPendingRequest(application) && missing.some(({ as }) => Object.hasOwn(officials, as));
}

/** A request counts as answered once a document is added after it. */
function requestsOf({ notes = [] }: RegisterApplication): Pick<ApplicationSummary, "requests"> {
  const requests = notes.flatMap((note, index) => {
    if (note.kind !== "request") return [];
    const nextDocument = notes.slice(index).find(({ kind }) => kind === "document");
    return [
      {
        text: note.text,
        askedAt: toIsoTime(note.time),
        ...(nextDocument && { answeredAt: toIsoTime(nextDocument.time) }),
      },
    ];
  });
  return requests.length === 0 ? {} : { requests };
}

async function readPendingObjections(
  { reader }: ReadContext,
  { register, number }: RegisterApplication,
): Promise<Pick<ApplicationSummary, "objections">> {
  const pendingObjections = (await reader.listObjections(register, number)).filter(
    ({ settled }) => settled === undefined,
  );
  if (pendingObjections.length === 0) return {};
  return {
    objections: pendingObjections.map(({ party, reason, time }) => ({ party, reason, lodgedAt: toIsoTime(time) })),
  };
}

/** Set if the application waits for the ledger's other members: to approve the rules in force, or its first officers. */
function describeLedgerWait(
  { ledgers }: ReadContext,
  rules: Rules,
  { number, state, step }: RegisterApplication,
  { reason }: Partial<Pick<ApplicationState, "reason">>,
): Partial<Pick<ApplicationState, "ledgerWait" | "message">> {
  const { rules: waitingRules, wait } = ledgers.waitOf(rules.register) ?? {};
  if (waitingRules === undefined || wait === undefined) return {};
  const countVacancies = (file: Rules): number =>
    findVacancies(file, file.steps[step.name]?.needs ?? [], step.applicant).length;
  const isWaiting =
    state === "submitted"
      ? waitingRules.version <= rules.version || ledgers.problemOf(rules.register, number) !== undefined
      : (reason === "APPROVALS" || reason === "STRANGER") && countVacancies(waitingRules) < countVacancies(rules);
  return isWaiting ? { ledgerWait: wait, message: wait.message } : {};
}
