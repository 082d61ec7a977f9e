/** A bill as a record keeps it, and its lines in words: the same on the counter's form, the receipt and the day book. */
import { AttestryError } from "../../errors.ts";
import { parseJson, type Schema, v } from "../../json/json-schema.ts";
import { formatAmount } from "../format-amount.ts";
import type { Bill } from "./calculate-fees.ts";
import { localize } from "./profile-labels.ts";

const textSchema = v.object({ en: v.string(), es: v.optional(v.string()) });
const billSchema: Schema<Bill> = v.object({
  currency: v.string(),
  lines: v.array(
    v.object({
      label: textSchema,
      count: v.number(),
      amount: v.number(),
      price: v.optional(v.number()),
      exemption: v.optional(v.object({ label: textSchema, reason: v.string() })),
    }),
  ),
  total: v.number(),
});

/** Reads the value of the field `counter-bill`. @throws FATAL_CORRUPT */
export function parseBill(json: string): Bill {
  return parseJson(json, billSchema, () => new AttestryError("FATAL_CORRUPT", "The stored bill cannot be read."));
}

export interface BillRow {
  readonly label: string;
  readonly value: string;
  readonly note?: string;
}

const noteTexts = {
  en: { price: "On", exempt: "Exempt" },
  es: { price: "Sobre", exempt: "Exento" },
} as const;

/** A row for each line, without the total. */
export function describeBill({ currency, lines }: Bill, language: string): BillRow[] {
  const texts = noteTexts[language === "es" ? "es" : "en"];
  const format = (amount: number): string => formatAmount({ amount, currency }, language);
  return lines.map(({ label, count, amount, price, exemption }) => {
    const row = { label: localize(label, language), value: format(amount) };
    if (exemption !== undefined)
      return { ...row, note: `${texts.exempt}: ${localize(exemption.label, language)} (${exemption.reason})` };
    if (price !== undefined) return { ...row, note: `${texts.price} ${format(price)}` };
    return count > 1 ? { ...row, note: `${count} × ${format(amount / count)}` } : row;
  });
}
