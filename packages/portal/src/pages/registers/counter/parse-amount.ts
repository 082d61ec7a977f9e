/** Reads an amount that a clerk has typed. */
import { parseMoney } from "@attestry/core/register";

/** In the currency's smallest unit. Undefined unless the text is an amount in that currency. */
export function parseAmount(text: string, currency: string): number | undefined {
  const money = parseMoney(text.trim().replace(/^\$?\./, "0."), currency);
  return typeof money === "object" && money.currency === currency ? money.amount : undefined;
}
