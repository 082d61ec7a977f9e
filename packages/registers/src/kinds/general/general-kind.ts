/** A register that does only what its rules say, such as one of land, births or licenses. */

import type { ChangedInstrument } from "@attestry/core/client";
import { standingMarksOf } from "@attestry/core/internal/proofs";
import { isGranted, type RecordState } from "@attestry/core/register";
import { describeTaking } from "../../applications/pending-taking.ts";
import type { RecordReading, RegisterKind, Standing } from "../../model/register-kind.ts";
import { listDigestOf } from "../../records/extracts/list-digest.ts";
import { readPaper } from "../../store/state/hidden-papers.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { createStepDescriber, showSteps } from "../../views/document-step.ts";
import { isLandRegister } from "../recorder/naming-instruments.ts";
import { type ParcelLists, readParcelIndexes } from "../recorder/parcel-instruments.ts";
import { describeStepEnding } from "./find-step-ending.ts";

export const generalKind: RegisterKind<ReadContext> = {
  describeStanding,
  async readPaperMarks(context, { register, parcels }) {
    return parcels.length === 0 && (await isLandRegister(context, register)) ? { isLand: true } : {};
  },
  findRefusals: async () => [],
  describeTaking,

  fileType: "document",
  describeDocument: async (context, lookup, steps) => ({
    answers: await showSteps(context, lookup, steps, createStepDescriber(lookup, describeStepEnding)),
  }),
  readExtractLists: async (context, record) => ({ parcelIndexes: (await readParcelIndexes(context, record)).indexes }),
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
  const change = await findInstrumentsChanged(context, record, lists);
  const instrumentsChanged = change && { ...change, instruments: listLastChanges(lists) };
  return { ...(instrumentsChanged && { instrumentsChanged }), ...(!lists.isSettled && { incomplete: true }) };
}

/** Each listed instrument with its last change, so that a verifier can name those that an extract lacks. */
function listLastChanges({ indexes }: ParcelLists): ChangedInstrument[] {
  return indexes.flatMap(({ register, instruments }) =>
    instruments.flatMap(({ number, kindLabel, lastChange }) =>
      lastChange ? { register, number, ...(kindLabel && { kindLabel }), entryIndex: lastChange.entryIndex } : [],
    ),
  );
}

/**
 * The entry below which the record's extracts are replaced (docs/format/standing.md). An extract with a fingerprint of
 * its list is compared with today's list. For any other, each later change among the instruments counts.
 */
async function findInstrumentsChanged(
  context: ReadContext,
  { register, number }: RecordState,
  { indexes, lastChange, formerSpans, isSettled }: ParcelLists,
): Promise<Standing["instrumentsChanged"]> {
  if (indexes.length === 0) return undefined;
  const digest = listDigestOf(indexes);
  let oldestCurrent = Number.POSITIVE_INFINITY;
  for (const { entry } of ((await context.reader.readItem("extracts", register, number)) ?? []).toReversed()) {
    const statement = await readPaper(context, entry);
    if (statement.extract === undefined) continue;
    const { list } = standingMarksOf(statement);
    const isChangedSince = entry < (lastChange?.entryIndex ?? 0);
    const mayListFormer = formerSpans.some(({ from, to }) => from < entry && entry < to);
    // While the list is in doubt, the answer says so, and calls no extract replaced by that alone.
    const isOutdated = list === undefined ? isChangedSince || mayListFormer : isSettled && list !== digest;
    if (!isOutdated) oldestCurrent = entry;
    else if (lastChange && isChangedSince && lastChange.entryIndex <= oldestCurrent) return lastChange;
    // The time of the change would point to an instrument that the public no longer finds on this land.
    else return { entryIndex: entry + 1 };
  }
  return lastChange && lastChange.entryIndex > oldestCurrent ? { entryIndex: oldestCurrent } : lastChange;
}
