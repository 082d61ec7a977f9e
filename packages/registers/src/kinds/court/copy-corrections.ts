/** The corrections that change what an order's certified copy prints: the caption and the last day. */

import { captionFields, orderSteps } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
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

/** Oldest first. @param history all steps, including the canceled ones */
export function listPrintedCorrections({ expires = "" }: Rules, history: readonly HistoryStep[]): HistoryStep[] {
  const isPrinted = (step: HistoryStep): boolean => [...captionFields, expires].some((field) => setsField(step, field));
  return history.filter((step) => isCaptionSlip(step) || (step.origin === "correction" && isPrinted(step)));
}
