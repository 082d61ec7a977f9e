/** Amounts of money on a terminal. */
import { formatMoney, type Money } from "@attestry/core/register";
import { count } from "../terminal/progress.ts";

export function moneyText(money: Money): string {
  return money.currency === undefined ? count(money.amount) : formatMoney(money, "en", false).replaceAll(/\s/g, " ");
}
