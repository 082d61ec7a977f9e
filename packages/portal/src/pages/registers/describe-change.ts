/** What a step changed, in words: from whom, to whom and how much. */

import type { RegisterRecord, RegisterStep, StepChange } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { isNotableChange } from "@attestry/core/internal/day-book";
import { localeOf } from "@attestry/core/internal/format";
import { hasCounter } from "@attestry/core/internal/register";
import { formatIsoDate } from "../../parts/time.tsx";
import type { RegisterWords } from "./display-context.ts";
import { formatFieldValue, formatTerm } from "./terms.ts";

type HistoryWords = Pick<RegisterWords, "terms">;

/** A line for each of the step's changes that a reader of the history cares about. */
export function describeStepChanges(
  words: HistoryWords,
  record: RegisterRecord,
  { changes = [], version }: RegisterStep,
  language: string,
): string[] {
  return changes
    .filter((change) => isNotableChange(change, version, record) && !promisesImage(change))
    .map((change) => describeChange(words, change, language));
}

/** "Cancels the entry “Transfer” (application 17)" */
export function describeMistake(
  { terms }: HistoryWords,
  { application, isCanceled }: NonNullable<RegisterStep["corrects"]>,
  steps: readonly RegisterStep[],
): string {
  const { correction } = terms;
  const name = steps.find((step) => step.application === application)?.name;
  const entry =
    name === undefined
      ? correction.unknownEntry(application)
      : correction.entry(formatTerm(terms.steps, name), application);
  return `${isCanceled ? correction.cancels : correction.corrects} ${entry}.`;
}

/** More than a step decides whether the public gets an image, so only the record's own line says that it does. */
function promisesImage({ verb, role, text }: StepChange): boolean {
  return verb === "set" && role === "copy" && (text === "whole" || text === "redacted");
}

/** "Mortgage, $80,000.00, from Kent Bank to Third Bank" */
export function describeChange({ terms }: HistoryWords, change: StepChange, language: string): string {
  const { verb, role, from, to, share, amount, currency, text, correctedAt } = change;
  const labels = terms.stepChange;
  if (verb === "set") return `${formatTerm(terms.fields, role)}: ${formatFieldValue(terms, text)}`;
  if (verb === "rekey") return labels.rekey(to ?? from);
  if (correctedAt !== undefined)
    return `${formatTerm(terms.entries, role)}: ${labels.corrected(formatIsoDate(correctedAt, language) ?? correctedAt)}`;
  // A line of a counter's index is nothing but a role and a name.
  if (terms.profile !== undefined && hasCounter(terms.profile) && (from ?? to) !== undefined) {
    const line = `${formatTerm(terms.entries, role)}: ${from ?? to}`;
    return verb === "end" ? `${line} (${labels.ended})` : line;
  }
  const holderName = from ?? to;
  const names =
    verb === "move" || share !== undefined
      ? [from && labels.from(from), to && labels.to(to)]
      : [holderName && labels.for(holderName)];
  const enteredText = share === undefined ? "" : labels.entered;
  const partiesText = names.filter(Boolean).join(" ") || (verb === "move" ? labels.moved : enteredText);
  if (share !== undefined) return `${labels.share(share)} ${partiesText}`.trim();
  const amountText =
    amount !== undefined &&
    (currency ? formatAmount({ amount, currency }, language) : terms.amount(amount.toLocaleString(localeOf(language))));
  const summary = [`${formatTerm(terms.entries, role)} ${partiesText}`.trim(), amountText, text]
    .filter(Boolean)
    .join(", ");
  return verb === "end" ? `${summary}: ${labels.ended}` : summary;
}
