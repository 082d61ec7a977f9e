/**
 * Applies a step's change to copies of the records. Invalid changes are refused here; approvals are checked elsewhere.
 */

import { findVerb } from "./change-verbs.ts";
import { checkSuccession } from "./check-succession.ts";
import { withoutExpiredEntries } from "./current-record.ts";
import { findRenamedParties, mayRename } from "./find-losers.ts";
import { checkHolders, isJointHoldingBroken, moveShare, replaceHolder, totalShareOf } from "./holders.ts";
import { charges, isByName, type RecordEntry, type RecordState, type RegisterParty } from "./record-state.ts";
import { refuseStep } from "./refusal-reasons.ts";
import { allows, allowsSettingParcels, isBlockingKind, type Rules, type StepRule } from "./register-rules.ts";
import type { Change, ChangeOf, ChangeVerb, Step } from "./register-step.ts";
import { compareFractions, toFraction } from "./share.ts";
import type { StepOutcome } from "./step-outcome.ts";
import { deadline } from "./working-days.ts";

export interface StepContext {
  readonly rules: Rules;
  readonly rule: StepRule;
  readonly record: RecordState | undefined;
  readonly others: readonly RecordState[];
  readonly step: Step;
  /** Seconds of Unix time. */
  readonly now: number;
}

type RecordDraft = { -readonly [K in keyof RecordState]: RecordState[K] };

/** The state that the step's changes are applied to. */
interface ChangeContext extends StepContext {
  readonly draft: RecordDraft;
  opensRecord: boolean;
  closesRecord: boolean;
  readonly closingRecords: RecordState[];
  readonly openChanges: ChangeOf<"open">[];
}

const verbHandlers: {
  readonly [V in ChangeVerb]: (context: ChangeContext, change: ChangeOf<V>, changeIndex: number) => void;
} = {
  open(context, change) {
    const { draft, step, rules, record } = context;
    if (change.record !== undefined && change.record !== step.record) {
      context.openChanges.push(change);
      return;
    }
    if (record !== undefined || context.opensRecord) refuseStep("CHANGE", "The record is open already.");
    if (change.entries !== undefined)
      refuseStep("ENTRY", "A new record cannot inherit entries. Add its entries in the same step.");
    if (change.fields !== undefined)
      refuseStep(
        "CHANGE",
        'What the step\'s own record says is set with "set"; "fields" are of records that follow closed ones.',
      );
    if (!rules.held.includes(draft.state) && change.holders.length > 0)
      refuseStep("PARTY", "Records of this register have no holders.");
    context.opensRecord = true;
    draft.holders = change.holders;
    draft.parcels = change.parcels ?? [];
  },

  close(context, { record, version }) {
    if (record === undefined || record === context.step.record) {
      context.closesRecord = true;
      return;
    }
    if (context.rule.opens === undefined)
      refuseStep("CHANGE", `The step "${context.step.name}" cannot close other records.`);
    const otherRecord = context.others.find(({ number }) => number === record);
    if (otherRecord === undefined)
      refuseStep("RECORD", `The step closes ${record} too, but that record does not exist.`);
    if (otherRecord.version !== version)
      refuseStep(
        "VERSION",
        `${record} has changed since: it is at version ${otherRecord.version}. Make the application again.`,
      );
    if (!context.rule.from.includes(otherRecord.state))
      refuseStep("STATE", `${record} is ${otherRecord.state}; this step cannot close it.`);
    if (context.closingRecords.some(({ number }) => number === record))
      refuseStep("CHANGE", `${record} would be closed twice.`);
    context.closingRecords.push(withoutExpiredEntries(otherRecord, context.now));
  },

  move({ draft, rule, step }, { from, to, share }) {
    if (!rule.replaces) {
      draft.holders = moveShare(draft.holders, from, to, share);
      return;
    }
    if (to.party !== step.applicant)
      refuseStep("PARTY", "A party that replaces another must apply with their own key.");
    if (rule.checks.includes("by name") && !isByName(from.party))
      refuseStep("PARTY", "That party has a key already. To give them another, use the step for lost keys.");
    const isOnRecord = [...draft.holders, ...draft.entries].some(({ party }) => party === from.party);
    if (!isOnRecord) refuseStep("PARTY", "The party to be replaced has no part in this record.");
    // The signed step must state the real effect: the party's whole share is transferred.
    const wholeShare = totalShareOf(draft.holders, from.party);
    if (
      from.joint !== undefined ||
      to.joint !== undefined ||
      (wholeShare[0] > 0n && compareFractions(toFraction(share), wholeShare) !== 0)
    )
      refuseStep("SHARES", `Replacing a party transfers their whole share: ${wholeShare.join("/")}.`);
    draft.holders = replaceHolder(draft.holders, from.party, to.party);
    draft.entries = draft.entries.map((entry) => (entry.party === from.party ? { ...entry, party: to.party } : entry));
  },

  add(context, { verb: _, ...input }, changeIndex) {
    const { draft, rules, rule, step, now } = context;
    const { rank: keptRank, ...newEntry } = rule.checks.includes("assigns")
      ? assignEntry(context, input)
      : { ...input, rank: undefined };
    const kind = rules.entries[newEntry.kind];
    if (kind === undefined) refuseStep("CHANGE", `This register has no entry kind "${newEntry.kind}".`);
    const needsHolder = kind.ranked || kind.unless === "holder" || kind.reserves !== undefined;
    if (kind.own && newEntry.party !== step.applicant)
      refuseStep("PARTY", `The ${newEntry.kind} must belong to the applicant.`);
    if (needsHolder && newEntry.party === undefined) refuseStep("PARTY", `The ${newEntry.kind} must name its holder.`);
    if (newEntry.amount !== undefined && !kind.ranked)
      refuseStep("CHANGE", `An entry "${newEntry.kind}" has no amount.`);
    if (newEntry.currency !== undefined && newEntry.amount === undefined)
      refuseStep("CHANGE", `The ${newEntry.kind} has a currency and no amount.`);
    const until = kind.reserves === undefined ? newEntry.until : deadline(step.at.time, kind.reserves, rules.holidays);
    if (until !== undefined && until <= now)
      refuseStep("LAPSED", `The ${newEntry.kind} would expire before it is entered.`);
    const entry: RecordEntry = {
      id: `${step.at.number}.${changeIndex}`,
      ...newEntry,
      ...(until !== undefined && { until }),
      ...(kind.ranked && { rank: keptRank ?? (charges(draft).at(-1)?.rank ?? 0) + 1 }),
    };
    draft.entries = [...draft.entries, entry];
  },

  end({ draft }, { entry, record }) {
    // A change that names a record ends the entry in that successor only; `checkSuccession` checks it.
    if (record === undefined) draft.entries = draft.entries.filter(({ id }) => id !== entry);
  },

  set({ draft, rule, step }, { field, digest, ranks, parcels }) {
    if (parcels !== undefined) {
      if (!allowsSettingParcels(rule) || (field ?? digest ?? ranks) !== undefined)
        refuseStep("CHANGE", `The step "${step.name}" does not allow this change: set parcels.`);
      draft.parcels = parcels;
      return;
    }
    if (ranks !== undefined) {
      draft.entries = reorderRanks(draft.entries, ranks);
      return;
    }
    if (field === undefined || digest === undefined)
      refuseStep("CHANGE", "The change must name a field and its value.");
    draft.fields = [...draft.fields.filter(({ name }) => name !== field), { name: field, digest }];
  },

  link({ draft }, { verb: _, ...link }) {
    if ((link.record === undefined) === (link.digest === undefined))
      refuseStep("CHANGE", "A link names a record, or the salted hash of one.");
    draft.links = [...draft.links, link];
  },
};

/** An assigned entry keeps its rank and its terms. Only its holder changes, so nobody else is worse off. */
function assignEntry(
  { record, step }: ChangeContext,
  input: Omit<RecordEntry, "id" | "rank">,
): Omit<RecordEntry, "id"> {
  const endedId = step.change.find((change) => change.verb === "end")?.entry;
  const oldEntry = record?.entries.find(({ id }) => id === endedId);
  if (oldEntry === undefined)
    refuseStep("ENTRY", `There is no entry ${endedId} to assign. Check the record's current entries.`);
  if (input.party === undefined || input.party === oldEntry.party)
    refuseStep("PARTY", `Name who takes the ${oldEntry.kind} over.`);
  const changedTerm = (["kind", "amount", "currency", "until"] as const).find(
    (term) => (input[term] ?? oldEntry[term]) !== oldEntry[term],
  );
  if (changedTerm !== undefined)
    refuseStep(
      "CHANGE",
      `An assignment changes only the holder of the ${oldEntry.kind}. Leave its ${changedTerm === "until" ? "end" : changedTerm} as it is.`,
    );
  const { id: _, party: __, digest: ___, ...terms } = oldEntry;
  return { ...terms, party: input.party, ...(input.digest !== undefined && { digest: input.digest }) };
}

/** Reassigns the charges' existing ranks in a new order. */
function reorderRanks(entries: readonly RecordEntry[], order: readonly string[]): RecordEntry[] {
  const rankedEntries = entries.filter((entry) => entry.rank !== undefined);
  const isCompleteOrder = order.length === rankedEntries.length && rankedEntries.every(({ id }) => order.includes(id));
  if (!isCompleteOrder) refuseStep("ENTRY", "The new order of the charges must name each of them once.");
  const ranks = rankedEntries.map((entry) => entry.rank ?? 0).sort((a, b) => a - b);
  return entries.map((entry) =>
    entry.rank === undefined ? entry : { ...entry, rank: ranks[order.indexOf(entry.id)] },
  );
}

/** @throws Refused */
export function applyStep(input: StepContext): StepOutcome {
  const { rules, rule, step, now } = input;
  const record = input.record === undefined ? undefined : withoutExpiredEntries(input.record, now);
  const draft: RecordDraft =
    record === undefined ? createBlankRecord(input) : { ...record, version: record.version + 1 };
  draft.changed = step.at;
  const context: ChangeContext = {
    ...input,
    record,
    draft,
    opensRecord: false,
    closesRecord: false,
    closingRecords: [],
    openChanges: [],
  };
  draft.state = rule.to ?? draft.state;
  const occursOnce = (expectedVerb: ChangeVerb): boolean =>
    step.change.filter(({ verb }) => verb === expectedVerb).length === 1;
  if (rule.checks.includes("assigns") && !(occursOnce("end") && occursOnce("add")))
    refuseStep("CHANGE", "An assignment ends one entry, and adds one for its new holder.");
  for (const [changeIndex, change] of step.change.entries()) {
    checkChangeAllowed(rule, change, step.name);
    verbHandlers[change.verb](context, change as never, changeIndex);
  }
  if (record === undefined && !context.opensRecord)
    refuseStep("CHANGE", `A new record must be opened by the step "${step.name}".`);
  if (rule.change.includes("close") !== context.closesRecord)
    refuseStep("CHANGE", `The step "${step.name}" must close the record.`);
  if (step.change.length > 0) draft.since = draft.version;
  if (!context.closesRecord && rules.held.includes(draft.state)) checkHoldings(context, record);
  const recordsBefore = [...(record === undefined ? [] : [record]), ...context.closingRecords];
  const endedEntries = findEndedEntries(context, recordsBefore);
  if (!changesOnlyBlockingEntries(input, endedEntries)) draft.base = draft.version;
  if (!mayRename(rule) && findRenamedParties({ before: recordsBefore, record: draft }).length > 0)
    refuseStep("CHANGE", `The step "${step.name}" does not change the name of somebody who is on the record.`);
  const { opened, closed } = checkSuccession({ ...context, recordsBefore });
  return { before: recordsBefore, record: draft, closed, opened, ended: endedEntries };
}

function createBlankRecord({ step, rule }: StepContext): RecordDraft {
  return {
    register: step.register,
    number: step.record,
    version: 1,
    since: 1,
    base: 1,
    state: rule.to ?? "",
    holders: [],
    entries: [],
    parcels: [],
    fields: [],
    links: [],
    reliances: [],
    changed: step.at,
  };
}

function checkChangeAllowed(rule: StepRule, change: Change, name: string): void {
  const { verb } = change;
  let target: string | undefined;
  if (change.verb === "add") target = change.kind;
  else if (change.verb === "set") target = change.field ?? (change.ranks && "ranks") ?? (change.parcels && "parcels");
  // Whether an entry of that kind may end is checked once the entry is found.
  if (verb === "end" ? !rule.change.some((allowed) => /^end\b/.test(allowed)) : !allows(rule, verb, target))
    refuseStep(
      "CHANGE",
      `The step "${name}" does not allow this change: ${verb}${target === undefined ? "" : ` ${target}`}.`,
    );
}

function checkHoldings({ draft, rule, step }: ChangeContext, before: RecordState | undefined): void {
  const moves = step.change.filter((change) => change.verb === "move");
  const hasCheck = (check: StepRule["checks"][number]): boolean => rule.checks.includes(check);
  if (hasCheck("not joint") && moves.some(({ from }) => from.joint !== undefined))
    refuseStep("JOINT", "The share was held jointly, so it goes only to the other joint holders.");
  if (hasCheck("survivors") && moves.some(({ from, to }) => from.joint === undefined || from.joint !== to.joint))
    refuseStep("JOINT", "Only what was held jointly goes to the survivors. This share goes to the estate.");
  const isApplicant = (party: RegisterParty): boolean => party === step.applicant;
  if (
    hasCheck("leaves joint") &&
    !moves.every(({ from, to }) => isApplicant(from.party) && isApplicant(to.party) && to.joint === undefined)
  )
    refuseStep("JOINT", "A member can remove only themselves from a joint holding, and keeps their own share.");
  const mayBreakUp = rule.replaces || hasCheck("survivors") || hasCheck("leaves joint");
  if (!mayBreakUp && before !== undefined && isJointHoldingBroken(before.holders, draft.holders))
    refuseStep(
      "JOINT",
      "A member of a joint holding cannot transfer their share alone. Leave the joint holding first.",
    );
  draft.holders = checkHolders(draft.holders);
}

/** Whether the step only adds or ends blocking entries. Approvals given before such a step stay valid. */
function changesOnlyBlockingEntries({ rules, rule, step }: StepContext, ended: readonly RecordEntry[]): boolean {
  const addedEntries = step.change.filter((change) => change.verb === "add");
  const hasOtherChanges = step.change.some(({ verb }) => findVerb(verb)?.keepsApprovals !== true);
  return (
    rule.to === undefined &&
    !hasOtherChanges &&
    [...addedEntries, ...ended].every(({ kind }) => isBlockingKind(rules, kind))
  );
}

function findEndedEntries({ rule, step }: ChangeContext, before: readonly RecordState[]): RecordEntry[] {
  const entries = before.flatMap((record) => record.entries);
  const endChanges = step.change.filter((change) => change.verb === "end");
  return endChanges.map(({ entry: id }) => {
    const entry = entries.find((candidate) => candidate.id === id);
    if (entry === undefined) refuseStep("ENTRY", `There is no entry ${id} to end. Check the record's current entries.`);
    if (!allows(rule, "end", entry.kind)) refuseStep("CHANGE", `The step "${step.name}" does not end a ${entry.kind}.`);
    return entry;
  });
}
