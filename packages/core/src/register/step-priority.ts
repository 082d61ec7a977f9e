/** Finds what delays an otherwise valid step: earlier applications, reservations, and blocking entries. */

import { recordsIn } from "./change-verbs.ts";
import { arrivalNumberOf } from "./current-record.ts";
import type { RecordEntry, RecordState } from "./record-state.ts";
import { blocksStep } from "./register-rules.ts";
import type { Step } from "./register-step.ts";
import type { ApprovalContext, Missing } from "./required-approvals.ts";

/** Entries that block this step, each with who can unblock it. */
export function findBlockingEntries(context: ApprovalContext): Missing[] {
  const { rules, step, outcome, signers, courtOrder, isOrdered, liftedEntryIds } = context;
  return outcome.before.flatMap(({ entries }) =>
    entries.flatMap((entry): Missing[] => {
      if (!blocksStep(rules, entry.kind, step.name)) return [];
      const { unless } = rules.entries[entry.kind] ?? {};
      // An entry does not block the step that ends it; that step's rule says who must approve. The exception is an
      // entry that only a court order can lift.
      if (unless !== "order" && outcome.ended.some(({ id }) => id === entry.id)) return [];
      // An order lifts a restriction only if it names it.
      const isLifted =
        liftedEntryIds.includes(entry.id) || (step.ledger === undefined && courtOrder?.order.lifts.includes(entry.id));
      if ((isOrdered && unless === "order") || isLifted) return [];
      if (unless === "holder" && entry.party !== undefined && signers.has(entry.party)) return [];
      const blocker = { as: unless === "order" ? "order" : entry.kind, entry: entry.id };
      return [unless === "holder" ? { ...blocker, party: entry.party } : blocker];
    }),
  );
}

/** Another party's reservation that makes this step wait, if there is one. */
export function findReservation(context: ApprovalContext): RecordEntry | undefined {
  if (context.rule.urgent) return undefined;
  return reservationsOf(context).find((entry) => !benefitsStep(context, entry));
}

/** Whether the reservation benefits the parties who gain by this step. */
function benefitsStep({ step, transferees }: ApprovalContext, { party }: RecordEntry): boolean {
  if (party === undefined) return false;
  const isLender = step.change.some((change) => change.verb === "add" && change.party === party);
  return party === step.applicant || transferees.has(party) || isLender;
}

function reservationsOf({ rules, outcome }: ApprovalContext): RecordEntry[] {
  const entries = outcome.before.flatMap((record) => record.entries);
  return entries.filter(({ kind }) => rules.entries[kind]?.reserves !== undefined);
}

/**
 * An earlier application that is still open and delays this step. A reservation can give this step priority over it.
 */
export function findEarlierApplication(context: ApprovalContext, earlierSteps: readonly Step[]): Step | undefined {
  const { rules, step, rule, outcome } = context;
  if (rule.urgent) return undefined;
  const ownReservations = reservationsOf(context).filter((entry) => benefitsStep(context, entry));
  const priorityNumber = Math.min(step.at.number, ...ownReservations.map(arrivalNumberOf));
  // If this step ends an entry that blocks an earlier application, it does not wait for that application.
  const isUnblockedByStep = ({ name }: Step): boolean =>
    outcome.ended.some(({ kind }) => blocksStep(rules, kind, name));
  // A step that a court has ordered does not wait for an application that the court itself has blocked.
  const isBlockedByCourt = ({ name }: Step): boolean =>
    context.isOrdered &&
    rules.steps[name]?.needs.flat().includes("order") !== true &&
    outcome.before.some(({ entries }) =>
      entries.some(({ kind }) => rules.entries[kind]?.unless === "order" && blocksStep(rules, kind, name)),
    );
  return earlierSteps.find(
    (earlierStep) =>
      earlierStep.at.number < priorityNumber &&
      !isUnblockedByStep(earlierStep) &&
      !isBlockedByCourt(earlierStep) &&
      recordsOf(earlierStep).some((record) => recordsOf(step).includes(record)),
  );
}

/** Every record that a step touches. */
export function recordsOf(step: Step): string[] {
  return [step.record, ...recordsIn(step.change)];
}

/** The record without the reservations that their beneficiaries use in this step. */
export function withoutUsedReservations(context: ApprovalContext, record: RecordState): RecordState {
  const usedReservations = reservationsOf(context).filter((entry) => benefitsStep(context, entry));
  const isUsed = ({ id }: RecordEntry): boolean => usedReservations.some((reservation) => reservation.id === id);
  return { ...record, entries: record.entries.filter((entry) => !isUsed(entry)) };
}
