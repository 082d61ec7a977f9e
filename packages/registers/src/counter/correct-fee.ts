/** Corrects the price or the exemptions of a recorded instrument. The earlier bill stays in the record's history. */

import type { FeeCorrection } from "@attestry/core/client";
import { billFor, feeCorrectionStepName } from "@attestry/core/internal/register";
import { readFieldValues } from "../records/field-values.ts";
import { changeRecord, checkCorrection, checkVersion } from "./change-instrument.ts";
import { registerCounterStep } from "./counter-steps.ts";
import { encodeBill, isSameBill } from "./instrument-billing.ts";
import { type CounterContext, counterRefusalError, encodeBasis } from "./record-instrument.ts";
import { requireBilling } from "./settle-fee.ts";

/**
 * The table of fees is the one that applied at the recording.
 * @throws MALFORMED_REQUEST; CONFLICT_EXISTS if the record has changed
 */
export function correctFee(counter: CounterContext, number: string, correction: FeeCorrection): Promise<void> {
  const { register } = counter;
  const { version, note, price, exemptions, expectedTotal } = correction;
  return changeRecord(counter, number, async (tx, record, header) => {
    checkCorrection(counter, feeCorrectionStepName, note);
    const { profile, instrument, charged } = await requireBilling(tx, record);
    const values = await readFieldValues(tx, record);
    const basis = encodeBasis(correction) ?? "{}";
    const lastStep = (await tx.reader.readSteps(register, number)).at(-1)?.parsedStep;
    if (lastStep?.name === feeCorrectionStepName && lastStep.version === version && values["counter-basis"] === basis)
      return;
    checkVersion(record, version);

    const bill = billFor(profile, { ...instrument, price, exemptions });
    if (isSameBill(bill, charged)) throw counterRefusalError("The correction changes nothing.", "unchanged");
    const fieldValues = { ...encodeBill(bill), "counter-basis": basis, note };
    if ((expectedTotal ?? bill.total) !== bill.total)
      throw counterRefusalError(`The fees come to ${fieldValues.fee}, so nothing was corrected.`, "other_total", {
        day: instrument.day,
      });
    await registerCounterStep(tx, { ...header, name: feeCorrectionStepName, fieldValues });
  });
}
