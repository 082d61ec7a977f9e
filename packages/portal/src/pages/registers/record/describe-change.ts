/** What a step changed, in words: from whom, to whom and how much. */

import type { StepChange } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { localeOf } from "@attestry/core/internal/format";
import { hasCounter } from "@attestry/core/internal/register";
import { formatIsoDate } from "../../../parts/time.tsx";
import type { RegisterWords } from "../display-context.ts";
import { formatFieldValue, formatTerm } from "../terms.ts";

/** "Mortgage, $80,000.00, from Kent Bank to Third Bank" */
export function describeChange({ terms, history }: RegisterWords, change: StepChange, language: string): string {
  const { verb, role, from, to, share, amount, currency, text, correctedAt } = change;
  const labels = history.change;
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
