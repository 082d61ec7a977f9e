/** The truth about one register: its records, and what people have applied for. It calls no product code. */
import type { Party, Signer } from "./people.ts";

/** The parts of a rule file that the model reads (docs/format/register.md#rule-file). */
export interface RuleFile {
  readonly days?: number;
  readonly expires?: string;
  readonly apart?: readonly string[];
  readonly officials: Readonly<Record<string, unknown>>;
  readonly entries: Readonly<Record<string, EntryRule>>;
  readonly steps: Readonly<Record<string, StepRule>>;
}

interface EntryRule {
  readonly ranked?: boolean;
  readonly burdens?: boolean;
  readonly own?: boolean;
  readonly stops?: "all" | readonly string[];
  readonly unless?: "holder" | "order";
  readonly reserves?: number;
}

export interface StepRule {
  readonly from: readonly string[];
  readonly to?: string;
  readonly needs: readonly (string | readonly string[])[];
  readonly change: readonly string[];
  readonly checks?: readonly string[];
  readonly days?: number;
  readonly notice?: number;
  readonly urgent?: boolean;
  readonly replaces?: boolean;
}

export interface Entry {
  readonly id: string;
  readonly kind: string;
  readonly party?: Party | undefined;
  /** The working day on which a reservation ends. */
  readonly endsOn?: number | undefined;
}

/** An entry of a record's history, as it reads after its corrections. */
export interface TrueStep {
  readonly application: number;
  readonly name: string;
  /** The names of the fields that it has set. */
  readonly fields: readonly string[];
  /** Its document, and the application that names it. */
  file?: { readonly content: Uint8Array; readonly application: number };
}

export interface TrueRecord {
  readonly number: string;
  state: string;
  /** They hold equal shares. */
  owners: readonly Party[];
  isJoint: boolean;
  /** Charges are in order of rank. */
  entries: readonly Entry[];
  fields: Readonly<Record<string, string>>;
  parcels: readonly string[];
  /** Of each parcel. */
  area?: number | undefined;
  /** At a recorder's counter: its present scan, and what its fee is charged on. */
  scan?: Uint8Array | undefined;
  bill?: { readonly pages: number; readonly price: number } | undefined;
  /** The steps that stand: neither corrections nor what they have canceled. */
  steps: readonly TrueStep[];
  /** The names of its registered steps. Their count is the record's version. */
  readonly history: string[];
  /** Its last step, if that was an application, and what the record was before. */
  last?: { readonly application: Application; readonly before: TrueRecord } | undefined;
}

/** What an applicant asks for. */
export interface Request {
  /** Default: an official. */
  readonly by?: Signer;
  /** The owners of a new title. */
  readonly owners?: readonly Party[];
  /** Each of `from` gives their whole share to `to`. */
  readonly move?: { readonly from: readonly Party[]; readonly to: Party; readonly joint?: "from" | "both" };
  readonly add?: readonly Omit<Entry, "id">[];
  readonly end?: readonly Entry[];
  readonly set?: Readonly<Record<string, string>>;
  readonly ranks?: readonly Entry[];
  readonly closes?: boolean;
  /** An adoption or an expungement ends the record's other applications, since they would reveal what it hides. */
  readonly endsOthers?: "with a notice" | "in secret";
  /** Another title that the step closes. */
  readonly absorbs?: TrueRecord;
  readonly successors?: readonly Pick<TrueRecord, "number" | "owners" | "entries" | "parcels">[];
  /** A condition of this step, besides those that `makesSense` checks for every step. */
  fits?(record: TrueRecord): boolean;
}

export interface Application {
  readonly number: number;
  readonly record: string;
  readonly name: string;
  readonly rule: StepRule;
  readonly request: Request;
  readonly applicant: Signer;
  readonly paper: Uint8Array;
  /** The working day on which it arrived. */
  readonly lodgedOn: number;
  /** It made no sense when it arrived, so the register may refuse it as soon as an official examines it. */
  isMistake: boolean;
  /** The first working day of its approval period. */
  periodStart: number;
  /** The working day from which it may lapse. */
  deadline: number;
  /** Those who have approved it, and saw the record as it is now. */
  readonly signers: Set<Party>;
  /** An official or an owner has signed it, which gives it a place in line. */
  hasPriority: boolean;
  /** The owners whose approval it needed when it arrived. It does not pass to somebody who buys from them. */
  grantors: readonly Party[];
  wasOvertaken?: boolean;
  /** How a person has ended it. */
  endedBy?: "rejection" | "withdrawal";
}

export interface Model {
  readonly rules: RuleFile;
  readonly records: Map<string, TrueRecord>;
  /** Accepted and not yet decided, oldest first. */
  readonly pending: Set<Application>;
  /** Working days since the story began. */
  day: number;
}

export function blankRecord(number: string): TrueRecord {
  const contents = { owners: [], isJoint: false, entries: [], fields: {}, parcels: [] };
  return { number, state: "none", ...contents, steps: [], history: [] };
}

export function addRecord(model: Model, record: Pick<TrueRecord, "number"> & Partial<TrueRecord>): TrueRecord {
  model.records.set(record.number, { ...blankRecord(record.number), ...record });
  return model.records.get(record.number) as TrueRecord;
}

export const entriesOf = ({ entries }: TrueRecord, ...kinds: string[]): Entry[] =>
  entries.filter(({ kind }) => kinds.includes(kind));

export const hasSameItems = <Item>(a: readonly Item[], b: readonly Item[]): boolean =>
  a.length === b.length && a.every((item) => b.includes(item));

export const idsOf = (entries: readonly Entry[]): string[] => entries.map(({ id }) => id);

/** The existing records that the application would change. */
export const recordsOf = (model: Model, { record, request }: Application): TrueRecord[] =>
  [model.records.get(record), request.absorbs].filter((found) => found !== undefined);

export const shareRecord = (a: Application, b: Application): boolean =>
  [a.record, a.request.absorbs?.number].some(
    (number) => number && [b.record, b.request.absorbs?.number].includes(number),
  );

/** The entries that the application would end, as they are now. */
export const endedBy = (model: Model, application: Application): Entry[] =>
  recordsOf(model, application)
    .flatMap(({ entries }) => entries)
    .filter(({ id }) => idsOf(application.request.end ?? []).includes(id));

/** Whether the application could be registered on the record as it is now, if everybody approved. */
export function makesSense(model: Model, application: Application): boolean {
  const { rule, request, periodStart } = application;
  const record = model.records.get(application.record);
  if (record === undefined) return rule.from.includes("none");

  const records = recordsOf(model, application);
  const entries = records.flatMap((one) => one.entries);
  const { move, end = [], add = [], ranks, successors = [] } = request;
  const charges = entries.filter(({ kind }) => model.rules.entries[kind]?.ranked);
  const reservedDays = add.flatMap(({ kind }) => model.rules.entries[kind]?.reserves ?? []);

  return [
    records.every(({ state }) => rule.from.includes(state)),
    entriesOf(record, "expungement").length === 0,
    endedBy(model, application).length === end.length,
    move === undefined || move.from.every((owner) => record.owners.includes(owner)),
    move === undefined || (move.joint !== undefined) === record.isJoint,
    ranks === undefined || hasSameItems(idsOf(ranks), idsOf(charges)),
    successors.every((successor) => hasSameItems(idsOf(successor.entries), idsOf(entries))),
    reservedDays.every((days) => model.day < periodStart + days),
    application.grantors.every((grantor) => records.some(({ owners }) => owners.includes(grantor))),
    request.fits?.(record) ?? true,
  ].every(Boolean);
}

/** Whether the reservation was made for somebody who gains by the application. */
export const isReservedFor = ({ request, applicant }: Application, { party }: Entry): boolean =>
  [applicant, request.move?.to, ...(request.add ?? []).map((entry) => entry.party)].includes(party);

/** Whether those who approved other applications must look again. An entry that only delays steps changes no right. */
export function changesSubstance({ rules }: Model, { rule, request }: Application): boolean {
  const { move, set, ranks, add = [], end = [] } = request;
  const onlyDelays = ({ kind }: Pick<Entry, "kind">) => rules.entries[kind]?.stops ?? rules.entries[kind]?.reserves;
  return (rule.to ?? move ?? set ?? ranks) !== undefined || ![...add, ...end].every(onlyDelays);
}

function changeOwners(record: TrueRecord, { rule, request: { move } }: Application): void {
  if (move === undefined) return;
  record.owners = [...new Set(record.owners.map((owner) => (move.from.includes(owner) ? move.to : owner)))];
  record.isJoint = false;
  if (!rule.replaces) return;
  record.entries = record.entries.map((entry) => (entry.party === move.from[0] ? { ...entry, party: move.to } : entry));
}

function changeEntries({ rules }: Model, record: TrueRecord, application: Application): void {
  const { number, rule, request, periodStart } = application;
  const { add = [], end = [], ranks = [] } = request;
  const added = add.map((entry, index): Entry => {
    const days = rules.entries[entry.kind]?.reserves;
    return { ...entry, id: `${number}.${index}`, endsOn: days && periodStart + days };
  });

  // An assigned charge keeps its rank.
  const isAssignment = rule.checks?.includes("assigns") === true;
  const kept = record.entries.flatMap((entry) => (idsOf(end).includes(entry.id) ? (isAssignment ? added : []) : entry));
  const rankOf = ({ id }: Entry) => idsOf(ranks).indexOf(id);
  record.entries = [...kept, ...(isAssignment ? [] : added)]
    .filter((entry) => entry.endsOn === undefined || added.includes(entry) || !isReservedFor(application, entry))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** The working days in which a step must get its approvals. */
export const periodOf = ({ rules }: Model, { days, notice = 0 }: StepRule): number =>
  Math.max(days ?? rules.days ?? 20, notice);

/** Its signers must look again, and get at least five working days for that. A notice period begins anew. */
function overtake(model: Model, application: Application): void {
  const { day, rules } = model;
  const period = periodOf(model, application.rule);
  application.signers.clear();
  application.wasOvertaken = true;

  if (!makesSense(model, application)) {
    application.deadline = Math.min(application.deadline, day + (rules.days ?? 20));
    return;
  }
  if (application.rule.notice || application.periodStart + period <= day + 5) application.periodStart = day;
  application.deadline = application.periodStart + period;
}

/** The other applications on the record need their approvals again. */
export function overtakeAllOn(model: Model, record: TrueRecord): void {
  for (const other of model.pending) if (recordsOf(model, other).includes(record)) overtake(model, other);
}

/** Carries out a registered application. */
export function register(model: Model, application: Application): void {
  const { number, name, rule, request, paper } = application;
  const opening = { number: application.record, owners: request.owners ?? [], parcels: [application.record] };
  const step = { application: number, name, fields: Object.keys(request.set ?? {}) };
  const record = model.records.get(application.record) ?? addRecord(model, opening);
  const entriesBefore = recordsOf(model, application).flatMap(({ entries }) => entries);
  const before = { ...record };

  changeOwners(record, application);
  changeEntries(model, record, application);
  record.fields = { ...record.fields, ...request.set };
  record.steps = [...record.steps, { ...step, file: { content: paper, application: number } }];
  for (const changed of recordsOf(model, application)) {
    changed.state = rule.to ?? changed.state;
    changed.history.push(name);
    changed.last = changed === record ? { application, before } : undefined;
  }
  for (const successor of request.successors ?? []) {
    const entries = successor.entries.flatMap(({ id }) => entriesBefore.filter((entry) => entry.id === id));
    addRecord(model, { ...successor, entries, state: "open", steps: [step], history: [name] });
  }

  model.pending.delete(application);
  if (!changesSubstance(model, application)) return;
  for (const other of model.pending) if (shareRecord(other, application)) overtake(model, other);
}
