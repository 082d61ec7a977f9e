/** A county recorder's index. Its records are scanned instruments, which refer to each other and to parcels. */

import { accessOfRecord, counterFields, hasSealing, kindFields } from "@attestry/core/internal/register";
import { isGranted } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { DocumentLookup, RegisterKind } from "../../model/register-kind.ts";
import { readNamedValues } from "../../records/field-values.ts";
import { dayField } from "../../records/mentions.ts";
import { isCurrentScan } from "../../records/record-scans.ts";
import { readIndexLines } from "../../records/record-texts.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { createStepDescriber, showSteps } from "../../views/document-step.ts";
import { createRegisterView } from "../../views/register-view.ts";
import { checkInstrumentValues, completeInstrumentCancellation, findTakenScan } from "./correct-instrument.ts";
import { describeInstrumentOutcome, describeInstrumentStanding } from "./instrument-fate.ts";
import { noteImportFollowers } from "./land-followers.ts";
import { listLaterInstruments, listPublicLaterInstruments, listVoided } from "./later-instruments.ts";
import { searchByLand } from "./search-by-land.ts";
import { withoutHiddenNames, withoutHiddenValues } from "./withhold-hidden.ts";

export const recorderKind: RegisterKind<ReadContext> = {
  describeStanding: describeInstrumentStanding,
  readPaperMarks: async () => ({ isInstrument: true }),
  findRefusals: findTakenScan,

  noteImport: noteImportFollowers,
  listVoided,

  checkRightValues: checkInstrumentValues,
  completeCancellation: completeInstrumentCancellation,

  fileType: "scan",
  async describeDocument(context, lookup, candidates) {
    const steps = await withoutFormerOwners(context, lookup, candidates);
    return { answers: await showSteps(context, lookup, steps, createStepDescriber(lookup, describeInstrumentOutcome)) };
  },
  readExtractLists: async (context, { register, number }) => ({
    parcelIndexes: [],
    laterInstruments: await listPublicLaterInstruments(context, register, number),
  }),
  numbersOnRecording: true,

  async describeSearchHit(context, { viewer, record, grants }) {
    const lines = await readIndexLines(context, record, grants);
    if (lines === undefined) return {};

    // Damage to a later instrument must not take the earlier one out of the results.
    const view = createRegisterView(context, record.register, viewer);
    const laterInstruments = await listLaterInstruments(context, view, record).catch(skipMismatch([]));
    return { lines, ...(laterInstruments.length > 0 && { laterInstruments }) };
  },
  expandSearch: searchByLand,
  listsImports: false,
  // A correction that makes a document a deed is not one more deed.
  labelStep: (name, recordKind) => (name === "record" && recordKind) || name,

  classifyRecord: async (context, record) =>
    accessOfRecord(
      await context.profiles.readParsed(record.register),
      await readNamedValues(context, record, kindFields),
    ),
  // Rules with sealing may also be a court's.
  showsDocumentHashes: (rules, grants) => !hasSealing(rules) || isGranted(grants, "entries"),
  isCorrection: () => true,
  // The fees and page counts of the day book name nobody, and must still add up.
  isBookkeeping: (field) => field !== dayField && counterFields.includes(field),
  withoutHiddenNames,
  withoutHiddenValues,
};

/** Once a file is recorded where it belongs, only that instrument answers for it, and decides who may learn of it. */
async function withoutFormerOwners(
  { reader }: ReadContext,
  { register, scan }: DocumentLookup,
  steps: readonly HistoryStep[],
): Promise<readonly HistoryStep[]> {
  if (scan === undefined || steps.length < 2) return steps;

  const currentSteps: HistoryStep[] = [];
  for (const step of steps.filter(({ documents }) => documents.includes(scan.saltedHash))) {
    const history = await reader.readSteps(register, step.parsedStep.record).catch(skipMismatch(undefined));
    if (history === undefined || isCurrentScan(history, scan.saltedHash)) currentSteps.push(step);
  }
  return currentSteps.length > 0 ? currentSteps : steps;
}
