/** Replaces the scan of a recorded instrument. The earlier scan stays in the vault and in the record's history. */

import { AttestryError } from "@attestry/core";
import type { Rescan } from "@attestry/core/client";
import { feeCorrectionStepName, rescanStepName } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { needsRelease } from "../records/audience/withdrawals.ts";
import { readFieldValues } from "../records/field-values.ts";
import { findRecordedScan } from "../records/record-scans.ts";
import { scanSubjectOf } from "../records/scan-hashes.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { changeRecord, checkCorrection, checkVersion } from "./change-instrument.ts";
import { readIndexedNames, registerCounterStep } from "./counter-steps.ts";
import { findScanOwner } from "./instrument-numbers.ts";
import { allPagesOf } from "./instrument-versions.ts";
import {
  type CounterContext,
  checkAreas,
  counterRefusalError,
  encodeAreas,
  encodeKeptPages,
} from "./record-instrument.ts";
import type { Scan } from "./scan-store.ts";
import { settleFee } from "./settle-fee.ts";

/** Whether anything of the instrument was blacked out, withheld, shielded or erased. A new scan may show it again. */
export async function hasHiddenParts(context: ReadContext, record: RecordState): Promise<boolean> {
  const values = await readFieldValues(context, record);
  return (
    (Object.hasOwn(values, "counter-scan") && values["copy"] !== "whole") ||
    Object.hasOwn(values, "protected") ||
    (await readVisibility(context, anonymousViewer, record, ["access"])).access !== "public" ||
    (await needsRelease(context, record)) ||
    (await context.reader.listErasures(record.register, record.number)).length > 0
  );
}

/**
 * It also gives an imported instrument its first image, and brings an erased image back.
 * The fee follows the new number of pages. Whoever follows one of the
 * instrument's names is alerted of a replaced scan, since a swapped page is as good as a forged deed.
 * @throws MALFORMED_REQUEST; CONFLICT_EXISTS if the record has changed, or the scan is another instrument's
 */
export function rescanInstrument(counter: CounterContext, number: string, rescan: Rescan, scan: Scan): Promise<void> {
  const { register } = counter;
  const { version, note, hidden: hiddenAreas = [] } = rescan;
  return changeRecord(counter, number, async (tx, record, header) => {
    checkCorrection(counter, rescanStepName, note);
    const keptPages = encodeKeptPages(rescan.pages, scan.pages);
    const pageCount = rescan.pages?.length ?? scan.pages;
    checkAreas(hiddenAreas, pageCount);
    const ownerNumber = await findScanOwner(tx, register, scan.saltedHash);
    if (ownerNumber !== undefined && ownerNumber !== number)
      throw new AttestryError("CONFLICT_EXISTS", `This scan is recorded as ${ownerNumber}. Scan ${number} itself.`, {
        data: { fault: "other_instrument", numbers: [ownerNumber] },
      });
    const values = await readFieldValues(tx, record);
    // A field cannot be emptied, so an earlier choice of pages is replaced with a list of all.
    const pagesValue =
      keptPages ?? (Object.hasOwn(values, "counter-pages") ? JSON.stringify(allPagesOf(scan.pages)) : undefined);
    const isErased = (await findRecordedScan(tx, record, scanSubjectOf(register, rescan.scan)))?.state === "erased";
    if (!isErased && values["counter-scan"] === rescan.scan && values["counter-pages"] === pagesValue) {
      const steps = (await tx.reader.readSteps(register, number)).map(({ parsedStep }) => parsedStep);
      const lastStep = steps.findLast(({ name }) => name !== feeCorrectionStepName);
      const hidesAsAsked =
        values["counter-hidden"] === encodeAreas(hiddenAreas) && (!rescan.isWithheld || values["copy"] === "withheld");
      if (lastStep?.name === rescanStepName && lastStep.version === version && hidesAsAsked)
        return settleFee(tx, counter, number, { note });
      throw counterRefusalError(`This is the scan that ${number} has already.`, "same_scan");
    }
    checkVersion(record, version);
    const publicCopy = hiddenAreas.length > 0 ? "redacted" : "whole";
    const fieldValues = {
      "counter-scan": rescan.scan,
      "counter-pages": pagesValue,
      pages: String(pageCount),
      copy: rescan.isWithheld || (await hasHiddenParts(tx, record)) ? "withheld" : publicCopy,
      "counter-hidden": encodeAreas(hiddenAreas),
      note,
    };
    const isAlerted =
      Object.hasOwn(values, "counter-scan") &&
      (await readVisibility(tx, anonymousViewer, record, ["access"])).access !== "entitled";
    await registerCounterStep(tx, {
      ...header,
      name: rescanStepName,
      fieldValues,
      // Logs the new scan's hash, so that the file is not recorded a second time under a number of its own.
      idempotencyKey: scan.saltedHash,
      alertedNames: isAlerted ? await readIndexedNames(tx, record) : [],
    });
    await settleFee(tx, counter, number, { note });
  });
}
