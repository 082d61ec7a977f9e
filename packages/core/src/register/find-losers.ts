/**
 * Finds who loses and who gains by a change. Most approval rules come down to this: each party that loses must agree,
 * or a court must order the change.
 */

import { totalShareOf } from "./holders.ts";
import { nameFieldOf } from "./party-names.ts";
import {
  charges,
  haveSameLand,
  partiesOf,
  type RecordEntry,
  type RecordState,
  type RegisterParty,
} from "./record-state.ts";
import type { Rules, StepRule } from "./register-rules.ts";
import { compareFractions } from "./share.ts";
import type { StepOutcome } from "./step-outcome.ts";

/** Pairs each record before the step with the records that continue it after the step. */
function pairWithSuccessors({ before, record, opened }: StepOutcome): [RecordState, readonly RecordState[]][] {
  if (opened.length > 0) return before.map((predecessor) => [predecessor, opened]);
  return before.map((predecessor) => [predecessor, predecessor.number === record.number ? [record] : []]);
}

/**
 * Everybody with a smaller share, an ended right or a new duty, and each chargee with more debt ranking ahead of them.
 * In a merge every chargee counts as a loser, since their security changes. If a record's parcels change, everybody on it does.
 */
export function findLosers(outcome: StepOutcome, rules: Rules): Set<RegisterParty> {
  const losers = new Set<RegisterParty>();
  const isMerge = outcome.before.length > 1;
  for (const party of [...findRenamedParties(outcome), ...findRenamedInSuccessors(outcome)]) losers.add(party);
  for (const [before, after] of pairWithSuccessors(outcome)) {
    const endsAllRights = rules.held.includes(before.state) && after.every(({ state }) => !rules.held.includes(state));
    const hasOtherLand = after.includes(outcome.record) && !haveSameLand(before, outcome.record);
    if (hasOtherLand) for (const party of partiesOf(before)) losers.add(party);
    for (const { party } of before.holders) {
      const hasSmallerShare = after.some((record) => compareShares(party, record, before) < 0);
      const hasDuty = after.some((record) => hasNewDuty(before, record, rules));
      if (endsAllRights || hasSmallerShare || hasDuty) losers.add(party);
    }
    for (const entry of before.entries) {
      if (entry.party === undefined) continue;
      const isEnded = endsAllRights || after.some(({ entries }) => !entries.some(({ id }) => id === entry.id));
      const isOutranked = entry.rank !== undefined && after.some((record) => hasMoreDebtAhead(entry, before, record));
      if (isEnded || isOutranked || (isMerge && entry.rank !== undefined)) losers.add(entry.party);
    }
  }
  return losers;
}

/** Negative if the party's share is smaller in the first record, 0 if it is the same. */
const compareShares = (party: RegisterParty, a: RecordState, b: RecordState): number =>
  compareFractions(totalShareOf(a.holders, party), totalShareOf(b.holders, party));

const nameDigestOf = ({ fields }: RecordState, party: RegisterParty): string | undefined =>
  fields.find(({ name }) => name === nameFieldOf(party))?.digest;

/** Parties whose name would differ in a successor of a closed record. */
function findRenamedInSuccessors({ before, opened }: StepOutcome): RegisterParty[] {
  return before.flatMap((predecessor) =>
    [...partiesOf(predecessor)].filter((party) =>
      opened.some((successor) => {
        const digest = nameDigestOf(successor, party);
        return digest !== undefined && before.every((record) => nameDigestOf(record, party) !== digest);
      }),
    ),
  );
}

/** An assignment leaves the debt and its rank as they are, so only its holder gives anything up. */
export function findLosersOfStep({ checks }: StepRule, outcome: StepOutcome, rules: Rules): Set<RegisterParty> {
  if (!checks.includes("assigns")) return findLosers(outcome, rules);
  return new Set(outcome.ended.flatMap(({ party }) => party ?? []));
}

/** Only a step that its losers or a court approve may change the name of somebody who is on the record. */
export function mayRename({ needs }: StepRule): boolean {
  return needs.flat().some((role) => role === "losers" || role === "order");
}

/** Parties whose name the step changes. They count as worse off: their right would look like somebody else's. */
export function findRenamedParties({ before, record }: Pick<StepOutcome, "before" | "record">): RegisterParty[] {
  const previous = before.find(({ number }) => number === record.number);
  if (previous === undefined || previous.fields === record.fields) return [];
  return [...partiesOf(previous)].filter((party) => nameDigestOf(previous, party) !== nameDigestOf(record, party));
}

function hasNewDuty(before: RecordState, after: RecordState, rules: Rules): boolean {
  return after.entries.some(({ id, kind }) => {
    const rule = rules.entries[kind];
    const isDuty = rule !== undefined && (rule.burdens || rule.stops === "all");
    return isDuty && !before.entries.some((entry) => entry.id === id);
  });
}

function hasMoreDebtAhead(entry: RecordEntry, before: RecordState, after: RecordState): boolean {
  const aheadBefore = chargesAheadOf(entry, before);
  const aheadAfter = chargesAheadOf(entry, after);
  const hasNoNewCharge = aheadAfter.every(({ id }) => aheadBefore.some((charge) => charge.id === id));
  if (hasNoNewCharge) return false;
  // Hidden amounts cannot be compared, so the debt is assumed to have grown.
  if ([...aheadBefore, ...aheadAfter].some(({ amount }) => amount === undefined)) return true;
  // Amounts in different currencies cannot be compared either.
  if (new Set([...aheadBefore, ...aheadAfter].map(({ currency }) => currency)).size > 1) return true;
  return totalAmountOf(aheadAfter) > totalAmountOf(aheadBefore);
}

function chargesAheadOf({ id }: RecordEntry, record: RecordState): RecordEntry[] {
  const ranked = charges(record);
  const index = ranked.findIndex((charge) => charge.id === id);
  return ranked.slice(0, Math.max(0, index));
}

function totalAmountOf(entries: readonly RecordEntry[]): number {
  return entries.reduce((sum, { amount = 0 }) => sum + amount, 0);
}

/** Everybody whose share grows in an existing record or its successor. */
export function findTransferees(outcome: StepOutcome): Set<RegisterParty> {
  const transferees = new Set<RegisterParty>();
  for (const [before, after] of pairWithSuccessors(outcome)) {
    for (const { party } of after.flatMap(({ holders }) => holders)) {
      if (after.some((record) => compareShares(party, record, before) > 0)) transferees.add(party);
    }
  }
  return transferees;
}
