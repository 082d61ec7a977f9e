/**
 * Keeps an application in the queue when another change to its record, or a change of the rules, comes first.
 *
 * Approvals hold only for the version of the record that their signers saw, so they are set aside. If the change still
 * makes sense, the step is rewritten for the current record, and is approved again. If not, the application waits until
 * somebody withdraws or refuses it. Either way it keeps its number, values and documents.
 */

import type { ApplicationState } from "@attestry/core/client";
import {
  findRequiredApprovers,
  isCorrectionName,
  isExpunged,
  mayRename,
  neededRolesOf,
  orderSteps,
} from "@attestry/core/internal/register";
import {
  changeHash,
  type Decision,
  deadline,
  encodeStep,
  isNameField,
  nameFieldOf,
  partiesOf,
  type RecordState,
  type RefusalReason,
  type RegisterParty,
  type Rules,
  recordsOf,
  refusals,
  type Step,
  waits,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { readRecordsBeforeStep } from "../records/audience/records-before-step.ts";
import { isMadeBeforeSeal } from "../records/audience/sealed-original.ts";
import type { OvertakenNote } from "../store/register-store.ts";
import { isPending, type RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { addCommitment } from "./add-commitment.ts";
import { allSignersOf, signersOf, toApprovalInput } from "./approvals.ts";
import { createEvaluator, type Evaluator, isUnsigned } from "./evaluator.ts";
import { isSignedByKnownParty } from "./stranger-applications.ts";

type Refusal = Extract<Decision, { decision: "refuse" }>;

/** The signers of a rewritten step have at least this many working days to approve it again. */
const minReapprovalDays = 5;

/**
 * The application with its approvals set aside, and with its step rewritten if that makes it possible again. Undefined if
 * nothing has overtaken the application, or if it must end.
 * @param decision the rules' decision on the application as it was signed
 */
export async function reviseIfOvertaken(
  context: ReadContext,
  rules: Rules,
  application: RegisterApplication,
  decision: Decision,
): Promise<RegisterApplication | undefined> {
  if (!isObstacle(decision) || !(await mayStayInQueue(context, rules, application, decision))) return undefined;

  const { step, approvals, notes = [] } = application;
  const cause = decision.reason === "RULES" ? "rules" : "record";
  const signers = signersOf(approvals);
  const note: OvertakenNote = { kind: "overtaken", cause, version: step.version, signers, time: context.now() };
  const unsigned = { ...application, approvals: [], notes: [...notes, note] };

  const evaluator = createEvaluator(context, rules);
  const newStep = await rewriteStep(context, evaluator, rules, application);
  const newDecision = await evaluator.evaluate(newStep, toApprovalInput(unsigned));
  const isPossible = newDecision.decision !== "refuse" || isUnsigned(newDecision);
  if (isPossible && !(await hasLostOwner(context, rules, application, newStep)))
    return { ...unsigned, step: newStep, bytes: encodeStep(newStep) };

  return isPending(application) && application.code !== "IMPOSSIBLE" ? { ...unsigned, code: "IMPOSSIBLE" } : undefined;
}

/** The decision on an application in the queue: a refusal by the rules leaves it there until its deadline. */
export async function keepInQueue(
  context: ReadContext,
  rules: Rules,
  application: RegisterApplication,
  decision: Decision,
): Promise<Decision> {
  if (decision.decision !== "refuse" || decision.reason === "LAPSED") return decision;
  if (!toApprovalInput(application).isQueued) return decision;
  if (!(await mayStayInQueue(context, rules, application, decision)))
    return isUnsigned(decision) ? refusal("STATE") : decision;

  const { step, approvals } = application;
  const overtakenAt = overtakenNotesOf(application).at(-1)?.time;
  const until = deadline(
    overtakenAt ?? (isUnsigned(decision) ? step.at.time : context.now()),
    rules.days,
    rules.holidays,
  );
  if (context.now() - context.unconfirmedSeconds() > until) return refusal("LAPSED");

  const offices = neededRolesOf(rules, step.name).flatMap((as) =>
    as !== "keeper" && as in rules.officials ? { as } : [],
  );
  if (!isUnsigned(decision)) {
    const message = `${waits.IMPOSSIBLE} ${refusals[decision.reason]}`;
    return { decision: "wait", reason: "IMPOSSIBLE", message, missing: offices, until };
  }

  // The step is on a record that its signers may not see, so only the rule says who must approve.
  const applicant = signersOf(approvals).includes(step.applicant) ? [] : [{ as: "applicant", party: step.applicant }];
  return {
    decision: "wait",
    reason: "APPROVALS",
    message: waits.APPROVALS,
    missing: [...applicant, ...offices],
    until,
  };
}

const refusal = (reason: RefusalReason): Refusal => ({ decision: "refuse", reason, message: refusals[reason] });

/** Whether the rules refuse the step itself, whoever approves it and whenever they do. */
function isObstacle(decision: Decision): decision is Refusal {
  return decision.decision === "refuse" && decision.reason !== "LAPSED" && !isUnsigned(decision);
}

async function mayStayInQueue(
  context: ReadContext,
  rules: Rules,
  application: RegisterApplication,
  decision: Refusal,
): Promise<boolean> {
  const { register, step } = application;
  if (!isPending(application) && !(await isSignedByKnownParty(context, application))) return false;
  const isAboutRecords = decision.reason !== "RULES" && !isUnsigned(decision);
  if (isAboutRecords && !(await wasExamined(context, rules, application))) return false;

  // A step that only the notary signs has nobody to review it, and the notary proposes closing an order when that is due.
  const isUnreviewed = neededRolesOf(rules, step.name).join() === "keeper";
  if (isUnreviewed || (step.applicant === context.notaryParty && step.name === orderSteps.expire)) return false;

  // A new address or ledger ends the pending applications, if the operator has agreed to that (`rules/pending-work.ts`).
  const signedRules = context.ruleBook.history(register).find((file) => file.rules.hash === step.rules)?.rules;
  if (signedRules?.ownRules === rules.ownRules && signedRules.terms !== rules.terms) return false;

  // After an expungement or an adoption, the application's values must not remain or reach the new parents.
  // A damaged record ends nothing: the question is asked again after the repair.
  const records = await context.reader.readIntactRecords(register, recordsOf(step));
  return !records.some((record) => isExpunged(rules, record)) && !(await isMadeBeforeSeal(context, application));
}

/**
 * Whether the step had been checked against its records before this request, or its applicant may see them. A stranger's
 * claim about a hidden record is first checked when an official signs. If it fails then, nothing has overtaken it.
 */
async function wasExamined(context: ReadContext, rules: Rules, application: RegisterApplication): Promise<boolean> {
  const { register, number, step } = application;
  const stored = await context.reader.readApplication(register, number);
  const applicant = allSignersOf(application).filter((party) => party === step.applicant);
  return createEvaluator(context, rules).mayExamine(step, [...applicant, ...(stored ? allSignersOf(stored) : [])]);
}

/**
 * Whether an owner who had to approve has sold since, and the step would fall on the present owners. The seller's mortgage,
 * for example, does not pass to the buyer, but the seller can still release an easement.
 */
async function hasLostOwner(
  context: ReadContext,
  rules: Rules,
  application: RegisterApplication,
  newStep: Step,
): Promise<boolean> {
  const { register, step } = application;
  if (rules.held.length === 0) return false;

  const records = await context.reader.readRecords(register, recordsOf(step));
  const signedRecords = await readRecordsBeforeStep(context, application, records);
  const holdersOf = (versions: readonly RecordState[]): Set<RegisterParty> =>
    new Set(versions.flatMap(({ holders }) => holders.map(({ party }) => party)));

  const owners = holdersOf(records);
  const formerOwners = holdersOf(signedRecords).difference(owners);
  if (formerOwners.isDisjointFrom(findRequiredApprovers(rules, step, signedRecords))) return false;
  return !owners.isDisjointFrom(findRequiredApprovers(rules, newStep, records));
}

/** The same change, for the current rules and the current versions of its records. */
async function rewriteStep(
  context: ReadContext,
  evaluator: Evaluator,
  rules: Rules,
  application: RegisterApplication,
): Promise<Step> {
  const { ledger: _, ...signedStep } = application.step;
  const draft = { ...signedStep, rules: rules.hash, at: arrivalAfterRewriting(context, rules, signedStep) };

  // Signers who may not see a record must not learn its version.
  const canSeeRecords = await wasExamined(context, rules, application);
  // A correction was worked out from one version of its record, so it must be filed again for another.
  const mayUpdate = canSeeRecords && !isCorrectionName(draft.name);
  const step = mayUpdate
    ? await withCurrentVersions(evaluator, await withoutKnownNames(evaluator, rules, draft))
    : draft;

  return (await addCommitment(context, evaluator, { rules, step, canSeeRecords })).step;
}

/** A step's periods run from its time of arrival. That time stays, unless a period must begin again. */
function arrivalAfterRewriting({ now }: ReadContext, { steps, holidays }: Rules, { name, at }: Step): Step["at"] {
  const { days = 0, notice = 0 } = steps[name] ?? {};
  const hasTimeLeft = deadline(now(), minReapprovalDays, holidays) <= deadline(at.time, days, holidays);
  return notice === 0 && hasTimeLeft ? at : { number: at.number, time: now() };
}

/** Two applications may each introduce the same person. The name from the one that was registered first stays. */
async function withoutKnownNames({ readRecord }: Evaluator, { steps }: Rules, step: Step): Promise<Step> {
  const record = await readRecord(step.record);
  const rule = steps[step.name];
  if (record === undefined || record.version === step.version || rule === undefined || mayRename(rule)) return step;

  const knownNames = new Set(partiesOf(record).values().map(nameFieldOf));
  return { ...step, change: step.change.filter((item) => item.verb !== "set" || !knownNames.has(item.field ?? "")) };
}

async function withCurrentVersions({ readRecord }: Evaluator, step: Step): Promise<Step> {
  const currentVersion = async (number: string, signedVersion = 0): Promise<number> =>
    signedVersion === 0 ? 0 : ((await readRecord(number))?.version ?? signedVersion);

  const change = step.change.map(async (item) =>
    item.verb === "close" && item.record !== undefined
      ? { ...item, version: await currentVersion(item.record, item.version) }
      : item,
  );
  return { ...step, change: await Promise.all(change), version: await currentVersion(step.record, step.version) };
}

/** Whether the steps differ at most in what a rewriting changes. */
export function isSameRequest(first: Step, second: Step): boolean {
  const requestOf = ({ record, name, applicant, instruments, change }: Step): string => {
    const lasting = change
      .filter((item) => item.verb !== "set" || !isNameField(item.field ?? ""))
      .map((item) => (item.verb === "close" ? { ...item, version: undefined } : item));
    return JSON.stringify([record, name, applicant, instruments, changeHash(lasting)]);
  };
  return requestOf(first) === requestOf(second);
}

function overtakenNotesOf({ notes = [] }: RegisterApplication): OvertakenNote[] {
  return notes.filter((note) => note.kind === "overtaken");
}

/** What has changed since the application was first signed. */
export function describeReapproval(application: RegisterApplication): Pick<ApplicationState, "reapproval"> {
  const notes = overtakenNotesOf(application);
  const [first] = notes;
  const last = notes.at(-1);
  if (first === undefined || last === undefined) return {};

  const hasNewRules = notes.some(({ cause }) => cause === "rules");
  return { reapproval: { since: toIsoTime(last.time), signedVersion: first.version, hasNewRules } };
}
