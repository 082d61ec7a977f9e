/** What the form "Correct a mistake" holds, and the request that it makes of that. */

import type { MistakeCorrection, RegisterRecord, RegisterStep } from "@attestry/core/client";
import { type Profile, removedValue } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { parseMoney, type Rules, writeMoney } from "@attestry/core/register";
import { timeZone } from "../../../office.ts";
import type { ParcelInput } from "../apply/application-draft.ts";
import { readShare } from "../apply/parse-input.ts";
import { toExpiryTime } from "../apply/read-draft.ts";
import { lacksParcelNumber, readArea, readParcels, toParcelInputs } from "../apply/read-succession.ts";
import { particularsOf } from "../apply/step-forms.ts";

export interface HolderDraft {
  /** Undefined for somebody whom the form adds. */
  readonly party?: string;
  readonly name: string;
  /** Empty for somebody who is no holder after all. */
  readonly share: string;
  readonly isJoint: boolean;
  /** The joint holding that they are in, or would join. */
  readonly joint: number;
}

/** A value is undefined if the record's entry does not have it. */
export interface EntryDraft {
  readonly id: string;
  readonly kind: string;
  readonly party: string | undefined;
  readonly name: string;
  readonly amount: string | undefined;
  readonly until: string | undefined;
  readonly text: string | undefined;
  readonly isCanceled: boolean;
}

export interface CorrectionDraft {
  readonly fields: Readonly<Record<string, string>>;
  readonly holders: readonly HolderDraft[];
  readonly parcels: readonly ParcelInput[];
  readonly entries: readonly EntryDraft[];
}

type RightValues = Omit<MistakeCorrection, "application" | "reason">;

/** The present values of all that the step has decided. */
export function createCorrectionDraft(
  rules: Rules,
  record: RegisterRecord,
  step: RegisterStep,
  profile: Profile | undefined,
): CorrectionDraft {
  const fields = listFields(rules, record, step, profile).map((field) => {
    const { value = "" } = record.fields.find(({ name }) => name === field) ?? {};
    return [field, value === removedValue ? "" : value];
  });

  const decidesHolders = step.version === 1 || step.changes?.some(({ share }) => share !== undefined);
  const firstJoint = record.holders.find(({ joint }) => joint !== undefined)?.joint ?? 1;
  const holders = record.holders.map(({ party, name = "", share, joint }) => ({
    party,
    name,
    share,
    isJoint: joint !== undefined,
    joint: joint ?? firstJoint,
  }));

  // An entry that was corrected before has the id of that correction.
  const ownSteps = listOwnSteps(record, step);
  const entries = record.entries
    .filter(({ id }) => ownSteps.some(({ application }) => id.startsWith(`${application}.`)))
    .map(({ id, kind, party, name = "", amount, currency, until, text }) => ({
      id,
      kind,
      party,
      name,
      amount: amount === undefined ? undefined : writeMoney({ amount, currency }),
      until: until && formatLocalDay(Date.parse(until) / 1000, timeZone ?? "UTC"),
      text,
      isCanceled: false,
    }));

  return {
    fields: Object.fromEntries(fields),
    holders: decidesHolders ? holders : [],
    parcels: step.version === 1 ? toParcelInputs(record) : [],
    entries,
  };
}

function listFields(rules: Rules, record: RegisterRecord, step: RegisterStep, profile: Profile | undefined): string[] {
  const askedFields = Object.hasOwn(rules.steps, step.name) ? particularsOf(step.name, rules, record, profile) : [];
  const presentFields = record.fields.map(({ name }) => name);
  const setFields = listOwnSteps(record, step).flatMap(({ changes = [] }) => changes.map(({ role }) => role));

  // A value is corrected on the entry that set it, while any entry that asks for a missing value can add it.
  const fields =
    step.version === 1
      ? [...askedFields, ...record.fields.map(({ name }) => name)]
      : askedFields.filter((field) => setFields.includes(field) || !presentFields.includes(field));
  return [...new Set(fields)].filter(
    (field) => !["outline", "geometry", rules.visibility.confidentialBy].includes(field),
  );
}

/** The step, and the corrections of it. */
function listOwnSteps({ steps }: RegisterRecord, step: RegisterStep): RegisterStep[] {
  return steps.filter((one) => one === step || one.corrects?.application === step.application);
}

/** Only what differs from `initial` is requested. `invalidIds` has the inputs that cannot be read. */
export function readCorrectionDraft(
  initial: CorrectionDraft,
  draft: CorrectionDraft,
): { readonly values: RightValues; readonly invalidIds: ReadonlySet<string> } {
  const invalidIds = new Set<string>();

  const fields = Object.entries(draft.fields).filter(([field, value]) => value !== initial.fields[field]);
  const names = [...listNewNames(initial.holders, draft.holders), ...listNewNames(initial.entries, draft.entries)];
  const hasNewHolders = draft.holders.some(({ name, share, isJoint }, index) => {
    const before = initial.holders[index];
    return before === undefined ? (name + share).trim() !== "" : share !== before.share || isJoint !== before.isJoint;
  });
  const hasNewParcels = JSON.stringify(draft.parcels) !== JSON.stringify(initial.parcels);
  if (draft.parcels.some(({ area }) => readArea(area) === undefined)) invalidIds.add("parcels");
  if (draft.parcels.slice(initial.parcels.length).some(lacksParcelNumber)) invalidIds.add("parcels");
  const entries = draft.entries.map((entry, index) => [entry.id, readEntry(initial.entries[index], entry, invalidIds)]);

  const values = {
    fields: Object.fromEntries(fields),
    names: Object.fromEntries(names),
    entries: Object.fromEntries(entries),
    ...(hasNewHolders && { holders: readHolders(draft.holders, invalidIds) }),
    ...(hasNewParcels && { parcels: readParcels(draft.parcels) }),
  };
  return { values, invalidIds };
}

type NamedParties = readonly (HolderDraft | EntryDraft)[];

function listNewNames(before: NamedParties, after: NamedParties): [party: string, name: string][] {
  return after.flatMap(({ party, name }, index) =>
    party === undefined || name === before[index]?.name ? [] : [[party, name]],
  );
}

function readHolders(holders: readonly HolderDraft[], invalidIds: Set<string>): NonNullable<RightValues["holders"]> {
  return holders.flatMap(({ party, name, share: typedShare, isJoint, joint }, index) => {
    const share = readShare(typedShare);
    const isLeftOut = typedShare.trim() === "" && (party !== undefined || name.trim() === "");
    if (share === undefined && !isLeftOut) invalidIds.add(`share-${index}`);
    if (share === undefined) return [];

    return { ...(party === undefined ? { name } : { party }), share, ...(isJoint && { joint }) };
  });
}

function readEntry(
  before: EntryDraft | undefined,
  { id, amount, until, text, isCanceled }: EntryDraft,
  invalidIds: Set<string>,
): NonNullable<RightValues["entries"]>[string] {
  if (isCanceled) return { cancel: true };

  const money = amount === before?.amount ? {} : parseMoney(amount ?? "", before?.amount?.split(" ")[1]);
  if (typeof money === "string") invalidIds.add(`amount-${id}`);
  if (until === "") invalidIds.add(`until-${id}`);
  if (text?.trim() === "") invalidIds.add(`text-${id}`);

  return {
    ...(typeof money === "object" && money),
    ...(until && until !== before?.until && { until: new Date(toExpiryTime(until) * 1000).toISOString() }),
    ...(text && text !== before?.text && { text }),
  };
}
