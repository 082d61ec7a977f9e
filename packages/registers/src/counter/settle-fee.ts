/** Makes an instrument's fee follow a correction of its scan or its index. */

import type { IndexCorrection } from "@attestry/core/client";
import { billFor, feeCorrectionStepName, findBillFor } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { requireRecord, type WriteLock } from "../store/state/register-context.ts";
import { registerCounterStep } from "./counter-steps.ts";
import { type Billing, encodeBill, isSameBill, readBilling } from "./instrument-billing.ts";
import { type CounterContext, counterRefusalError, encodeBasis } from "./record-instrument.ts";

/** A price or exemptions, if given, replace the stored ones. */
type Correction = Pick<IndexCorrection, "note" | "values" | "price" | "exemptions">;

/** @throws MALFORMED_REQUEST */
export async function requireBilling(tx: WriteLock, record: RecordState): Promise<Billing> {
  const billing = await readBilling(tx, record);
  if (billing === undefined)
    throw counterRefusalError(`This recording desk has no bill for ${record.number}.`, "no_bill");
  return billing;
}

/** Call it before the first write. @throws MALFORMED_REQUEST if the corrected instrument is taxed, and has no price */
export async function checkBillable(tx: WriteLock, record: RecordState, correction: Correction): Promise<void> {
  const { values, price, exemptions } = correction;
  const hasBasis = encodeBasis(correction) !== undefined;
  const billing = await (hasBasis ? requireBilling : readBilling)(tx, record);
  if (billing === undefined) return;

  const { profile, instrument, due } = billing;
  const corrected = { ...instrument, fieldValues: { ...instrument.fieldValues, ...values } };
  if (hasBasis) billFor(profile, { ...corrected, price, exemptions });
  else if (due !== undefined && findBillFor(profile, corrected) === undefined)
    throw counterRefusalError("The corrected document is taxed. Give its price, or an exemption.", "needs_price");
}

/**
 * The rules let no one step correct both the instrument and its fee, so this is a second step. If a crash prevents it,
 * the next correction makes up for it.
 */
export async function settleFee(
  tx: WriteLock,
  { context, register, clerk }: CounterContext,
  number: string,
  correction: Correction,
): Promise<void> {
  if (context.ruleBook.current(register).rules.steps[feeCorrectionStepName] === undefined) return;
  const record = await requireRecord(tx, register, number);
  const billing = await readBilling(tx, record);
  if (billing === undefined) return;

  const { note, price, exemptions } = correction;
  const basis = encodeBasis(correction);
  const bill = basis ? billFor(billing.profile, { ...billing.instrument, price, exemptions }) : billing.due;
  if (bill === undefined || isSameBill(bill, billing.charged)) return;

  const header = { register, record: number, version: record.version, clerk };
  const fieldValues = { ...encodeBill(bill), "counter-basis": basis, note };
  await registerCounterStep(tx, { ...header, name: feeCorrectionStepName, fieldValues });
}
