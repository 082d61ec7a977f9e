/** Areas of land as an American office writes them, in English or Spanish. */
import { formatNumber } from "./office-format.ts";

const squareMetersPerAcre = 4046.8564224;
const squareMetersPerSquareFoot = 0.09290304;

/**
 * "1.23 acres", or "7,100 sq ft" below a quarter of an acre. Registers keep whole square meters, so square feet are
 * rounded to tens.
 */
export function formatArea(squareMeters: number, language: string): string {
  const acres = squareMeters / squareMetersPerAcre;
  if (acres >= 0.25) {
    return `${formatNumber(acres, language, { minimumFractionDigits: 2, maximumFractionDigits: 2 })} acres`;
  }
  const squareFeet = Math.round(squareMeters / squareMetersPerSquareFoot / 10) * 10;
  return `${formatNumber(squareFeet, language)} ${language === "es" ? "pies²" : "sq ft"}`;
}

/** "1.23 acres (4,994 m²)": with the figure that the register keeps, for what somebody signs or certifies. */
export function formatExactArea(squareMeters: number, language: string): string {
  return `${formatArea(squareMeters, language)} (${formatNumber(squareMeters, language)} m²)`;
}

/** Whole square meters of "1.23 acres" or "7,100 sq ft". Undefined for any other text. */
export function parseArea(text: string): number | undefined {
  const [, digits, unit = ""] =
    /^(\d{1,9}(?:\.\d+)?|\d{1,3}(?:,\d{3}){1,3}(?:\.\d+)?|\.\d+) ?(ac|acres?|sq\.? ?ft\.?|sf|pies[²2])$/i.exec(
      text.trim(),
    ) ?? [];
  if (digits === undefined) return undefined;
  const factor = /^a/i.test(unit) ? squareMetersPerAcre : squareMetersPerSquareFoot;
  return Math.round(Number(digits.replaceAll(",", "")) * factor);
}
