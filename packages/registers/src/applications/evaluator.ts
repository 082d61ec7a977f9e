/** Gathers the context of steps and submits them to the rules engine. */

import {
  findInterestedOfficials,
  isCorrectionName,
  withoutInterestedOfficials,
} from "@attestry/core/internal/register";
import {
  type Decision,
  type DecisionInput,
  deadline,
  decide,
  decideUnexamined,
  type Hash,
  listMissing,
  type Missing,
  objectionMessage,
  partiesOf as partiesOn,
  preview,
  type RecordState,
  type RegisterParty,
  type Rules,
  recordsOf,
  type Step,
  type WaitReason,
  waits,
} from "@attestry/core/register";
import { readRecordsForAccessCheck } from "../records/audience/hide-damage.ts";
import { dependsOnOneOfficial } from "../records/audience/single-official-rights.ts";
import { hasKnownSigner, mayCheckAgainstRecords } from "../records/audience/viewer-grants.ts";
import { parcelsOpenedBy } from "../store/register-store.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { type ApprovalInput, allSignersOf } from "./approvals.ts";
import { findRevivalRefusal } from "./canceled-records.ts";
import { findCorrectionRefusal, findMissingConsent, lacksSecondOfficial } from "./correction-safeguards.ts";
import { listOrdersOn } from "./orders-in-force.ts";
import { guardTaking } from "./takings/guard-taking.ts";

/**
 * Asks the rules engine about steps. It caches records on first read, and `decide` updates that cache, so that a batch
 * of steps can be decided in sequence and then recorded together.
 */
export interface Evaluator {
  readRecord(record: string): Promise<RecordState | undefined>;
  /** Prefetches the records that the next steps need, to save database round trips. */
  prefetch(records: readonly string[], parcels?: readonly string[]): Promise<void>;
  /**
   * Builds the engine's input for a step.
   * @param signed parties, or the result of `toApprovalInput` for their approvals
   * @param wasAllowed the step is already being sent to the ledger, so later arrivals and removals cannot block it
   */
  buildDecisionInput(
    step: Step,
    signed: readonly RegisterParty[] | ApprovalInput,
    wasAllowed?: boolean,
  ): Promise<DecisionInput>;
  /** Whether `mayCheckAgainstRecords` allows these signers to have the step checked against its records. */
  mayExamine(step: Step, signers: readonly RegisterParty[]): Promise<boolean>;
  /** Evaluates the step now, without affecting later decisions. It is checked against its records only if `mayExamine`. */
  evaluate(step: Step, signed: ApprovalInput): Promise<Decision>;
  /** Always compares the step with its records; later decisions build on the result. */
  decide(step: Step, approvals: readonly RegisterParty[]): Promise<Decision>;
  /** The number of another application on the step's records that is on its way to the ledger. */
  findSubmitted(step: Step): Promise<number | undefined>;
}

/** @param currentRules the register's rules */
export function createEvaluator(context: ReadContext, currentRules: Rules): Evaluator {
  const { reader, ruleBook, now } = context;
  const { register, hash } = currentRules;
  const records = new Map<string, RecordState | undefined>();
  const titlesByParcel = new Map<string, Set<string>>(); // by parcel
  const waitingByRecord = new Map<string, RegisterApplication[]>(); // by record

  /** The number of the step last passed to `decide`. That step is new, so it has no objections. */
  let newestNumber: number | undefined;

  async function loadRecords(numbers: readonly string[]): Promise<void> {
    const uncachedNumbers = findUncached(numbers, records);
    if (uncachedNumbers.length === 0) return;
    const loadedRecords = new Map(
      (await reader.readRecords(register, uncachedNumbers)).map((record) => [record.number, record]),
    );
    for (const number of uncachedNumbers) if (!records.has(number)) records.set(number, loadedRecords.get(number));
  }

  async function loadTitles(parcels: readonly string[]): Promise<void> {
    const uncachedParcels = findUncached(parcels, titlesByParcel);
    if (uncachedParcels.length === 0) return;
    const titleNumbers = await reader.listTitles(register, uncachedParcels);
    await loadRecords(titleNumbers);
    for (const parcel of uncachedParcels) titlesByParcel.set(parcel, new Set());
    for (const number of titleNumbers) indexParcels(records.get(number));
  }

  function indexParcels(record: RecordState | undefined): void {
    for (const { number } of record?.parcels ?? []) titlesByParcel.get(number)?.add(record?.number ?? "");
  }

  async function loadWaiting(numbers: readonly string[]): Promise<void> {
    const uncachedNumbers = findUncached(numbers, waitingByRecord);
    if (uncachedNumbers.length === 0) return;
    const applications = await reader.listWaiting(register, uncachedNumbers);
    for (const number of uncachedNumbers) waitingByRecord.set(number, []);
    for (const application of applications)
      for (const number of recordsOf(application.step)) waitingByRecord.get(number)?.push(application);
  }

  /**
   * Only the signature of an official, or of the records' holders, gives priority: a buyer alone cannot block others.
   * Neither can an application that has become impossible.
   */
  function hasPriority(rules: Rules, application: RegisterApplication): boolean {
    const { step, code } = application;
    const stepRecords = recordsOf(step).flatMap((number) => records.get(number) ?? []);
    return code !== "IMPOSSIBLE" && hasKnownSigner(rules, allSignersOf(application), step, stepRecords);
  }

  /** A payoff does not wait while the first key for a party is on notice. A lost key's successor does keep its place. */
  function yieldsTo({ step, code }: RegisterApplication, { change }: Step): boolean {
    const rule = currentRules.steps[step.name];
    const isIdentification = rule?.replaces === true && rule.checks.includes("by name");
    return code === "NOTICE" && isIdentification && change.every(({ verb }) => verb === "end");
  }

  /** Earlier applications that have priority over the step. */
  async function findEarlierSteps(step: Step): Promise<Step[]> {
    const recordNumbers = recordsOf(step);
    await loadWaiting(recordNumbers);
    if (recordNumbers.every((number) => waitingByRecord.get(number)?.length === 0)) return [];
    const applications = new Set(recordNumbers.flatMap((number) => waitingByRecord.get(number) ?? []));
    const earlier = [...applications].filter((one) => one.number < step.at.number && !yieldsTo(one, step));
    await loadRecords(earlier.flatMap((application) => recordsOf(application.step)));
    const rules = await actingRulesOf(currentRules);
    return earlier.filter((application) => hasPriority(rules, application)).map((application) => application.step);
  }

  async function listObjectors({ at }: Step): Promise<RegisterParty[]> {
    if (at.number === newestNumber) return [];
    const objections = await reader.listObjections(register, at.number);
    return objections.filter(({ settled }) => settled === undefined).map(({ party }) => party);
  }

  const rulesOf = (step: Step): Rules => (step.rules === hash ? currentRules : ruleBook.rulesOf(register, step.rules));

  const actingRules = new Map<Hash, Rules>();
  async function actingRulesOf(rules: Rules): Promise<Rules> {
    const acting = actingRules.get(rules.hash) ?? (await withoutRemovedOfficials(context, rules));
    actingRules.set(rules.hash, acting);
    return acting;
  }

  const buildInput: Evaluator["buildDecisionInput"] = async (step, signed, wasAllowed = false) => {
    const parcels = parcelsOpenedBy(step);
    await loadTitles(parcels);
    const numbers = new Set([
      ...recordsOf(step),
      ...parcels.flatMap((parcel) => [...(titlesByParcel.get(parcel) ?? [])]),
    ]);
    await loadRecords([...numbers]);
    const record = records.get(step.record);
    numbers.delete(step.record);
    const others = [...numbers].flatMap((number) => records.get(number) ?? []);
    const orders = record === undefined ? [] : await listOrdersOn(context, register, step.record);
    const approvalInput = "approvals" in signed ? signed : { approvals: signed };
    const input = { rules: rulesOf(step), record, others, step, ...approvalInput, now: now(), orders };
    return wasAllowed
      ? input
      : {
          ...input,
          rules: await actingRulesOf(input.rules),
          earlier: await findEarlierSteps(step),
          objections: await listObjectors(step),
        };
  };

  async function findSubmitted(step: Step, recordNumbers = recordsOf(step)): Promise<number | undefined> {
    await loadWaiting(recordNumbers);
    return recordNumbers
      .flatMap((number) => waitingByRecord.get(number) ?? [])
      .find(({ state, number }) => state === "submitted" && number !== step.at.number)?.number;
  }

  /**
   * Finds another application that is being sent to the ledger, and changes the same record or opens a title for the same
   * land. Without a ledger it would be registered by now. So it goes first even if it arrived later, as a freeze does.
   * An urgent step does not wait for it, since the ledger may never take it.
   */
  async function findCompetingApplication(step: Step): Promise<number | undefined> {
    if (currentRules.ledger === undefined) return undefined;
    const submittedNumber = rulesOf(step).steps[step.name]?.urgent ? undefined : await findSubmitted(step);
    // A correction can reopen a title without naming its parcels, so it has no claim on them.
    const ownParcels = isCorrectionName(step.name) ? (records.get(step.record)?.parcels ?? []) : [];
    const parcels = [...parcelsOpenedBy(step), ...ownParcels.map(({ number }) => number)];
    if (submittedNumber !== undefined || parcels.length === 0) return submittedNumber;

    const claim = (await reader.listClaims(register, parcels)).find((number) => number !== step.at.number);
    return claim ?? findSubmitted(step, await reader.listTitles(register, parcels));
  }

  const mayExamine: Evaluator["mayExamine"] = async (step, parties) => {
    const accessRecords = await readRecordsForAccessCheck({ reader }, currentRules, step);
    return mayCheckAgainstRecords(await actingRulesOf(currentRules), { roles: [], parties }, step, accessRecords);
  };

  const evaluate: Evaluator["evaluate"] = async (step, signed) => {
    const { approvals, formerSigners = [], isQueued } = signed;
    if (await mayExamine(step, [...approvals, ...formerSigners]))
      return decideInput(await buildInput(step, signed), isQueued);
    return decideUnexamined({ rules: await actingRulesOf(rulesOf(step)), step, approvals, now: now() });
  };

  /** Adds what a correction needs besides its rule. */
  async function withSafeguards(input: DecisionInput, decision: Decision): Promise<Decision> {
    const refusal = (await findRevivalRefusal(context, input)) ?? (await findCorrectionRefusal(context, input));
    if (refusal !== undefined || decision.decision === "refuse") return refusal ?? decision;

    const missing = await findMissingConsent(context, input, decision.decision === "wait" ? decision.missing : []);
    if (decision.decision === "wait") return { ...decision, missing: [...decision.missing, ...missing] };
    if (missing.length > 0) return createWaitDecision(input, "APPROVALS", missing);
    return lacksSecondOfficial(input) ? decideWaitForSecondOfficial(input) : decision;
  }

  const decideInput = async (fullInput: DecisionInput, isQueued = false): Promise<Decision> => {
    const rules = withoutInterestedOfficials(fullInput.rules, fullInput.step, stepRecordsOf(fullInput));
    const input = { ...fullInput, rules };
    const byRules = decide(input);
    const mayWait = isUnsigned(byRules) && (isQueued || hasStanding(fullInput));
    const asCorrection = await withSafeguards(input, (mayWait && decideWaitForOthers(input)) || byRules);
    const decision = await guardTaking(context, input, asCorrection);

    const competingNumber = decision.decision === "register" ? await findCompetingApplication(input.step) : undefined;
    if (competingNumber !== undefined) {
      const message = `Application ${competingNumber} on the same record or land is on its way to the ledger, and goes first.`;
      return { decision: "wait", reason: "EARLIER", message, missing: [], until: undefined };
    }
    if (decision.decision === "register" && (await dependsOnOneOfficial({ reader, ruleBook }, input)))
      return decideWaitForSecondOfficial(input);
    return explainInterest(fullInput, decision);
  };

  return {
    async readRecord(number) {
      if (!records.has(number)) await loadRecords([number]);
      return records.get(number);
    },
    async prefetch(numbers, parcels = []) {
      await Promise.all([loadRecords(numbers), loadWaiting(numbers), loadTitles(parcels)]);
    },
    buildDecisionInput: buildInput,
    mayExamine,
    evaluate,
    findSubmitted,
    async decide(step, approvals) {
      newestNumber = step.at.number;
      const decision = await decideInput(await buildInput(step, approvals));
      if (decision.decision !== "register") return decision;
      for (const record of [decision.record, ...decision.others]) {
        records.set(record.number, record);
        indexParcels(record);
      }
      return decision;
    },
  };
}

/**
 * The keys that the cache lacks, without duplicates. In an import it lacks none, so short lists skip building a Set.
 */
function findUncached(keys: readonly string[], cache: ReadonlyMap<string, unknown>): readonly string[] {
  const uncachedKeys = keys.filter((key) => !cache.has(key));
  return uncachedKeys.length < 2 ? uncachedKeys : [...new Set(uncachedKeys)];
}

/** Whether the step is refused only because no required approver has signed yet. */
export function isUnsigned(decision: Decision): boolean {
  return decision.decision === "refuse" && (decision.reason === "STRANGER" || decision.reason === "OWN_REQUEST");
}

/** Whether an official, or somebody with a right in the record, has signed, as when an owner asks for a correction. */
function hasStanding(input: DecisionInput): boolean {
  const { rules, record, approvals } = input;
  const concernedParties = new Set([...Object.values(rules.officials).flat(), ...(record ? partiesOn(record) : [])]);
  return approvals.some((party) => concernedParties.has(party)) || isReportedDeath(input);
}

/** Puts a step that no required approver has signed yet in the officers' queue. Undefined if the step cannot succeed. */
function decideWaitForOthers(input: DecisionInput): Decision | undefined {
  const rule = input.rules.steps[input.step.name];
  const prediction = preview(input);
  if (rule === undefined || prediction.decision !== "possible") return undefined;
  return createWaitDecision(
    input,
    "APPROVALS",
    prediction.missing,
    `Still to approve: ${listMissing(prediction.missing, rule)}.`,
  );
}

/** Tells an official who has signed as a party why an approval of their office is still missing. */
function explainInterest(input: DecisionInput, decision: Decision): Decision {
  if (decision.decision !== "wait" || decision.reason !== "APPROVALS") return decision;

  const { rules, step, approvals } = input;
  const isBarred = ({ as }: Missing): boolean =>
    findInterestedOfficials(rules, step, stepRecordsOf(input), as === "order" ? "court" : as).some((party) =>
      approvals.includes(party),
    );
  if (!decision.missing.some(isBarred)) return decision;
  return { ...decision, reason: "OWN_INTEREST", message: `${waits.OWN_INTEREST} ${decision.message}` };
}

function stepRecordsOf({ step, record, others = [] }: DecisionInput): RecordState[] {
  return [...(record ? [record] : []), ...others].filter(({ number }) => recordsOf(step).includes(number));
}

/** Decides a step that the rules allow, but that rests on one official alone. */
function decideWaitForSecondOfficial(input: DecisionInput): Decision {
  const { rules, step } = input;
  const offices = (rules.steps[step.name]?.needs.flat() ?? []).filter((approver) =>
    Object.hasOwn(rules.officials, approver),
  );
  return createWaitDecision(
    input,
    "SECOND_OFFICIAL",
    offices.map((as) => ({ as })),
  );
}

/** The step waits for these approvals until its time is over. */
function createWaitDecision(
  { rules, step, now, objections = [] }: DecisionInput,
  reason: WaitReason,
  missing: readonly Missing[],
  message: string = waits[reason],
): Decision {
  const { days = 0, notice: noticeDays = 0 } = rules.steps[step.name] ?? {};
  const until = deadline(step.at.time, Math.max(days, noticeDays), rules.holidays);
  if (now > until)
    return { decision: "refuse", reason: "LAPSED", message: "Nobody has approved it in time. Make it again." };
  if (objections.length > 0)
    return { decision: "wait", reason: "OBJECTION", message: objectionMessage, missing, until };
  return { decision: "wait", reason, message, missing, until };
}

/**
 * Whether the step reports a death and its applicant has signed it. Such a step needs only officials' approvals, but
 * the applicant is an heir or executor, whom the step may identify only by name. The limits for strangers still apply.
 */
function isReportedDeath({ rules, step, approvals }: DecisionInput): boolean {
  return rules.steps[step.name]?.ground === "death" && approvals.includes(step.applicant);
}
