/** Whether an instrument at a recorder's counter has ended (docs/format/standing.md). */
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { isUnderReview } from "../records/audience/withdrawals.ts";
import { findReleases, type ReleaseSearch } from "../records/find-release.ts";
import { findVoidingStep, readVoidingOrder } from "../records/voiding-order.ts";
import type { HistoryStep } from "../store/state/prove-history.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";

export interface InstrumentEnding {
  readonly reason: "void" | "released";
  /** The number of the court's order, or of the release. */
  readonly instrument: string;
  /** Undefined if the viewer may not see it. */
  readonly step: HistoryStep | undefined;
}

/** Whether a court has struck an instrument, or a release is recorded. The viewer must be granted its links. */
export async function findInstrumentEnding(
  context: ReadContext,
  view: RegisterView,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
): Promise<{ readonly ending?: InstrumentEnding } & Omit<ReleaseSearch, "releases">> {
  const ifShown = (step: HistoryStep | undefined, stepGrants: Grants): HistoryStep | undefined =>
    step && isGranted(stepGrants, "step", step.parsedStep.name) ? step : undefined;
  const order = await readVoidingOrder(context, record);
  if (order !== undefined) {
    const step = ifShown(await findVoidingStep(context, record, history), grants);
    return { ending: { reason: "void", instrument: order, step }, isComplete: true };
  }
  if (await isUnderReview(context, record)) return { isComplete: false };
  // An answer that depended on a hidden release would reveal it.
  if (!view.seesInAllRecords(["record", "links"])) return { isComplete: false };
  const { releases, removed = [], isComplete } = await findReleases(context, record);
  const [release] = releases;
  if (release === undefined) return { removed, isComplete };
  const [step] = await context.reader.readSteps(release.register, release.number);
  return { ending: { reason: "released", instrument: release.number, step: ifShown(step, view.grants) }, isComplete };
}
