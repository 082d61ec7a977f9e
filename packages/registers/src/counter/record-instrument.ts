/** Records an instrument, or rejects a paper. Either takes the next number, and can be repeated safely. */

import { AttestryError, encodeHex, encodeUtf8, sha256, tidyText } from "@attestry/core";
import type { CounterAnswer, HiddenArea, NewInstrument, NewRejection } from "@attestry/core/client";
import {
  accessOfRecord,
  billFor,
  counterFields,
  findLostRange,
  isIndexName,
  isTypedField,
  type Profile,
} from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { writeMoney } from "@attestry/core/register";
import { evictUnlisted } from "../applications/stranger-applications.ts";
import { nameSeparator, toProtectedName } from "../fields/protected-field.ts";
import { listLostNumbers } from "../records/lost-numbers.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { checkRelated } from "./check-related.ts";
import { registerCounterStep, toLocalTimeText } from "./counter-steps.ts";
import { stampFormatMark } from "./describe-stamp.ts";
import { findNextInstrumentNumber, findScanOwner } from "./instrument-numbers.ts";
import type { ProtectedNames } from "./protected-names.ts";
import { type FirstStep, findRepeatedNumber } from "./repeated-step.ts";
import type { Scan } from "./scan-store.ts";

/** Whether the counter's next number may be that of a system which the register follows. */
export type SharesNumbers = (context: ReadContext, register: string) => Promise<boolean>;

/** A clerk at the counter of a register. */
export interface CounterContext {
  readonly context: RegisterContext;
  readonly register: string;
  readonly profile: Profile;
  readonly clerk: string;
  readonly protectedNames: ProtectedNames;
  readonly sharesNumbers: SharesNumbers;
}

export function counterRefusalError(message: string, fault: string, details: object = {}): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", message, { data: { fault, ...details } });
}

/** @throws MALFORMED_REQUEST */
export function checkIndexInput({ lines = [], values = {} }: Partial<Pick<NewInstrument, "lines" | "values">>): void {
  const reservedField = Object.keys(values).find((field) => counterFields.includes(field));
  if (reservedField !== undefined)
    throw counterRefusalError(`The recording desk fills in "${reservedField}" itself.`, "own_field");
  if (lines.some(({ name }) => !isIndexName(name)))
    throw counterRefusalError('Each line of the index needs a name or a number, without "|".', "name");
}

/** Old books may have instruments that the index lacks, but more often such a number is mistyped. */
export async function checkReferences(
  { reader, gaps }: ReadContext,
  register: string,
  { refers = [], refersOutside }: Pick<NewInstrument, "refers" | "refersOutside">,
): Promise<void> {
  for (const number of refers) {
    const record = await reader.readRecord(register, number);
    if (record?.state === "rejected")
      throw counterRefusalError(`${number} was rejected or recorded in error, so nothing can refer to it.`, "rejected");
    // A release may be recorded before the lost mortgage that it names is back.
    if (
      record === undefined &&
      !refersOutside &&
      findLostRange(await listLostNumbers({ gaps }, register), number)?.isExact !== true
    )
      throw counterRefusalError(
        `The index has no ${number}. Check the number, or say that it is in an older book.`,
        "not_indexed",
      );
  }
}

/** The value of `counter-hidden`. It does not depend on the order of a request's members. */
export const encodeAreas = (areas: readonly HiddenArea[]): string =>
  JSON.stringify(areas, ["page", "left", "top", "width", "height"]);

export const coversAnything = ({ left, top, width, height }: HiddenArea): boolean =>
  Math.min(width, height, 1 - left, 1 - top) > 0;

/** @throws MALFORMED_REQUEST */
export function checkAreas(areas: readonly HiddenArea[], pages: number): void {
  if (areas.some(({ page }) => page > pages)) throw counterRefusalError(`The scan ends with page ${pages}.`, "page");
  if (!areas.every(coversAnything))
    throw counterRefusalError("A black area covers nothing. Give it a width and a height on the page.", "area");
}

/** The value of `counter-pages`; undefined if the scan is recorded as it is. @throws MALFORMED_REQUEST */
export function encodeKeptPages(pages: NewInstrument["pages"], scannedPages: number): string | undefined {
  if (pages === undefined) return undefined;
  if (
    pages.length === 0 ||
    pages.some(({ page }, index) => page > scannedPages || page <= (pages[index - 1]?.page ?? 0))
  )
    throw counterRefusalError(
      `List the pages that stay in their order, each once. The scan has ${scannedPages}.`,
      "page",
    );
  const isUnchanged = pages.length === scannedPages && pages.every(({ turns }) => turns === 0);
  return isUnchanged ? undefined : JSON.stringify(pages, ["page", "turns"]);
}

/** Keeps the protected fields' values out of the step. A field that the rules require gets a dash. */
function withoutProtectedValues(
  { context, register }: CounterContext,
  { values, protectedFields = [] }: NewInstrument,
): FirstStep["fieldValues"] {
  const wrongField = protectedFields.find((field) => !isTypedField(field) || !Object.hasOwn(values, field));
  if (wrongField !== undefined) throw counterRefusalError(`"${wrongField}" has no typed value to protect.`, "field");
  const { fields } = context.ruleBook.current(register).rules;
  const placeholders = protectedFields.map((field) => [field, fields[field]?.required.length ? "—" : undefined]);
  return { ...values, ...Object.fromEntries(placeholders) };
}

/** The fees by the table of that moment's day. @throws MALFORMED_REQUEST */
function feeValuesOf(
  { context, profile }: CounterContext,
  { lines, refers, values: fieldValues, price, exemptions, expectedTotal }: NewInstrument,
  pages: number,
  now: number,
): FirstStep["fieldValues"] {
  const day = formatLocalDay(now, context.timeZone ?? "UTC");
  const bill = billFor(profile, { day, pages, lines, refers, fieldValues, price, exemptions });
  const fee = writeMoney({ amount: bill.total, currency: bill.currency });
  if ((expectedTotal ?? bill.total) !== bill.total)
    throw counterRefusalError(`The fees come to ${fee}, so nothing was recorded.`, "fee_changed", { day });
  return { fee, "counter-bill": JSON.stringify({ ...bill, ...stampFormatMark }) };
}

/** The value of `counter-basis`, by which a repeated request with another price or exemption is told apart. */
export function encodeBasis({
  price,
  exemptions = [],
}: Pick<NewInstrument, "price" | "exemptions">): string | undefined {
  const members = ["price", "exemptions", "name", "reason"];
  return price === undefined && exemptions.length === 0 ? undefined : JSON.stringify({ price, exemptions }, members);
}

/** @param valuesAt gives the values that depend on the time of recording. A repeated request keeps its first ones */
async function createNextRecord(
  { context, register, clerk, sharesNumbers }: CounterContext,
  idempotencyKey: string,
  step: FirstStep,
  valuesAt?: (now: number) => FirstStep["fieldValues"],
): Promise<CounterAnswer> {
  await evictUnlisted(context);
  return context.transact(async (tx) => {
    const existingNumber = await findRepeatedNumber(tx, register, idempotencyKey, step);
    if (existingNumber !== undefined) return { number: existingNumber, isRepeated: true };
    if (await sharesNumbers(tx, register))
      throw new AttestryError(
        "POLICY_FORBIDDEN",
        `The register "${register}" follows your own system, whose next number the recording desk might take. Record the document there. The recording desk opens when the feed is stopped, or when its exports have added records whose numbers are unlike "numbers" in the rules.`,
        { data: { fault: "followed" } },
      );
    const now = tx.now();
    const record = await findNextInstrumentNumber(tx, register, now, await tx.readGaps(register));
    const fieldValues = { ...step.fieldValues, ...valuesAt?.(now), recorded: toLocalTimeText(now, tx.timeZone) };
    await registerCounterStep(tx, { ...step, register, record, version: 0, clerk, fieldValues, idempotencyKey });
    return { number: record, isRepeated: false };
  });
}

/**
 * The step that records a scan, without its number, time and fees. With anything protected, the image is withheld until a
 * clerk releases it.
 * @throws MALFORMED_REQUEST
 */
export async function buildRecordStep(
  counter: CounterContext,
  instrument: NewInstrument,
  { pages: scannedPages }: Scan,
  { isRepeated }: { readonly isRepeated: boolean },
): Promise<FirstStep> {
  const { context, register } = counter;
  const { lines: indexLines, values: fieldValues, refers: referencedRecords, hidden: hiddenAreas = [] } = instrument;
  checkIndexInput(instrument);
  if (fieldValues["kind"] === undefined && counter.profile.fields["kind"] !== undefined)
    throw counterRefusalError("Say what kind of instrument it is.", "kind");
  await checkReferences(context, register, instrument);
  if (instrument.refersMustMatch && !isRepeated) await checkRelated(context, register, indexLines, referencedRecords);
  const keptPages = encodeKeptPages(instrument.pages, scannedPages);
  const pages = instrument.pages?.length ?? scannedPages;
  checkAreas(hiddenAreas, pages);
  const publicValues = withoutProtectedValues(counter, instrument);
  if (!isRepeated) await counter.protectedNames.checkNoneExposed(register, instrument);
  const access = accessOfRecord(counter.profile, fieldValues);
  const protectedNames = [
    ...indexLines.flatMap(({ name, isProtected }) => (isProtected ? name : [])),
    ...(instrument.protectedFields ?? []).flatMap((field) => fieldValues[field] ?? []),
  ].map(toProtectedName);
  const publicCopy = hiddenAreas.length > 0 ? "redacted" : "whole";
  const counterValues = {
    pages: String(pages),
    "counter-basis": encodeBasis(instrument),
    "counter-scan": instrument.scan,
    "counter-pages": keptPages,
    copy: protectedNames.length > 0 || access !== "public" || instrument.isWithheld ? "withheld" : publicCopy,
    "counter-hidden": encodeAreas(hiddenAreas),
    protected: protectedNames.join(nameSeparator) || undefined,
  };
  return {
    name: "record",
    indexLines,
    referencedRecords,
    isRestricted: access === "entitled",
    fieldValues: { ...publicValues, ...counterValues },
  };
}

/**
 * A file is the current scan of only one instrument.
 * @throws MALFORMED_REQUEST, MALFORMED_STEP; CONFLICT_EXISTS if it was recorded with other details
 */
export async function recordInstrument(
  counter: CounterContext,
  instrument: NewInstrument,
  scan: Scan,
): Promise<CounterAnswer> {
  const isRepeated = (await findScanOwner(counter.context, counter.register, scan.saltedHash)) !== undefined;
  const step = await buildRecordStep(counter, instrument, scan, { isRepeated });
  const pages = instrument.pages?.length ?? scan.pages;
  return createNextRecord(counter, scan.saltedHash, step, (now) => feeValuesOf(counter, instrument, pages, now));
}

/** The paper goes back to whoever brought it, so nothing of it is kept but the reason. */
export async function rejectPaper(counter: CounterContext, { reason, request }: NewRejection): Promise<CounterAnswer> {
  if (tidyText(reason) === "") throw counterRefusalError("A rejection needs a reason.", "reason");
  return createNextRecord(counter, encodeHex(sha256(encodeUtf8(`rejection ${request}`))), {
    name: "reject",
    fieldValues: { reason },
  });
}
