/**
 * Finds rows that lack a number because they continue the record above. Ledgers write a title's number once for all its
 * owners, and so does a merged cell that was saved as CSV.
 */
import type { Row } from "../table/csv.ts";
import { isSameName, type Table } from "../table/table.ts";
import { columnsIn, type Mapping, type Source } from "./mapping.ts";

/**
 * Returns, by row, the number of the record that the row may continue. Such a row has a holder or an entry, and no
 * parcel or field that differs from that record's.
 * @param isFooter whether a row's first text shows that it is a total or a footer
 */
export function findContinuedRows(
  { columns, rows }: Table,
  mapping: Mapping,
  numberOf: (row: Row) => string,
  isFooter: (text: string) => boolean,
): Map<number, string> {
  const positionsOf = (...parts: (Source | undefined)[]): number[] =>
    parts.flatMap(columnsIn).map((name) => columns.findIndex((column) => isSameName(column, name)));
  const ofRights = positionsOf(mapping.holder, mapping.entryHolder, mapping.amount, mapping.text);
  const ofLand = positionsOf(mapping.parcel, ...Object.values(mapping.fields ?? {}));
  const cellOf = ({ cells }: Row, at: number): string => cells[at]?.trim() ?? "";
  const continued = new Map<number, string>();
  let above: { readonly first: Row; readonly last: number } | undefined;
  for (const row of rows) {
    if (numberOf(row) !== "") above = { first: row, last: row.row };
    else if (above?.last === row.row - 1) {
      const { first } = above;
      const isSameLand = ofLand.every((at) => ["", cellOf(first, at)].includes(cellOf(row, at)));
      const text = row.cells.find((cell) => cell.trim() !== "")?.trim() ?? "";
      if (!isSameLand || isFooter(text) || ofRights.every((at) => cellOf(row, at) === "")) continue;
      continued.set(row.row, numberOf(first));
      above = { first, last: row.row };
    }
  }
  return continued;
}
