/** Split and merge: what successors inherit from closed records. No burden or land may be lost or invented. */

import { parcelsIn } from "./change-verbs.ts";
import { checkHolders, haveSameHolders } from "./holders.ts";
import { nameFieldOf } from "./party-names.ts";
import {
  type Field,
  type Parcel,
  partiesOf,
  type RecordEntry,
  type RecordState,
  type RegisterParty,
} from "./record-state.ts";
import { refuseStep } from "./refusal-reasons.ts";
import type { Rules, StepRule } from "./register-rules.ts";
import type { ChangeOf, Step } from "./register-step.ts";
import { findDuplicate } from "./rule-schemas.ts";
import { squareMetersOf } from "./stated-area.ts";

interface SuccessionContext {
  readonly rules: Rules;
  readonly rule: StepRule;
  readonly step: Step;
  readonly others: readonly RecordState[];
  /** The closing records, before the step. */
  readonly recordsBefore: readonly RecordState[];
  readonly openChanges: readonly ChangeOf<"open">[];
}

/** @throws Refused */
export function checkSuccession(context: SuccessionContext): { opened: RecordState[]; closed: RecordState[] } {
  const { rule, step, recordsBefore, openChanges } = context;
  const closingRecords = recordsBefore.filter(({ number }) => number !== step.record);
  if (rule.opens !== undefined && openChanges.length === 0)
    refuseStep("CHANGE", `The step "${step.name}" must open a successor to the closed record, but opens none.`);
  const opened = openChanges.map((change) => createSuccessor(context, change));
  const duplicate = findDuplicate(opened.map(({ number }) => number));
  if (duplicate !== undefined) refuseStep("NUMBER", `${duplicate} would be opened twice.`);
  checkLand(context, opened);
  if (rule.checks.includes("same owners")) {
    const [first, ...rest] = [...recordsBefore, ...opened].map(({ holders }) => holders);
    if (first !== undefined && rest.some((holders) => !haveSameHolders(first, holders)))
      refuseStep("PARTY", "Only records that the same people hold, with the same shares, can be merged.");
  }
  const closed = closingRecords.map((record) => {
    const version = record.version + 1;
    return { ...record, version, since: version, base: version, state: rule.to ?? record.state, changed: step.at };
  });
  return { opened, closed };
}

function createSuccessor(
  { rules, rule, step, others, recordsBefore }: SuccessionContext,
  change: ChangeOf<"open">,
): RecordState {
  const number = change.record ?? step.record;
  if (rule.opens === undefined) refuseStep("CHANGE", `The step "${step.name}" cannot open other records.`);
  if (others.some((otherRecord) => otherRecord.number === number))
    refuseStep("NUMBER", `The number ${number} was already used. Choose another.`);
  const endChanges = step.change.filter((item) => item.verb === "end");
  const isCarriedOver = ({ id }: RecordEntry): boolean =>
    !endChanges.some(({ entry, record }) => entry === id && (record === undefined || record === number));
  const carriedEntries = new Map(
    recordsBefore.flatMap(({ entries }) => entries.filter(isCarriedOver)).map((entry) => [entry.id, entry]),
  );
  const order = change.entries ?? [];
  const lostId = [...carriedEntries.keys()].find((id) => !order.includes(id));
  if (lostId !== undefined)
    refuseStep(
      "BURDEN",
      `Entry ${lostId} (${carriedEntries.get(lostId)?.kind}) must carry over to ${number}, unless its holder releases it.`,
    );
  const entries = order.map((id, index) => {
    const entry = carriedEntries.get(id);
    if (entry === undefined || order.indexOf(id) !== index)
      refuseStep("ENTRY", `${number} would inherit entry ${id}, which is missing, ended or listed twice.`);
    return entry;
  });
  const holders = rules.held.includes(rule.opens) ? checkHolders(change.holders) : [];
  return {
    register: step.register,
    number,
    version: 1,
    since: 1,
    base: 1,
    state: rule.opens,
    holders,
    entries: renumberRanks(entries),
    parcels: change.parcels ?? [],
    fields:
      change.fields === undefined
        ? []
        : successorFieldsOf(change.fields, recordsBefore, partiesOf({ holders, entries })),
    links: recordsBefore.map((record) => ({ kind: "from", record: record.number })),
    reliances: recordsBefore.flatMap(({ reliances }) => reliances),
    changed: step.at,
  };
}

/** The new record's fields, plus its parties' names from the closed records. */
function successorFieldsOf(
  ownFields: readonly Field[],
  before: readonly RecordState[],
  parties: ReadonlySet<RegisterParty>,
): Field[] {
  const duplicate = findDuplicate(ownFields.map(({ name }) => name));
  if (duplicate !== undefined) refuseStep("CHANGE", `"${duplicate}" of a new record would be set twice.`);
  const nameFields = new Set([...parties].map(nameFieldOf));
  const names = new Map(
    before
      .flatMap(({ fields }) => fields.filter(({ name }) => nameFields.has(name)))
      .map((field) => [field.name, field]),
  );
  return [...[...names.values()].filter(({ name }) => !ownFields.some((field) => field.name === name)), ...ownFields];
}

/**
 * Charges keep their ranks if those strictly increase in the listed order. Otherwise, as when merged titles each have a
 * first charge, the charges are renumbered from 1.
 */
function renumberRanks(entries: readonly RecordEntry[]): RecordEntry[] {
  const ranks = entries.flatMap(({ rank }) => rank ?? []);
  if (ranks.every((rank, index) => index === 0 || rank > (ranks[index - 1] ?? 0))) return [...entries];
  let rank = 0;
  return entries.map((entry) => (entry.rank === undefined ? entry : { ...entry, rank: ++rank }));
}

/** Each parcel is in one open title, and the successors have all the land of the closed records. */
function checkLand({ rules, step, others, recordsBefore }: SuccessionContext, opened: readonly RecordState[]): void {
  const newParcels = opened.flatMap(({ parcels }) => parcels);
  const numbers = parcelsIn(step.change).map(({ number }) => number);
  const otherParcelNumbers = others
    .filter(
      ({ number, state }) => rules.held.includes(state) && !recordsBefore.some((record) => record.number === number),
    )
    .flatMap(({ parcels }) => parcels.map(({ number }) => number));
  const duplicateParcel = numbers.find(
    (number, index) => otherParcelNumbers.includes(number) || numbers.indexOf(number) !== index,
  );
  if (duplicateParcel !== undefined) refuseStep("PARCEL", `Parcel ${duplicateParcel} would be in two open titles.`);
  if (opened.length === 0) return;
  const oldParcels = recordsBefore.flatMap(({ parcels }) => parcels);
  const areSameParcels =
    oldParcels.length === newParcels.length && oldParcels.every(({ number }) => numbers.includes(number));
  if (!areSameParcels && !isSameArea(oldParcels, newParcels))
    refuseStep(
      "PARCEL",
      "The new parcels do not have the same area as the old ones. Correct the areas, or name all parcels.",
    );
}

/**
 * The total areas may differ by a thousandth or by one square metre, whichever is more, because surveys round. If an
 * old parcel has no recorded area, any new area is accepted.
 */
export function isSameArea(oldParcels: readonly Parcel[], newParcels: readonly Parcel[]): boolean {
  if (oldParcels.some(({ area }) => area === undefined)) return true;
  if (newParcels.some(({ area }) => area === undefined)) return false;
  const totalArea = (parcels: readonly Parcel[]): number =>
    parcels.reduce((sum, parcel) => sum + squareMetersOf(parcel), 0);
  return Math.abs(totalArea(oldParcels) - totalArea(newParcels)) <= Math.max(1, totalArea(oldParcels) / 1000);
}
