/**
 * "Correct a mistake". Staff name an entry of a record's history, and either cancel it or give the right values and
 * documents. The notary works out what the record should be, and applies for the difference as a new step, which two
 * officials approve like any other application.
 */

import { encodeBase64Url, tidyText } from "@attestry/core";
import type { MistakeCorrection, RegisterValue } from "@attestry/core/client";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import {
  correctionNameOf,
  correctionReasonField,
  correctionStepName,
  encodeMistake,
  findLosers,
  haveSameParcels,
  previewOutcome,
  removedValue,
  reservationCorrectionName,
} from "@attestry/core/internal/register";
import {
  type Change,
  type Hash,
  hashesIn,
  isByName,
  partiesIn,
  type RecordState,
  type Rules,
  type Step,
  withoutExpiredEntries,
} from "@attestry/core/register";
import type { ApplicationOutcome } from "../applications/advance-application.ts";
import { applyAsNotary } from "../applications/application-actions.ts";
import { findCancellations, type MistakenStep } from "../model/corrected-history.ts";
import { findSeals } from "../records/audience/sealed-original.ts";
import { checkNoLedgerMismatch } from "../records/ledger-check.ts";
import {
  type ReadContext,
  type RegisterContext,
  requireRecord,
  type WriteLock,
} from "../store/state/register-context.ts";
import { cancelStep } from "./cancel-step.ts";
import { correctStep } from "./correct-step.ts";
import { correctionError } from "./correction-error.ts";
import { listEntryChanges, listMoves } from "./record-difference.ts";
import { checkLandUndivided } from "./undo-step.ts";

/** @throws NOT_FOUND, MALFORMED_REQUEST with a `fault` */
export function fileCorrection(
  context: RegisterContext,
  register: string,
  number: string,
  correction: MistakeCorrection,
): Promise<ApplicationOutcome> {
  return context.transact(async (tx) => {
    const mistaken = await findMistakenStep(tx, register, number, correction);
    const draft = createChangeDraft(tidyText);

    const wanted = correction.cancel
      ? await cancelStep(tx, mistaken, draft)
      : await correctStep(tx, mistaken, correction, draft);
    if (!haveSameParcels(mistaken.record, wanted)) checkLandUndivided(mistaken);

    const step = await draftCorrection(tx, mistaken, wanted, correction, draft);
    await checkNoLedgerMismatch(context, step);

    return applyAsNotary(tx, step, await listValues(tx, mistaken.record, step, draft));
  });
}

/** @param mayRestore accepts an entry that was canceled with its whole import */
export async function findMistakenStep(
  tx: WriteLock,
  register: string,
  number: string,
  { application, reason, cancel, ...rightValues }: MistakeCorrection,
  mayRestore = false,
): Promise<MistakenStep> {
  const { rules } = await tx.beginRegister(register);
  if (rules.steps[correctionStepName] === undefined)
    throw correctionError(
      "old_rules",
      `The rules of "${register}" do not allow corrections yet. Its officers can approve the template's new rules.`,
    );
  if (tidyText(reason) === "") throw correctionError("reason", "A correction needs a reason.");
  if (cancel && Object.keys(rightValues).some((name) => name !== "documents"))
    throw correctionError("value", "Either cancel the entry or give the right values, but not both.");

  const record = withoutExpiredEntries(await requireRecord(tx, register, number), tx.now());
  const history = await tx.reader.readSteps(register, number);
  const position = history.findIndex((step) => step.number === application);
  const step = history[position];
  if (step === undefined)
    throw correctionError("value", `Application ${application} is not in the history of ${number}.`);

  // The documents of the sealing step are sealed too, and a correction's documents would not be.
  const lastSeal = findSeals(tx, record, history).at(-1) ?? -1;
  if (position < lastSeal || (position === lastSeal && rightValues.documents?.length))
    throw correctionError("sealed", "This entry belongs to the sealed original of the record.");
  const cancellation = findCancellations(history).get(application);
  if (cancellation !== undefined && !(mayRestore && cancellation.mistake?.set))
    throw correctionError("canceled", "This entry is already canceled.");
  if (step.origin === "feed")
    throw correctionError("fed", "This entry came from the agency's own system. Correct it there.");
  return { rules, record, history, step };
}

interface SetMembership {
  readonly set?: number;
  /** That of the new application. Default: the register's next. */
  readonly number?: number;
  /** The document for a correction that takes a right: the table with the right values. */
  readonly table?: Hash | undefined;
}

export async function draftCorrection(
  tx: WriteLock,
  { rules, record, history }: MistakenStep,
  wanted: RecordState,
  { application, reason, cancel = false, documents = [], set = 0, table, number }: MistakeCorrection & SetMembership,
  draft: ChangeDraft,
): Promise<Step> {
  const at = { number: number ?? (await tx.nextApplicationNumber(record.register)), time: tx.now() };
  const changes = listChanges(rules, record, wanted, at.number, draft);
  const changesStanding = cancel || wanted.state !== record.state || findCancellations(history).has(application);
  if (!changesStanding && changes.length + documents.length === 0)
    throw correctionError("unchanged", "The correction changes nothing.");

  const state = wanted.state === record.state ? undefined : wanted.state;
  const step = {
    register: record.register,
    rules: rules.hash,
    record: record.number,
    version: record.version,
    name: correctionNameOf(state),
    change: [...changes, draft.setField(correctionReasonField, reason)],
    instruments: [encodeMistake({ application, isCanceled: cancel, set }), ...documents],
    applicant: tx.notaryParty,
    at,
  };
  if (endsOnlyReservation(rules, record, changes)) return { ...step, name: reservationCorrectionName };
  const name = correctionNameOf(state, affectsKeylessParty(rules, record, step));
  const mayTakeRight = rules.held.length > 0 && (name !== step.name || changes.some(({ verb }) => verb === "end"));
  return { ...step, name, instruments: step.instruments.concat((mayTakeRight && table) || []) };
}

function listChanges(
  rules: Rules,
  record: RecordState,
  wanted: RecordState,
  applicationNumber: number,
  draft: ChangeDraft,
): Change[] {
  const digestIn = ({ fields }: RecordState, field: string) => fields.find(({ name }) => name === field)?.digest;
  // A step cannot delete a field, or lead to a state without the fields that it requires. Both get the mark for "none".
  const requiredFields = Object.entries(rules.fields).flatMap(([name, { required }]) =>
    wanted.state !== record.state && required.includes(wanted.state) ? name : [],
  );
  const names = new Set([...[...record.fields, ...wanted.fields].map(({ name }) => name), ...requiredFields]);
  names.delete(correctionReasonField);

  const fieldChanges = [...names].flatMap((field): Change[] => {
    const digest = digestIn(wanted, field);
    if (digest === undefined) return [draft.setField(field, removedValue)];
    return digest === digestIn(record, field) ? [] : [{ verb: "set", field, digest }];
  });
  return [
    ...listEntryChanges(record, wanted, (position) => `${applicationNumber}.${position}`),
    ...listMoves(record.holders, wanted.holders),
    ...(haveSameParcels(record, wanted) ? [] : [{ verb: "set", parcels: wanted.parcels } as const]),
    ...fieldChanges,
  ];
}

function endsOnlyReservation(rules: Rules, { entries }: RecordState, [change, other]: readonly Change[]): boolean {
  const ended = entries.find(({ id }) => change?.verb === "end" && id === change.entry);
  const isReservation = ended !== undefined && rules.entries[ended.kind]?.reserves !== undefined;
  return isReservation && other === undefined && reservationCorrectionName in rules.steps;
}

/** On a title, everybody who loses must consent. Those without a key cannot, so the rules have other steps for them. */
function affectsKeylessParty(rules: Rules, record: RecordState, step: Step): boolean {
  const outcome = rules.held.length === 0 ? undefined : previewOutcome(rules, step, [record], step.at.time);
  return outcome !== undefined && [...findLosers(outcome, rules), ...partiesIn(step.change)].some(isByName);
}

/** The approvers see only the values that come with the application, so restored ones are sent again. Erased ones stay erased. */
export async function listValues(
  context: ReadContext,
  record: RecordState,
  { change }: Step,
  draft: ChangeDraft,
): Promise<RegisterValue[]> {
  const hashes = hashesIn(change);
  const findOpening = await (await context.loadSecrets()).decryptAll(hashes, undefined, [record]);
  const restored = [...hashes].flatMap((hash) => {
    const opening = findOpening(hash);
    // The name of a party with a key has no salt, and no hash of its own.
    return opening === undefined || opening.salt.length === 0
      ? []
      : { field: opening.field, value: opening.value, salt: encodeBase64Url(opening.salt) };
  });
  return [...draft.values, ...restored];
}
