/**
 * The rules engine: decides whether a step is allowed, from the rules, the record and the approvals alone. It uses no
 * clock and no network, so the notary, the audit and a court's expert reach the same decision.
 */
import { applyStep } from "./apply-change.ts";
import type { SealedOrder } from "./court-order.ts";
import { checkCommitment, isImportStep } from "./ledger/ledger-commitment.ts";
import { maxLedgerWaitSeconds, withLedgerVersions } from "./ledger/ledger-version.ts";
import { checkExtension } from "./order-rules.ts";
import type { RecordState, RegisterParty } from "./record-state.ts";
import { type RefusalReason, refuseStep, StepRefusedError, type WaitReason } from "./refusal-reasons.ts";
import { allows, type Rules, type StepRule } from "./register-rules.ts";
import { changeHash, type Step } from "./register-step.ts";
import { checkRepresented, findUnrepresentedParties } from "./representation.ts";
import {
  type ApprovalContext,
  createApprovalContext,
  describeUnsigned,
  findMissingApprovals,
  hasRequiredSigner,
  listMissing,
  type Missing,
} from "./required-approvals.ts";
import { checkSealing } from "./sealing.ts";
import {
  findBlockingEntries,
  findEarlierApplication,
  findReservation,
  withoutUsedReservations,
} from "./step-priority.ts";
import { describeVacancies, findVacancies, stepsToEnd } from "./unapprovable-steps.ts";
import { checkOriginalCleared } from "./vital-records.ts";
import { deadline } from "./working-days.ts";

export interface DecisionInput {
  /** The rules in force; the step must name them. */
  readonly rules: Rules;
  /** The record that the step is for; undefined if it does not exist yet. */
  readonly record: RecordState | undefined;
  /**
   * Other records that the step involves: records that it closes, records that already have a number that it would
   * assign, and records that contain a parcel for which it would open a title.
   */
  readonly others?: readonly RecordState[] | undefined;
  readonly step: Step;
  /** The parties with valid approvals of this step (`checkApprovals`). */
  readonly approvals: readonly RegisterParty[];
  /** Blocking entries that signers lift for the step (`liftsOf`). */
  readonly lifts?: ReadonlyMap<RegisterParty, readonly string[]> | undefined;
  /** Seconds of Unix time. */
  readonly now: number;
  /** Applications of the same register that `decide` has answered with "wait", and nobody has withdrawn. */
  readonly earlier?: readonly Step[] | undefined;
  readonly orders?: readonly SealedOrder[] | undefined;
  /** Parties with an open objection to the step. */
  readonly objections?: readonly RegisterParty[] | undefined;
}

export type Decision =
  | {
      readonly decision: "register";
      readonly record: RecordState;
      /** Other records that the step closes or opens, as they are after it. */
      readonly others: readonly RecordState[];
    }
  | {
      readonly decision: "wait";
      readonly reason: WaitReason;
      /** What the application waits for, and what to do about it. */
      readonly message: string;
      /** All missing approvals, even if the application is also waiting for something else. */
      readonly missing: readonly Missing[];
      /** When to decide again at the latest: seconds of Unix time. */
      readonly until: number | undefined;
    }
  | { readonly decision: "refuse"; readonly reason: RefusalReason; readonly message: string };

type RefusalDecision = Extract<Decision, { decision: "refuse" }>;

/** Never throws for an invalid application. */
export function decide(input: DecisionInput): Decision {
  return catchRefusal(() => decideOrThrow(input));
}

/** What a step would do, for its approvers. */
export interface Preview {
  readonly decision: "possible";
  /** The record as the step would leave it. */
  readonly record: RecordState;
  /** Other records that it would close or open. */
  readonly others: readonly RecordState[];
  /** The approvals that are still missing. */
  readonly missing: readonly Missing[];
}

/** The step's effect once everybody has approved, or why it cannot succeed. Never throws for an invalid application. */
export function preview(input: DecisionInput): Preview | RefusalDecision {
  return catchRefusal(() => {
    const context = evaluateStep(input);
    const { record, closed, opened } = context.outcome;
    const missing = [
      ...findBlockingEntries(context),
      ...findUnrepresentedParties(context),
      ...findMissingApprovals(context),
    ];
    return { decision: "possible", record, others: [...closed, ...opened], missing };
  });
}

export function catchRefusal<T>(work: () => T): T | RefusalDecision {
  try {
    return work();
  } catch (error) {
    if (error instanceof StepRefusedError) return { decision: "refuse", reason: error.reason, message: error.message };
    throw error;
  }
}

/** Applies the step to a copy of the record, and finds out who must approve it. @throws Refused */
export function evaluateStep({
  rules,
  record,
  others = [],
  step,
  approvals,
  lifts,
  now,
  orders = [],
}: DecisionInput): ApprovalContext {
  const rule = findRule(rules, step);
  checkVersion(rule, record, step);
  checkInstrument(rule, step);
  const outcome = applyStep({ rules, rule, record, others, step, now });
  checkRequiredFields(rules, rule, outcome.record);
  checkSealing(rules, rule, record, outcome.record);
  checkExtension(rules, rule, step);
  checkOriginalCleared(rule, outcome.before[0], step.change);
  checkCommitment({ rules, rule, step, outcome });
  const context = createApprovalContext({ rules, rule, step, outcome }, approvals, orders, now, lifts);
  checkRepresented(context);
  return context;
}

/**
 * Refuses a step that moves a record into a state without a field that the state requires. Imports are exempt, and so
 * are steps that are not allowed to set the field.
 */
function checkRequiredFields({ fields }: Rules, rule: StepRule, record: RecordState): void {
  if (rule.to === undefined || isImportStep(rule)) return;
  for (const [name, { required }] of Object.entries(fields)) {
    if (required.includes(rule.to) && allows(rule, "set", name) && !record.fields.some((field) => field.name === name))
      refuseStep("CHANGE", `A record cannot be ${rule.to} without the field "${name}". Set it in this step.`);
  }
}

/** Who must do what next while an objection is open. */
export const objectionMessage =
  "Somebody objects. They must withdraw that, a registrar dismiss it, or a court overrule it.";

function decideOrThrow(input: DecisionInput): Decision {
  const { rules, step, now, earlier = [], objections = [] } = input;
  const context = evaluateStep(input);
  const { rule, outcome } = context;
  if (!hasRequiredSigner(context)) refuseStranger(context);

  const blockingEntries = findBlockingEntries(context);
  const missing = [...blockingEntries, ...findUnrepresentedParties(context), ...findMissingApprovals(context)];
  const hasObjection = objections.length > 0 && !context.isOrdered;
  const lapsesAt = deadline(step.at.time, Math.max(rule.days, rule.notice), rules.holidays);
  if (missing.length > 0 && !hasObjection && now > lapsesAt)
    refuseStep("LAPSED", `The approval period ended with approvals missing. Make the application again.`);
  if (step.ledger !== undefined && now > lapsesAt + maxLedgerWaitSeconds)
    refuseStep("LAPSED", "The ledger accepts approvals for at most a year. Make the application again.");
  const waitDecision = (reason: WaitReason, message: string, until?: number): Decision => ({
    decision: "wait",
    reason,
    message,
    missing,
    until: until ?? (missing.length > 0 ? lapsesAt : undefined),
  });
  const earlierStep = findEarlierApplication(context, earlier);
  if (earlierStep !== undefined)
    return waitDecision(
      "EARLIER",
      `Application ${earlierStep.at.number} on the same record came first. Its parties must approve or withdraw it, or a registrar refuse it.`,
    );
  const reservation = findReservation(context);
  if (reservation !== undefined) {
    const message = "Somebody has reserved the next turn on this record. They must apply, or the reservation expire.";
    return waitDecision("RESERVED", message, reservation.until);
  }
  if (hasObjection) return waitDecision("OBJECTION", objectionMessage);
  if (blockingEntries.length > 0)
    return waitDecision("RESTRICTED", blockingEntries.map((stop) => describeBlockingEntry(rules, stop)).join(" "));
  if (missing.length > 0) {
    const vacancies = describeVacancies(findVacancies(rules, rule.needs, step.applicant));
    return waitDecision("APPROVALS", `Still to approve: ${listMissing(missing, rule)}. ${vacancies}`.trimEnd());
  }
  const noticeEndsAt = deadline(step.at.time, rule.notice, rules.holidays);
  if (now < noticeEndsAt)
    return waitDecision(
      "NOTICE",
      "Nobody has to act: it is registered when the notice ends. Until then anybody may object.",
      noticeEndsAt,
    );
  const updatedRecord = withReliance(context, withoutUsedReservations(context, outcome.record));
  const [versionedRecord, ...others] = withLedgerVersions(input, [updatedRecord, ...outcome.closed, ...outcome.opened]);
  return { decision: "register", record: versionedRecord ?? updatedRecord, others };
}

function describeBlockingEntry(rules: Rules, stop: Missing): string {
  const steps = stepsToEnd(rules, stop);
  const hint = steps && `the office ends it with the step ${steps.join(" or ")}`;
  return `Entry ${stop.entry} stops this step until ${hint ?? (stop.as === "order" ? "a court orders it" : "its holder approves")}.`;
}

export function findRule(rules: Rules, step: Step): StepRule {
  if (step.register !== rules.register || step.rules !== rules.hash)
    refuseStep("RULES", "The application was made for other rules than those in force. Make it again.");
  const rule = rules.steps[step.name];
  if (rule === undefined)
    refuseStep("STEP", `This register has no step "${step.name}". It has ${Object.keys(rules.steps).join(", ")}.`);
  return rule;
}

export function checkInstrument(rule: StepRule, step: Step): void {
  if (rule.instrument && step.instruments.length === 0)
    refuseStep("INSTRUMENT", `The step "${step.name}" rests on a document. Add its thumbprint to the application.`);
}

function checkVersion(rule: StepRule, record: RecordState | undefined, step: Step): void {
  if (record === undefined) {
    if (step.version > 0) refuseStep("RECORD", `There is no record ${step.record} in this register. Check the number.`);
    if (!rule.from.includes("none"))
      refuseStep("RECORD", `There is no record ${step.record} yet, and the step "${step.name}" does not open one.`);
    return;
  }
  if (step.version === 0) refuseStep("NUMBER", `The number ${step.record} was already used. Choose another.`);
  if (rule.from.every((state) => state === "none"))
    refuseStep(
      "STATE",
      `There is a record ${step.record} already, and "${step.name}" opens one. Choose another number.`,
    );
  if (!rule.from.includes(record.state))
    refuseStep("STATE", `The record is ${record.state}; "${step.name}" starts from ${rule.from.join(" or ")}.`);
  if (step.version < record.base || step.version > record.version)
    refuseStep(
      "VERSION",
      `The record is at version ${record.version}, and the application was made for version ${step.version}. Check the current record, and make it again.`,
    );
}

/**
 * A step that none of its required approvers has signed is refused at once, so that an outsider cannot block a record.
 */
function refuseStranger({ rules, rule, step, signers }: ApprovalContext): never {
  const isOfficer = rule.needs
    .flat()
    .some((role) => rules.apart.includes(role) && rules.officials[role]?.includes(step.applicant));
  if (isOfficer && signers.has(step.applicant))
    refuseStep("OWN_REQUEST", "The applicant for a step cannot approve it as an officer. Another officer must.");
  refuseStep("STRANGER", describeUnsigned(rule));
}

function withReliance({ courtOrder, step, losers, transferees }: ApprovalContext, record: RecordState): RecordState {
  if (courtOrder === undefined) return record;
  const reliance = {
    order: courtOrder.order.number,
    change: changeHash(step.change),
    version: record.version,
    parties: [...new Set([...losers, ...transferees])],
  };
  return { ...record, reliances: [...record.reliances, reliance] };
}
