/** Finds the documents that a record had only by mistake. */

import { namesFile } from "@attestry/core/internal/register";
import type { Hash } from "@attestry/core/register";
import { correctHistory, findCancellations } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";

/** A correction's documents count as those of the step that it corrects. */
export const supportedStepOf = ({ number, mistake }: HistoryStep): number => mistake?.application ?? number;

/** The step that has canceled the record's first step, and with that the whole record. */
export function findRecordCancellation(history: readonly HistoryStep[]): HistoryStep | undefined {
  const [firstStep] = history;
  return firstStep && findCancellations(history).get(firstStep.number);
}

/** The correction that has canceled the step or its record, or has put another document in the place of this one. */
export function findWithdrawal(
  history: readonly HistoryStep[],
  step: HistoryStep,
  document: Hash,
): HistoryStep | undefined {
  const cancellations = findCancellations(history);
  const cancellation =
    findRecordCancellation(history) ?? cancellations.get(step.number) ?? cancellations.get(supportedStepOf(step));
  if (cancellation !== undefined || !namesFile(step, document)) return cancellation;

  const corrected = correctHistory(history).find(({ number }) => number === supportedStepOf(step));
  if (corrected === undefined || namesFile(corrected, document)) return undefined;
  return corrected.corrections.findLast(({ documents }) => documents.length > 0);
}
