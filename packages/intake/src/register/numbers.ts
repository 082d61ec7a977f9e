/**
 * Numbers as offices write them: 9893, 9'893, 9 893, 1.234,5, 0.72 AC. The decimal mark is inferred from the whole
 * column; if that is ambiguous, the user must specify it.
 */

/** The mark before the decimals. */
export type DecimalMark = "." | ",";

/** The column's decimal mark; undefined if every number is ambiguous. @param texts its cells */
export function decimalMarkOf(texts: Iterable<string>): DecimalMark | undefined {
  let isUnclear = false;
  for (const text of texts) {
    const [digits = ""] = /\d[\d.,]*/.exec(text.replace(/(?<=\d)['’\s](?=\d{3})/g, "")) ?? [];
    const marks = digits.match(/[.,]/g) ?? [];
    const [first, last] = [marks[0], marks.at(-1) as DecimalMark | undefined];
    if (last === undefined) continue;
    if (first !== last) return last; // 1.234,5
    if (marks.length > 1) return last === "." ? "," : "."; // 1.234.567
    if (!/^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return last; // 0.72, 12,5
    isUnclear = true; // 1.234
  }
  return isUnclear ? undefined : ".";
}

/** Undefined when it is not a number. */
function parseNumber(text: string, mark: DecimalMark): number | undefined {
  const grouping = mark === "." ? /[,'’\s]/g : /[.'’\s]/g;
  const plain = text.trim().replace(grouping, "").replace(",", ".");
  return /^-?\d+(\.\d+)?(E[+-]?\d{1,2})?$/i.test(plain) ? Number(plain) : undefined;
}

/** Square meters per unit, by the names that offices use. */
const units: readonly (readonly [name: RegExp, squareMetres: number])[] = [
  [/^(m2|m²|qm|sqm|sq\.? ?m|square met(re|er)s?)?$/i, 1],
  [/^(a|ar|are|ares)$/i, 100],
  [/^(ha|hectares?|hektar)$/i, 10_000],
  [/^(ac|acres?)$/i, 4046.8564224],
  [/^(ft2|ft²|sq\.? ?ft|sf|square feet)$/i, 0.09290304],
  [/^(km2|km²)$/i, 1_000_000],
];

/** Parses an area, with or without a unit, into whole square meters, or returns why it cannot. */
export function parseArea(text: string, mark: DecimalMark | undefined): number | { readonly why: string } {
  const [, digits = "", unit = ""] = /^(\d[\d.,'’\s]*(?:E[+-]?\d+)?)(.*)$/i.exec(text.trim()) ?? [];
  const factor = units.find(([name]) => name.test(unit.trim()))?.[1];
  if (digits === "" || factor === undefined)
    return { why: `its area "${text}" is not a number of square meters, ares, hectares, acres or square feet` };
  if (mark === undefined && /[.,]/.test(digits))
    return {
      why: `its area "${text}" can be read in two ways: set the decimal mark with --decimal, "." or ","`,
    };
  const value = parseNumber(digits, mark ?? ".");
  return value === undefined ? { why: `its area "${text}" is not a number` } : Math.round(value * factor);
}
