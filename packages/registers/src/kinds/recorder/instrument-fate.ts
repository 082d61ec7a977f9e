/** What is on record about an instrument at a recorder's counter (docs/format/standing.md). */

import type { LaterInstrument, RecordStanding } from "@attestry/core/client";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { correctHistory } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadScanHash, RecordReading, Standing } from "../../model/register-kind.ts";
import { readVisibility } from "../../records/audience/read-visibility.ts";
import { isRemoved, isUnderReview } from "../../records/audience/withdrawals.ts";
import { findReplacement } from "../../records/find-replacement.ts";
import { decideEffect } from "../../records/instrument-effect.ts";
import { findVoidingStep, readVoidingOrder } from "../../records/voiding-order.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import type { StepInRecord, StepOutcome } from "../../views/document-step.ts";
import { createRegisterView, type RegisterView } from "../../views/register-view.ts";
import { findDispute } from "./find-dispute.ts";
import {
  describeLaterInstruments,
  findLaterInstruments,
  findLaterInstrumentsChanged,
  hidesParcel,
} from "./later-instruments.ts";

export interface InstrumentEnding {
  readonly reason: "void" | "released";
  /** The number of the court's order, or of the release. */
  readonly instrument: string;
  /** Undefined if the viewer may not see it. */
  readonly step: HistoryStep | undefined;
}

export interface InstrumentFate {
  readonly ending?: InstrumentEnding;
  /**
   * Why the index does not show whether it holds:
   * - `unclear`: a reader must judge the later instruments
   * - `hidden`: the viewer may not know of all that could refer to it
   * - `unsettled`: the index may lack an instrument, or one is under review
   */
  readonly doubt?: "unclear" | "hidden" | "unsettled";
  readonly later?: readonly LaterInstrument[];
  /** The numbers of those later instruments whose parcel is hidden. */
  readonly withHiddenParcel?: readonly string[];
  /** The records whose steps may have changed this answer. */
  readonly related?: readonly RecordState[];
}

/** Whether a court has struck an instrument, and what refers to it. The viewer must be granted its links. */
export async function findInstrumentFate(
  context: ReadContext,
  view: RegisterView,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
): Promise<InstrumentFate> {
  const { searchIndex, reader } = context;
  const ifShown = (step: HistoryStep | undefined, stepGrants: Grants): HistoryStep | undefined =>
    step && isGranted(stepGrants, "step", step.parsedStep.name) ? step : undefined;
  const order = await readVoidingOrder(context, record);
  if (order !== undefined) {
    const step = ifShown(await findVoidingStep(context, record, history), grants);
    return { ending: { reason: "void", instrument: order, step } };
  }
  if (await isUnderReview(context, record)) return { doubt: "unsettled" };
  // Where a court can seal a record, an answer that depended on the sealed ones would reveal them.
  if (!view.seesInAllRecords(["record", "links"])) return { doubt: "hidden" };
  const isIndexWhole = (await searchIndex.catchUp()) && (await searchIndex.checkComplete().catch(skipMismatch(false)));
  const found = await findLaterInstruments(context, view, record, grants);
  const listed = {
    later: await describeLaterInstruments(context, view, found),
    withHiddenParcel: found.later.filter(hidesParcel).map(({ number }) => number),
    related: found.records,
  };
  if (!isIndexWhole || found.isCut || found.later.some((other) => other.isUnderReview))
    return { ...listed, doubt: "unsettled" };
  const effect = decideEffect(found.instrument, found.later);
  // Where the visible instruments leave it unclear, a hidden one changes nothing in the answer.
  if (effect.state === "unclear") return { ...listed, doubt: "unclear" };
  if (found.hasHidden) return { ...listed, doubt: "hidden" };
  if (effect.state !== "released") return listed;
  const [step] = await reader.readSteps(record.register, effect.release);
  return { ...listed, ending: { reason: "released", instrument: effect.release, step: ifShown(step, view.grants) } };
}

/**
 * The members of an answer that tell of later instruments. A verifier that skips the others still heeds `incomplete`.
 */
function describeFate({
  doubt,
  later = [],
}: InstrumentFate): Pick<RecordStanding, "laterInstruments" | "isUnclear" | "incomplete"> {
  return {
    ...(later.length > 0 && { laterInstruments: later }),
    ...(doubt === "unclear" && { isUnclear: true }),
    ...(doubt !== undefined && { incomplete: true }),
  };
}

export async function describeInstrumentStanding(
  context: ReadContext,
  { viewer, record, grants }: RecordReading,
  readScanHash: ReadScanHash,
): Promise<Standing> {
  if (!isGranted(grants, "links")) return { isClosed: true };

  const history = await context.reader.readSteps(record.register, record.number);
  const view = createRegisterView(context, record.register, viewer);
  const fate = await findInstrumentFate(context, view, record, history, grants);
  if (fate.ending !== undefined) {
    const { step, ...details } = fate.ending;
    const ended = { ...details, ...(step && { at: toIsoTime(step.registeredStep.entered) }) };
    return { ended, ...describeFate(fate) };
  }

  const scanHash = await readScanHash(record);
  const { confirmsScan } = await readVisibility(context, viewer, record, ["copy"]);
  const dispute =
    scanHash && (await findDispute(context, scanHash, confirmsScan ? undefined : (history[0]?.entry ?? 0)));
  const instrumentsChanged = fate.doubt !== "unsettled" && (await findLaterInstrumentsChanged(context, record));
  return { ...dispute, ...describeFate(fate), ...(instrumentsChanged && { instrumentsChanged }) };
}

/** What has become of an instrument, for the holder of one of its files. */
export async function describeInstrumentOutcome(
  context: ReadContext,
  view: RegisterView,
  { record, history, index, grants, document, scanHash }: StepInRecord,
): Promise<StepOutcome> {
  if (!isGranted(grants, "links")) return { incomplete: true };

  const fate = await findInstrumentFate(context, view, record, history, grants);
  const { ending } = fate;
  if (ending?.step !== undefined) return { ending: { ...ending, step: ending.step }, ...describeFate(fate) };

  const removal = history.findLast(({ parsedStep }) => view.rules.steps[parsedStep.name]?.to === record.state);
  if (removal && isRemoved(context, record)) return { ending: { step: removal, reason: "revoked" } };

  const laterScans = correctHistory(history.slice(index + 1)).filter(({ setsScan }) => setsScan);
  const replacement = scanHash && findReplacement(laterScans, document);
  if (replacement) return { ending: { step: replacement, reason: "replaced" } };

  const dispute = scanHash && (await findDispute(context, scanHash));
  return { ...dispute, ...describeFate(fate), ...(ending && { incomplete: true }) };
}
