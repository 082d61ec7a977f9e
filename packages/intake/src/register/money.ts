/** Error texts for amounts of money that cannot be parsed. */
import type { MoneyProblem } from "@attestry/core/register";

/** Problems with an amount, worded as the end of a sentence. */
export const moneyProblems: Readonly<Record<MoneyProblem, string>> = {
  unreadable: "is not an amount; write it like 250,000.00 EUR",
  currency: "does not say which currency it is in; write it like 250,000.00 EUR",
  unclear: "can be read in two ways; write all decimal places",
  decimals: "has more decimal places than its currency",
  large: "is too large to be stored exactly",
};
