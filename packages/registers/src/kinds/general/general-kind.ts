/** A register that does only what its rules say, such as one of land, births or licenses. */

import { isGranted } from "@attestry/core/register";
import type { RecordReading, RegisterKind, Standing } from "../../model/register-kind.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { createStepDescriber, showSteps } from "../../views/document-step.ts";
import { isLandRegister } from "../recorder/naming-instruments.ts";
import { listParcelIndexes, readParcelIndexes } from "../recorder/parcel-instruments.ts";
import { describeStepEnding } from "./find-step-ending.ts";
import { findInstrumentsChanged } from "./outdated-extracts.ts";

export const generalKind: RegisterKind<ReadContext> = {
  describeStanding,
  async readPaperMarks(context, { register, parcels }) {
    return parcels.length === 0 && (await isLandRegister(context, register)) ? { isLand: true } : {};
  },
  findRefusals: async () => [],

  fileType: "document",
  describeDocument: async (context, lookup, steps) => ({
    answers: await showSteps(context, lookup, steps, createStepDescriber(lookup, describeStepEnding)),
  }),
  readExtractLists: async (context, record) => ({ parcelIndexes: await listParcelIndexes(context, record) }),
  numbersOnRecording: false,

  describeSearchHit: async () => ({}),
  expandSearch: async () => [],
  listsImports: true,
  labelStep: (name, recordKind) => recordKind || name,

  showsDocumentHashes: () => true,
  isCorrection: ({ origin, parsedStep }) => origin === "feed" || /^correct(-|$)/.test(parsedStep.name),
  isBookkeeping: () => false,
  withoutHiddenNames: (record) => record,
  withoutHiddenValues: (_, values) => values,
};

/** For land: whether the recorder's instruments on it have changed since an extract listed them. */
async function describeStanding(context: ReadContext, { record, grants }: RecordReading): Promise<Standing> {
  if (!isGranted(grants, "parcels")) return {};

  const lists = await readParcelIndexes(context, record);
  const instrumentsChanged = await findInstrumentsChanged(context, record, lists);
  return { ...(instrumentsChanged && { instrumentsChanged }), ...(!lists.isSettled && { incomplete: true }) };
}
