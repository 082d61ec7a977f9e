/** Describes a step to somebody who has one of its documents. Each kind of register adds what has become of the step. */

import { encodeBase64Url } from "@attestry/core";
import type { PaperStep } from "@attestry/core/client";
import { confirmsFiles, namesFile } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { type Grants, type Hash, isGranted, type RecordState, recordsOf } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { HistoryStep } from "../model/history-step.ts";
import type { DocumentAnswer, DocumentLookup } from "../model/register-kind.ts";
import type { Shown, Viewer } from "../model/viewer.ts";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { readShownSteps } from "../records/audience/sealed-original.ts";
import { grantsWholeStep } from "../records/audience/viewer-grants.ts";
import { isRemoved, isUnderReview, reviewStanding } from "../records/audience/withdrawals.ts";
import { fieldsSetBy } from "../records/field-values.ts";
import { findWithdrawal } from "../records/withdrawn-documents.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { asFileHolder, confirmsFilesOf, precedesNewParent } from "./file-holder.ts";
import { createRegisterView, type RegisterView } from "./register-view.ts";

type ShowStep = (context: ReadContext, view: RegisterView, step: HistoryStep) => Promise<Shown<PaperStep> | undefined>;

export interface StepInRecord {
  readonly record: RecordState;
  readonly history: readonly HistoryStep[];
  /** The step's position in the history. */
  readonly index: number;
  readonly grants: Grants;
  /** The hash by which the step names the document. */
  readonly document: Hash;
  /** The file's own hash, if it is the step's scan. */
  readonly scanHash: Hash | undefined;
}

export interface StepOutcome extends Pick<PaperStep, "disputed" | "incomplete" | "laterInstruments" | "isUnclear"> {
  readonly ending?: { readonly step: HistoryStep } & Pick<
    NonNullable<PaperStep["ended"]>,
    "reason" | "instrument" | "isPartly"
  >;
}

type DescribeOutcome = (context: ReadContext, view: RegisterView, step: StepInRecord) => Promise<StepOutcome>;

/** Leaves out the steps that are hidden from the viewer. */
export async function showSteps(
  context: ReadContext,
  { register, viewer, maxCount }: DocumentLookup,
  steps: readonly HistoryStep[],
  showStep: ShowStep,
): Promise<DocumentAnswer[]> {
  const view = createRegisterView(context, register, viewer);
  const isUnpublished = confirmsFiles(view.rules) && !isGranted(view.grants, "record");

  const answers: DocumentAnswer[] = [];
  for (const step of steps) {
    if (answers.length >= maxCount) break;
    const stepContext = confirmsFilesOf(view.rules, step) ? asFileHolder(context, register) : context;
    const pending = showStep(stepContext, createRegisterView(stepContext, register, viewer), step);
    // Damage is an error only for those who may know of every step.
    let shown = await (view.seesInAllRecords(["record", "step"]) ? pending : pending.catch(skipMismatch(undefined)));
    if (shown !== undefined && isUnpublished) shown = await toUnpublishedStep(context, step, shown);
    if (shown !== undefined) answers.push({ step, shown });
  }
  return answers;
}

/** In a register of proofs only, a file's holder learns nothing of the other records. */
async function toUnpublishedStep(
  context: ReadContext,
  step: HistoryStep,
  shown: Shown<PaperStep>,
): Promise<Shown<PaperStep> | undefined> {
  if (await precedesNewParent(context, step).catch(skipMismatch(true))) return undefined;
  const { laterInstruments: _, isUnclear: __, ...withoutOthers } = shown;
  return { ...withoutOthers, unpublished: true };
}

export function createStepDescriber(lookup: DocumentLookup, describeOutcome: DescribeOutcome): ShowStep {
  return async (context, view, candidate) => {
    const records = await context.reader.readRecords(lookup.register, recordsOf(candidate.parsedStep));
    const [record] = records;
    if (record === undefined) return undefined;

    return view.describeRecord(withoutRemoval(context, record), async ({ grants }): Promise<PaperStep | undefined> => {
      const located = await locateDocument(context, lookup, { record, grants }, candidate);
      const step = located?.history[located.index];
      if (located === undefined || step === undefined) return undefined;

      const withdrawal = findWithdrawal(located.history, step, located.document);
      const outcome: StepOutcome = withdrawal ? {} : await describeOutcome(context, view, located);
      const { ending, ...doubts } = outcome;
      return {
        register: lookup.register,
        record: record.number,
        ...summarizeStep(context, step),
        entryIndex: step.entry,
        ...((await seesWholeStep(context, view, step, records)) && { step: encodeBase64Url(step.step) }),
        ...(located.scanHash && lookup.scan && { salt: encodeBase64Url(lookup.scan.salt) }),
        ...(ending && { ended: describeEnding(context, ending) }),
        ...doubts,
        ...(withdrawal
          ? { ended: describeWithdrawal(context, withdrawal) }
          : (await isUnderReview(context, record)) && reviewStanding),
      };
    });
  };
}

/** Whoever has a removed record's file must still learn that it has ended, so the removal takes no grant from them. */
function withoutRemoval(context: ReadContext, record: RecordState): RecordState {
  const [state = ""] = context.ruleBook.current(record.register).rules.states;
  return isRemoved(context, record) ? { ...record, state } : record;
}

/** Undefined if the viewer may not learn that the step has the document. */
async function locateDocument(
  context: ReadContext,
  { viewer, hash, scan }: DocumentLookup,
  { record, grants }: Pick<StepInRecord, "record" | "grants">,
  candidate: HistoryStep,
): Promise<StepInRecord | undefined> {
  if (!isGranted(grants, "step", candidate.parsedStep.name)) return undefined;

  const history = await readShownSteps(context, record);
  const index = history.findIndex(({ entry }) => entry === candidate.entry);
  const step = history[index];
  if (step === undefined) return undefined;

  const located = { record, history, index, grants, document: hash, scanHash: undefined };
  if (scan === undefined || !namesFile(step, scan.saltedHash)) return namesFile(step, hash) ? located : undefined;

  const locatedScan = { ...located, document: scan.saltedHash, scanHash: hash };
  return (await confirmsScan(context, viewer, locatedScan)) ? locatedScan : undefined;
}

/** A replaced scan keeps its hidden parts, although the new scan may have none. */
async function confirmsScan(
  context: ReadContext,
  viewer: Viewer,
  { record, history, index, document }: StepInRecord,
): Promise<boolean> {
  const isConfirmedWith = async (fields: RecordState["fields"]): Promise<boolean> =>
    (await readVisibility(context, viewer, { ...withoutRemoval(context, record), fields }, ["copy"])).confirmsScan;
  if (!(await isConfirmedWith(record.fields))) return false;

  const setsOtherScan = ({ setsScan, documents }: HistoryStep): boolean => setsScan && !documents.includes(document);
  const replacedAt = history.findIndex((step, position) => position > index && setsOtherScan(step));
  const isPresentScan = history.findLast(({ setsScan }) => setsScan)?.documents.includes(document);
  return replacedAt < 0 || isPresentScan || isConfirmedWith(fieldsSetBy(history.slice(0, replacedAt)));
}

/** The proof is of the step's bytes, which show all its parts, and any court order behind it. */
async function seesWholeStep(
  context: ReadContext,
  view: RegisterView,
  step: HistoryStep,
  records: readonly RecordState[],
): Promise<boolean> {
  if (step.registeredStep.orders.length > 0 && view.viewer.roles.length === 0) return false;
  const visibilities = await Array.fromAsync(records, (record) => view.visibilityOf(withoutRemoval(context, record)));
  return visibilities.every(({ grants }) => grantsWholeStep(grants));
}

function describeEnding(
  context: ReadContext,
  { step, ...details }: NonNullable<StepOutcome["ending"]>,
): NonNullable<PaperStep["ended"]> {
  return { ...summarizeStep(context, step), ...details };
}

/** A file's holder learns this even if the correction is hidden otherwise. Every verifier knows both reasons. */
export function describeWithdrawal(context: ReadContext, correction: HistoryStep): NonNullable<PaperStep["ended"]> {
  return describeEnding(context, { step: correction, reason: correction.mistake?.isCanceled ? "revoked" : "replaced" });
}

export function summarizeStep(
  { timeZone = "UTC" }: ReadContext,
  { number, parsedStep, registeredStep }: HistoryStep,
): Pick<PaperStep, "application" | "name" | "registeredAt" | "day"> {
  return {
    application: number,
    name: parsedStep.name,
    registeredAt: toIsoTime(registeredStep.entered),
    day: formatLocalDay(registeredStep.entered, timeZone),
  };
}
