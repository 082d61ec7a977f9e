/** A record's history as it would be if the agency had not made the mistakes that it has corrected. */
import { correctionReasonField } from "@attestry/core/internal/register";
import type { Change, RecordState, Rules } from "@attestry/core/register";
import type { HistoryStep } from "./history-step.ts";

/** A step that stands. Its change has the corrected fields, and its documents are the right ones. */
export interface CorrectedStep extends HistoryStep {
  /** Oldest first. The right documents are stored with the application of the last one that has documents. */
  readonly corrections: readonly HistoryStep[];
}

/** One step of a record that the agency wants to correct or cancel. */
export interface MistakenStep {
  readonly rules: Rules;
  readonly record: RecordState;
  readonly history: readonly HistoryStep[];
  readonly step: HistoryStep;
}

/**
 * The cancellation of each canceled step, by the step's number. A cancellation can be canceled too. A later correction of
 * the canceled entry does that, as when the right table follows a canceled import.
 */
export function findCancellations(history: readonly HistoryStep[]): Map<number, HistoryStep> {
  const cancellations = new Map<number, HistoryStep>();
  const laterCorrections = new Map<number, HistoryStep>();

  for (const step of history.toReversed()) {
    const { number, mistake } = step;
    if (mistake === undefined || cancellations.has(number)) continue;

    const restoration = laterCorrections.get(mistake.application);
    if (!mistake.isCanceled) laterCorrections.set(mistake.application, step);
    else if (restoration === undefined) cancellations.set(mistake.application, step);
    else cancellations.set(number, restoration);
  }
  return cancellations;
}

/** Leaves out the canceled steps and the corrections. The result is empty if the record's only step is canceled. */
export function correctHistory(history: readonly HistoryStep[]): CorrectedStep[] {
  const cancellations = findCancellations(history);
  const standing = history.filter(({ number }) => !cancellations.has(number));

  return standing
    .filter(({ origin }) => origin !== "correction")
    .map((step) =>
      withCorrections(
        step,
        standing.filter(({ mistake }) => mistake?.application === step.number),
      ),
    );
}

function withCorrections(step: HistoryStep, corrections: readonly HistoryStep[]): CorrectedStep {
  if (corrections.length === 0) return { ...step, corrections };

  // A later `set` of a field overrides an earlier one. Appending keeps the positions, which are in the entries' ids.
  const isValue = (item: Change): boolean =>
    item.verb === "set" && (item.field ?? correctionReasonField) !== correctionReasonField;
  const change = [
    ...step.parsedStep.change,
    ...corrections.flatMap(({ parsedStep }) => parsedStep.change.filter(isValue)),
  ];
  const { documents } = corrections.findLast((correction) => correction.documents.length > 0) ?? step;
  return { ...step, parsedStep: { ...step.parsedStep, change }, documents, corrections };
}
