/** Refuses a record's or a parcel's number that a workbook does not show in full. Two titles could otherwise become one. */
import type { Table } from "../table/read-table.ts";
import type { Row } from "../table/split-rows.ts";
import type { Reason } from "../words/reason.ts";
import type { Mapping } from "./mapping.ts";
import { positionsOf } from "./row-cells.ts";

export function createFormatCheck(table: Table, { number, parcel }: Mapping): (row: Row) => Reason | undefined {
  const identifierPositions = positionsOf(table, number, parcel);
  return ({ row, cells }) => {
    const position = identifierPositions.find(
      (one) => table.unformatted?.get(row)?.includes(one) || isRounded(cells[one] ?? "", table.readStored?.(row, one)),
    );
    return position === undefined ? undefined : ["unformatted", table.columns[position]];
  };
}

/** A spreadsheet keeps 15 digits, so a stored 12.099999999999999 is 12.1. */
function isRounded(shown: string, stored: string | undefined): boolean {
  const value = Number(Number(stored ?? 0).toPrecision(15));
  const digitsOf = (text: string): string => text.replace(/\D/g, "").replace(/^0+/, "");
  return !Number.isInteger(value) && !digitsOf(shown).includes(digitsOf(String(value)));
}
