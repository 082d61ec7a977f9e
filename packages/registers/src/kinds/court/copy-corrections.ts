/** The corrections that change what an order's certified copy prints: the caption and the last day. */

import { captionFields, orderSteps } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { findCancellations } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import { setsField } from "../../records/field-values.ts";

/** Whether a judge has corrected a clerical error in the caption alone. That does not amend the order. */
export function isCaptionSlip({ parsedStep: { name, change } }: HistoryStep): boolean {
  return (
    name === orderSteps.correctSlip &&
    change.length > 0 &&
    change.every((item) => item.verb === "set" && captionFields.includes(item.field ?? ""))
  );
}

/**
 * The last correction that a copy lacks. A mistake that was made after the copy was issued does not concern it.
 * @param history all steps, including the canceled ones
 * @param issuedAfter the log entry of the order's last step when the copy was issued, if its code says that
 */
export function findMissingCorrection(
  { expires = "" }: Rules,
  history: readonly HistoryStep[],
  issuedAfter: number | undefined,
): HistoryStep | undefined {
  const cancellations = findCancellations(history);
  const correctsCopy = (step: HistoryStep): boolean =>
    [...captionFields, expires].some((field) => setsField(step, field)) &&
    history.some(({ number, entry }) => number === step.mistake?.application && entry <= (issuedAfter ?? entry));

  return history
    .filter(({ number, entry }) => entry > (issuedAfter ?? 0) && !cancellations.has(number))
    .findLast((step) => isCaptionSlip(step) || correctsCopy(step));
}
