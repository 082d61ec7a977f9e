/** Money as an American office writes it. For numbers and times, see `text/office-format.ts`. */

import { formatNumber } from "../text/office-format.ts";
import { decimalPlacesOf, type Money } from "./money.ts";

/**
 * "$1,250.00". Any other currency gets its code, as in "EUR 1,250.00": signs are ambiguous, and a paper's font lacks
 * most. An amount without a currency is a plain number.
 */
export function formatAmount({ amount, currency }: Money, language: string): string {
  if (currency === undefined) return formatNumber(amount, language);
  const places = decimalPlacesOf(currency);
  const text = formatNumber(amount / 10 ** places, language, {
    style: "currency",
    currency,
    currencyDisplay: currency === "USD" ? "narrowSymbol" : "code",
    minimumFractionDigits: places,
    maximumFractionDigits: places,
  });
  return text.replaceAll(/\s/g, " ");
}
