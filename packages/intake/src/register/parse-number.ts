/**
 * Numbers as offices write them: 9893, 9'893, 9 893, 1.234,5, 0.72 AC. The decimal mark is inferred from the whole
 * column; if that is ambiguous, the user must specify it.
 */
import { type DecimalMark, findAreaUnit, type ParcelArea, parseArea } from "@attestry/core/internal/area";
import type { Reason } from "../words/reason.ts";

export type { DecimalMark };

/** Adds a missing leading zero: tax assessors write .72 for 0.72. */
const addLeadingZero = (text: string): string => text.trim().replace(/^(?=[.,]\d)/, "0");

/** The column's decimal mark; undefined if every number with a mark is ambiguous. @param texts its cells */
export function inferDecimalMark(texts: Iterable<string>): DecimalMark | undefined {
  let isAmbiguous = false;
  for (const text of texts) {
    const [digits = ""] = /\d[\d.,]*/.exec(addLeadingZero(text).replace(/(?<=\d)['’\s](?=\d{3})/g, "")) ?? [];
    const separators = digits.match(/[.,]/g) ?? [];
    const first = separators[0];
    const last = separators.at(-1) as DecimalMark | undefined;
    if (last === undefined) continue;
    if (first !== last) return last; // 1.234,5
    if (separators.length > 1) return last === "." ? "," : "."; // 1.234.567
    if (!/^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return last; // 0.72, 12,5
    isAmbiguous = true; // 1.234
  }
  return isAmbiguous ? undefined : ".";
}

export function isAreaUnit(text: string): boolean {
  return text.length > 1 && findAreaUnit(text) !== undefined;
}

/** Parses a cell's area, with or without a unit, or returns why it cannot. */
export function parseAreaCell(
  text: string,
  decimalMark: DecimalMark | undefined,
): ParcelArea | { readonly reason: Reason; readonly isAmbiguous?: true } {
  const area = parseArea(text, decimalMark ?? ".");
  if (area === "unit") return { reason: [/\d\s*A$/.test(text) ? "acres-or-ares" : "not-an-area", text] };
  // Nobody measures in thousandths of a square foot, so "5,000 sq ft" is clear.
  const isClear = typeof area === "object" && /^\d+ sq (ft|yd)$/.test(area.statedArea ?? "");
  if (decimalMark === undefined && /[.,]\d/.test(text) && !isClear)
    return { reason: ["area-unclear", text], isAmbiguous: true };
  return area === "figure" ? { reason: ["area-mark", text, decimalMark ?? "."] } : area;
}
