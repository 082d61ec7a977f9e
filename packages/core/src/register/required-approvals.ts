/** Finds who must approve a step, and which of these approvals are missing. */

import { findOrder, isSignedByCourt, type SealedOrder } from "./court-order.ts";
import { findLosersOfStep, findTransferees } from "./find-losers.ts";
import type { RegisterParty } from "./record-state.ts";
import type { Need, Rules, StepRule } from "./register-rules.ts";
import type { AppliedStep } from "./step-outcome.ts";

/** A missing approval. If a rule allows alternatives, each is listed. */
export interface Missing {
  /**
   * The role in which the approval is needed, as the rule file names it: "losers", "taker", "officer", or the kind of
   * an entry that blocks the step.
   */
  readonly as: string;
  /** The party that must approve; undefined if anybody in that office may. */
  readonly party?: RegisterParty | undefined;
  /** The entry that blocks the step. */
  readonly entry?: string | undefined;
}

export interface ApprovalContext extends AppliedStep {
  readonly signers: ReadonlySet<RegisterParty>;
  readonly losers: ReadonlySet<RegisterParty>;
  readonly transferees: ReadonlySet<RegisterParty>;
  /** A court order for exactly this change. */
  readonly courtOrder: SealedOrder | undefined;
  /** Whether a court ordered the step, by that order or by signing the step itself. Ledgers do not read orders. */
  readonly isOrdered: boolean;
  /** Entries that a court's signature lifts for this step. */
  readonly liftedEntryIds: readonly string[];
}

export function createApprovalContext(
  context: AppliedStep,
  approvals: readonly RegisterParty[],
  orders: readonly SealedOrder[],
  now: number,
  lifts: ReadonlyMap<RegisterParty, readonly string[]> = new Map(),
): ApprovalContext {
  const { rules, step, outcome } = context;
  const reliances = outcome.before.flatMap((record) => record.reliances);
  const courtOrder = findOrder(orders, rules, step, now, reliances);
  const isOnLedger = step.ledger !== undefined;
  return {
    ...context,
    signers: new Set(approvals),
    losers: findLosersOfStep(context.rule, outcome, rules),
    transferees: findTransferees(outcome),
    courtOrder,
    isOrdered: (courtOrder !== undefined && !isOnLedger) || isSignedByCourt(approvals, rules),
    liftedEntryIds: liftedBy(lifts, rules),
  };
}

/**
 * The entries that a judge lifts. A ledger accepts only one such list, so if several judges give one, the judge whose
 * party id sorts first counts.
 */
export function liftedBy(
  lifts: ReadonlyMap<RegisterParty, readonly string[]>,
  { officials }: Rules,
): readonly string[] {
  const [judge = ""] = [...lifts.keys()].filter((party) => officials["court"]?.includes(party)).sort();
  return lifts.get(judge) ?? [];
}

export function findMissingApprovals(context: ApprovalContext): Missing[] {
  const { rule, step, signers } = context;
  const filledNeeds = new Set(assignOfficersToNeeds(context).values());
  const missing = rule.needs
    .filter((need, index) => !filledNeeds.has(index) && !need.some((role) => isRoleSatisfied(context, role)))
    .flatMap((need) => missingApprovalsFor(context, need));
  const isApplicantCovered = signers.has(step.applicant) || missing.some(({ party }) => party === step.applicant);
  return isApplicantCovered ? missing : [...missing, { as: "applicant", party: step.applicant }];
}

const needDescriptions = new Map([
  ["losers", "whoever loses by it"],
  ["taker", "whoever gains by it"],
  ["holder", "whoever holds the entry"],
  ["order", "a court"],
]);

/** Lists the missing approvals for a message, such as "losers, clerk or officer". Alternatives are joined by "or". */
export function listMissing(missing: readonly Missing[], { needs }: StepRule): string {
  const missingRoles = new Set(missing.map(({ as }) => as));
  const phrases = [...missingRoles].map((role) => {
    const alternatives = needs
      .find((need) => need.includes(role))
      ?.filter((alternative) => missingRoles.has(alternative)) ?? [role];
    return alternatives.map((alternative) => needDescriptions.get(alternative) ?? alternative).join(" or ");
  });
  return [...new Set(phrases)].join(", ");
}

/** The message for a step that no required approver has signed. It depends on the rule alone, so it reveals no record. */
export function describeUnsigned(rule: StepRule): string {
  const approvers = listMissing(
    rule.needs.flat().map((role) => ({ as: role })),
    rule,
  );
  return `No required approver has signed. One of these must approve first: ${approvers}.`;
}

/** Maps each approving officer to the index of the need that they meet. One person can meet only one such need. */
export function assignOfficersToNeeds(context: ApprovalContext): Map<RegisterParty, number> {
  const { rules, rule } = context;
  const candidatesByNeed = rule.needs.map((need) => {
    if (need.some((role) => isRoleSatisfied(context, role))) return [];
    return need.filter((role) => rules.apart.includes(role)).flatMap((role) => signersInOffice(context, role));
  });
  return matchPartiesToSlots(candidatesByNeed);
}

/** Whether any required approver has signed; a court order counts as a signature. */
export function hasRequiredSigner(context: ApprovalContext): boolean {
  return context.rule.needs.flat().some((role) => {
    if (role === "order" && context.isOrdered) return true;
    const requiredParties = requiredPartiesOf(context, role);
    return requiredParties === undefined
      ? signersInOffice(context, role).length > 0
      : requiredParties.some((party) => context.signers.has(party));
  });
}

/** Everybody who must approve to satisfy this role of `needs`; undefined if one of several is enough. */
function requiredPartiesOf(
  { step, outcome, losers, transferees }: ApprovalContext,
  role: string,
): readonly RegisterParty[] | undefined {
  const { before, ended } = outcome;
  if (role === "losers") return [...losers];
  if (role === "taker") return [...transferees];
  if (role === "applicant") return [step.applicant];
  if (role === "owner") return unique(before.flatMap(({ holders }) => holders.map(({ party }) => party)));
  return role === "holder" ? unique(ended.flatMap(({ party }) => party ?? [])) : undefined;
}

function isRoleSatisfied(context: ApprovalContext, role: string): boolean {
  const { rules, outcome, signers, isOrdered } = context;
  if (role === "order" || (role === "losers" && isOrdered)) return isOrdered;
  // If an entry has no holder, no party can release it: an officer or a court decides.
  if (role === "holder" && (outcome.ended.length === 0 || outcome.ended.some(({ party }) => party === undefined)))
    return false;
  const requiredParties = requiredPartiesOf(context, role);
  if (requiredParties !== undefined) return requiredParties.every((party) => signers.has(party));
  return !rules.apart.includes(role) && signersInOffice(context, role).length > 0;
}

/** The signers who hold the office named `role`, or an entry of the kind named `role`. */
function signersInOffice({ rules, step, outcome, signers }: ApprovalContext, role: string): RegisterParty[] {
  const { before, record, ended } = outcome;
  const office = rules.officials[role === "order" ? "court" : role];
  if (office === undefined) {
    // A step cannot create the entry that entitles somebody to approve it, except on a new record, which has no earlier
    // entries.
    const entries = (before.length > 0 ? before : [record]).flatMap((state) => state.entries);
    return unique(entries.flatMap(({ kind, party }) => (kind === role && party !== undefined ? party : []))).filter(
      (party) => signers.has(party),
    );
  }
  const hasConflictOfInterest = (party: RegisterParty): boolean =>
    party === step.applicant || ended.some((entry) => entry.party === party);
  return office.filter((party) => signers.has(party) && !(rules.apart.includes(role) && hasConflictOfInterest(party)));
}

function missingApprovalsFor(context: ApprovalContext, need: Need): Missing[] {
  return need.flatMap((role): Missing[] => {
    const requiredParties = requiredPartiesOf(context, role);
    if (requiredParties === undefined || requiredParties.length === 0) return [{ as: role }];
    return requiredParties.filter((party) => !context.signers.has(party)).map((party) => ({ as: role, party }));
  });
}

/** Assigns a distinct person to as many slots as possible (augmenting paths). */
export function matchPartiesToSlots(slots: readonly (readonly RegisterParty[])[]): Map<RegisterParty, number> {
  const slotByParty = new Map<RegisterParty, number>();
  const tryFillSlot = (slotIndex: number, triedParties: Set<RegisterParty>): boolean =>
    (slots[slotIndex] ?? []).some((party) => {
      if (triedParties.has(party)) return false;
      triedParties.add(party);
      const currentSlot = slotByParty.get(party);
      if (currentSlot !== undefined && !tryFillSlot(currentSlot, triedParties)) return false;
      slotByParty.set(party, slotIndex);
      return true;
    });
  for (const slotIndex of slots.keys()) tryFillSlot(slotIndex, new Set());
  return slotByParty;
}

function unique<T>(items: readonly T[]): T[] {
  return [...new Set(items)];
}
