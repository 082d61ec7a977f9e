/** What "Correct a mistake" may do to an instrument, and what a cancellation must change besides its own entry. */

import type { MistakeCorrection } from "@attestry/core/client";
import {
  type Bill,
  canceledState,
  correctionReasonField,
  feeCorrectionStepName,
  isTypedField,
  parseBill,
  parseStepName,
  parseWrongReferences,
} from "@attestry/core/internal/register";
import { type Hash, type RecordState, valuesIn } from "@attestry/core/register";
import { correctionError, laterEntryError } from "../../corrections/correction-error.ts";
import { listLaterSteps } from "../../corrections/undo-step.ts";
import { billFields, encodeBill, isSameBill, listBilledFields, readBilling } from "../../counter/instrument-billing.ts";
import { findScanOwner } from "../../counter/instrument-numbers.ts";
import { hasHiddenParts } from "../../counter/rescan-instrument.ts";
import type { MistakenStep } from "../../model/corrected-history.ts";
import type { HashField, RegisterKind } from "../../model/register-kind.ts";
import { readVisibility } from "../../records/audience/read-visibility.ts";
import { anonymousViewer } from "../../records/audience/viewer.ts";
import { isPlaceholder } from "../../records/audience/withdrawals.ts";
import { fieldsSetBy, readFieldValues, setsField } from "../../records/field-values.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

type Fields = RecordState["fields"];

const indexForm = 'Use "Correct the index" on the instrument\'s page.';
const scanForm = 'Use "Scan it again" on the instrument\'s page.';

/** Where each field of the counter is corrected. */
const remedies: readonly (readonly [fields: readonly string[], remedy: string])[] = [
  [["kind", "old-kind", "counter-wrong"], indexForm],
  [["counter-scan", "counter-pages", "pages"], scanForm],
  [["fee", "counter-bill", "counter-basis"], 'Use "Correct the price" on the instrument\'s page.'],
  [["copy", "counter-hidden", "protected"], 'Use "Shield a person, or black out parts" on the instrument\'s page.'],
];

/** The fields that say what the public gets of the image, and those that only say who took a step, and why. */
const shieldingFields: readonly string[] = ["copy", "counter-hidden", "protected"];
const remarkFields: readonly string[] = ["clerk", "note", correctionReasonField];

const digestIn = (fields: Fields, field: string): Hash | undefined => fields.find(({ name }) => name === field)?.digest;

/** The counter's forms check protected names, fees and scans, so right values go through them. @throws MALFORMED_REQUEST */
export async function checkInstrumentValues(
  context: ReadContext,
  { record, step }: MistakenStep,
  { fields = {}, names, holders, entries, documents }: MistakeCorrection,
): Promise<void> {
  if (holders || Object.keys({ ...names, ...entries }).length > 0)
    throw correctionError("counter", `This is a line of the index. ${indexForm}`);
  if (documents?.length)
    throw correctionError("counter", `An instrument has a scan, and no other documents. ${scanForm}`);

  // The day of an imported instrument came from a table, and not from the counter's clock.
  const field = Object.keys(fields).find((name) => !isTypedField(name) && !(name === "recorded" && step.isImported));
  if (field !== undefined) {
    const [, remedy = "Cancel the entry, and make it again."] = remedies.find(([own]) => own.includes(field)) ?? [];
    throw correctionError("counter", `The recording desk fills in "${field}" itself. ${remedy}`, { field });
  }

  const billing = await readBilling(context, record);
  const billedFields = billing ? listBilledFields(billing.profile.fees, billing.instrument.day) : [];
  const billedField = billedFields.find((name) => Object.hasOwn(fields, name));
  if (billedField !== undefined)
    throw correctionError("counter", `The fee depends on "${billedField}". ${indexForm}`, { field: billedField });

  if (Object.keys(fields).some(isTypedField) && (await isShielded(context, record))) throw revealsError();
}

/** @throws MALFORMED_REQUEST */
export async function completeInstrumentCancellation(
  context: ReadContext,
  mistaken: MistakenStep,
  restored: RecordState,
  hashField: HashField,
): Promise<Fields> {
  if (restored.state === canceledState) return refundFees(context, restored, hashField);

  checkNotDerived(mistaken);
  checkNotOverwritten(mistaken);
  await checkRevealsNothing(context, mistaken.record, restored);

  return [
    ...(await markCanceledLinks(context, mistaken.record, restored, hashField)),
    ...(await decideImage(context, mistaken, restored, hashField)),
    ...(await restoreFee(context, mistaken.record, restored, hashField)),
  ];
}

const hashBill = (bill: Bill, hashField: HashField): Fields =>
  Object.entries(encodeBill(bill)).map(([field, value]) => hashField(field, value));

/** The fee follows the restored scan, index and price. */
async function restoreFee(
  context: ReadContext,
  record: RecordState,
  restored: RecordState,
  hashField: HashField,
): Promise<Fields> {
  const { due } = (await readBilling(context, restored)) ?? {};
  const { "counter-bill": charged } = await readFieldValues(context, record);
  if (due === undefined || charged === undefined) return [];

  const chargedFields = record.fields.filter(({ name }) => billFields.includes(name));
  return isSameBill(due, parseBill(charged)) ? chargedFields : hashBill(due, hashField);
}

/** An empty bill, so that the day book counts the refund as it counts a corrected price. */
async function refundFees(context: ReadContext, record: RecordState, hashField: HashField): Promise<Fields> {
  const { "counter-bill": bill } = await readFieldValues(context, record);
  if (bill === undefined) return [];

  return hashBill({ currency: parseBill(bill).currency, lines: [], total: 0 }, hashField);
}

/** A fee that only follows another correction would be worked out to the same amount again. */
function checkNotDerived({ step }: MistakenStep): void {
  if (step.parsedStep.name === feeCorrectionStepName && !setsField(step, "counter-basis"))
    throw correctionError(
      "counter",
      "This fee follows from a new scan or a correction of the index. Cancel that entry.",
    );
}

/** A later scan, price or list of wrong references builds on the earlier one, so they are canceled newest first. */
function checkNotOverwritten(mistaken: MistakenStep): void {
  const fields = fieldsSetBy([mistaken.step])
    .map(({ name }) => name)
    .filter((name) => ![...shieldingFields, ...remarkFields, ...billFields].includes(name));
  const later = listLaterSteps(mistaken).find((step) => fields.some((field) => setsField(step, field)));
  if (later !== undefined) throw laterEntryError(later.number, later.parsedStep.name);
}

async function isShielded(context: ReadContext, record: RecordState): Promise<boolean> {
  const { protected: protectedNames = "" } = await readFieldValues(context, record);
  const erasures = await context.reader.listErasures(record.register, record.number);
  return /[\p{L}\p{N}]/u.test(protectedNames) || erasures.length > 0;
}

const revealsError = () =>
  correctionError("sealed", `This could reveal what the instrument hides from the public. ${indexForm}`);

/** The public does not see a line or a value that was corrected away, which may be why it was. */
async function checkRevealsNothing(context: ReadContext, record: RecordState, restored: RecordState): Promise<void> {
  const readAccess = async (version: RecordState) =>
    (await readVisibility(context, anonymousViewer, version, ["access"])).access;
  const [access, restoredAccess] = [await readAccess(record), await readAccess(restored)];
  if (access !== "public" && restoredAccess !== access && restoredAccess !== "entitled") throw revealsError();

  const [texts, restoredTexts] = [listTextHashes(record), listTextHashes(restored)];
  if (restoredTexts.isSubsetOf(texts)) return;

  const removed = [...texts.difference(restoredTexts)];
  const findOpening = await (await context.loadSecrets()).decryptAll(removed, undefined, [record]);
  const removesPlaceholder = removed.some((hash) => isPlaceholder(findOpening(hash)?.value ?? ""));
  if (removesPlaceholder || (await isShielded(context, record))) throw revealsError();
}

function listTextHashes({ entries, fields }: RecordState): Set<Hash> {
  const typedFields = fields.filter(({ name }) => isTypedField(name) && name !== correctionReasonField);
  return new Set([...entries.flatMap(({ party }) => party ?? []), ...typedFields.map(({ digest }) => digest)]);
}

/** A link never ends, so those of the canceled entry are listed as wrong. Verifiers read that list, so it is never a dash. */
async function markCanceledLinks(
  context: ReadContext,
  record: RecordState,
  restored: RecordState,
  hashField: HashField,
): Promise<Fields> {
  const canceledNumbers = record.links
    .filter((link) => !restored.links.some(({ kind, record: number }) => kind === link.kind && number === link.record))
    .flatMap((link) => link.record ?? []);
  const losesList = digestIn(record.fields, "counter-wrong") && !digestIn(restored.fields, "counter-wrong");
  if (canceledNumbers.length === 0 && !losesList) return [];

  const { "counter-wrong": wrongValue } = await readFieldValues(context, record, restored.fields);
  const wrongNumbers = new Set([...parseWrongReferences(wrongValue), ...canceledNumbers]);
  return [hashField("counter-wrong", JSON.stringify([...wrongNumbers]))];
}

/**
 * Shielding stays as it is. If an image returns, it gets its own black areas back. As after a new scan, it is withheld
 * until a clerk releases it if anything is or was hidden.
 */
async function decideImage(
  context: ReadContext,
  { record, history, step }: MistakenStep,
  restored: RecordState,
  hashField: HashField,
): Promise<Fields> {
  const shielding = record.fields.filter(({ name }) => shieldingFields.includes(name));
  const scan = digestIn(restored.fields, "counter-scan");
  if (scan === digestIn(record.fields, "counter-scan") && (scan === undefined || restored.state === record.state))
    return shielding;

  const fieldsBefore = fieldsSetBy(history.slice(0, history.indexOf(step)));
  const { copy: copyBefore } = await readFieldValues(context, record, fieldsBefore);
  if (copyBefore === "whole" && !(await hasHiddenParts(context, record))) return shielding;

  const areas = scan === digestIn(record.fields, "counter-scan") ? record.fields : fieldsBefore;
  return [...shielding, ...areas.filter(({ name }) => name === "counter-hidden"), hashField("copy", "withheld")];
}

/** No cancellation brings back a scan that is another instrument's by now. This is checked again at the last approval. */
export const findTakenScan: RegisterKind<ReadContext>["findRefusals"] = async (context, rules, step) => {
  if (parseStepName(step.name).origin !== "correction") return [];

  const history = await context.reader.readSteps(step.register, step.record);
  const returnsRecord = rules.steps[step.name]?.to === "recorded";
  const fields = [...valuesIn(step.change), ...(returnsRecord ? fieldsSetBy(history) : [])];
  const scan = digestIn(fields, "counter-scan");
  const source = scan && history.find((earlier) => digestIn(fieldsSetBy([earlier]), "counter-scan") === scan);
  const [saltedHash] = source ? source.documents : [];
  const owner = saltedHash && (await findScanOwner(context, step.register, saltedHash));
  if (owner === undefined || owner === step.record) return [];

  const text = {
    en: `This would bring back a scan that is now recorded as ${owner}. Scan the document again instead.`,
    es: `Esto recuperaría un escaneo que ahora está inscrito como ${owner}. Vuelva a escanear el documento.`,
  };
  return [{ name: "counter-scan", text }];
};
