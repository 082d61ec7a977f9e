/** Corrects the price or the exemptions of a recorded instrument. The earlier bill stays in the record's history. */

import type { FeeCorrection } from "@attestry/core/client";
import { correctedBillFor, feeCorrectionStepName, parseBill, referencesOf } from "@attestry/core/internal/register";
import { writeMoney } from "@attestry/core/register";
import { readFieldValues } from "../records/field-values.ts";
import { changeRecord, checkCorrection, checkVersion } from "./change-instrument.ts";
import { registerCounterStep } from "./counter-steps.ts";
import { paidEarlierOf } from "./describe-stamp.ts";
import { type CounterContext, counterRefusalError, encodeBasis } from "./record-instrument.ts";

/**
 * The table of fees is that of the day of recording.
 * @throws MALFORMED_REQUEST; CONFLICT_EXISTS if the record has changed
 */
export function correctFee(counter: CounterContext, number: string, correction: FeeCorrection): Promise<void> {
  const { register, profile } = counter;
  const { version, note, price, exemptions, expectedTotal } = correction;
  return changeRecord(counter, number, async (tx, record, header) => {
    checkCorrection(counter, feeCorrectionStepName, note);
    const values = await readFieldValues(tx, record);
    const { recorded, "counter-bill": chargedJson } = values;
    // The first bill of an instrument that was recorded again is lost, so a new one would charge everything twice.
    if (recorded === undefined || chargedJson === undefined || paidEarlierOf(chargedJson) !== undefined)
      throw counterRefusalError(`This recording desk has no bill for ${number}.`, "no_bill");
    const basis = encodeBasis(correction) ?? "{}";
    const lastStep = (await tx.reader.readSteps(register, number)).at(-1)?.parsedStep;
    if (lastStep?.name === feeCorrectionStepName && lastStep.version === version && values["counter-basis"] === basis)
      return;
    checkVersion(record, version);
    const day = recorded.slice(0, 10);
    const charged = parseBill(chargedJson);
    const instrument = {
      day,
      price,
      exemptions,
      pages: Number(values["pages"] ?? 0),
      lines: record.entries.map(({ kind }) => ({ role: kind })),
      refers: referencesOf(record.links, values["counter-wrong"]),
      fieldValues: Object.fromEntries(Object.entries(values).map(([field, value = ""]) => [field, value])),
    };
    const bill = correctedBillFor(profile, instrument, charged);
    const billJson = JSON.stringify(bill);
    const linesOf = (json: string): string =>
      parseBill(json)
        .lines.map((line) => JSON.stringify(line))
        .sort()
        .join();
    if (linesOf(billJson) === linesOf(chargedJson))
      throw counterRefusalError("The correction changes nothing.", "unchanged");
    const fee = writeMoney({ amount: bill.total, currency: bill.currency });
    if ((expectedTotal ?? bill.total) !== bill.total)
      throw counterRefusalError(`The fees come to ${fee}, so nothing was corrected.`, "other_total", { day });
    const fieldValues = { fee, "counter-bill": billJson, "counter-basis": basis, note };
    await registerCounterStep(tx, { ...header, name: feeCorrectionStepName, fieldValues });
  });
}
