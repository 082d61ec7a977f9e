/** Reads and writes areas of land, in English or Spanish. An area keeps the figure and the unit in which it was given. */

import { formatNumber } from "../text/office-format.ts";
import { type AreaUnit, type ParcelArea, splitStatedArea, squareMetersOf, squareMetersPerUnit } from "./stated-area.ts";

export * from "./stated-area.ts";

/** The mark before the decimals. */
export type DecimalMark = "." | ",";

const unitNames: Readonly<Record<AreaUnit, { readonly pattern: RegExp; readonly en: string; readonly es?: string }>> = {
  m2: { pattern: /^(m2|m²|qm|sq\.? ?m|square met(re|er)s?)?$/i, en: "m²" },
  // Not "A", which assessors write for acres.
  ares: { pattern: /^(a|[Aa]r|[Aa]res?|ARES?|AR|áreas?)$/, en: "ares", es: "áreas" },
  ha: { pattern: /^(ha|hectares?|hektar)$/i, en: "ha" },
  km2: { pattern: /^km[2²]$/i, en: "km²" },
  "sq ft": { pattern: /^((ft|pies)[2²]|sq\.? ?ft\.?|s\.?f\.?|square feet)$/i, en: "sq ft", es: "pies²" },
  "sq yd": { pattern: /^(yd[2²]|sq\.? ?yds?|square yards)$/i, en: "sq yd", es: "yd²" },
  acres: { pattern: /^(ac|acres?)$/i, en: "acres" },
};

const maxSquareMeters = 999_999_999_999;

/** The unit that an office means by this name. No name means square meters. */
export function findAreaUnit(name: string): AreaUnit | undefined {
  return (Object.keys(unitNames) as AreaUnit[]).find((unit) => unitNames[unit].pattern.test(name));
}

/** "1234.50" for 1,234.50 or 1'234.50, and "0.72" for .72. Undefined if the text is not a number. */
export function parseFigure(text: string, decimalMark: DecimalMark): string | undefined {
  // A thousands separator must be followed by three digits, or in India by two and another separator. Without this
  // check, 12,5 would be read as 125.
  if ((decimalMark === "." ? /,(?!\d{3}(?!\d)|\d\d,)|\..*,/ : /\.(?!\d{3}(?!\d))|,.*\./).test(text)) return undefined;
  const plain = text.replace(decimalMark === "." ? /[,'’\s]/g : /[.'’\s]/g, "").replace(",", ".");
  if (!/^(\d+|\d*\.\d+)(E[+-]?\d{1,2})?$/i.test(plain)) return undefined;

  if (/E/i.test(plain)) return formatNumber(Number(plain), "en", { useGrouping: false, maximumFractionDigits: 20 });
  return `0${plain}`.replace(/^0+(?=\d)/, "");
}

/** Reads "5,000 sq ft", "0.50 acres" or "660". If it cannot, it returns the part that is at fault. */
export function parseArea(text: string, decimalMark: DecimalMark): ParcelArea | "unit" | "figure" {
  const [, digits, name = ""] = /^([.,]?\d[\d.,'’\s]*(?:E[+-]?\d+)?)(.*)$/i.exec(text.trim()) ?? [];
  const unit = findAreaUnit(name.trim());
  if (digits === undefined || unit === undefined) return "unit";

  const statedArea = `${parseFigure(digits, decimalMark)} ${unit}`;
  const area = Math.round(squareMetersOf({ statedArea }));
  if (Number.isNaN(area) || area > maxSquareMeters) return "figure";

  // Whole square meters say it all, and verifiers of every release can read them.
  return statedArea === `${area} m2` ? { area } : { area, statedArea };
}

/** An area in a form or an option; undefined if invalid. Decimals need a unit, since 0.5 hardly means square meters. */
export function parseTypedArea(text: string): ParcelArea | undefined {
  const parsed = parseArea(text, ".");
  return typeof parsed === "string" || /\.\d+\s*$/.test(text) ? undefined : parsed;
}

/** The area as it was stated: "5,000 sq ft", "0.50 acres" or "660 m²". Undefined if there is none. */
export function formatParcelArea({ area, statedArea }: ParcelArea, language: string): string | undefined {
  const [figure, unit = "m2"] = splitStatedArea(statedArea ?? `${area} m2`) ?? [];
  if (figure === undefined) return statedArea;

  const { en, es = en } = unitNames[unit];
  const name = language === "es" ? es : en;
  const groupedFigure = figure.replace(/^\d+/, (whole) => formatNumber(Number(whole), language));
  return `${groupedFigure} ${figure === "1" ? name.replace(/s$/, "") : name}`;
}

/** As `formatParcelArea`, but adds an estimate in American units to whole square meters: "660 m² (about 7,100 sq ft)". */
export function formatAreaWithEstimate(parcel: ParcelArea, language: string): string | undefined {
  const text = formatParcelArea(parcel, language);
  if (parcel.area === undefined || parcel.statedArea !== undefined) return text;

  const acres = parcel.area / squareMetersPerUnit.acres;
  const squareFeet = Number((parcel.area / squareMetersPerUnit["sq ft"]).toPrecision(2));
  const statedArea = acres >= 0.25 ? `${acres.toFixed(2)} acres` : `${squareFeet} sq ft`;
  return `${text} (${language === "es" ? "aprox." : "about"} ${formatParcelArea({ statedArea }, language)})`;
}
