/** The record as it would be if a step had had the right values. */

import { tidyText } from "@attestry/core";
import type { MistakeCorrection } from "@attestry/core/client";
import { withSquareMeters } from "@attestry/core/internal/area";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import { correctionReasonField, equalsOne, isShare, removedValue, sumShares } from "@attestry/core/internal/register";
import {
  allows,
  describeFieldProblem,
  type Field,
  findFieldProblem,
  type Holder,
  isNameField,
  nameFieldOf,
  type Parcel,
  partiesOf,
  partyField,
  type RecordEntry,
  type RecordState,
} from "@attestry/core/register";
import { findCancellations, type MistakenStep } from "../model/corrected-history.ts";
import { readFieldValues, setsField } from "../records/field-values.ts";
import { textField } from "../records/mentions.ts";
import { findStepRule } from "../store/state/dropped-steps.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { correctionError, laterEntryError } from "./correction-error.ts";
import { checkNobodyRelied, listLaterSteps } from "./undo-step.ts";

/** @param draft gets the new values @throws MALFORMED_REQUEST */
export async function correctStep(
  context: ReadContext,
  mistaken: MistakenStep,
  correction: MistakeCorrection,
  draft: ChangeDraft,
): Promise<RecordState> {
  const { record, step } = mistaken;
  if (step.origin === "correction")
    throw correctionError(
      "value",
      "This entry is a correction itself. Cancel it, or correct the original entry again.",
    );

  await context.kindOf(record.register).checkRightValues?.(context, mistaken, correction);

  const newFields = [
    ...(await correctFields(context, mistaken, correction, draft)),
    ...correctNames(mistaken, correction, draft),
  ];
  const keptFields = record.fields.filter(({ name }) => !newFields.some((field) => field.name === name));

  return {
    ...record,
    fields: [...keptFields, ...newFields],
    holders: correctHolders(mistaken, correction, draft),
    parcels: correctParcels(mistaken, correction),
    entries: correctEntries(mistaken, correction, draft),
  };
}

async function correctFields(
  context: ReadContext,
  mistaken: MistakenStep,
  { fields = {} }: MistakeCorrection,
  draft: ChangeDraft,
): Promise<Field[]> {
  const currentValues = await readFieldValues(context, mistaken.record);

  return Object.entries(fields).flatMap(([name, typedValue]) => {
    const value = tidyText(typedValue) || removedValue;
    if (value === (Object.hasOwn(currentValues, name) ? currentValues[name] : removedValue)) return [];

    checkFieldBelongsToStep(context, mistaken, name);
    checkValue(context, mistaken, name, value);
    return [{ name, digest: draft.hashValue(name, value) }];
  });
}

function checkFieldBelongsToStep({ ruleBook }: ReadContext, mistaken: MistakenStep, field: string): void {
  const { rules, history, step } = mistaken;
  const rule = findStepRule(ruleBook, rules, step.parsedStep);
  const isReserved = isNameField(field) || field === correctionReasonField;
  if (isReserved || !(step === history[0] || (rule !== undefined && allows(rule, "set", field))))
    throw correctionError("value", `This entry has no field "${field}". Choose the entry that set it.`, { field });
  if (field === rules.visibility.confidentialBy)
    throw correctionError("sealed", "A correction does not change whether a record is confidential.");

  const laterStep = listLaterSteps(mistaken).find((candidate) => setsField(candidate, field));
  if (laterStep !== undefined) throw laterEntryError(laterStep.number, laterStep.parsedStep.name);

  const source = findFieldSource(history, field);
  if (source !== undefined && source !== step) {
    const details = { field, application: source.number, name: source.parsedStep.name };
    throw correctionError("value", `Application ${source.number} set "${field}". Correct that entry.`, details);
  }
}

/** The entry that gave the field its present value. A correction counts as the entry that it corrects. */
function findFieldSource(history: MistakenStep["history"], field: string): MistakenStep["step"] | undefined {
  const cancellations = findCancellations(history);
  return history
    .filter((step) => setsField(step, field) && !cancellations.has(step.number) && !step.mistake?.isCanceled)
    .map((step) => history.find(({ number }) => number === step.mistake?.application) ?? step)
    .findLast((step) => !cancellations.has(step.number));
}

function checkValue(context: ReadContext, { rules, record }: MistakenStep, field: string, value: string): void {
  const rule = rules.fields[field];
  if (rule === undefined) return;

  if (value === removedValue) {
    if (rule.required.includes(record.state))
      throw correctionError("value", `"${field}" is required, and cannot be removed.`, { field });
    return;
  }
  const problem = findFieldProblem(rule, value, context.now(), context.timeZone);
  if (problem !== undefined)
    throw correctionError("value", `"${field}" ${describeFieldProblem(rule, problem)}.`, { field, problem });
}

/** The party stays the same, with its share, its rank and its place in a joint holding. */
function correctNames({ record }: MistakenStep, { names = {} }: MistakeCorrection, draft: ChangeDraft): Field[] {
  return Object.entries(names).map(([party, typedName]) => {
    const name = tidyText(typedName);
    if (!partiesOf(record).has(party) || name === "")
      throw correctionError("value", "Give a name, and choose somebody who is on the record now.");
    return { name: nameFieldOf(party), digest: draft.hashValue(nameFieldOf(party), name) };
  });
}

/** Somebody who is not on the record yet is added by name, so a correction never attaches a new key to a title. */
function correctHolders(mistaken: MistakenStep, { holders }: MistakeCorrection, draft: ChangeDraft): readonly Holder[] {
  const { record, step } = mistaken;
  if (holders === undefined) return record.holders;
  if (!step.parsedStep.change.some(({ verb }) => verb === "open" || verb === "move"))
    throw correctionError("value", "This entry did not decide who holds the record. Choose the entry that did.");
  checkNobodyRelied(mistaken);

  return checkShares(
    holders.map(({ party, name = "", ...holding }) => {
      if (party === undefined && tidyText(name) !== "") return { ...holding, party: draft.hashValue(partyField, name) };
      if (party !== undefined && record.holders.some((holder) => holder.party === party)) return { ...holding, party };
      throw correctionError("value", "Each holder must be one of the present holders, or have a name.");
    }),
  );
}

function checkShares(holders: readonly Holder[]): readonly Holder[] {
  const shares = holders.map(({ share }) => share);
  if (shares.every(isShare) && equalsOne(sumShares(shares))) return holders;
  throw correctionError("value", "The shares must add up to one, and each must be in lowest terms.", {
    problem: "shares",
  });
}

function correctParcels(mistaken: MistakenStep, { parcels }: MistakeCorrection): readonly Parcel[] {
  const { record, history, step } = mistaken;
  if (parcels === undefined) return record.parcels;
  if (step !== history[0])
    throw correctionError("value", "This entry did not name the parcels. Choose the record's first entry.");
  return parcels.map(withSquareMeters);
}

function correctEntries(
  { record, history, step }: MistakenStep,
  { entries = {} }: MistakeCorrection,
  draft: ChangeDraft,
): RecordEntry[] {
  // An entry that was corrected before has the id of that correction.
  const ownNumbers = history.filter((one) => one === step || one.mistake?.application === step.number);
  const isOwn = (id: string): boolean => ownNumbers.some(({ number }) => id.startsWith(`${number}.`));
  const foreignId = Object.keys(entries).find((id) => !isOwn(id) || !record.entries.some((entry) => entry.id === id));
  if (foreignId !== undefined)
    throw correctionError("value", `This entry did not add ${foreignId}, or that has ended. Check the record.`);

  return record.entries.flatMap((entry) => {
    const { cancel, text, until, ...sum } = entries[entry.id] ?? {};
    if (cancel === true) return [];
    return {
      ...entry,
      ...sum,
      ...(until !== undefined && { until: Math.floor(Date.parse(until) / 1000) }),
      ...(text !== undefined && { digest: draft.hashValue(textField, text) }),
    };
  });
}
