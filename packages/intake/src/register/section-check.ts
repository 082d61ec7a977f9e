/** Finds where another table begins under the first: below another header, or below a heading of what has ended. */

import { isSameName, type Table } from "../table/read-table.ts";
import type { Row } from "../table/split-rows.ts";
import type { Reason } from "../words/reason.ts";
import type { Mapping } from "./mapping.ts";
import { countFilledCells, firstNonEmptyText, positionsOf } from "./row-cells.ts";

const endedWords =
  "closed|retired|inactive|deleted|cancell?ed|void(ed)?|historic(al)?|expired|merged|superseded|revoked|annulled|terminated|discharged|released|satisfied|paid( off)?|repaid|former|gel(oe|ö|o)scht|geschlossen|erloschen|radi[eé]e?|cancelad[oa]|anulad[oa]";
const otherHeadingPattern = new RegExp(
  `(?<!\\p{L})(${endedWords}|not in force)(?!\\p{L})|^(mortgages|charges|liens|leases|deaths|marriages)\\W*$`,
  "iu",
);
const liveHeadingPattern = /^(current|active|open|live)\b|^(\p{L}+ )?in force/iu;
const commonHeaderPattern =
  /^(title|no|nr|number|ref|name|owner|holder|lender|mortgagee|lessee|parcel|area|share|deed|date|amount|address)\.?$/i;
const hasDigit = (text: string): boolean => /\p{Nd}/u.test(text);

/** Whether the row repeats the table's header, as on each page of a report. */
export function repeatsHeader({ columns, repeatedHeads }: Table, { row, cells }: Row): boolean {
  if (repeatedHeads?.has(row)) return true;
  return (
    columns.length > 1 &&
    cells[0]?.trim().length === columns[0]?.length &&
    columns.every((header, index) => isSameName(header, cells[index] ?? ""))
  );
}

/**
 * Returns a function that says why a row is not a part of the table. Call it for the rows in order. Its `followsGap`
 * says whether the row follows a blank row or one that is not a record.
 */
export function createSectionCheck(
  table: Table,
  mapping: Mapping,
): (row: Row, number: string, followsGap: boolean) => Reason | undefined {
  const { columns, rows } = table;
  if (table.header === undefined || columns.length < 2) return () => undefined;
  const isNumberedByRow = mapping.rowPrefix !== undefined;
  const [numberPosition = 0] = positionsOf(table, mapping.number);
  const headers = new Set(columns.map((header) => header.toLowerCase()));
  const hasDigits = columns.map((_, index) => hasDigit(rows[0]?.cells[index] ?? ""));
  const isHeader = ({ cells }: Row, number: string, followsGap: boolean): boolean => {
    const texts = cells.map((cell) => cell.trim()).filter((cell) => cell !== "");
    const headerLikeCount = new Set(
      texts.filter((text) => headers.has(text.toLowerCase()) || commonHeaderPattern.test(text)),
    ).size;
    if (headerLikeCount >= 2 && headerLikeCount * 2 >= texts.length) return true;
    // A header in other words follows a gap, and has letters in the number's column and two more that have digits.
    if (!followsGap || isNumberedByRow || number === "" || !hasDigits[numberPosition] || texts.some(hasDigit))
      return false;
    return cells.filter((cell, index) => hasDigits[index] && /\p{L}/u.test(cell)).length >= 3;
  };
  let [headingReason, headerReason]: (Reason | undefined)[] = [];
  return (row, number, followsGap) => {
    const text = row.cells[0]?.trim() || row.cells[numberPosition]?.trim() || "";
    if (/\p{L}{4}/u.test(text) && countFilledCells(row.cells) === 1 && text.split(" ").length <= 5) {
      if (otherHeadingPattern.test(text)) {
        headingReason = ["below-heading", text, row.row];
        return ["heading", text];
      }
      if (liveHeadingPattern.test(text)) headingReason = undefined;
    } else if (repeatsHeader(table, row)) headerReason = undefined;
    else if (!hasDigit(isNumberedByRow ? firstNonEmptyText(row.cells) : number) && isHeader(row, number, followsGap)) {
      headerReason = ["below-heads", row.row];
      return ["other-heads"];
    }
    return headingReason ?? headerReason;
  };
}
